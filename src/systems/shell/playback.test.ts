// @slow
// A session as the user watches it: the clock is stepped by frames, and the stage is drawn in each.
import { expect, test } from 'vitest'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { testPage } from '../../testing/page/page.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { linkOf, readLink } from '../../ui/store/links/link.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { playLesson } from '../../ui/store/playback/lesson-playback.ts'
import {
  advanceClock,
  clockOf,
  hasBackgroundJob,
  hasClock,
  isPaused,
  skipToResult,
} from '../../ui/store/playback/sandbox-clock.ts'
import { terminalRecords, terminalState } from './analysis/screen.ts'

const FRAME_SECONDS = 0.1
const LEAST_SECONDS = 0.4

const line = (ms, text, target = 'W1') => ({ time: ms * 1e6, action: 'type', target, text })
const crash = (ms, target) => ({ time: ms * 1e6, action: 'crash', target })

async function session(...actions) {
  const page = testPage(libraryDocument, { plays: false })
  const document = libraryDocument('whole-system')
  const interventions = actions.toSorted((a, b) => a.time - b.time)
  const inputs = {
    ...defaultInputs(document),
    parameters: document.sessionParameters,
    interventions,
  }
  await page.open(document, { inputs, cursor: { time: interventions[0].time, ordinal: -1 } })
  page.state().play(true)
  return page
}

function screenOf({ run, cursor }) {
  const records = terminalRecords(run.trace).filter(({ time }) => time <= cursor.time)
  return terminalState(records, 'W1')
    .lines.map(({ text }) => text)
    .join('\n')
}

function stageOf(state, size = { width: 950, height: 290 }) {
  const [run] = pictureRuns(state)
  const step = { ...run.step, figures: ['topology'] }
  const [{ sketch }] = sceneOf([{ ...run, step }], step, size)
  return sketch
}

const labelsOnStage = (state): string[] =>
  stageOf(state).shapes.flatMap(({ text }) => (text?.includes('→') ? text : []))

/** Plays until playback stops, and returns each label in the order of its appearance. */
function watch({ store, state }, labelsOf = labelsOnStage) {
  const labels = []
  let seconds = 0
  for (let shown = []; state().playing; seconds += FRAME_SECONDS) {
    shown = [...new Set(labelsOf(state()))].map(
      (text) => shown.find((each) => each.text === text) ?? { text, from: seconds, seconds: 0 },
    )
    labels.push(...shown.filter((each) => each.seconds === 0))
    for (const each of shown) each.seconds += FRAME_SECONDS
    const advance = hasClock(state()) ? advanceClock : playLesson
    advance(store, FRAME_SECONDS)
  }
  expect(labels.filter((each) => each.seconds < LEAST_SECONDS)).toEqual([])
  return { seconds, labels, texts: labels.map(({ text }) => text) }
}

test('a build shows its starts, its exits and its first commit, in about 40 seconds', async () => {
  const { seconds, labels, texts } = watch(await session(line(100, 'make -B')))
  expect(texts.filter((text) => text.startsWith('RUN cc → P'))).toHaveLength(6)
  expect(texts.filter((text) => text === 'EXIT → W1')).toHaveLength(6)
  expect(texts.filter((text) => !/^(RUN|EXIT)/.test(text))).toEqual([
    'WHICH HOST → RS',
    'HOST P1 → W1',
    'WRITE main.o → F1, F2, F3',
    'PREPARE → F1, F2, F3',
    'YES → W1',
    'COMMIT → F1, F2, F3',
    'ACK → W1',
  ])
  expect(labels[0].from).toBeLessThan(2)
  expect(seconds).toBeGreaterThan(33)
  expect(seconds).toBeLessThan(47)
})

test('after a crash, a build shows the first stopped message and the next commit', async () => {
  const { texts } = watch(await session(line(100, 'make -B'), crash(1700, 'F1')))
  expect(texts.join()).toMatch(/COMMIT → F1, F2, F3.*READ eval.o → F1.*COMMIT → F2, F3/)
})

test('the cards of a narrow picture draw only the messages that can be read', async () => {
  const labelsOnCards = (state) =>
    stageOf(state, { width: 340, height: 600 }).targets.flatMap(({ type, label }) =>
      type === 'message' ? label : [],
    )
  const { texts } = watch(await session(line(100, 'make -B')), labelsOnCards)
  expect([...new Set(texts)].join()).toBe(
    'WHICH HOST,HOST,RUN cc,WRITE main.o,PREPARE,YES,COMMIT,EXIT,ACK',
  )
})

const CONFLICT = [
  line(100, 'begin; echo one >> note'),
  line(400, 'begin; echo two >> note', 'W2'),
  line(700, 'commit'),
  line(1000, 'commit', 'W2'),
]

test.each([
  [
    'a saved file',
    [line(100, 'echo hi > note')],
    /READ note.*WRITE note.*PREPARE.*YES.*COMMIT.*ACK/,
    crash(161, 'F2'),
    /PREPARE again → F2.*ABORT.*PREPARE → F1, F3,YES.*COMMIT → F1, F3/,
  ],
  [
    'a pipeline',
    [line(100, 'cat main.c | sort | wc')],
    /RUN cat.*RUN sort.*RUN wc.*PIPE WRITE.*DATA.*EOF.*EXIT/,
    crash(150, 'P2'),
    /RUN sort again → P2/,
  ],
  [
    'a migration',
    [line(100, 'primes 20000 @ P1 &'), line(200, 'migrate %1 P3')],
    /PAGE → P3.*KERNEL STATE.*MOVE primes/,
    crash(450, 'P3'),
    /PAGE → P3/,
  ],
  [
    'Ctrl-C',
    [line(100, 'sleep 9 | wc'), line(400, '^C')],
    /KILL → P1, P2/,
    crash(350, 'P2'),
    /KILL → P1/,
  ],
  [
    'a conflict',
    CONFLICT,
    /COMMIT.*WRITE note.*CONFLICT → W2/,
    crash(900, 'F1'),
    /WRITE note = two → F1,.*again → F1.*CONFLICT → W2/,
  ],
])(
  'each label of %s can be read, also after a crash',
  async (_, lines, usual, fault, afterFault) => {
    expect(watch(await session(...lines)).texts.join()).toMatch(usual)
    expect(watch(await session(...lines, fault)).texts.join()).toMatch(afterFault)
  },
)

test('each label in the steps of the tour can be read', async () => {
  const page = testPage(libraryDocument, { plays: false })
  await page.open(libraryDocument('whole-system'))
  const texts = []
  for (let turns = 0; turns < 20 && page.state().mode.kind !== 'takeaway'; turns++) {
    await page.act((s) => s.storyStep(1))
    texts.push(...watch(page).texts)
  }
  expect(texts.join()).toMatch(/READ note.*RUN cc.*WRITE main.o.*FETCH calc.*PREPARE/)
})

test('an experiment on the tour labels its messages too', async () => {
  const page = testPage(libraryDocument, { plays: false })
  await page.open(libraryDocument('whole-system'))
  await page.act((s) => s.intervene(crash(510, 'F2')))
  const { texts } = watch(page)
  expect(texts).toContain('COMMIT → F1, F3')
})

test('a paused stage labels a quiet message too', async () => {
  const { state, act } = await session(line(100, 'make -B'))
  const { trace, traffic } = clockOf(state()).model
  const { at, end } = traffic.all.find(({ label }) => label === 'READ Makefile')
  await act((s) =>
    s.seek({ time: Math.round((trace.time(at) + trace.time(end)) / 2), ordinal: -1 }),
  )
  expect(labelsOnStage(state())).toEqual(['READ Makefile → F1'])
})

test('a message to an isolated server stops at that server, and not in the middle of the cable', async () => {
  const isolation = { time: 150e6, action: 'isolate', target: 'F2' }
  const { store, state } = await session(line(100, 'echo hi > note'), isolation)
  const { trace, traffic } = clockOf(state()).model
  const { end } = traffic.all.find(({ arrivals }) => arrivals.some(({ lost }) => lost))
  store.setState({ cursor: { time: trace.time(end) + 1e6, ordinal: -1 } })
  const { signs, shapes } = stageOf(state())
  const [x] = shapes.find(({ text }) => text === 'F2').at
  expect(signs.at(-1).x + signs.at(-1).width / 2).toBeCloseTo(x, 0)
})

test('a crashed processor can be restarted for seconds before its caller gives up', async () => {
  const { state } = await session(line(100, 'make -B'), crash(500, 'P1'))
  const { model, secondsAt } = clockOf(state())
  const { at } = model.work().decisions.find(({ act }) => act.startsWith('gives up'))
  const seconds = secondsAt(model.trace.time(at)) - secondsAt(500e6)
  expect(seconds).toBeGreaterThan(3)
  expect(seconds).toBeLessThan(6)
})

test('a command in the foreground takes its real time', async () => {
  const { store, state } = await session(line(0, 'sleep 600'))
  advanceClock(store, 60)
  expect(state().cursor.time / 1e9).toBeGreaterThan(50)
  expect(state().cursor.time / 1e9).toBeLessThanOrEqual(60)
})

test('a background job runs on, slowly enough for a command to reach it', async () => {
  const { store, state } = await session(line(100, 'primes 100000 &'))
  advanceClock(store, 25)
  expect([state().playing, hasBackgroundJob(state())]).toEqual([true, true])
  advanceClock(store, 25)
  expect(screenOf(state())).toContain('primes up to')
})

test('Skip ahead leads to the prompt, and then to the end of one job at a time', async () => {
  const { store, state } = await session(line(0, 'sleep 600 &'), line(500, 'sleep 5 &'))
  for (const last of [/^(?!.*Done)/s, /Done +sleep 5$/, /Done +sleep 600$/]) {
    skipToResult(store)
    expect(screenOf(state())).toMatch(last)
  }
  expect(hasBackgroundJob(state())).toBe(false)
})

test('Pause holds through Skip ahead, a line and Undo', async () => {
  const { store, state, act } = await session(line(100, 'ls'))
  for (const action of [
    (s) => s.play(false),
    () => skipToResult(store),
    (s) => s.typeLine('W1', 'ls'),
    (s) => s.undo(),
  ]) {
    await act(action)
    expect([isPaused(state()), state().playing]).toEqual([true, false])
  }
})

test('a link opens paused in the middle of a command, and ready for a line at the prompt', async () => {
  const { store, state, act } = await session(line(100, 'echo hi > note'))
  const reopen = async () => {
    const { opening } = await readLink(linkOf(state()), libraryDocument)
    await act((s) => s.openRun(opening))
  }
  advanceClock(store, 2)
  await reopen()
  expect([isPaused(state()), state().playing]).toEqual([true, false])
  skipToResult(store)
  await reopen()
  await act((s) => s.typeLine('W1', 'cat note'))
  expect(state().playing).toBe(true)
})

test('going back from the prompt pauses the clock, until the cursor is there again', async () => {
  const { store, state } = await session(line(100, 'ls'))
  skipToResult(store)
  state().toStart()
  expect([isPaused(state()), state().playing]).toEqual([true, false])
  state().toEnd()
  expect(isPaused(state())).toBe(false)
})
