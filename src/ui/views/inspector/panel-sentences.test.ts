// @slow
// The panels' sentences agree with the run and with the rest of the screen.
import { expect, test } from 'vitest'
import { levelOfPacket } from '../../../analysis/inside/packet-level.ts'
import { listedEventsOf } from '../../../analysis/lesson/listed-events.ts'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { frameName } from '../../../analysis/wording/names.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { WhyPane } from '../../lesson/story/why-pane.tsx'
import { experimentHere } from '../../store/modes/mode.ts'
import { EventList } from './event-list.tsx'
import { Inspector } from './inspector.tsx'
import { RunPane } from './run-pane.tsx'

const { store, state, act, follow, text } = pageUser()
const model = (): LessonModel => lessonModelOf(state().run)
const visit = (id: string, rest: string): Promise<void> =>
  follow(signLink(`p.${id}@${libraryDocument(id).revision}!${rest}`))
const itemsOf = (label: string): Item[] =>
  model().unfolded.all.filter((item) => item.label === label)
const markOf = ({ entity, at }: Item): { entity: string; record: number } => ({
  entity: model().trace.nameOf(entity),
  record: at,
})
const inside = (item: Item): string =>
  levelOfPacket(model(), markOf(item))
    .events.map((event) => event.text)
    .join(' ')
const listed = (): string =>
  listedEventsOf(model())
    .map((event) => event.text)
    .join('\n')

test('a server’s frame is not called its client’s', async () => {
  await visit('secure-rpc', 'do=5ms:crash:S!do=50ms:reboot:S!t=200000000')
  const { trace } = model()
  const names = recordsOf(trace, ['packetOut']).map(({ entity }) => frameName(trace, entity))
  for (const name of ['CALL 2 from A’s client', 'CHALLENGE 2 from S', 'RESULT 2 from S'])
    expect(names).toContain(name)
})

test('a Python invariant has no tick, because it may never have been put to the test', async () => {
  await visit('snapshots', 'do=7ms:crash:B2!t=99000000000')
  expect(text(RunPane)).toContain('No violation: A complete snapshot')
  expect(text(RunPane)).not.toMatch(/✓|Holds/)
  await visit('lost-reply', 't=99000000000')
  expect(text(RunPane)).toContain('Holds')
})

test('a viewer’s crash is headed by the first frame that it never shows', async () => {
  await visit('late-is-lost', 'do=300ms:crash:B!t=500000000')
  expect(experimentHere(state()).explanation.steps.at(-1).title).toBe('B never shows frame 5')
})

test.each([
  ['retry E2', 'R5 resends E2'],
  ['retry A2', 'R1 resends A2'],
  ['ACK #6 C2', 'R1 resends the token'],
])('the token ring’s resent “%s” is explained by no other resend', async (label, own) => {
  await visit('token-site', 'do=41.322433ms:crash:R2!t=360000000')
  const resends = itemsOf(label).slice(1, 4)
  expect(resends).toHaveLength(3)
  for (const item of resends) {
    store.setState({ selection: markOf(item) })
    const details = text(Inspector)
    await act((s) => s.setPane('why'))
    for (const words of [details, text(WhyPane)])
      expect(new Set(words.match(/R\d resends (the token|[A-E]\d)/g))).toEqual(new Set([own]))
  }
})

test('the list puts terse labels into sentences', async () => {
  await visit('slow-or-dead', 'page=end')
  expect(listed()).toMatch(
    /S starts the job.*A crashes.*as an orphan.*A restarts.*no longer running the orphan.*A discards the answer/s,
  )
  expect(listed()).not.toMatch(/: (job|end of|has an orphan|discarded)/)
  await visit('commit-bill', 'do=800ms:crash:C!do=3000ms:reboot:C!t=3400000000')
  expect(listed()).toContain('P1 logs ABORT without forcing it to disk.')
})

test('beside a compared run, the list says which run it covers', async () => {
  await visit('slow-or-dead', 'page=end')
  expect(text(EventList)).not.toContain('first run')
  store.setState({ other: state().run })
  expect(text(EventList)).toContain('first run')
  store.setState({ other: null })
})

test('Look inside a queued request’s duplicate tells of that copy', async () => {
  await visit('chorus-ports', 'do=30800us:crash:S2!t=900000000')
  const [first, ...copies] = itemsOf('m4').map(inside)
  expect(first).toContain('receives the request')
  expect(copies).toHaveLength(5)
  for (const copy of copies) {
    expect(copy).toMatch(/sends the frame again.*recognises a duplicate/)
    expect(copy).not.toContain('receives the request')
  }
})

test('an orphan’s reply is discarded because of the restart, while its server is still busy', async () => {
  await visit('slow-or-dead', 'page=end')
  const [reply] = itemsOf('REPLY')
  expect(inside(reply)).toContain('a call from before a restart')
  const { trace } = model()
  for (const [at, work] of [
    [reply.end, 'finishing'],
    [itemsOf('takes effect')[1].at, 'running the job'],
    [trace.length - 1, 'idle'],
  ] as const) {
    await act((s) => s.seek(trace.cursorAfter(at)))
    store.setState({ selection: { entity: 'S' } })
    expect(text(Inspector)).toContain(`Work${work}`)
  }
})
