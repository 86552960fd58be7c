// Each comparison of rules and runs finds a mistake that is planted in a lesson's rules.
import { expect, test } from 'vitest'
import { fault, isNot } from '../../scenario/document/authoring/shorthand.ts'
import { mutant } from '../../scenario/document/library-entry.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { demonstrationProblems } from './demonstration-problems.ts'
import {
  labelProblems,
  needProblems,
  unexplainedMessages,
  unfollowedRules,
  unstatedMutants,
  writtenRuns,
} from './rule-problems.ts'

const lesson = libraryDocument('lost-reply')

function withMistake(id, mistake) {
  const roles = lesson.rules.roles.map((role) => ({
    ...role,
    rules: role.rules.map((rule) => (rule.id === id ? { ...rule, ...mistake(rule) } : rule)),
  }))
  return { ...lesson, rules: { ...lesson.rules, roles } }
}

test('a rule that its example does not follow', async () => {
  expect(await unfollowedRules(withMistake('fail', () => ({ example: {} })))).toEqual(['fail'])
})

test('a message that precedes its rule', async () => {
  const late = withMistake('call', () => ({ evidence: [{ kind: 'sendClose', entity: '*/send*' }] }))
  const [problem] = await unexplainedMessages(late, writtenRuns(late).slice(0, 1))
  expect(problem).toMatch(/^A sends ADD\* at /)
})

test('a message that is never sent, and one in another tone', async () => {
  const { rules, ...rest } = withMistake('reply', () => ({ sends: ['ANSWER'] }))
  expect(await labelProblems({ ...rest, rules: { ...rules, tones: { REPLY: 'loss' } } })).toEqual([
    'no run sends ANSWER',
    'no run draws REPLY in the tone loss',
  ])
})

test('a mutant that changes no rule', () => {
  const mutants = [
    mutant('a filter', 'executed-at-most-once', { parameters: { duplicateTable: 'off' } }),
    mutant('a long memory', 'executed-at-most-once', { parameters: { alienRetentionMs: 20 } }),
  ]
  expect(unstatedMutants(lesson, mutants)).toEqual(['a long memory'])
})

const resting = (at) => ({ harm: { title: 'Harm', text: 'Harm.', at } })

test.each([
  ['no check fails only without the rule', { interventions: [] }],
  [
    'its runs’ rules differ in words that are not struck out',
    { without: { duplicateTable: 'volatile', retransmitMs: 50 } },
  ],
  ['it rests before the harm', resting({ ms: 50 })],
  ['a run lacks the event at which it rests', resting({ kind: 'crash', entity: 'A' })],
  [
    'it has more than two faults',
    { interventions: [12, 13, 14].map((ms) => fault(ms, 'reboot', 'S')) },
  ],
])('a need of which %s', (problem, mistake) => {
  const planted = withMistake('reply', ({ need }) => ({ need: { ...need, ...mistake } }))
  expect(needProblems(planted)).toContain(`reply: ${problem}`)
})

test('a need whose faulty variant drops a rule without striking it out', () => {
  const planted = withMistake('call', () => ({ when: [isNot('duplicateTable', 'off')] }))
  expect(needProblems(planted)).toEqual([
    'execute: its rule has another number in each run',
    'execute: its runs’ rules differ in words that are not struck out',
  ])
})

test('a demonstration without a scene, a deciding event or its highlight', async () => {
  const planted = withMistake('reply', ({ need: { scene, harm, otherwise, ...need } }) => ({
    need: {
      ...need,
      harm: { ...harm, from: undefined },
      otherwise: { ...otherwise, highlight: ['ANSWER'] },
    },
  }))
  expect((await demonstrationProblems(planted)).slice(0, 3)).toEqual([
    'reply: it sets no scene',
    'reply.without: "from" does not occur before "at"',
    'reply.with: highlight missing: "ANSWER" at 1006 px',
  ])
})
