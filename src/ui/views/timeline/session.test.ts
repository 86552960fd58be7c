// @slow
import { describe, expect, test } from 'vitest'
import { labelProblems } from '../../../testing/audit/labels.ts'
import {
  BOXES,
  drawn,
  fault,
  LAPTOP,
  MAKE,
  modelOf,
  PHONE,
  type,
} from '../../../testing/page/session-chart.ts'
import { isOnLane } from '../../drawing/picture/lanes.ts'
import { centreOf } from '../../drawing/picture/sketch.ts'
import { targetMeant } from '../../drawing/picture/targets.tsx'
import { lanesOfTimeline } from './lanes.ts'

const CONFLICT = [
  type(100, 'begin; echo one >> note'),
  type(400, 'begin; echo two >> note', 'W2'),
  type(700, 'commit'),
  type(1000, 'commit', 'W2'),
]
const build = await modelOf(MAKE)

describe.each([
  ['a build', MAKE, fault(1543, 'crash', 'P2'), 3500, [/RUN cc × 4/, /cc util\.c/, /T6.* calc/]],
  [
    'a saved file',
    [type(100, 'echo hi > note')],
    fault(165, 'crash', 'F1'),
    300,
    [/WRITE/, /PREPARE/, /YES/, /COMMIT/],
  ],
  [
    'a pipeline',
    [type(100, 'cat main.c | sort | wc')],
    fault(150, 'crash', 'P2'),
    200,
    [/^sort$/m, /job “cat/, /W1, P1, P2, P4/],
  ],
  [
    'a migration',
    [type(100, 'primes 100000 @ P1 &'), type(400, 'migrate %1 P3')],
    fault(600, 'crash', 'P3'),
    1000,
    [/PAGE ×/, /then W1, P3/],
  ],
  ['Ctrl-C', [...MAKE, type(800, '^C')], fault(600, 'crash', 'P2'), 900, [/KILL/, /killed/]],
  ['a conflict', CONFLICT, fault(650, 'crash', 'F1'), 1200, [/T1.*commit/, /CONFLICT/, /abort T2/]],
])('%s', (_, lines, crash, ms, words) => {
  test.each([false, true])('is legible in fixed rows (with a crash: %s)', async (crashes) => {
    const model = await modelOf(crashes ? [...lines, crash].sort((a, b) => a.time - b.time) : lines)
    for (const word of crashes ? [/crashed/] : words) expect(drawn(model, ms).text).toMatch(word)
    // Every build has the same rows. Any other command has those of its machines, from its start.
    const [reference, start] = lines[0].text === 'make' ? [build, 0] : [model, 0.7 * ms]
    for (const box of BOXES)
      for (const share of [0.7, 1]) {
        const { places, overflow, panel } = drawn(model, share * ms, box)
        expect(places).toEqual(drawn(reference, start, box).places)
        expect(overflow).toBeCloseTo(0)
        expect(labelProblems(panel)).toEqual([])
      }
  })
})

test('a build has its group, its starts, its transactions and the Ethernet’s collisions', () => {
  const { names, arrows, barsOf } = drawn(build, 2100)
  expect(names.join(' ')).toBe(
    'Group W1 W2 P1 P2 P3 P4 P5 P6 P7 P8 RS, L1 F1 F2 F3 Transactions Ethernet',
  )
  expect(barsOf('Group').at(-1).label).toMatch(/^job “make” · W1, P2, P5 \(/)
  const expected = ['READ 13 files: 6 absent', ...Array(4).fill('RUN cc'), 'PREPARE', 'RUN cc']
  expect(arrows.map(({ label }) => label)).toEqual(expected)
  expect(barsOf('Ethernet').length).toBeGreaterThan(0)
  for (const { bar } of barsOf('Ethernet'))
    expect(build.trace.field(bar.end, 'transmitClose', 'outcome')).toBe('jammed')
})

test('a job that has lost its program says so', async () => {
  const model = await modelOf([type(39, 'primes 100000 @ P3 &'), fault(2000, 'crash', 'P3')])
  const labelAt = (ms) => drawn(model, ms).barsOf('Group').at(-1).label
  expect(labelAt(1900)).toMatch(/ · W1, P3 \(P3 joins\)$/)
  expect(labelAt(2100)).toBe('job 1 “primes 100000 @ P3 &” · W1 (P3 crashes)')
})

test('idle machines share one row, and leave their room to the file servers and the Ethernet', async () => {
  const { names, panel } = drawn(await modelOf(CONFLICT), 600)
  expect(names.join(' ')).toBe('W1 W2 F1 F2 F3 Others Transactions Ethernet')
  const heightOf = (row) => panel.rows.find(({ name }) => name === row).height
  expect(heightOf('F1')).toBeGreaterThan(24)
  expect(heightOf('Ethernet')).toBeGreaterThanOrEqual(20)
})

test.each(BOXES.slice(0, -1))(
  'in $width px, the first starts of a build have their label',
  (box) => {
    expect(drawn(build, 2240, box).text).toContain('W1: RUN cc × 4')
  },
)

test.each([LAPTOP, PHONE])(
  'in $width px, an aborted attempt keeps its own outcome',
  async (box) => {
    const model = await modelOf([type(39, 'make'), fault(1400, 'crash', 'F2')])
    const labelsOf = (owner, ms) =>
      drawn(model, ms, box)
        .barsOf(owner)
        .map(({ label }) => label)
    const attemptsAt = (ms) => labelsOf('Transaction', ms).filter((label) => label.startsWith('T1'))
    expect(attemptsAt(2100).join()).toMatch(/abort/)
    expect(attemptsAt(4000).join()).toMatch(/abort.*T1\sretry.*commit/)
    expect(labelsOf('F1', 4000)[0]).toMatch(/in doubt|abort/)
  },
)

test('a retry that commits at the chart’s edge keeps its outcome', async () => {
  const faults = [{ ...fault(111.25, 'cut', 'cable'), amount: 350 }, fault(2234, 'heal', 'cable')]
  const { text } = drawn(
    await modelOf([type(39, 'echo draft 1 > note'), ...faults]),
    2368,
    LAPTOP,
    { isToScale: true },
  )
  expect(text).toContain('T1 · aborted')
  expect(text).toMatch(/retry.* ✓/)
})

test('a server that crashes in doubt is not marked as having committed', async () => {
  const { record, bar } = drawn(build, 3500).barsOf('F2')[0]
  const ms = Math.round((build.trace.time(record) + build.trace.time(bar.end)) / 2e6)
  const model = await modelOf([...MAKE, fault(ms, 'crash', 'F2')])
  expect(
    drawn(model, 3500)
      .barsOf('F2')
      .map(({ label }) => label),
  ).toEqual(['in doubt', 'crashed'])
})

test.each(BOXES)('in $width px, the name beside a transaction is short', (box) => {
  const names = drawn(build, 3500, box).text.match(/^T\d.*/gm)
  expect(names.length).toBeGreaterThan(1)
  for (const name of names) expect(name).toMatch(/^T\d( [\w.]+)? ✓$/)
})

test('a click on a transaction means neither its neighbour nor the file server above it', () => {
  const scene = drawn(build, 3500)
  const lanes = lanesOfTimeline({ model: build }, scene)
  const machinesAt = ({ box }) =>
    lanes.filter((lane) => isOnLane(lane, centreOf(box), 13)).map(({ machine }) => machine)
  const [first, second] = scene.barsOf('Transaction')
  expect(machinesAt(first)).toEqual([])
  expect(machinesAt(scene.barsOf('F3')[0])).toEqual(['F3'])
  expect(targetMeant(scene.panel.sketch.targets, second, centreOf(first.box))).toBe(first)
})

test('a click on a bar of a shared row means the machine of that bar', () => {
  const scene = drawn(build, 3500, PHONE)
  const lanes = lanesOfTimeline({ model: build }, scene)
  expect(scene.panel.rows.some(({ members }) => members?.length === 8)).toBe(true)
  for (const name of ['P1', 'P3', 'P6']) {
    const at = centreOf(scene.barsOf(name)[0].box)
    expect(lanes.filter((lane) => isOnLane(lane, at, 13)).map(({ machine }) => machine)).toEqual([
      name,
    ])
  }
})

test('a cut is marked on the row of its own Ethernet', async () => {
  const cut = { ...fault(100, 'cut', 'site2'), amount: 30 }
  const { panel } = drawn(await modelOf([type(39, 'sleep 1'), cut], { remoteServers: 1 }), 900)
  const marked = panel.rows.filter(({ network, stack }) => network && stack.spans.length > 0)
  expect(marked.map(({ name }) => name)).toEqual(['Ethernet 2'])
})

test('on a phone, a saved file keeps the rounds of its commit', async () => {
  const { text } = drawn(await modelOf([type(39, 'echo a > note')]), 400, PHONE)
  for (const round of ['PREPARE', 'YES', 'COMMIT']) expect(text).toContain(round)
})

test('the name beside a short transaction opens it', () => {
  const { panel, barsOf } = drawn(build, 3500)
  const name = panel.sketch.targets.find(({ description }) => description.startsWith('Open T1'))
  expect(name.record).toBe(barsOf('Transaction')[0].bar.first)
})

test.each(BOXES)('in $width px, each transaction stands at its true time', (box) => {
  const { barsOf, x } = drawn(build, 3500, box)
  const marks = ['Transaction', 'F1'].flatMap(barsOf)
  expect(marks).toHaveLength(12)
  for (const { record, bar, box } of marks) {
    const [from, to] = [record, bar.end].map((each) => x(build.trace.time(each)))
    expect(box.x).toBeCloseTo(from)
    expect(box.width).toBeCloseTo(Math.max(3, to - from))
  }
})

test('the largest system fits, and each RUN leads to its compiler in the pool’s shared row', async () => {
  const model = await modelOf(MAKE, { workstations: 4, fileServers: 5, pool: 16, remoteServers: 3 })
  for (const box of BOXES) {
    const { overflow, panel, names, arrows, barsOf } = drawn(model, 1900, box)
    expect(overflow).toBeCloseTo(0)
    expect(labelProblems(panel)).toEqual([])
    expect(names).toEqual(expect.arrayContaining(['P1–P16', 'Transactions', 'Ethernet 2']))
    const starts = arrows.filter(({ label }) => label.startsWith('RUN'))
    expect([starts.length, arrows.length]).toEqual([5, 7])
    for (const { record, path } of starts) {
      expect(path.match(/M/g)).toHaveLength(1)
      const [{ to, at }] = model.overview.all.find((each) => each.at === record).arrivals
      const [, y] = panel.sketch.tips.get(at)
      expect(barsOf(to.name).some(({ box }) => box.y <= y && y <= box.y + box.height)).toBe(true)
    }
  }
  expect(drawn(model, 1900, LAPTOP, { unfolded: ['*'] }).names).toContain('P16')
  const reads = model.overview.all.filter(({ label }) => label.startsWith('READ'))
  expect(new Set(reads.flatMap(({ arrivals }) => arrivals.map(({ to }) => to.name[0])))).toEqual(
    new Set('F'),
  )
})

test('the compilers that share one processor each have a name', async () => {
  const { text } = drawn(await modelOf(MAKE, { pool: 1 }), 1900)
  expect(text.match(/^cc \w+\.c$/gm)).toHaveLength(4)
})

test('a majority read reaches both servers, also after the first has restarted', async () => {
  const model = await modelOf([
    type(0, 'cat calc.h'),
    fault(200, 'crash', 'F1'),
    fault(300, 'reboot', 'F1'),
    type(3000, 'cat main.c', 'W2'),
  ])
  const { via, arrivals } = model.overview.all.findLast(({ label }) => /^READ main/.test(label))
  expect([...via, arrivals[0].to].map(({ name }) => name)).toEqual(['F1', 'F2'])
})

test('the standing groups of servers are not drawn among the jobs', async () => {
  const model = await modelOf([type(10, 'primes 100000 &'), type(200, 'help', 'W2')])
  const { text, barsOf } = drawn(model, 235)
  expect(text).toContain('primes')
  expect(barsOf('Group').map(({ label }) => label)).toEqual(['job 1 “primes 100000 &” · W1'])
})

test('with a second site, the Wire has the taps of the first, and says so', async () => {
  const { text } = drawn(await modelOf(MAKE, { remoteServers: 1 }), 300, LAPTOP, { tab: 'wire' })
  expect(text).toContain('Only the first Ethernet')
  expect(text).toContain('G · 490')
  expect(text).not.toContain('R1 ·')
})

test('on one processor, each RUN ends at the bar that it starts', async () => {
  const model = await modelOf(MAKE, { pool: 1 })
  const { arrows, barsOf, panel } = drawn(model, 12_000)
  const starts = arrows.filter(({ label }) => label.startsWith('RUN'))
  const bars = starts.map(({ record }) => {
    const [{ at }] = model.overview.all.find((each) => each.at === record).arrivals
    const [, y] = panel.sketch.tips.get(at)
    return barsOf('P1').findIndex(
      (bar) => bar.record > at && Math.abs(centreOf(bar.box)[1] - y) < 1,
    )
  })
  expect(bars).toEqual([0, 1, 2, 3, 4, 5])
})
