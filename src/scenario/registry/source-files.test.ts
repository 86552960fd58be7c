// The source code that a lesson's notes show contains the lesson's mechanism, also where that is not a program's.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { entries } from './catalogue.ts'

const sourceOf = (id) =>
  entries
    .find(({ document }) => document.id === id)
    .code.map((path) => readFileSync(`src/systems/${path}`, 'utf8'))
    .join('\n')

test.each([
  ['lost-reply', ['transmitRequest', 'onDuplicate', 'findAlien']],
  ['slow-or-dead', ['isExhausted', 'replyPending', 'noteIncarnation']],
  ['message-exchange', ['trapSend', 'receive', 'reply']],
  ['page-read', ['segmentOf', 'placeSegment']],
  ['program-load', ['Train']],
  ['first-reply', ['sendToGroup', 'onGroupReply']],
  ['k-of-n-replies', ['getReply']],
  ['multicast-or-unicast', ['sendToGroup', 'onGroupSend']],
  ['nobody-holds-the-list', ['joinGroup']],
  ['reply-implosion', ['replyAfterJitter', 'NetDevice']],
  ['process-migration', ['thaw', 'deferRequest']],
  ['semaphores-and-threads', ['wait', 'signal']],
  ['ethernet-collision', ['NetworkInterface']],
  ['ethernet-under-load', ['NetworkInterface']],
])('%s shows the definitions of %s', (id, names) => {
  const source = sourceOf(id)
  const isDefined = (name) =>
    new RegExp(`^(export )?(abstract )?(function|class) ${name}\\b`, 'm').test(source)
  expect(names.filter((name) => !isDefined(name))).toEqual([])
})
