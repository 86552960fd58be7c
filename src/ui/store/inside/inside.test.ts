// @slow
import { expect, test } from 'vitest'
import { levelOfPacket } from '../../../analysis/inside/packet-level.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { hasRequests } from '../../../testing/page/fake-client.ts'
import { testPage } from '../../../testing/page/page.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { linkOf, readLink } from '../links/link.ts'
import { stepFocus } from '../pictures/step-focus.ts'
import { tabHere } from '../pictures/tab.ts'
import { advanceClock } from '../playback/sandbox-clock.ts'
import { openingCommand } from '../story/opening-command.ts'
import { questionHere } from '../story/questions.ts'
import { goBack, leaveTo, lookInside, MISSING_LEVEL } from './entering.ts'
import { levelHere, offeredLevel, pathOf } from './level-here.ts'

async function afterBuild() {
  const page = testPage()
  await page.open(libraryDocument('whole-system'))
  await page.act((s) => s.applySuggestion(openingCommand(s)))
  return { ...page, down: () => page.act((s) => lookInside(page.store, offeredLevel(s).name)) }
}

async function reopened(link) {
  const page = testPage()
  const { opening } = await readLink(link, libraryDocument)
  await page.act((s) => s.openRun(opening))
  return page
}

const placeOf = ({ inside, cursor, inputs, mode, back, tab, playing }) => ({
  inside,
  cursor,
  inputs,
  back,
  tab,
  playing,
  kind: mode.kind,
})

test('three presses lead from a build to a frame, and each way up finds what was left', async () => {
  const { store, state, act, down } = await afterBuild()
  const { run } = state()
  const left = []
  for (const kind of ['transaction', 'message', 'frame']) {
    left.push(placeOf(state()))
    await down()
    expect(levelHere(state())).toMatchObject({ kind, to: state().cursor.time })
  }
  expect(
    pathOf(state(), state().inside)
      .map(({ label }) => label)
      .join(' › '),
  ).toBe('make › T1 (main.o) › PREPARE to F1 › the frame')
  expect(tabHere(state())).toBe('wire')
  for (const place of left.toReversed()) {
    await act(() => goBack(store))
    expect(placeOf(state())).toEqual(place)
  }
  expect(state().run).toBe(run)
})

test('Backspace visits every level of the path, and then finds what was left', async () => {
  const { state, act, down } = await afterBuild()
  const left = placeOf(state())
  await down()
  await down()
  for (const kind of ['transaction', 'command', undefined]) {
    await act((s) => s.goUp())
    expect(levelHere(state())?.kind).toBe(kind)
  }
  expect(placeOf(state())).toEqual(left)
})

test('inside a level, the keys of a machine’s events stop only at those of the selected one', async () => {
  const { state, act, down } = await afterBuild()
  const stopsOf = async (entity) => {
    await act((s) => s.select(entity && { entity }))
    await act((s) => s.toStart())
    const stops = []
    while (stops.at(-1) !== state().cursor.time) {
      stops.push(state().cursor.time)
      await act((s) => s.stepLane(1))
    }
    return stops.slice(1)
  }
  await down()
  const votes = recordsOf(state().run.trace, ['voted']).slice(0, 3)
  const stops = await stopsOf('F2')
  expect(votes.filter(({ time }) => stops.includes(time)).map(({ host }) => host)).toEqual(['F2'])
  expect(state().announcement).toBe('F2 has no later event.')
  await down()
  const [ofSender, ofReceiver] = [await stopsOf('W1'), await stopsOf('F1')]
  expect(ofSender[0]).toBeLessThan(ofReceiver.at(-1))
  expect(await stopsOf('F3')).toEqual([])
  await down()
  expect(await stopsOf('F1')).toHaveLength(1)
  expect((await stopsOf(null)).at(-1)).toBe(levelHere(state()).to)
})

test('a level’s clock loses no fraction of a nanosecond, and stops at the level’s end', async () => {
  const { store, state, down } = await afterBuild()
  for (let i = 0; i < 3; i++) await down()
  const level = levelHere(state())
  const { secondsAt, timeAt } = level.pace()
  state().play(true)
  for (let i = 0; i < 100; i++) advanceClock(store, 1e-5)
  expect(state().cursor.time).toBe(Math.floor(timeAt(secondsAt(level.from) + 1e-3)))
  expect(state().cursor.time).toBeGreaterThan(level.from)
  advanceClock(store, 100)
  expect(state()).toMatchObject({ playing: false, cursor: { time: level.to } })
})

test.each([true, false])(
  'leaving finds the clock as it was (running: %s), and nothing is simulated',
  async (runs) => {
    const { store, state } = await afterBuild()
    state().seek({ time: offeredLevel(state()).from + 1e6, ordinal: -1 })
    state().play(runs)
    const before = placeOf(state())
    lookInside(store, offeredLevel(state()).name)
    expect(state().playing).toBe(true)
    state().play(!runs)
    goBack(store)
    expect(placeOf(state())).toEqual({ ...before, playing: runs })
    expect(hasRequests()).toBe(false)
  },
)

test('a fault inside goes on there, and leaving then keeps the present instant', async () => {
  const { store, state, act, down } = await afterBuild()
  await down()
  const { inside, run } = state()
  const { time } = recordsOf(run.trace, ['voted'])[2]
  await act((s) => s.intervene({ time: time + 1, action: 'crash', target: 'W1' }))
  expect(levelHere(state())).toMatchObject({ name: inside, hasEnded: false })
  await act((s) => s.intervene({ time: s.cursor.time, action: 'reboot', target: 'W1' }))
  expect(levelHere(state())).toMatchObject({ name: inside, hasEnded: true })
  const { cursor } = state()
  await down()
  leaveTo(store, null)
  expect(state()).toMatchObject({ inside: null, cursor })
})

test('a fault that removes the open thing leads to the level above it', async () => {
  const { state, act, down } = await afterBuild()
  await down()
  const { inside } = state()
  await down()
  await act((s) => s.intervene({ time: levelHere(s).from - 1000, action: 'crash', target: 'W1' }))
  expect(state()).toMatchObject({ inside, notice: null })
})

test('a link reopens its level and its way out, or else its run with a notice', async () => {
  const { state, down } = await afterBuild()
  const left = state().cursor
  await down()
  await down()
  const other = await reopened(linkOf(state()))
  expect(stepFocus(other.state())).toEqual(stepFocus(state()))
  await other.act(() => leaveTo(other.store, null))
  expect(other.state().cursor).toEqual(left)
  const missing = await reopened(linkOf({ ...state(), inside: 'message:nobody/send1' }))
  expect(missing.state()).toMatchObject({
    inside: null,
    cursor: left,
    notice: { sentence: MISSING_LEVEL },
  })
})

test('a slide remote goes down to the frame and out again', async () => {
  const { state, act, down } = await afterBuild()
  await down()
  for (const kind of ['message', 'frame', undefined]) {
    await act((s) => s.storyStep(1))
    expect(levelHere(state())?.kind).toBe(kind)
  }
})

test.each(['lost-reply', 'two-phase-commit', 'multicast-or-unicast', 'nobody-holds-the-list'])(
  'on every page of %s, a level keeps the page and stops at its question',
  async (id) => {
    const { store, state, act, open } = testPage()
    await open(libraryDocument(id))
    let opened = 0
    for (; state().mode.kind !== 'takeaway'; await act((s) => s.storyStep(1))) {
      const before = state()
      const model = lessonModelOf(before.run)
      const sent = model.traffic.all.findLast(({ at }) => at < model.trace.prefix(before.cursor))
      const level = sent && levelOfPacket(model, { entity: model.trace.nameOf(sent.entity) })
      if (!level) continue
      opened++
      await act(() => lookInside(store, level.name))
      const isAsking = questionHere(before) && before.mode.kind === 'story'
      expect(state().cursor.time).toBe(isAsking ? Math.min(level.to, before.cursor.time) : level.to)
      const other = await reopened(linkOf(state()))
      expect(other.state()).toMatchObject({ inside: level.name, cursor: state().cursor })
      for (const page of [other, { store, state, act }]) {
        await page.act(() => leaveTo(page.store, null))
        expect(linkOf(page.state())).toBe(linkOf(before))
      }
    }
    expect(opened).toBeGreaterThan(0)
  },
)
