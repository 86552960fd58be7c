// @slow
// A lecturer's own steps stay in the lecture, follow their events, and are never dropped.
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { editIntervention } from '../../store/changes/by-hand.ts'
import { linkOf } from '../../store/links/link.ts'
import { openAccount } from '../../store/modes/account.ts'
import { lessonStarts } from '../../store/story/lecture-part.ts'
import { pageText } from '../../store/story/page-text.ts'
import { DraftPane } from '../annotate/draft-pane.tsx'
import { linkToStart } from '../share/lecture-link.ts'
import { addAllPages, addToCurrentLecture, addWhatIsOnScreen } from './adding.ts'
import { cancelCorrection, keepCorrection, startCorrection } from './correcting.ts'
import { CorrectionPane } from './correction-pane.tsx'
import { undoOrRedo } from './editing.ts'
import { CHECK } from './outline.ts'
import { changeStep } from './own-steps.ts'
import { moveRow, removeRow } from './row-edits.ts'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
})
afterAll(() => vi.unstubAllGlobals())

const COMMIT = 'two-phase-commit'
const MS = 1e6
const CALL = { time: 60 * MS, action: 'call', target: 'C', text: 'run 1' }
// After C has taken the YES of P1. A loss at the instant of the crash would share the crash's page.
const CRASH = { time: 86_906_729, action: 'crash', target: 'C' }
const RESTART = { time: 1033 * MS, action: 'reboot', target: 'C' }
const BY_HAND = { byHand: 'on', coordinators: 2, fanOut: 'parallel', staggerMs: 200 }
const sandboxLink = (interventions, more = {}) =>
  startLink(COMMIT, more, { parameters: BY_HAND, interventions })

async function lessonOfSandbox() {
  const user = lecturer()
  await user.follow(sandboxLink([CALL, CRASH, RESTART]))
  await user.act(() => openAccount(user.store))
  await user.finish(addAllPages(user.store))
  return user
}

async function correct(user, interventions, parameters = {}) {
  const { step } = await user.here()
  await user.act(() => startCorrection(user.store, step))
  await user.act(({ change, inputs }) =>
    change({ ...inputs, interventions, parameters: { ...inputs.parameters, ...parameters } }),
  )
  await user.finish(keepCorrection(user.store))
  return user.rows()
}

/** The headings that a student gets from the lecture's link, and that its deck has. */
async function expectAllShown(user) {
  const titles = (await user.rows()).filter(({ step }) => step).map(({ title }) => title)
  const student = lecturer()
  await student.follow(linkToStart(user.state().lecture))
  const seen = new Set()
  for (let i = 0; i < 2 * titles.length; i++, await student.turn(1))
    seen.add(pageText(student.state()).title)
  expect([...seen].filter((title) => titles.includes(title))).toEqual(titles)
  const walked = (await user.walk()).flatMap(({ lesson }) => lesson.steps)
  expect(walked.map(({ state }) => pageText(state).title)).toEqual(titles)
}

test('Explain’s pages become a lecture, and editing them starts no run and can be undone', async () => {
  const user = await lessonOfSandbox()
  const rows = await user.rows()
  expect(rows.map(({ title }) => title)).toEqual([
    'You tell C: “run 1”',
    'C crashes',
    'YES from P2 does not reach C',
    'C restarts',
    'P1 asks for the decision for T1',
    'T1 aborts',
  ])
  const [, crash, lost] = rows
  expect(crash.step.text).toContain('forgets the transaction')
  await user.jump(crash)
  const { run } = user.state()
  const simulate = vi.spyOn(user.state().runs.main, 'run')
  await user.edit(changeStep(crash.key, { ...crash.step, text: 'Nobody knows.' }))
  await user.edit(moveRow(crash.key, -1))
  await user.edit(removeRow(lost.key))
  expect(simulate).not.toHaveBeenCalled()
  expect(user.state().run).toBe(run)
  expect((await user.here()).key).toBe(crash.key)
  expect(pageText(user.state()).caption).toBe('Nobody knows.')
  expect(user.state().lecture.lessons).toHaveLength(1)
  expect(user.state().annotation.steps).toHaveLength(5)
  await expectAllShown(user)
  for (let i = 0; i < 3; i++) await user.finish(undoOrRedo(user.store, 'undo'))
  expect((await user.rows()).map(({ step }) => step)).toEqual(rows.map(({ step }) => step))
  expect(pageText(user.state()).caption).toBe(crash.step.text)
})

test('a step follows a moved fault or a changed value, and says Check once its event has gone', async () => {
  const user = await lessonOfSandbox()
  const times = (rows) => rows.map(({ step }) => step.time)
  const checks = (rows) => rows.map(({ remark }) => remark === CHECK)
  const before = await user.rows()
  const later = await correct(user, [CALL, CRASH, { ...RESTART, time: 1100 * MS }])
  expect(times(later).slice(0, 4)).toEqual([...times(before).slice(0, 3), 1100 * MS])
  expect(checks(later)).not.toContain(true)

  // The restart now also crashes C, but that is not the step's crash.
  const uncrashed = await correct(user, [CALL, RESTART])
  expect(checks(uncrashed)).toEqual([false, true, true, true, true, true])
  expect(uncrashed[1].step.time).toBe(CRASH.time)
  await expectAllShown(user)

  const restored = await correct(user, [CALL, CRASH, RESTART])
  expect([times(restored), checks(restored)]).toEqual([times(before), checks(before)])
  const staggered = await correct(user, [CALL, CRASH, RESTART], { staggerMs: 0 })
  expect(times(staggered).at(-1)).toBeLessThan(times(before).at(-1))
})

const THIRD_VOTE = 'YES from P3 does not reach C'

test.each([
  ['a step', (event) => event],
  // Without a sender, the events of all senders are counted. This is the first of them too.
  ['a step without its event’s sender', ({ sender: _, ...event }) => event],
])('%s stays with its sender when a correction loses other messages too', async (_, stored) => {
  const user = lecturer()
  const crashAt = (time) => [CALL, { ...CRASH, time }, RESTART]
  await user.follow(sandboxLink(crashAt(87.65 * MS), { showsAccount: true }))
  await user.finish(addAllPages(user.store))
  const rowIn = (rows) => rows.find(({ title }) => title === THIRD_VOTE)
  const { key, step } = rowIn(await user.rows())
  await user.edit(changeStep(key, { ...step, events: step.events.map(stored) }))
  expect(rowIn(await correct(user, crashAt(80 * MS))).step.time).toBe(step.time)
  // C now takes this vote.
  expect(rowIn(await correct(user, crashAt(89 * MS))).remark).toBe(CHECK)
})

const WRITE = { time: 0, action: 'call', target: 'C1', text: 'write 1' }
const LOST_ACK = { time: 3_331_000, action: 'lose', target: 'S2/ack.1' }
const PRIMARY_CRASH = { time: 30 * MS, action: 'crash', target: 'S1' }
const READ = { time: 100 * MS, action: 'call', target: 'C2', text: 'read' }
const FAILOVER = [WRITE, LOST_ACK, PRIMARY_CRASH, READ]

async function lessonOfFailover() {
  const user = lecturer()
  const inputs = { parameters: { byHand: 'on', serials: 'on' }, interventions: FAILOVER }
  await user.follow(startLink('primary-backup', { showsAccount: true }, inputs))
  await user.finish(addAllPages(user.store))
  return user
}

test('a step follows a timer’s decision, and says Check if what precedes it has changed', async () => {
  const user = await lessonOfFailover()
  const checked = (rows) => rows.filter(({ remark }) => remark === CHECK).map(({ title }) => title)
  const crash = { ...PRIMARY_CRASH, time: 45 * MS }
  const later = await correct(user, [WRITE, LOST_ACK, crash, READ])
  expect(later[5]).toMatchObject({ title: 'V makes S2 the primary', step: { time: 90 * MS } })
  // C1's write now ends before the crash.
  expect(checked(later)[0]).toBe('S1 crashes')
  const shifted = await correct(user, FAILOVER.with(3, { ...READ, time: 110 * MS }))
  expect(checked(shifted)).toEqual([])
  const local = await correct(user, FAILOVER, { reads: 'local' })
  expect(checked(local)).toEqual(['C2 reads x = 1 from S2'])
  const stuck = await correct(user, FAILOVER, { failover: 'off' })
  expect(checked(stuck)[0]).toBe('V makes S2 the primary')
})

test('a copied page draws the messages that its caption tells, beside the stage', async () => {
  const user = await lessonOfFailover()
  const rows = await user.rows()
  for (const [index, messages] of [
    [4, ['S1 sends FORWARD(view 1) / x = 1 to S2']],
    [6, ['S2 sends STATE(x = 1) to S3']],
    [8, ['C2 sends GET VIEW to V', 'S2 sends FORWARD(view 2) to S3']],
  ]) {
    await user.jump(rows[index])
    for (const words of [...messages, '>acknowledged<']) expect(user.picture()).toContain(words)
  }
})

test('a drop that waits for its message does not claim to strike at its own time', async () => {
  const user = await lessonOfFailover()
  const { step } = await user.here()
  await user.act(() => startCorrection(user.store, step))
  expect(user.text(CorrectionPane)).toContain('At 3.33 ms you drop ACK')
  await user.act(() => editIntervention(user.store, 0, { ...WRITE, time: 5 * MS }))
  expect(user.text(CorrectionPane)).toContain('From 3.33 ms you drop ACK')
})

test('a correction survives a reload, and Cancel leaves the lecture as it was', async () => {
  const user = await lessonOfSandbox()
  const [{ lessons }, rows] = [user.state().lecture, await user.rows()]
  await user.jump(rows[3])
  await user.act(() => startCorrection(user.store, rows[3].step))
  await user.act((s) => s.removeIntervention(1))
  const reloaded = lecturer()
  await reloaded.follow(linkOf(user.state()))
  expect(reloaded.markup(CorrectionPane)).toContain('C crashes</span><b>Check')
  await reloaded.finish(cancelCorrection(reloaded.store))
  expect(reloaded.state().lecture.lessons).toEqual(lessons)
  expect(pageText(reloaded.state()).title).toBe('C restarts')
})

const stepAt = (ms, more = {}) => ({ time: ms * MS, title: `At ${ms}`, text: 'Look.', ...more })

test('a released draft opens whole, keeps a step beyond its run’s end, and follows its events', async () => {
  const question = { text: 'Why?', choices: Array(2).fill({ text: '', is: '=', value: '' }) }
  const steps = [
    stepAt(70, { text: '', question: { ...question, because: '' } }),
    stepAt(90, { from: 87 * MS, ties: [{ sentence: 0, time: 90 * MS }] }),
    stepAt(9000),
  ]
  const annotation = { title: 'Mine', steps, takeaway: 'The end.', takeawayStep: 1 }
  const crash = { ...CRASH, time: 90 * MS }
  const user = lecturer()
  await user.follow(sandboxLink([CALL, crash], { annotation }))
  expect(user.state().annotation).toMatchObject(annotation)
  await user.edit((rows) => rows)
  const rows = await user.rows()
  expect(rows.map(({ remark }) => remark)).toEqual([
    'Unfinished question',
    'Your page',
    'Your page',
    '',
  ])
  await expectAllShown(user)

  await user.jump(rows[1])
  await user.edit(removeRow(rows[0].key))
  expect(user.state().document.takeaway.picture).toBe('step-1')
  const [{ step, remark }, , last] = await correct(user, [CALL, { ...crash, time: 103.5 * MS }])
  // The later crash leaves a block half written, where the earlier one lost the write.
  expect([step.time, step.ties[0].time, remark]).toEqual([103.5 * MS, 103.5 * MS, CHECK])
  expect(last.page).toBe(TAKEAWAY)
})

test('steps of a run that goes on share it, and another run is kept beside it', async () => {
  const user = lecturer()
  await user.add(startLink(COMMIT))
  async function add(fault) {
    await user.act((s) => s.intervene({ action: 'crash', ...fault }))
    await user.act((s) => s.seek({ time: fault.time, ordinal: -1 }))
    await user.finish(addWhatIsOnScreen(user.store))
    expect(user.state().run.inputs.interventions).toContainEqual({ action: 'crash', ...fault })
    return user.state().annotation
  }
  await add({ time: 60 * MS, target: 'P2' })
  expect((await add({ time: 110 * MS, target: 'P1' })).runs).toHaveLength(1)
  expect((await add({ time: 30 * MS, target: 'P3' })).steps.map(({ run }) => run)).toEqual([
    0, 1, 0,
  ])
  // They stand within the library's lesson, so they get no number and no title slide.
  expect(lessonStarts(user.state().lecture.lessons)).toHaveLength(1)
  await user.edit(removeRow((await user.here()).key))
  const own = (await user.rows()).find(({ step }) => step)
  expect(own.opening.annotation.runs).toHaveLength(1)
})

test('a step that a lesson cannot hold is refused, and nothing is lost', async () => {
  const steps = Array.from({ length: 40 }, (_, i) => stepAt(i + 1))
  const user = lecturer()
  await user.follow(startLink(COMMIT, { annotation: { title: '', takeaway: '', steps } }))
  await user.jump((await user.rows())[0])
  await user.finish(addWhatIsOnScreen(user.store))
  expect(user.state().notice.sentence).toMatch(/^The edit cannot be stored.*40/)
  expect(user.state().annotation.steps).toEqual(steps)
})

test('a link holds the steps on screen once', async () => {
  const user = await lessonOfSandbox()
  const link = linkOf(user.state())
  const { annotation, ...others } = decodeLink(link).state
  expect(annotation).toEqual(user.state().annotation)
  expect(link.length).toBeLessThan(encodeLink(others).length + 50)
})

test('a link holds a scenario file of the lecture once', async () => {
  const user = lecturer()
  await user.add(
    startLink('lost-reply', { document: { ...libraryDocument('lost-reply'), title: 'Mine' } }),
  )
  const link = linkOf(user.state())
  const { document, ...others } = decodeLink(link).state
  expect(document).toEqual(user.state().document)
  expect(link.length).toBeLessThan(encodeLink(others).length + 50)
})

const DROP = { time: 107_151_878, action: 'lose', target: 'C.coordinator-call6/send1/SEND.1' }

async function explainedDrop() {
  const user = lecturer()
  await user.follow(sandboxLink([CALL, DROP], { showsAccount: true }))
  return user
}

async function correctingDrop() {
  const user = await explainedDrop()
  await user.finish(addAllPages(user.store))
  const { step } = await user.here()
  await user.act(() => startCorrection(user.store, step))
  return user
}

test('a corrected value leaves a fault on its message, or says which message it has lost', async () => {
  const user = await correctingDrop()
  for (const [key, value] of [
    ['participants', 4],
    ['forceMs', 5],
  ]) {
    await user.act((s) => s.setParameter(key, value))
    expect(user.state().inputs.parameters[key]).toBe(value)
    expect(user.text(CorrectionPane)).toMatch(/you drop COMMIT from C to P3New time/)
    expect(user.state().notice).toBeNull()
  }
  await user.act((s) => s.setParameter('participants', 2))
  expect(user.state().notice.sentence).toMatch(/^Your fault at .* strikes .*COMMIT to P3/)
  expect(user.text(CorrectionPane)).not.toContain('SEND')
  await user.act((s) => s.setParameter('participants', 4))
  expect(user.text(CorrectionPane)).toMatch(/you drop COMMIT from C to P3New time/)
  expect(user.state().notice).toBeNull()
})

test('a page follows a moved operation, and a notice names the message that a fault then misses', async () => {
  const user = await correctingDrop()
  await user.act(() => editIntervention(user.store, 0, { ...CALL, time: 20 * MS }))
  expect(user.text(CorrectionPane)).toContain('At 20 ms: You tell C: “run 1”\n')
  expect(user.state().notice.sentence).toMatch(/no longer strikes COMMIT to P3, and has no effect/)
  await user.act(() => editIntervention(user.store, 0, CALL))
  expect(user.state().notice).toBeNull()
  await user.act(() => editIntervention(user.store, 1))
  await user.finish(keepCorrection(user.store))
  expect(user.state().notice.sentence).toContain('Read each of its pages again')
})

test('an explanation is in a lecture once, as pages that all keep the stage', async () => {
  const user = await explainedDrop()
  await user.finish(addToCurrentLecture(user.store))
  const rows = await user.rows()
  expect(rows.map(({ remark }) => remark)).toEqual(Array(5).fill('Your page'))
  for (const row of rows) {
    await user.jump(row)
    expect(user.picture(), row.title).toMatch(/>a(.=.[01]| is| held)/)
  }
  await user.add(sandboxLink([CALL, DROP], { showsAccount: true }))
  await user.jump((await user.rows()).at(-1))
  await user.finish(addAllPages(user.store))
  expect((await user.rows()).map(({ remark }) => remark)).toEqual(Array(10).fill('Your page'))
})

test('a fault that was only tried on an own page is not dropped without a word', async () => {
  const user = await lessonOfSandbox()
  const [, crash, lost] = await user.rows()
  await user.jump(crash)
  for (const leave of [() => user.jump(crash), () => user.edit(removeRow(lost.key))]) {
    await user.fault('crash', 'P1')
    await leave()
    expect(user.state().notice.sentence).toMatch(/^What you tried on your page is not part/)
  }
})

test('a released draft that cannot be a lesson says why, and shows its words', async () => {
  const annotation = { title: 'Mine', steps: [stepAt(70)], takeaway: 'It took {metric:nothing}.' }
  const user = lecturer()
  await user.follow(startLink(COMMIT, { annotation }))
  expect(user.text(DraftPane)).toMatch(/cannot be opened as a lesson: .*nothing.*At 70 Look/s)
})
