// @slow
import { expect, test } from 'vitest'
import { runAndExplain } from '../cli/explain.ts'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import { HOST_LIMITS, loadDocument } from '../scenario/document/loading/load.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { parseIntervention } from '../sharing/links/interventions.ts'
import { ownCopy } from '../sharing/links/own-copy.ts'

const commit = libraryDocument('two-phase-commit')
const paxos = libraryDocument('paxos')

function explanationOf(document, faults, parameters = {}) {
  const interventions = faults.map((each) => parseIntervention(each).intervention)
  return runAndExplain(document, { ...defaultInputs(document), parameters, interventions })
}

function withCase(document, id, fields) {
  const cases = document.whatIf.cases.map((each) =>
    each.id === id ? { ...each, ...fields } : each,
  )
  return { ...document, whatIf: { ...document.whatIf, cases } }
}

test('a case names the struck machine, and keeps the plain account', async () => {
  const { title, plain, steps } = await explanationOf(commit, ['120ms:crash:P2'])
  expect(title).toBe('The others commit without P2')
  expect(plain.title).toBe('The transaction commits, but P2 stays in doubt')
  expect(steps.at(-1).causes[0].sentence).toMatch(/^P2 crashes\./)
})

test.each([
  ['a second fault', commit, ['100ms:crash:C', '900ms:reboot:C'], {}],
  ['another run', commit, ['100ms:crash:C'], { participants: 2 }],
  ['another kind of fault', commit, ['100ms:halt:C'], {}],
  ['the loss of a whole multicast', paxos, ['0ns:lose:P2/accept.1'], {}],
])('no case describes %s', async (_, document, faults, parameters) => {
  expect((await explanationOf(document, faults, parameters)).case).toBeUndefined()
})

test.each([
  { fates: 'same' },
  { every: 'C: transaction', state: 'done' },
  { every: 'C: no such operation' },
  { some: 'C: *', result: 'aborted' },
  { decides: 'C presumes abort*' },
  { neverDecides: 'P1 asks for the decision*' },
  { never: { kind: 'crash', entity: '{machine}' } },
])('the plain account takes the place of a case whose condition %j fails', async (condition) => {
  const document = withCase(commit, 'blocks', { when: [condition] })
  expect(await explanationOf(document, ['100ms:crash:C'])).toMatchObject({
    case: undefined,
    title: 'The transaction blocks: P1, P2 and P3 stay in doubt',
  })
})

test('only a case that admits harm describes a violation', async () => {
  const fault = ['5ms:isolate:P1']
  expect((await explanationOf(paxos, fault)).case.id).toBe('proposer-cut-off')
  const healthy = withCase(paxos, 'proposer-cut-off', { effect: 'succeeds' })
  expect((await explanationOf(healthy, fault)).case).toBeUndefined()
})

test('edited code loses the lesson’s cases', () => {
  expect(ownCopy(paxos, paxos.protocol).document.whatIf).toEqual(paxos.whatIf)
  expect(ownCopy(paxos, `${paxos.protocol}\nEXTRA = 1\n`).document.whatIf).toBeUndefined()
})

test.each([
  [{ text: 'word '.repeat(41) }, 'its text has 41 words, and the limit is 40'],
  [{ title: '{receiver} blocks' }, 'is not a placeholder of this case, which has {machine}'],
  [{ situation: '{machine}, in doubt' }, 'have no placeholder'],
  [{ id: 'presumed-abort' }, 'another case has the same id'],
  [{ when: [{ metric: 'speed', is: '=', value: 1 }] }, 'is not among the metrics'],
  [{ when: [{ occurs: { kind: 'crash', entity: 'Q' } }] }, 'Q'],
])('a case with %j is refused', (fields, sentence) => {
  expect(
    loadDocument(withCase(commit, 'blocks', fields), { hosts: HOST_LIMITS.library }).sentence,
  ).toContain(sentence)
})
