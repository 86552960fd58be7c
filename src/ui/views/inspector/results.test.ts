// @slow
// What a Result, the metrics and the events claim in particular runs of the library.
import { expect, test } from 'vitest'
import { signLink } from '../../../sharing/links/signed.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { EventList } from './event-list.tsx'
import { RunPane } from './run-pane.tsx'

const { act, follow, text, column } = pageUser()
const visit = (page: string): Promise<void> => follow(signLink(`p.${page}`))

test('a metric without a value does not deny the events', async () => {
  await visit('circuit-or-messages@2!page=keepalive')
  await act((s) => s.seek({ time: 4e6, ordinal: -1 }))
  expect(text(EventList)).toContain('reads 1 byte.')
  expect(text(RunPane)).toMatch(/Frames per write\s*not measured/)
})

test('a property calls a transfer by no internal name', async () => {
  await visit('program-load@2!page=selective')
  expect(text(RunPane)).toContain('W’s transfer was acknowledged 2 times')
})

test('the packets of a video frame do not read as retransmissions', async () => {
  await visit('late-is-lost@2!page=missed')
  const sent = text(EventList).match(/(?<=A sends )FRAME #11.*?(?= to B)/g)
  expect(sent).toEqual(['FRAME #11', 'FRAME #11 part 2', 'FRAME #11 part 3'])
})

test('a group whose last host crashes is not said to live on', async () => {
  await visit('nobody-holds-the-list@6!do=750ms:crash:A!t=1600000000')
  expect(column()).toContain('C’s helper cannot find the group')
  expect(column()).not.toMatch(/lives on|alive/)
})

test('a sender that needs five replies is not said to stop at the first', async () => {
  await visit('k-of-n-replies@4!do=50ms:crash:R2!do=150ms:isolate:R4!t=330000000')
  expect(column()).toContain('the 5 replies that it needs')
  expect(column()).not.toContain('first reply')
})

test('a workstation knows of its own abort, although no server has confirmed it', async () => {
  await visit('one-machine-image@2!do=555ms:crash:F1!t=1790000000')
  expect(column()).toContain('fails on W: its abort is unconfirmed')
  expect(column()).toContain('an abort is final only once a file server logs it')
})
