// @slow
import { expect, test } from 'vitest'
import { rulesIn, ruleText } from '../../../simulation/trace/run-rules.ts'
import { lostReply } from '../../../systems/ipc/scenarios/lost-reply/document.ts'
import { libraryDocument } from '../../registry/catalogue.ts'
import { absent, handling, reworded, rule, sending, struck } from '../authoring/rule-parts.ts'
import { fault, is } from '../authoring/shorthand.ts'
import { bindDocument } from '../binding/bind.ts'
import { defaultInputs } from '../default-inputs.ts'
import { HOST_LIMITS, loadDocument } from '../loading/load.ts'
import { valuesOf } from '../parameters.ts'
import { withSession } from '../with-session.ts'
import { declaredRules, needsOf } from './rule-runs.ts'
import { rulesOfRun } from './rule-wording.ts'

const NO_FILTER = is('duplicateTable', 'off')
const evidence = [{ kind: 'replied', by: 'replier' }]
const reply = (rest = {}) =>
  rule('reply', 'Send **REPLY**, and keep it for {switch:alienRetentionMs}.', { evidence, ...rest })
const role = (rules, rest = {}) => ({ name: 'The server', machines: ['S'], rules, ...rest })
const withRules = (rules) => ({ ...lostReply, rules: { tones: { REPLY: 'reply' }, ...rules } })
const withRule = (...rules) => withRules({ roles: [role(rules)] })
const worded = (document, parameters = {}) => rulesOfRun(document, valuesOf(document, parameters))
const load = (document) => loadDocument(document, { hosts: HOST_LIMITS.library })

test('a faulty variant strikes out words, and writes others after them', () => {
  const document = withRule(reply({ changes: [struck(NO_FILTER, 'keep', 'forget')] }))
  const [usual] = rulesIn(worded(document))
  expect([ruleText(usual), usual.isChanged]).toEqual([
    'Send REPLY, and keep it for 1000 ms.',
    false,
  ])
  expect(rulesIn(worded(document, { duplicateTable: 'off' }))[0]).toMatchObject({
    isChanged: true,
    pieces: [
      { text: 'Send ' },
      { text: 'REPLY', tone: 'reply' },
      { text: ', and ' },
      { text: 'keep', isStruck: true },
      { text: ' forget', isAdded: true },
      { text: ' it for 1000 ms.' },
    ],
  })
})

test('a correct variant changes words and drops rules without a mark', () => {
  const first = rule('first', 'Wait.', { evidence, changes: [absent(NO_FILTER)] })
  const document = withRule(first, reply({ changes: [reworded(NO_FILTER, 'keep', 'hold')] }))
  const rules = rulesIn(worded(document, { duplicateTable: 'off' }))
  expect(rules.map((each) => [each.number, ruleText(each), each.isChanged])).toEqual([
    [1, 'Send REPLY, and hold it for 1000 ms.', false],
  ])
})

test('code and formulae in a rule stay as typed, and can be struck out', () => {
  const text = 'Wait 2**n ms, and send {a: 1}, “{” and **kwargs.'
  const changes = [struck(NO_FILTER, '2**n', 'n**2')]
  const { document, sentence } = load(withRule(reply({ text, changes })))
  expect(sentence).toBeUndefined()
  expect(rulesIn(worded(document)).map(ruleText)).toEqual([text])
})

test('parameters without rules say so', () => {
  const excepted = withRules({ roles: [role([reply()])], except: [NO_FILTER] })
  expect(worded(excepted, { duplicateTable: 'off' })).toEqual({
    roles: [],
    note: 'Nobody has written the rules for “Duplicate filter: off”.',
  })
  const other = withRules({ roles: [role([reply()], { when: [NO_FILTER] })] })
  expect(worded(other).note).toBe('Nobody has written the rules for these parameters.')
  expect(worded(other, { duplicateTable: 'off' }).roles).toHaveLength(1)
})

test('rules are no part of a run', () => {
  expect(bindDocument(withRule(reply()))).toEqual(bindDocument(lostReply))
})

test('a saved session keeps the rules, but not their runs', () => {
  const saved = withSession(lostReply, defaultInputs(lostReply))
  expect(load(saved).ok).toBe(true)
  expect(declaredRules(saved)).toHaveLength(declaredRules(lostReply).length)
  expect([needsOf(lostReply).length, needsOf(saved).length]).toEqual([2, 0])
})

const ending = { title: 'It ends', text: 'It ends.', at: { ms: 1 } }
const need = { without: { duplicateTable: 'off' }, harm: ending, otherwise: ending }
const changes = [struck.whole(NO_FILTER)]

test.each([
  [{ text: 'Wait {switch:patience}.' }, /: text: there is no parameter .patience/],
  [{ text: 'Wait {metric:executions}.' }, /: text: a rule’s only placeholder/],
  [{ when: [is('duplicateTable', 'of')] }, /: when: duplicateTable takes/],
  [{ evidence: [{ kind: 'replied', where: { who: 1 } }] }, /: evidence\[0\]: where: there is no/],
  [
    { evidence: [{ kind: 'replied', by: 'contents' }] },
    /: evidence\[0\]: by: replied has no field/,
  ],
  [{ changes: [struck(NO_FILTER, 'store')] }, /: changes\[0\]: strike: .* has it 0 times/],
  [{ changes: [struck(NO_FILTER, 'REPLY')] }, /: changes\[0\]: strike: it must not divide/],
  [{ changes: [struck(NO_FILTER, 'for {switch')] }, /: changes\[0\]: strike: it must not divide/],
  [{ example: { overrides: { speed: 1 } } }, /: example: overrides: .* no parameter .speed/],
  [{ example: { interventions: [fault(1, 'crash', 'Z')] } }, /: example: interventions\[0\]: .*Z/],
  [
    { changes, need: { ...need, interventions: [fault(1, 'crash', 'Z')] } },
    /: need: interventions\[0\]: there is no machine .Z/,
  ],
  [{ need }, /: need: without: these parameters strike out no words/],
  [{ changes, need: { ...need, overrides: need.without } }, /: need: overrides: .* not in force/],
])('a mistake in a rule is refused with its place: %j', (mistake, refusal) => {
  const { sentence } = load(withRule(reply(mistake)))
  expect(sentence).toMatch(/^rules: roles\[0\]: rules\[0\] .reply./)
  expect(sentence).toMatch(refusal)
})

test('ids are unique, machines exist, and a step shows only rules that are declared', () => {
  expect(load(withRule(reply({ changes, need }))).ok).toBe(true)
  expect(load(withRule(reply(), reply())).sentence).toMatch(/rules\[1\] .*the same id/)
  const strange = withRules({ roles: [role([reply()], { machines: ['Z'] })] })
  expect(load(strange).sentence).toMatch(/^rules: roles\[0\]: machines: /)
  const { rules, ...bare } = lostReply
  expect(load(bare).sentence).toMatch(/^story\[\d+\] .rules.: figures: it shows the rules/)
})

test('a role of a Python protocol has the machines that exist under its conditions', () => {
  const lesson = libraryDocument('mutual-exclusion')
  const refusalOf = (name, condition) => {
    const rules = [rule('wait', 'Wait.', { evidence: [{ kind: 'reboot' }] })]
    const roles = [role(rules, { machines: [name], when: [condition] })]
    return load({ ...lesson, rules: { roles } }).sentence
  }
  const [central, ring] = [is('algorithm', 'central'), is('algorithm', 'ring')]
  expect(lesson.hosts.map(({ name }) => name)).toEqual(['P'])
  expect(refusalOf('S', central)).toBeUndefined()
  expect(refusalOf('S', { ...ring, is: '!=' })).toBeUndefined()
  expect(refusalOf('S', ring)).toMatch(/^rules: roles\[0\]: machines: there is no machine .S/)
  expect(refusalOf('Srv', central)).toMatch(/machines: there is no machine .Srv/)
})

test.each([
  [sending('prepar'), /evidence\[0\]: where: the code has no message .prepar.$/],
  [handling('on_prepar'), /evidence\[0\]: where: the code has no handler .on_prepar.$/],
])('evidence names only what a Python protocol’s code has: %j', (misspelt, refusal) => {
  const roles = [role([rule('wait', 'Wait.', { evidence: [misspelt] })], { machines: ['P*'] })]
  expect(load({ ...libraryDocument('paxos'), rules: { roles } }).sentence).toMatch(refusal)
})
