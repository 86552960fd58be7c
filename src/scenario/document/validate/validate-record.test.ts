/** What a story names must be something that its runs can have. */
import { expect, test } from 'vitest'
import { sample } from '../../../testing/samples/sample.ts'
import { PROGRAMS } from '../../registry/programs.ts'
import { HOST_LIMITS, loadDocument } from '../loading/load.ts'
import { DYNAMIC_PROCESS_NAMES } from './identities.ts'

function refusal(step: object): string {
  const [first] = sample.story
  const load = loadDocument(
    { ...sample, story: [{ ...first, ...step }] },
    { hosts: HOST_LIMITS.link },
  )
  return load.ok ? 'it loads' : load.sentence.replace('story[0] "begin": ', '')
}

test.each<[object, string]>([
  [{ kind: 'crash', entity: 'G' }, 'at: there is no machine "G"'],
  [{ kind: 'crash', entity: 'C' }, 'at: there is no machine "C"; the nearest is C1'],
  [{ kind: 'crash', entity: 'F#2' }, 'it loads'],
  [{ kind: 'crash', entity: 'C*' }, 'it loads'],
  [{ kind: 'crash', entity: 'X*' }, 'at: there is no machine "X"'],
  [
    { kind: 'sendOpen', entity: 'C1.clint/send1' },
    'at: there is no process "clint" on C1; the nearest is client',
  ],
  [
    { kind: 'sendOpen', entity: 'C1.client' },
    'at: sendOpen is about a Send, which "C1.client" is not; "C1.client/*" stands for any of it',
  ],
  [
    { kind: 'lost', entity: 'C1.client/send1' },
    'at: lost is about a frame, which "C1.client/send1" is not; "C1.client/send1/*" stands for any of it',
  ],
  [{ kind: 'lost', entity: 'C1.client/send1/SEND.1' }, 'it loads'],
  [{ kind: 'sendOpen', entity: 'C2.client*' }, 'it loads'],
  [{ kind: 'sendOpen', entity: 'C*.client/send1' }, 'it loads'],
  [
    { kind: 'sendOpen', entity: 'F.client/*' },
    'at: there is no process "client" on F; it runs on C',
  ],
  [{ kind: 'cableCut', entity: 'cable' }, 'it loads'],
  [{ kind: 'violation', entity: 'executed-at-most-once' }, 'it loads'],
  [
    { kind: 'change:state', where: { state: 'ready' } },
    'at: where: there is no field "state"; change:state has before and after',
  ],
  [{ kind: 'change:sendSeen', where: { b: 'reply-blocked' } }, 'it loads'],
  [{ kind: 'change:sendSeen', where: { b: 'reply-*' } }, 'it loads'],
  [
    { kind: 'change:sendSeen', where: { b: 'replyblocked' } },
    'at: where: b of change:sendSeen is none, send-blocked or reply-blocked, not "replyblocked"',
  ],
  [{ kind: 'sendClose', where: { a: 'replied' } }, 'it loads'],
  [
    { kind: 'sendClose', where: { b: 'replied' } },
    'at: where: b of sendClose is a number, not "replied"',
  ],
  [{ kind: 'note', where: { b: 'Sold out' } }, 'it loads'],
  [{ kind: 'note', where: { b: 2 } }, 'at: where: b of note is a string, not 2'],
  [{ kind: 'received', where: { a: 'F.server' } }, 'it loads'],
  [{ kind: 'received', where: { a: 'G.server' } }, 'at: where: there is no machine "G"'],
])('a step at %j', (at, sentence) => {
  expect(refusal({ at })).toBe(sentence)
})

test('a word of another change is told with that change', () => {
  const said = refusal({ at: { kind: 'change:state', where: { b: 'reply-blocked' } } })
  expect(said).toMatch(/^at: where: b of change:state is none, ready, .*; change:sendSeen has it$/)
})

test.each<[string, string]>([
  ['*', 'it loads'],
  ['F.server', 'it loads'],
  ['F.sever', 'look: there is no process "sever" on F; the nearest is server'],
  ['server', 'look: "server" is a process, which is named with its machine: F.server'],
])('a step that looks at %s', (name, sentence) => {
  expect(refusal({ look: [name] })).toBe(sentence)
})

test('a kind that is none is told with what was written, and with those that are near', () => {
  expect(refusal({ at: { kind: 'sent' } })).toMatch(
    // The third suggestion depends on the kinds that the systems define.
    /^at: kind must be a kind of record, or change: and a field, not "sent"; the nearest are sendOpen, sendClose and \w+$/,
  )
})

test('processes that programs make as they run have names of their own', () => {
  const made = [...PROGRAMS.values()].flatMap(({ guests = [], wards = [] }) => [
    ...guests,
    ...wards,
  ])
  expect([...new Set(made)].sort()).toEqual([...DYNAMIC_PROCESS_NAMES].sort())
})
