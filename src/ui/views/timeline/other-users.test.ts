// @slow
import { expect, test } from 'vitest'
import { levelNamed } from '../../../analysis/inside/levels.ts'
import { programsOf, recordsOf } from '../../../analysis/lesson/records.ts'
import { rowOf } from '../../../analysis/lesson/row-of.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { labelledRounds } from '../../../analysis/sandbox/labelled-rounds.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { labelProblems } from '../../../testing/audit/labels.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { at, typed } from '../../../testing/shell/session.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { overlap } from '../../drawing/picture/sketch.ts'
import { timelineScale, timelineScenes } from './scene.ts'
import { rowAt } from './shared-rows.ts'

const LAPTOP = { width: 950, height: 340 }
const [FAULT_NS, END_NS] = [14e9, 20e9]
const parameters = { tour: 'off', workstations: 4, pool: 4, otherUsers: 'brief' }
const model = await loadLessonModel(
  trial(libraryDocument('whole-system'), {
    parameters,
    interventions: [typed(0, ''), at(FAULT_NS / 1e9, 'isolate', 'F2,F3')],
  }),
)
const { trace } = model
const before = (types, ns) => recordsOf(trace, types).filter(({ time }) => time < ns)
const commands = before(['commandBegun'], END_NS).filter(({ line }) => line !== '')

function timelineAt(time, shown = model, to = END_NS) {
  const runs = [{ model: shown, cursor: { time, ordinal: -1 } }]
  const scale = timelineScale(runs, LAPTOP)
  const size = { width: LAPTOP.width / scale, height: LAPTOP.height / scale }
  const settings = { tab: 'timeline', timeRange: { from: 0, to }, unfolded: [] }
  const [panel] = timelineScenes()(runs, size, settings).panels
  const barsOf = (row) => panel.sketch.targets.filter(({ bar }) => bar?.owner === row)
  return { panel, barsOf, texts: panel.sketch.shapes.flatMap(({ text }) => text ?? []) }
}

function stageWordsAt(time, playback, show) {
  const cursor = { time, ordinal: -1 }
  const step = { to: cursor, figures: ['topology'], show }
  return wordsOfSketch(sceneOf([{ model, cursor, playback }], step, LAPTOP)[0].sketch)
}

test('twenty seconds are legible, with a row for each user, processor and file server', () => {
  for (const time of [7e9, END_NS]) {
    const { panel } = timelineAt(time)
    expect(panel.rows.map(({ name }) => name).join(' ')).toBe(
      'Group W1 W2 W3 W4 P1 P2 P3 P4 RS, L1 F1 F2 F3 Transactions Ethernet',
    )
    expect(labelProblems(panel)).toEqual([])
    expect(panel.sketch.targets.filter(({ path }) => path)).toEqual([])
  }
})

test('each command has a bar that opens it, and that tells its result only once it has ended', () => {
  const { barsOf, panel } = timelineAt(END_NS)
  const results = commands.map(({ host, index, line, command, time }) => {
    const ended = before(['commandEnded'], END_NS).find((each) => each.command === command)
    const result = !ended ? '' : ended.status === 0 ? ' · done' : ' · fails: no quorum'
    const bar = barsOf(host).find(({ record }) => record === index)
    expect(bar.label).toBe(line + result)
    expect(levelNamed(model, bar.level).from).toBe(time)
    return result
  })
  expect(results).toContain(' · done')
  expect(results).toContain(' · fails: no quorum')
  expect(wordsOfSketch(panel.sketch)).toContain('fails: no quorum')
  expect(timelineAt(FAULT_NS).texts.join()).not.toMatch(/fails|✗/)
})

test('a processor’s bars name the workstations whose programs it runs', () => {
  const { barsOf } = timelineAt(END_NS)
  const started = before(['taskBegun'], END_NS).filter(({ host }) => host.startsWith('P'))
  const owners = started.map(({ host, index, command }) => {
    const { host: owner } = commands.find((each) => each.command === command)
    const bar = barsOf(host).find(({ record, bar }) => record <= index && index < bar.end)
    expect(bar.label).toMatch(new RegExp(` for .*${owner}`))
    expect(bar.level).toMatch(/^command:/)
    return owner
  })
  expect(new Set(owners).size).toBe(3)
})

test('each build has a named bar, also if the model has only the latest messages', () => {
  const builds = before(['taskBegun'], FAULT_NS).filter(
    ({ entity }) => programsOf(trace).get(entity) === 'sh-make',
  )
  const { barsOf } = timelineAt(FAULT_NS, { ...model, since: trace.firstAt(FAULT_NS) })
  const named = barsOf('Group').filter(({ label }) => /^W\d’s job “make/.test(label))
  expect(builds.length).toBeGreaterThan(1)
  expect(new Set(named.map(({ bar }) => bar.first)).size).toBe(builds.length)
})

test('inside another user’s build, the chart has its arrows, and nobody else’s commands', () => {
  const { level: inside } = timelineAt(FAULT_NS)
    .barsOf('Group')
    .find(({ label }) => /“make/.test(label))
  const cursor = { time: levelNamed(model, inside).to, ordinal: -1 }
  const runs = [{ model, cursor, step: { to: cursor, show: { inside } } }]
  const settings = { tab: 'timeline', timeRange: null, unfolded: [] }
  const { targets } = timelineScenes()(runs, LAPTOP, settings).panels[0].sketch
  expect(targets.map(({ label }) => label)).toContain('RUN cc')
  const opened = targets.flatMap(({ level = '' }) => (level.startsWith('command:') ? level : []))
  expect(new Set(opened)).toEqual(new Set([inside]))
})

test('every transaction can be opened, however narrow its mark', () => {
  const marks = timelineAt(END_NS).barsOf('Transaction')
  const commits = before(['changeProposed'], FAULT_NS)
  expect(commits.length).toBeGreaterThan(10)
  expect(new Set(marks.map(({ level }) => level)).size).toBeGreaterThanOrEqual(commits.length)
})

test('another user’s messages have labels only inside their command', () => {
  expect(labelledRounds(model).all.filter(({ end }) => trace.time(end) < FAULT_NS)).toEqual([])
  const { index, host } = commands.find(({ line }) => line.startsWith('mkdir'))
  const { level } = timelineAt(END_NS)
    .barsOf(host)
    .find(({ record }) => record === index)
  const rounds = labelledRounds(model, { inside: level }).all
  const prepares = rounds.filter(({ label }) => label === 'PREPARE')
  expect(new Set(prepares.map(({ messages }) => messages[0].node.name))).toEqual(new Set([host]))
})

test('a server’s brief doubt is left out only while the stage plays, and its file has a directory', () => {
  const { time } = before(['voted'], FAULT_NS).at(-1)
  expect(stageWordsAt(time, 'paused')).toContain('in doubt')
  expect(stageWordsAt(time, 'paced')).not.toContain('in doubt')
  expect(stageWordsAt(time, 'paced')).toMatch(/File: (w\d|tmp)\/\S+ v\d/)
})

test('a workstation shows the time or the error of its latest command', () => {
  const ended = before(['commandEnded'], END_NS)
  const [success, failure] = [
    ended.findLast(({ status }) => !status),
    ended.find(({ status }) => status),
  ]
  expect(stageWordsAt(success.time)).toMatch(new RegExp(`${success.host}: .*; ✓ [\\d.]+ m?s`))
  expect(stageWordsAt(failure.time)).toMatch(new RegExp(`${failure.host}: .*; ✗ no quorum`))
})

test('the printer says for whom it prints, and a shared processor has no one user’s colour', async () => {
  const lines = [typed(0, ''), typed(1, 'lpr main.c'), typed(3, 'primes 100000 @ P1')]
  const shared = await loadLessonModel(
    trial(libraryDocument('whole-system'), {
      parameters: { ...parameters, pool: 1 },
      interventions: lines,
      horizonNs: 8e9,
    }),
  )
  const historyOf = (machine, row) =>
    rowOf(
      shared.cards.find(({ name }) => name === machine),
      row,
    ).history
  const [printing] = recordsOf(shared.trace, ['printBegun'])
  expect(latest(historyOf('L1', 'Owner'), printing.index + 1).chips).toMatchObject([
    { text: 'for W1' },
  ])
  const states = historyOf('P1', 'Owner').filter(({ chips }) => /^W1, W\d/.test(chips[0]?.text))
  expect(states.length).toBeGreaterThan(0)
  for (const { at } of states) {
    expect(latest(historyOf('P1', 'Program'), at + 1).chips).toMatchObject([{ tone: 'plain' }])
    const stripes = latest(historyOf('P1', 'Shared by'), at + 1).chips.map(({ tone }) => tone)
    expect(stripes).toEqual(['strong', expect.stringMatching(/^owner/)])
  }
})

test('in a large pool, bars that would be too thin for words are joined, and name their workstations', async () => {
  const large = await loadLessonModel(
    trial(libraryDocument('whole-system'), {
      parameters: { ...parameters, pool: 16 },
      interventions: [typed(0, ''), at(13, 'crash', 'P16')],
    }),
  )
  const { panel, barsOf } = timelineAt(FAULT_NS, large)
  const bars = barsOf('P1–P16')
  const owners = new Map(
    recordsOf(large.trace, ['commandBegun']).map(({ command, host }) => [command, host]),
  )
  const started = recordsOf(large.trace, ['taskBegun']).filter(
    ({ host, time }) => host.startsWith('P') && time < FAULT_NS,
  )
  expect(started.length).toBeGreaterThan(bars.length)
  for (const { index, command } of started) {
    const around = bars.filter(({ record, bar }) => record <= index && index < bar.end)
    expect(around.map(({ label }) => label)).toContain(`programs for ${owners.get(command)}`)
  }
  const texts = panel.sketch.shapes.filter(({ type }) => type === 'text')
  for (const { label, box } of bars.filter(({ box }) => box.width > 30))
    expect(texts.find((each) => overlap(each.box, box))?.text).toContain(label.slice(-2))
  expect(barsOf('P16').map(({ label }) => label)).toEqual(['crashed'])
})

test('without other users, too, a large pool’s bars name their workstations, and each arrow still leads to the bar with its program', async () => {
  const lines = ['W1', 'W2', 'W3'].map((host) => typed(0.1, 'make -B -j5', host))
  const large = await loadLessonModel(
    trial(libraryDocument('whole-system'), {
      parameters: { tour: 'off', workstations: 4, pool: 16 },
      interventions: lines,
      horizonNs: 2e9,
    }),
  )
  const { panel, barsOf } = timelineAt(1.5e9, large, 1.5e9)
  const texts = panel.sketch.shapes.filter(({ type }) => type === 'text')
  const started = recordsOf(large.trace, ['taskBegun']).filter(
    ({ host, time }) => host.startsWith('P') && time < 1e9,
  )
  expect(started.length).toBeGreaterThan(8)
  for (const { host, index, command } of started) {
    const owner = recordsOf(large.trace, ['commandBegun']).find((it) => it.command === command).host
    const node = large.cards.find(({ name }) => name === host)
    const { y } = rowAt(panel.rows, node, index)
    const { box } = barsOf('P1–P16').find((bar) => bar.box.y < y && y < bar.box.y + bar.box.height)
    expect(texts.find((each) => overlap(each.box, box))?.text).toContain(owner)
  }
})
