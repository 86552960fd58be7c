// @slow
// The panels claim no more than the run shows.
import { expect, test } from 'vitest'
import { levelOfPacket } from '../../../analysis/inside/packet-level.ts'
import { listedEventsOf } from '../../../analysis/lesson/listed-events.ts'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { multicastTrack } from '../../../analysis/timeline/group-tracks.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { WhyPane } from '../../lesson/story/why-pane.tsx'
import { Inspector } from './inspector.tsx'
import { RunPane } from './run-pane.tsx'

const { store, state, act, follow, text, column } = pageUser()
const model = (): LessonModel => lessonModelOf(state().run)
const visit = (id: string, rest: string): Promise<void> =>
  follow(signLink(`p.${id}@${libraryDocument(id).revision}${rest}`))
const listed = (): string[] => listedEventsOf(model()).map((event) => event.text)

function latest(label: string): Item {
  const prefix = model().trace.prefix(state().cursor)
  return model().unfolded.all.findLast((item) => item.at < prefix && item.label === label)
}

function details(subject: string | Item): string {
  const selection =
    typeof subject === 'string'
      ? { entity: subject }
      : { entity: model().trace.nameOf(subject.entity), record: subject.at }
  store.setState({ selection })
  return text(Inspector)
}

async function why(subject: Item): Promise<string> {
  details(subject)
  await act((s) => s.setPane('why'))
  return text(WhyPane)
}

test.each([
  [
    'eventual-consistency',
    '~merge=lww~removal=off!do=38ms:crash:C',
    /running replicas agree.*no running replica has\s*1.*states of running replicas\s*1.*running replicas converge/s,
  ],
  ['causal-multicast', '!do=1ms:crash:P3', /Every running process delivers/],
  ['clock-synchronization', '', /Every running clock ends/],
])('the results of %s say that they leave out crashed machines', async (id, inputs, words) => {
  await visit(id, `${inputs}!t=99000000000`)
  expect(text(RunPane)).toMatch(words)
})

test('a replica’s repeats are counted as applications, and a multicast’s outsider has its own clause', async () => {
  await visit(
    'k-of-n-replies',
    '~k=3~lossPercent=0~members=3~resend=not!do=0ns:lose:A.client/send1/SEND.1@R1!do=52.1925ms:crash:R2!t=99000000000',
  )
  const applied = recordsOf(model().trace, ['updateApplied'])
  const repeats =
    applied.length - new Set(applied.map((each) => `${each.entity} ${each.update}`)).size
  expect(text(RunPane)).toMatch(new RegExp(`Repeated applications of updates\\s*${repeats}`))
  const track = multicastTrack(model())
  const labels = track.spans.all.flatMap((span) =>
    Array.from(
      { length: span.end - span.at + 1 },
      (_, i) => track.lookOf(span, span.at + i + 1).label,
    ),
  )
  expect(labels).toContain('UPDATE #3; R2 is not a member')
})

test('one copy of a migration’s pages opens as a frame of its own time, and is told once', async () => {
  await visit('process-migration', '!page=thawed')
  const { trace } = model()
  const pages = latest('PAGES')
  const level = levelOfPacket(model(), { entity: trace.nameOf(pages.entity), record: pages.at })
  expect(level.kind).toBe('frame')
  expect(level.from).toBeGreaterThanOrEqual(trace.time(pages.at))
  expect(level.to).toBeLessThanOrEqual(trace.time(pages.end))
  expect((await why(pages)).match(/receives PAGES/g)).toHaveLength(1)
  expect(details('Old')).toMatch(/statuscopy deleted(?!.*none)/s)
})

test('an arrow that stands for a file’s pages claims no time of sending', async () => {
  await visit('parallel-make', '!page=end')
  expect(listed()).toContain('file m11.o from F reaches P1.')
  expect(listed().join()).not.toContain('sends file')
  expect(listed().join()).toContain('sends DONE')
  expect(details(latest('file m11.o'))).toMatch(/contentsfile m11\.oat P1arrived/)
})

test('a commit is not put down to one of its votes', async () => {
  await visit('coordinator-in-doubt', '!page=timeout')
  expect(await why(latest('COMMIT'))).toMatch(/^1C commits\.\s*2C sends COMMIT to P1/)
})

test('a read’s reason does not count the saving client among the readers', async () => {
  await visit('file-server-cache', '!page=warm')
  const reasons = model()
    .work()
    .decisions.map(({ reason }) => reason)
    .join()
  expect(reasons).toContain('which its clients share')
  expect(reasons).not.toMatch(/\d clients/)
})

test('a caption tells why the server is blocked as soon as it has the request', async () => {
  await visit('where-the-millisecond-goes', '!page=scheduling')
  expect(column()).toContain('blocks again')
  expect(details('S')).toContain('blocked in Receive')
})

test('the second copy of a stable write is not listed as another change', async () => {
  await visit('intentions-list', '!page=before-flag')
  expect(listed().filter((line) => line.startsWith('F, List'))).toEqual([
    'F, List: A := 5, empty.',
    'F, List: A := 5, B := 20.',
  ])
})
