import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { buildLessonModel } from '../build.ts'
import { decisionSentence } from '../work.ts'

const REBOOT = ['12ms:reboot:S']
const VOLATILE = { duplicateTable: 'volatile' }

test.each([
  ['lost-reply', [], {}, /^A resends ADD 5 \(#1\), because no reply .* 100 ms.* \[lost\]/],
  ['lost-reply', [], {}, /^S resends its stored reply, because it recognises the request/],
  ['two-phase-commit', ['79ms:crash:C'], {}, /^P1 times out on DECISION\?/],
  ['lost-reply', ['12ms:crash:S'], {}, /^A gives up on ADD 5 .* from S in 602\sms\. \[lost,crash/],
  [
    'lost-reply',
    REBOOT,
    VOLATILE,
    /^S takes .* for a new request, because its crash erased .* \[crash\]/,
  ],
  [
    'lost-reply',
    [],
    { duplicateTable: 'off' },
    /^S takes .* for a new request, because it has kept no/,
  ],
  ['lost-reply', REBOOT, { binding: 'checked' }, /^A gives up .* S has restarted.*crash/],
  ['lost-reply', ['0ms:corrupt:A.client/send1/SEND.1'], {}, /^S drops ADD .* checksum/],
  ['first-reply', [], {}, /^A stops waiting, because S\d has answered UPDATE #1, .* first reply/],
  ['reply-implosion', [], {}, /drops .* no free receive buffer/],
  ['ethernet-collision', [], {}, /^S1 backs off \d slots?, .* collided once, .* 0 to 1 slots/],
  ['ethernet-collision', [], { backoff: 'off' }, /abandons its frame, .* 16 times/],
  [
    'stable-storage',
    ['577556400ns:crash:S'],
    {},
    /^S cannot read the block on disk 1.* torn.* \[blockTorn\]/,
  ],
  ['two-phase-commit', ['115ms:crash:C'], {}, /^C loses a disk write/],
])('%s with %j and %j states %s', async (id, faults, parameters, wanted) => {
  const inputs = { parameters, interventions: faults.map(parseFault) }
  const { model } = await explainedRun(libraryDocument(id), inputs)
  const stated = model.work().decisions.map((each) => {
    const grounds = new Set(each.restsOn.map((at) => model.trace.read(at).type))
    return `${decisionSentence(model, each).replaceAll('**', '')} [${[...grounds]}]`
  })
  expect(stated).toContainEqual(expect.stringMatching(wanted))
})

test('an exchange that the lesson hides gets no reasons from the kernel', () => {
  const run = trial(libraryDocument('first-reply'))
  const model = buildLessonModel(run, [(lesson) => lesson.nameMessages(() => null)])
  expect(model.work().decisions.filter(({ isShared }) => isShared)).toEqual([])
})
