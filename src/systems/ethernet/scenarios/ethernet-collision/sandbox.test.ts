import { expect, test } from 'vitest'
import { nowAt } from '../../../../analysis/lesson/figure.ts'
import { paceOf } from '../../../../analysis/sandbox/pace.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { ethernetCollision } from './document.ts'

const FIRST = '0us:call:S1:send'
const play = (...actions: string[]) => sandboxRun(ethernetCollision, [FIRST, ...actions])

test('two frames collide if the second begins before the first has reached its station', async () => {
  const { waitsOf, stageAt } = await play('5us:call:S2:send')
  expect(waitsOf(1).slice(1, 4)).toEqual([
    'is being sent (attempt 1)',
    'has collided',
    expect.stringMatching(/^backs off for [01] slots?$/),
  ])
  expect(stageAt(0.02, 'S2').join()).toMatch(/1 frame,attempt 1,Backoff: [01] slots? of 0–1/)
  const later = await play('12us:call:S2:send')
  expect(later.operations(0.02)).toEqual([
    'send: is being sent (attempt 1)',
    'send: waits for a quiet cable',
  ])
  expect(later.operations()).toEqual(Array(2).fill('send: arrives at attempt 1'))
})

test('a restarted station sends again', async () => {
  const { operations, stageAt } = await play('5us:crash:S1', '30us:reboot:S1', '40us:call:S1:send')
  expect(stageAt(0.05, 'S1')).toEqual(['sending', '1 frame', 'attempt 1'])
  expect(operations()).toEqual(['send: lost in the crash', 'send: arrives at attempt 1'])
})

test('the space-time diagram follows the cursor at a constant scale', async () => {
  const { model } = await play('5us:call:S2:send', '1ms:call:S1:send')
  const [early, late] = [3e3, 1.01e6].map((time) =>
    model.figures.get('space-time')(nowAt(model.trace.firstAt(time), time, 2e6)),
  )
  expect([early.from, late.to]).toEqual([0, 1.01e6])
  expect(late.to - late.from).toBe(early.to)
  expect(early.marks).toEqual([])
})

test('a signal takes two seconds to cross, and a collision with its retries less than thirty', async () => {
  const { model } = await play('5us:call:S2:send')
  const { secondsAt, restNs } = paceOf(model, { actions: [0, 5000], isCutOff: false })
  const { metres, nsPerMetre } = model.setup.cable
  expect(secondsAt(metres * nsPerMetre)).toBeCloseTo(2, 1)
  expect(secondsAt(restNs)).toBeLessThan(30)
})

test('the stage is the same before the first frame', async () => {
  const idle = await sandboxRun(ethernetCollision, [])
  expect(idle.model.stage).toEqual((await play()).model.stage)
  expect(idle.stageAt(0.001, 'S1')).toEqual(['idle'])
})

test('the second question names the parameter that its answer changes', () => {
  const [, { question, values }] = ethernetCollision.byHand.questions
  const changed = ethernetCollision.switches.filter(({ key }) => key in values)
  expect(changed).toHaveLength(1)
  expect(question).toContain(`Under Parameters, set the ${changed[0].label.toLowerCase()} to`)
})
