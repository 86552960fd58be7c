// @slow
import { expect, test } from 'vitest'
import { handling, rule, sending } from '../../scenario/document/authoring/rule-parts.ts'
import { fault } from '../../scenario/document/authoring/shorthand.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { trial } from '../../testing/runs/trial.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { rulesAt } from './figure.ts'
import { adjacentFollowing, followingsOf } from './followings.ts'

const lostReply = libraryDocument('lost-reply')
const modelOf = (document, inputs = {}) => loadLessonModel(trial(document, inputs))
const at = (ms) => ({ time: ms * 1e6, ordinal: -1 })

/** Each tagged rule with its machines. The lit one has an asterisk. */
const placesAt = (model, cursor) =>
  rulesAt(model, model.trace.prefix(cursor))
    .roles.flatMap(({ rules }) => rules)
    .filter(({ tags, isLit }) => isLit || tags.length > 0)
    .map(({ id, tags, isLit }) => `${isLit ? '*' : ''}${id} ${tags}`)

const unusedIn = (model) =>
  rulesAt(model, 0)
    .roles.flatMap(({ rules }) => rules)
    .filter(({ isUnused }) => isUnused)
    .map(({ id }) => id)

function stops(model, from, by) {
  const next = adjacentFollowing(model, from, by)
  return next ? [next, ...stops(model, next, by)] : []
}

test('the arrows visit every following in both directions', async () => {
  const model = await modelOf(lostReply)
  const forwards = stops(model, { time: 0, ordinal: 0 }, 1)
  expect(forwards.map((cursor) => placesAt(model, cursor).join('; '))).toEqual([
    '*look-up A',
    '*call A',
    'call A; *execute S',
    'call A; *reply S',
    '*retransmit A; reply S',
    'retransmit A; *filter S',
    '*return A; filter S',
  ])
  expect(stops(model, at(1000), -1)).toEqual(forwards.toReversed())
})

test('a crash takes a machine’s tag and its light away, until it follows a rule again', async () => {
  const interventions = [fault(12, 'crash', 'S'), fault(50, 'reboot', 'S')]
  const model = await modelOf(lostReply, { interventions })
  expect([11, 13, 51, 104].map((ms) => placesAt(model, at(ms)))).toEqual([
    ['call A', '*reply S'],
    ['call A'],
    ['call A'],
    ['retransmit A', '*filter S'],
  ])
})

test('a rule that is struck out does not count as unused', async () => {
  const model = await modelOf(lostReply, { parameters: { duplicateTable: 'off' } })
  expect(unusedIn(model)).toEqual(['fail', 'start-over'])
})

test.for([
  ['causal-multicast', 'rules', ''],
  ['coordinator-in-doubt', 'rules-after-failure', 'abort answer vote-no recover'],
  ['ethernet-collision', 'fixed', 'finish receive discard'],
  ['first-reply', 'rules', 'retransmit fail filter'],
  ['lamport-clocks', 'rules', ''],
  ['leader-election', 'rules', ''],
  ['leader-election', 'ring', 'drop'],
  ['ordered-multicast', 'rules-after-failure', 'ask acknowledge leave accept resend'],
  ['paxos', 'rules', 'back-off time-out refuse'],
  ['primary-backup', 'crash', 'keep-view'],
  ['raft-election', 'rules', 'refuse reject'],
  ['raft-log', 'rules-after-failure', ''],
])('in %s, the run “%s” leaves unused no standing rule and no limit', async ([id, run, unused]) => {
  const document = libraryDocument(id)
  expect(unusedIn(await modelOf(document, namedInputs(document, run))).join(' ')).toBe(unused)
})

const raftWith = (...rules) =>
  modelOf({
    ...libraryDocument('raft-election'),
    rules: { roles: [{ name: 'A server', machines: ['S*'], rules }] },
  })

test('a record with the effect that `unless` names does not count', async () => {
  const model = await raftWith(
    rule('hear', 'Hear.', { evidence: [handling('on_vote')] }),
    rule('count', 'Count.', {
      evidence: [{ ...handling('on_vote'), unless: sending('heartbeat') }],
    }),
  )
  // Of the eight votes, only the second makes a leader, which then sends a heartbeat.
  const rules = followingsOf(model).map((each) => each.rule)
  expect(rules.join(' ')).toBe(`hear count hear${' hear count'.repeat(6)}`)
})

test('a quiet rule moves a tag, but lights nothing and stops no arrow', async () => {
  const model = await raftWith(
    rule('elect', 'Stand.', { evidence: [handling('on_timeout')] }),
    rule('beat', 'Follow.', { evidence: [handling('on_heartbeat')], quiet: true }),
  )
  const [elect, beat] = rulesAt(model, model.trace.length).roles[0].rules
  expect([elect.isLit, elect.tags.length, beat.isLit, beat.tags.length]).toEqual([
    true,
    1,
    false,
    4,
  ])
  const elections = followingsOf(model).filter((each) => each.rule === 'elect')
  expect(stops(model, { time: 0, ordinal: 0 }, 1)).toHaveLength(elections.length)
})
