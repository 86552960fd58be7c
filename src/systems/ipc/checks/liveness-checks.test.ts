// @slow
/** The failure detection checks, each against a mutated kernel. */
import { expect, test, vi } from 'vitest'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { Alien } from '../../../simulation/kernel/v/aliens.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { slowOrDead } from '../scenarios/slow-or-dead/document.ts'

const mutant = vi.hoisted(() => ({ deaf: false }))
vi.mock('../../../simulation/kernel/v/retransmit.ts', async (original) => {
  const real = (await original()) as typeof import('../../../simulation/kernel/v/retransmit.ts')
  const keepWaiting: typeof real.keepWaiting = (...args) => {
    if (!mutant.deaf) real.keepWaiting(...args)
  }
  return { ...real, keepWaiting }
})

const broken = (
  document: ScenarioDocument,
  parameters = {},
  interventions: Intervention[] = [],
) => {
  const { violations } = trial(document, { parameters, interventions }).summary
  return [...new Set(violations.map(({ check }) => check))]
}
const destroyed = [
  { time: 0, action: 'lose', target: 'A.client/send1/REPLY.1' },
  { time: 50_000_000, action: 'destroy', target: 'S.server' },
]

test.each(['reply-pending', 'probe'])(
  'answering-is-alive: a kernel that does not hear the answers, %s',
  (liveness) => {
    const parameters = { liveness, serviceMs: 5000, retriesMax: liveness === 'probe' ? 1 : 5 }
    expect(broken(slowOrDead, parameters)).toEqual([])
    mutant.deaf = true
    expect(broken(slowOrDead, parameters)).toEqual(['answering-is-alive'])
    mutant.deaf = false
  },
)

test('refused-not-done: a kernel that remembers nothing of a request whose server ended', () => {
  const forgetful: ScenarioDocument = {
    ...slowOrDead,
    kernel: {
      dialect: 'v',
      options: { ...slowOrDead.kernel?.options, duplicateTable: 'off' },
    },
  }
  expect(broken(slowOrDead, { serviceMs: 1 }, destroyed)).toEqual([])
  // Where it is known to forget, its clients conclude nothing.
  expect(broken(forgetful, { serviceMs: 1 }, destroyed)).toEqual([])
  vi.spyOn(Alien.prototype, 'keepReply').mockImplementationOnce(function (
    this: Alien,
    _reply,
    _ns,
    free,
  ) {
    free(this)
  })
  expect(broken(slowOrDead, { serviceMs: 1 }, destroyed)).toEqual(['refused-not-done'])
})

test('no-orphans: a kernel without orphan extermination', () => {
  const parameters = { world: 'client-dies', liveness: 'reply-pending' }
  expect(broken(slowOrDead, parameters)).toEqual([])
  expect(broken(slowOrDead, { ...parameters, orphanExtermination: 'off' })).toEqual(['no-orphans'])
})
