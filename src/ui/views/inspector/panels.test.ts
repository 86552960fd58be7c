// @slow
// What Details, “Why?”, the list of events and Look inside say at particular pages of the library.
import { expect, test } from 'vitest'
import { frameLevel } from '../../../analysis/inside/frame.ts'
import { pathTo } from '../../../analysis/inside/levels.ts'
import { levelOfPacket } from '../../../analysis/inside/packet-level.ts'
import { inspect } from '../../../analysis/inspector/inspect.ts'
import { selectionDetails } from '../../../analysis/inspector/selection-details.ts'
import type { Item, LessonModel } from '../../../analysis/lesson/model.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { pick } from '../../experimenting/act/pick.ts'
import { WhyPane } from '../../lesson/story/why-pane.tsx'
import { linkOf } from '../../store/links/link.ts'
import { withCauses } from '../../store/pictures/experiment-focus.ts'
import { selectedPicture } from '../../store/pictures/selected-run.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { showTakeaway } from '../../store/story/step-runs.ts'
import { EventList } from './event-list.tsx'
import { Inspector } from './inspector.tsx'
import { RunPane } from './run-pane.tsx'

const { store, state, act, follow, text } = pageUser()
const model = (): LessonModel => lessonModelOf(state().run)

function itemOf(machine: string, label: string): Item {
  const prefix = model().trace.prefix(state().cursor)
  return model().unfolded.all.findLast(
    (item) => item.at < prefix && item.node.name === machine && item.label === label,
  )
}

function details(subject: string | Pick<Item, 'entity' | 'at'>): string {
  const selection =
    typeof subject === 'string'
      ? { entity: subject }
      : { entity: model().trace.nameOf(subject.entity), record: subject.at }
  store.setState({ selection })
  return text(Inspector)
}

async function why(): Promise<string> {
  await act((s) => s.setPane('why'))
  return text(WhyPane)
}

const visit = (page: string): Promise<void> => follow(signLink(`p.${page}`))

async function openAtEnd(id: string): Promise<void> {
  await visit(`${id}@${libraryDocument(id).revision}!t=1`)
  const { trace } = model()
  await act((s) => s.seek(trace.cursorAfter(trace.length - 1)))
}

test.each([
  ['apollo-store', 'PAGE OUT (v1)', 'uses its copy'],
  ['nested-transactions', 'BOOK', 'aborts the child'],
  ['ordered-multicast', 'DATA #5 A3', 'resends #6'],
  ['token-site', 'TOKEN #13', 'numbers'],
  ['eventual-consistency', 'CART(tea, eggs + tombstone)', 'adds tea'],
  ['paxos', 'ACCEPTED(21)', 'P2 proposes'],
])('in %s, %s is not explained by “%s”', async (id, label, foreign) => {
  await openAtEnd(id)
  const messages = model().unfolded.all.filter((item) => item.label === label)
  expect(messages).not.toEqual([])
  for (const message of messages.slice(-3)) {
    expect(details(message)).not.toContain(foreign)
    expect(await why()).not.toContain(foreign)
  }
})

test('a shell’s groups have their own members, and its transactions their names', async () => {
  await openAtEnd('whole-system')
  const { trace } = model()
  const join = recordsOf(trace, ['joined']).find(
    ({ entity }) => trace.find(trace.nameOf(entity)) !== entity,
  )
  const now = { ...state().run, prefix: join.index + 2, time: join.time }
  expect(inspect(now, trace.nameOf(join.entity), join.index).facts[0]).toEqual({
    term: 'members',
    value: '1',
  })
  const [vote] = recordsOf(trace, ['voted'])
  expect(details(trace.nameOf(vote.entity))).toMatch(/^T1 on /)
})

test('“Why?” on a stretch has the stretch’s title', async () => {
  await openAtEnd('two-phase-commit')
  const { at, entity, end } = itemOf('P1', 'in doubt')
  details({ at, entity })
  store.setState({ selectedBar: { title: 'T1 · voting', at, end } })
  expect(await why()).toMatch(/^T1 · voting/)
  store.setState({ selectedBar: null })
})

test('each packet of a burst has its own times, and no packet follows from the loss of another', async () => {
  await visit('program-load@2!page=selective')
  expect(text(EventList)).toMatch(
    /F sends #2 to W.*F sends #3 to W.*11\.4746 ms #4 from F reaches W/s,
  )
  details(itemOf('F', '#6'))
  expect(await why()).not.toContain('lost')
  details(itemOf('F', '#5'))
  expect(await why()).toContain('lost')
})

test('the measurements mention their warm-up', async () => {
  await visit('file-server-cache@4!page=delayed-write')
  expect(text(RunPane)).toContain('after a warm-up of 3')
})

test('the title of a crash agrees with its line', async () => {
  await visit('nobody-holds-the-list@6!page=crash')
  details('B')
  await why()
  const [{ title, causes }] = state().whyAnswer.steps
  expect(causes.at(-1).sentence.replaceAll('**', '')).toContain(title)
})

test('a frame on a line has all its bits, and no Ethernet’s layout', async () => {
  await visit('gateway-firewall@1!page=denied')
  const { trace, setup } = model()
  const { index: at, entity } = recordsOf(trace, ['transmitOpen']).find(({ bits }) => bits === 304)
  const now = { trace, setup, prefix: trace.length, time: trace.simulatedNs }
  const bar = { title: 'LOCATE', at, end: trace.closeOf(at) }
  const { more, strip } = selectionDetails(model(), now, { entity: trace.nameOf(entity), bar })
  expect(more).toContainEqual({ term: 'transmitted', value: '304 of 304 bits' })
  expect(strip).toBeNull()
})

test('a mark has the state that it announces', async () => {
  await visit('causal-multicast@1!page=release')
  expect(details(itemOf('P3', 'holds reply'))).toMatch(/queue\[[^\]]/)
})

test('the panels name the first of a step’s two runs', async () => {
  await visit('commit-bill@2!page=cheap-abort')
  for (const words of [details('P1'), text(EventList)])
    expect(words).toContain('first run, “No presumption')
})

function pickInSecondRun(entity: string): void {
  pick(store, model(), { type: 'machine', entity, comparedRun: 2 })
}

test('a step’s second run has its own Details and “Why?”, which a link keeps', async () => {
  await visit('commit-bill@2!page=cheap-abort')
  const ofFirst = details('C')
  pickInSecondRun('C')
  const words = text(Inspector)
  expect(state().menu).toBeNull()
  expect(ofFirst).toContain('ABORT')
  expect(words).toContain('second run, “Presumed abort')
  expect(words).not.toContain('Choose a fault')
  await follow(linkOf(state()))
  expect(text(Inspector)).toBe(words)
  expect(await why()).toContain('second run, “Presumed abort')
  const runs = withCauses(state(), pictureRuns(state()))
  expect(runs.map(({ causes }) => causes !== undefined)).toEqual([false, true])
})

test('a second run is described at its own instant, and only while it is drawn', async () => {
  await visit('commit-bill@2!page=cheap-abort')
  pickInSecondRun('C')
  expect(selectedPicture(state()).cursor).toEqual(pictureRuns(state())[1].cursor)
  expect(selectedPicture(state()).cursor).not.toEqual(state().cursor)
  await act(() => showTakeaway(store))
  expect(state().selection).toBeNull()
})

test('a failed disk write is explained by the crash', async () => {
  await visit('half-done-work@2!page=power')
  const { trace } = model()
  const { index, entity } = recordsOf(trace, ['diskClose']).find(
    ({ outcome }) => outcome !== 'done',
  )
  details({ entity, at: trace.span(index) })
  expect(await why()).toContain('F crashes')
})

test('“Why?” is not offered if it would only replay receptions', async () => {
  await visit('commit-bill@2!page=cheap-abort')
  expect(details(itemOf('C', 'PREPARE'))).not.toContain('Why?')
  expect(details(itemOf('C', 'ABORT'))).toContain('Why?')
})

test.each([
  ['ordered-multicast', '73.023083ms', 'deliver B2', 'R5 delivers B2', /R[34] delivers|crashes/],
  ['token-site', '41.322433ms', 'retry E2', 'R5 resends E2', /R[14] (resends|delivers|numbers)/],
])(
  'after a crash in %s, “Why?” leaves out the other members',
  async (id, time, label, own, foreign) => {
    await visit(`${id}@${libraryDocument(id).revision}!do=${time}:crash:R2!t=360000000`)
    details(itemOf('R5', label))
    expect(await why()).toContain(own)
    expect(await why()).not.toMatch(foreign)
  },
)

test('a message is received under the name with which it was sent', async () => {
  await visit('causal-multicast@1!page=release')
  expect(text(EventList)).toMatch(/P3 receives reply .*P3 receives question /s)
})

test('Look inside does not name a copy by its later outcome', async () => {
  await visit(`process-migration@${libraryDocument('process-migration').revision}!page=ask-crash`)
  const { trace, unfolded } = model()
  const titles = unfolded.all
    .filter(({ type, at }) => type === 'message' && at < trace.prefix(state().cursor))
    .flatMap(({ entity }) =>
      pathTo(model(), levelOfPacket(model(), { entity: trace.nameOf(entity) })?.name),
    )
    .map(({ title }) => title)
  expect(titles).toContain('REPLY, from Old to New')
  expect(titles.join()).not.toContain('REFUSED')
})

test('a station’s frame owes nothing to its earlier frames, and it does not rest between them', async () => {
  await visit('ethernet-under-load@4!page=captured')
  const { host, statuses } = model().cards.find(({ name }) => name === 'S2')
  const prefix = model().trace.prefix(state().cursor)
  const { at } = statuses.findLast((each) => each.text === 'deferring' && each.at < prefix)
  expect(text(EventList)).toContain('S2: idle, then deferring.')
  for (const words of [details({ entity: host, at }), await why()])
    expect(words).not.toMatch(/abandons|backs off/)
})

test('a reply that has reached the interface is not said to be absent', async () => {
  await visit('reply-implosion@5!page=taken')
  expect(text(EventList)).toMatch(/REPLY from M\d+ finds no free buffer at A/)
  expect(details(itemOf('M6', 'REPLY'))).toContain('at Areceived by the interface')
})

test('a viewer’s crash neither makes the camera send nor meets the goal', async () => {
  await visit('late-is-lost@2!do=300ms:crash:B!t=500000000')
  const { host, statuses } = model().cards.find(({ name }) => name === 'A')
  const { at } = statuses.find((each) => each.text === 'sends #11')
  expect(details({ entity: host, at })).not.toContain('Why?')
  expect(text(RunPane)).toContain('Pending: Playout reaches the end')
})

test('each copy of a multicast is listed once, and a protocol has no frames', async () => {
  await visit('snapshots@3!do=7ms:crash:B2!t=16000000')
  expect(text(EventList).match(/ms MARKER from B[13] does not reach B2/g)).toHaveLength(2)
  expect(text(EventList)).not.toContain('reaches B3')
  expect(text(RunPane)).not.toContain('Frames sent')
})

test('the list has every resend that an experiment draws', async () => {
  await visit('commit-bill@2!do=800ms:crash:C!do=3000ms:reboot:C!t=3400000000')
  expect(text(EventList).match(/P1 (re)?sends DECISION/g)).toHaveLength(3)
})

test('a resend is listed before its loss', async () => {
  await visit('lost-reply@2!do=50ms:crash:S!t=900000000')
  details('A')
  expect(await why()).toMatch(/A resends ADD 5.*The resent ADD 5.* does not reach S/s)
})

test('the bar of a write says that it has waited for the disk, once it has', async () => {
  await follow('#s=1p.file-server-cache@4!page=warm.bygn0w')
  const { trace, cards } = model()
  const { host, statuses } = cards.find(({ name }) => name === 'C6')
  const { at } = statuses.find((each) => each.text === 'writing' && trace.time(each.at) > 4.07e9)
  for (const words of [details({ entity: host, at }), await why()]) {
    expect(words).toContain('C6 has waited for the disk')
    expect(words).not.toMatch(/need not wait|from memory/)
  }
  await act((s) => s.seek(trace.cursorAfter(at)))
  expect(details({ entity: host, at })).not.toContain('because')
})

test('an invocation borrows no reason, and an idle machine offers no “Why?”', async () => {
  await follow('#s=1p.eden-ejects@2!page=checkpoint.jgso0w')
  expect(details(itemOf('A', 'DELIVER m2'))).not.toContain('activation')
  expect(details('H1')).toContain('Why?')
  expect(await why()).toContain('H1 confirms a checkpoint')
  // The checksite only stores what it is sent, and decides nothing.
  expect(details('K')).not.toContain('Why?')
  expect(details('H2')).not.toContain('Why?')
})

test('an election is explained from the leader’s crash, which is not the user’s', async () => {
  await follow('#s=1p.leader-election@2!page=second-crash.ah4312')
  await act((s) => s.setLayer('transaction'))
  expect(text(EventList)).toContain('The scenario crashes P5')
  for (const subject of ['P3', itemOf('P2', 'ELECTION'), itemOf('P3', 'waiting')]) {
    details(subject)
    await why()
    const [first, ...others] = state().whyAnswer.steps[0].causes.map(({ sentence }) => sentence)
    expect(first).toMatch(/^P5 crashes/)
    expect(others.join('\n')).not.toMatch(/^P5/m)
  }
  // The page asks a question.
  expect(await why()).toMatch(/P5 crashes\.\n.*P2 holds an election\.\n.*answer is revealed/s)
})

test('the file server’s rules do not explain a worker’s job', async () => {
  await follow('#s=1p.parallel-make@6!page=end.d2qa0r')
  details('P1')
  expect(await why()).toContain('P1')
  expect(await why()).not.toContain('write-through')
})

test('a machine begins with the buffers on the stage, and folds those of its interface', async () => {
  await follow('#s=1p.circuit-or-messages@2!page=window.r12y10')
  expect(details('B')).toMatch(
    /circuit open.*Buffers4, –, –.*More facts.*interface buffers0 of 32/s,
  )
})

test('a past bar has the facts of its own time', async () => {
  await follow('#s=1p.commit-bill@2!page=savings.numd0t')
  expect(details(itemOf('P1', 'in doubt'))).toMatch(
    /^P1: in doubt.*aboutT1 on P1.*state(prepared|in doubt)/s,
  )
  expect(text(Inspector)).toContain('Details of P1')
})

test('the list of events tells of the votes and the abort, and not of the scheduler', async () => {
  await follow('#s=1p.two-phase-commit@3!page=aborted.pw290y')
  expect(text(EventList)).toMatch(/P1 sends NO to C.*C sends ABORT/s)
  expect(text(EventList)).not.toContain('process')
})

test('an open question withholds the reasons and the later events', async () => {
  await follow('#s=1p.chorus-ports@1!page=left.91ot0r')
  expect(details(itemOf('C', 'm3'))).not.toMatch(/because|processed/)
  expect(text(EventList)).toContain('m3 from C reaches S1')
  expect(text(EventList)).not.toMatch(/lost|The run ends/)
})

test('a broadcast for one process says to whom it is delivered', async () => {
  await follow('#s=1p.byzantine-generals@1!page=twin.22s20x')
  const { entity, arrivals } = itemOf('G1', 'ATTACK')
  const { events } = frameLevel(model(), model().trace.nameOf(entity))
  expect(events.at(-1).text).toContain(`delivered only to ${arrivals[0].to.name},`)
})
