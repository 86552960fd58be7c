// @slow
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { createStore } from 'zustand/vanilla'
import { levelNamed, pathTo } from '../../../analysis/inside/levels.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { captionAt } from '../../../systems/shell/analysis/captions.ts'
import { transactionsOf } from '../../../systems/shell/analysis/transactions.ts'
import { labelProblems } from '../../../testing/audit/labels.ts'
import { checkFrames, checkLevel, drawnLevel } from '../../../testing/library/frame-levels.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { at, typed } from '../../../testing/shell/session.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { drawnTimeline, zoomTimeline } from '../../store/pictures/timeline-zoom.ts'
import { highlightProblem } from './unmatched-highlights.ts'

const document = libraryDocument('whole-system')
const modelOf = (interventions, parameters = {}) =>
  loadLessonModel(
    trial(document, {
      parameters: { ...document.sessionParameters, ...parameters },
      interventions,
    }),
  )
const textsOf = ({ events }) => events.map(({ text }) => text)
const barsOf = ({ panels }, label) =>
  panels[0].sketch.targets.filter((each) => each.bar && each.label === label)

const MAKE = typed(0, 'make')
const build = await modelOf([MAKE])
const FIRST = 'transaction:P1.cc'
const [{ votes, decisions }] = transactionsOf(build.trace)
const VOTED = votes.at(-1).time / 1e9 + 0.002

test('before its first transaction, three offers lead from a build through RUN to a frame', () => {
  const prefix = build.trace.firstAt(levelNamed(build, FIRST).from)
  const inner = (name) => levelNamed(build, name).inner(prefix)
  const path = pathTo(build, inner(inner(build.levels.offered(prefix))))
  expect(path.map(({ label }) => label)).toEqual(['make', 'RUN cc to P1', 'the frame'])
})

test.each([VOTED * 1e9, 4e9])('at %d ns, three offers lead from a build to a frame', (time) => {
  const prefix = build.trace.firstAt(time)
  const inner = (name) => levelNamed(build, name).inner(prefix)
  const path = pathTo(build, inner(inner(build.levels.offered(prefix))))
  expect(path.map(({ kind }) => kind)).toEqual(['command', 'transaction', 'message', 'frame'])
  expect(path[2].label).toBe('PREPARE to F1')
  for (const { name } of path) checkLevel(build, name)
})

test('a transaction has its own rows, and leaves time to act before its decision', () => {
  const level = levelNamed(build, FIRST)
  const [panel] = drawnLevel(build, FIRST, level.to).panels
  expect(panel.rows.map(({ name }) => name).join(' ')).toBe('T1 W1 P1 F1 F2 F3 Ethernet')
  expect(panel.sketch.shapes.map(({ text }) => text)).toEqual(
    expect.arrayContaining(['+10 ms', 'PREPARE × 3', 'log PREPARED', 'in doubt', 'committed']),
  )
  expect(labelProblems(panel)).toEqual([])
  const { secondsAt } = level.pace()
  expect(secondsAt(decisions[0].time) - secondsAt(VOTED * 1e9)).toBeGreaterThan(4)
})

test('a blocked transaction keeps its name, says what repairs it, and folds its wait', async () => {
  const crash = at(VOTED, 'crash', 'W1')
  const model = await modelOf([MAKE, crash])
  const blocked = checkLevel(model, FIRST)
  expect(textsOf(blocked).join(' ')).toContain('W1 crashes. The crash interrupts W1’s write')
  expect(blocked.hasEnded).toBe(false)
  expect(textsOf(blocked).at(-1)).toBe('F1, F2 and F3 are still in doubt. Try restarting W1.')
  const early = (each) => drawnLevel(each, FIRST, votes[0].time, { grows: true }).range
  expect(early(model)).toEqual(early(build))

  const repaired = await modelOf([MAKE, crash, at(blocked.to / 1e9, 'reboot', 'W1')])
  const level = checkLevel(repaired, FIRST)
  expect(level.hasEnded).toBe(true)
  expect(textsOf(level).at(-1)).toMatch(/^F1, F2 and F3 .* and abort/)
  expect(
    barsOf(drawnLevel(repaired, FIRST, level.to), 'log PREPARED')[0].box.width,
  ).toBeGreaterThan(50)
})

test('after a late restart, the level and the caption name the command that ends the doubt', async () => {
  const session = [MAKE, at(VOTED, 'crash', 'W1'), at(6, 'reboot', 'W1')]
  const model = await modelOf(session)
  const remedy = 'Reading /src/main.o with cat'
  expect(textsOf(checkLevel(model, FIRST)).at(-1)).toContain(remedy)
  expect(captionAt(model, model.trace.length)).toContain(remedy)
  const repaired = await modelOf([...session, typed(6, 'cat /src/main.o')])
  expect(checkLevel(repaired, FIRST).hasEnded).toBe(true)
  expect(captionAt(repaired, repaired.trace.length)).not.toContain(remedy)
})

test('servers learn the decision from the only one that was told', async () => {
  const commit = levelNamed(build, FIRST)
    .traffic()
    .find(({ label }) => label === 'COMMIT')
  const level = checkLevel(
    await modelOf([MAKE, at(build.trace.time(commit.at) / 1e9 + 0.0002, 'crash', 'W1')]),
    FIRST,
  )
  const answers = level.traffic().filter(({ label }) => label === 'COMMITTED')
  expect(answers.map(({ node, arrivals }) => `${node.id} to ${arrivals[0].to.id}`)).toEqual([
    'W1 to P1',
    'F1 to F2',
    'F1 to F3',
  ])
  expect(textsOf(level).at(-1)).toMatch(/^F2 and F3 .* from another server/)
  expect(textsOf(level).join()).not.toContain('restart')
})

test('a frame that a crash cuts short ends with the crash alone', async () => {
  const name = levelNamed(build, levelNamed(build, FIRST).inner(0)).inner(0)
  const { from, to } = levelNamed(build, name)
  const model = await modelOf([MAKE, at((from + to) / 2e9, 'crash', 'W1')])
  expect(textsOf(levelNamed(model, name)).slice(1)).toEqual(['W1 crashes, and the frame is lost.'])
})

test('a command offers its KILL once that is sent', async () => {
  const model = await modelOf([MAKE, typed(1, '^C')])
  const { inner } = levelNamed(model, 'command:W1.shell')
  expect(levelNamed(model, inner(0)).label).toMatch(/^RUN/)
  expect(levelNamed(model, inner(model.trace.length)).label).toBe('KILL to a group')
})

test('the label of a loss stands on the row of its machine', async () => {
  const model = await loadLessonModel(trial(libraryDocument('name-lookup')))
  const name = 'frame:O.mover/send4/SEND.1'
  const scene = drawnLevel(model, name, levelNamed(model, name).to)
  const yOf = (start) =>
    scene.panels[0].sketch.shapes.find(({ text }) => text?.startsWith(start)).at[1]
  expect(Math.abs(yOf('host down') - yOf('N ·'))).toBeLessThan(2)
})

test('an explicit abort has its reason', async () => {
  const model = await modelOf(['begin', 'echo a > x', 'abort'].map((line, i) => typed(i, line)))
  expect(textsOf(checkLevel(model, 'transaction:W1.transactions')).at(-1)).toContain(
    'has typed “abort”',
  )
})

test('each attempt has its own votes', async () => {
  const model = await modelOf([MAKE, at(VOTED - 0.01, 'crash', 'F2')])
  expect(textsOf(checkLevel(model, FIRST)).join(' ')).toMatch(
    /F1 and F3 [^.]* vote YES. A repeated PREPARE.*no vote has come from F2.*new attempt.*they are a majority.*F1 and F3 [^.]* vote YES.*W1 commits the new attempt/,
  )
})

test('the bars of a session open its job, its transactions and the frames that collide', () => {
  const scene = drawnLevel(build, undefined, 3.5e9)
  const opened = scene.panels[0].sketch.targets.flatMap(({ level }) => level ?? [])
  expect(opened).toEqual(expect.arrayContaining(['command:W1.shell', FIRST]))
  const collisions = barsOf(scene, 'collision')
  expect(collisions.length).toBeGreaterThan(0)
  for (const { level } of collisions)
    expect(textsOf(checkLevel(build, level)).join()).toContain('detects a collision')
})

const COLLIDING = 'frame:W1.recipe#4/send4/SEND.1'

test('a frame’s collisions have room, stay in view under zoom, and are told once each', () => {
  const level = levelNamed(build, COLLIDING)
  const scene = drawnLevel(build, COLLIDING, level.to)
  const [first, second] = barsOf(scene, 'collision detected')
    .filter(({ bar }) => bar.owner === 'W1')
    .map(({ record }) => build.trace.time(record))
  expect(scene.x(second) - scene.x(first)).toBeGreaterThan(150)
  expect(wordsOfSketch(scene.panels[0].sketch)).toContain('2 collision points')
  const store = createStore(() => ({ timeRange: null }))
  drawnTimeline.set(store, { ...scene, cursor: level.to, end: level.to, isOver: true })
  zoomTimeline(store, 2)
  const { from, to } = store.getState().timeRange
  expect(from < second && second < to && to - from < 50_000).toBe(true)
  const texts = textsOf(level)
  expect(texts).toEqual([...new Set(texts)])
  expect(texts.at(-1)).toMatch(/^14 machines .* broadcast, because/)
})

test.each([
  [FIRST, ['PREPARE', 'W1: log COMMIT']],
  [COLLIDING, ['RUN cc', 'collision detected']],
])('a step highlights labels in the chart of %s', (inside, highlight) => {
  const to = { time: levelNamed(build, inside).to, ordinal: -1 }
  const step = { to, highlight, show: { inside }, figures: ['sequence'] }
  expect(highlightProblem(build, step)).toBeNull()
  expect(highlightProblem(build, { ...step, highlight: ['log ABORT'] })).toContain('log ABORT')
})

test('a transaction explains its wait for a server that is down', async () => {
  const model = await modelOf([MAKE, at(1, 'crash', 'F2')])
  expect(textsOf(checkLevel(model, FIRST)).join(' ')).toMatch(
    /waits for them to answer.*goes on with 2 of the 3/,
  )
})

test.each([undefined, FIRST])('inside %s, the Wire shows frames and not hairlines', (name) => {
  const { x, panels } = drawnLevel(build, name, VOTED * 1e9, { tab: 'wire' })
  expect(x(72_000) - x(0)).toBeGreaterThan(20)
  expect(panels[0].sketch.targets.map(({ label }) => label)).toContain('YES')
})

const FAULTS = fc.record({
  line: fc.constantFrom(
    'echo a > b',
    'cp main.c b @ P1',
    'begin; rm main.c; commit',
    'echo a > /remote/b',
  ),
  machine: fc.constantFrom('W1', 'F1', 'F2'),
  ms: fc.noBias(fc.integer({ min: 140, max: 220 })),
  restarts: fc.boolean(),
  lossPercent: fc.constantFrom(0, 0, 5),
})

test.each(await fc.sample(FAULTS, { seed: 1, numRuns: 16 }))(
  'the levels of $line agree with the trace if $machine crashes at $ms ms',
  async ({ line, machine, ms, restarts, lossPercent }) => {
    const faults = [
      at(ms / 1000, 'crash', machine),
      ...(restarts ? [at(3, 'reboot', machine)] : []),
    ]
    const remoteServers = line.includes('/remote') ? 3 : 0
    const model = await modelOf([typed(0.1, line), ...faults], {
      pool: 2,
      lossPercent,
      remoteServers,
    })
    checkLevel(model, 'command:W1.shell')
    checkFrames(model)
    for (const { topic, ids, outcome } of transactionsOf(model.trace)) {
      const level = checkLevel(model, model.levels.ofTopic(topic))
      const own = (type) => recordsOf(model.trace, [type]).filter(({ name }) => ids.includes(name))
      const yes = own('voted').filter(({ vote }) => vote === 'yes')
      const voters = textsOf(level).flatMap(
        (text) =>
          /^(.*) ha\w+ logged PREPARED, and votes? YES/.exec(text)?.[1].split(/, | and /) ?? [],
      )
      expect(voters.sort()).toEqual(yes.map(({ host }) => host).sort())
      const bars = level
        .chart()
        .unfolded.all.map((item) => `${item.at} ${item.node.name} ${item.label}`)
      for (const { index, host, entity } of yes) {
        expect(bars).toContain(`${index} ${host} in doubt`)
        const learned = own('decided').find((each) => each.entity === entity)
        if (learned) expect(learned.time).toBeLessThanOrEqual(level.to)
        else expect(level.hasEnded).toBe(false)
      }
      expect(/commits|finds COMMIT/.test(textsOf(level).join())).toBe(outcome === 'committed')
    }
  },
)

test('only the site that keeps a file is said to get its change', async () => {
  const model = await modelOf([typed(0, 'echo a > /remote/a')], { remoteServers: 1 })
  const level = checkLevel(model, 'transaction:W1.echo')
  expect(textsOf(level).filter((text) => text.includes('sends'))).toEqual([
    'W1 sends F1, F2 and F3 no change, only the versions that it has read there.',
    'W1 sends its change of a to R1.',
  ])
  const reads = level.chart().unfolded.all.filter(({ label }) => label === 'read back')
  expect(reads.map(({ node }) => node.id)).toEqual(['R1'])
})

test('no fold shortens the silence before a frame’s first attempt', () => {
  const { trace, setup } = build
  const gapNs = setup.cable.gapBits * setup.cable.bitNs
  const silences = recordsOf(trace, ['transmitOpen'])
    .slice(0, 200)
    .filter(({ entity }) => trace.childrenOf(trace.parentOf(entity))[0] === entity)
    .flatMap(({ entity, time }) =>
      levelNamed(build, `frame:${trace.nameOf(trace.parentOf(entity))}`)
        .waits.filter(({ to }) => to < time)
        .map(({ to }) => time - to),
    )
  expect(silences.length).toBeGreaterThan(0)
  expect(Math.min(...silences)).toBeGreaterThan(gapNs)
})
