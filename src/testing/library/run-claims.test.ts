// @slow
/** Compares what a lesson says or draws about its run with the run itself. */
import { describe, expect, test } from 'vitest'
import { EVERYONE, nowAt } from '../../analysis/lesson/figure.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { cachedTrial } from './cached-runs.ts'
import { inputsOf, SLIDE_SIZES, slidesOf } from './slides.ts'

const runOf = (id: string, run: string) =>
  cachedTrial(libraryDocument(id), inputsOf(libraryDocument(id), run))

/** A step's screen at rest, and then that of its answer. */
async function screensOf(id: string, step: string, changes = {}) {
  const document = libraryDocument(id)
  const story = document.story
    .filter((each) => each.id === step)
    .map((each) => ({ ...each, ...changes }))
  const slides = await slidesOf({ ...document, story, takeaway: undefined })
  return slides.map(({ text, runs, run, picture }) => {
    const [{ model, cursor }] = runs
    const now = nowAt(run.trace.prefix(cursor), cursor.time, cursor.time)
    const drawn = sceneOf(runs, undefined, SLIDE_SIZES[0]).flatMap(({ sketch }) =>
      sketch.shapes.flatMap((shape) => shape.text ?? []),
    )
    const figure = (name: string) => model.figures.get(name)(now)
    return { text, run, picture, model, now, drawn, figure }
  })
}
const screenOf = async (id: string, step: string) => (await screensOf(id, step))[0]

describe('ethernet-under-load', () => {
  const id = 'ethernet-under-load'

  test('about three of the 24 stations contend for a frame', async () => {
    const [, { text, run }] = await screensOf(id, 'first-frame')
    const contenders = [new Set()]
    for (const { type, host, outcome } of recordsOf(run.trace, ['transmitOpen', 'frameDone']))
      if (type === 'transmitOpen') contenders.at(-1).add(host)
      else if (outcome === 'sent') contenders.push(new Set())
    const sizes = contenders.map(({ size }) => size).sort((a, b) => a - b)
    expect(sizes[sizes.length >> 1]).toBe(3)
    expect(text).toContain('about three stations')
  })

  test('a station that has collided shows the range of its next draw', async () => {
    const { run, now, drawn } = await screenOf(id, 'fair')
    const draws = recordsOf(run.trace, ['backoffOpen']).filter(({ index }) => index >= now.prefix)
    const next = ['S1', 'S2'].map((name) => draws.find(({ host }) => host === name).window)
    expect(next).toEqual([8, 2])
    expect(drawn.filter((text) => text.startsWith('range'))).toEqual(['range 0–7', 'range 0–1'])
  })
})

test('most replies of the implosion, but not all, are 0.1 to 0.2 ms apart', async () => {
  const { text, run } = await screenOf('reply-implosion', 'predict')
  const times = recordsOf(run.trace, ['frameDone'])
    .filter(({ name }) => name.startsWith('REPLY'))
    .map(({ time }) => time / 1e6)
  const gaps = times.slice(2).map((time, i) => (time - times[i + 1]).toFixed(1))
  expect(gaps).toHaveLength(14)
  expect(gaps.filter((gap) => ['0.1', '0.2'].includes(gap))).toHaveLength(12)
  expect(text).toContain('Fourteen more replies follow, most of them 0.1 to 0.2 ms apart')
})

test('a nested transaction is committed for good when its coordinator logs COMMIT', async () => {
  const { text, run, drawn } = await screenOf('nested-transactions', 'top-commits')
  expect(recordsOf(run.trace, ['decided']).map(({ host }) => host)).toEqual(['W', 'A', 'C', 'D'])
  expect(text).toContain('W logs COMMIT, and only now')
  expect(drawn.filter((each) => each === 'COMMIT')).toHaveLength(4)
})

describe('raft-log', () => {
  test('the question shows the entry of term 4, which only S1 has', async () => {
    const { rows } = (await screenOf('raft-log', 'majority')).figure('terms')
    const holders = rows.filter(({ cells }) => cells.some((cell) => cell?.text === 'term 4'))
    expect(holders.map(({ label }) => label)).toEqual(['S1 leader'])
  })

  test('a leader of an earlier term may lack committed entries', async () => {
    const { drawn } = await screenOf('raft-log', 'diverge')
    expect(drawn).toEqual(expect.arrayContaining(['leader in term 1', 'committed up to index 3']))
    expect(libraryDocument('raft-log').takeaway.title).toMatch(/^Later leaders/)
  })
})

describe('hosted-or-bare', () => {
  const id = 'hosted-or-bare'

  test('each of the fourteen messages is numbered, and enters a kernel', async () => {
    const [{ figure }] = await screensOf(id, 'problem', { at: { kind: 'lookupEnded' } })
    const { columns, arrows } = figure('route')
    const inKernels = columns
      .filter(({ label }) => label.endsWith('kernel'))
      .flatMap(({ boxes }) => boxes.flatMap((box) => box?.id ?? []))
    const numbered = arrows.filter(({ label }) => Number(label) > 0)
    expect(numbered.map(({ label }) => Number(label))).toEqual(
      Array.from({ length: 14 }, (_, i) => i + 1),
    )
    for (const { to } of numbered) expect(inKernels).toContain(to)
    for (const [i, { from }] of arrows.slice(1).entries()) expect(from).toBe(arrows[i].to)
  })

  test('a microkernel still makes two context switches, of 0.25 ms each', async () => {
    const [micro, mono] = ['micro', 'mono'].map((run) => runOf(id, run).summary.metrics)
    expect([micro.contextSwitches, mono.contextSwitches]).toEqual([2, 1])
    expect(micro.invocationMs - mono.invocationMs).toBeCloseTo(0.25)
    const [, { figure }] = await screensOf(id, 'bare')
    const { note } = libraryDocument(id).story.find((step) => step.id === 'bare')
    expect(figure('costs').rows[0]).toMatchObject({ label: 'file service', parts: [{ value: 1 }] })
    expect(note).toContain('1 ms in the file service')
    expect((await screenOf(id, 'inside')).text).toContain('We assume 0.25 ms for a switch')
  })

  test('the bars of both compared runs add up to their totals', async () => {
    const [, micro] = await screensOf(id, 'bare')
    for (const { figure } of [await screenOf(id, 'saved'), micro]) {
      const values = figure('cost-summary').rows.map(({ parts }) => parts[0].value)
      expect(values.slice(0, -1).reduce((sum, value) => sum + value)).toBeCloseTo(values.at(-1))
    }
  })

  test('the opening has the seven messages of the request, and each message takes one switch', async () => {
    const { figure, run } = await screenOf(id, 'problem')
    expect(figure('route').arrows.filter(({ label }) => Number(label) > 0)).toHaveLength(7)
    expect(run.summary.metrics.contextSwitches).toBe(14)
  })

  test('Unix adds 1.8 ms to every message, and the slide calls that cost invented', async () => {
    const { text, figure } = await screenOf(id, 'costs')
    const unix = figure('costs').rows.slice(0, 3)
    expect(unix.map(({ label }) => label)).toEqual(['copies', 'system calls', 'slower switches'])
    expect(unix.reduce((sum, { parts }) => sum + parts[0].value, 0) / 14).toBeCloseTo(1.8)
    expect(text).toMatch(/invented.*1\.8 ms/)
  })
})

describe('computer-room', () => {
  test('a bus transaction goes to everyone', async () => {
    const [, { figure }] = await screensOf('computer-room', 'ask-flag')
    expect(figure('bus').arrows.slice(1)).toMatchObject([
      { from: 'cache 2', to: EVERYONE, label: 'BusRd' },
      { from: 'cache 1', to: EVERYONE, label: 'Flush' },
    ])
  })

  test('a stale copy stays marked while it is read', async () => {
    const { columns } = (await screenOf('computer-room', 'problem')).figure('inside')
    expect(columns.slice(0, 2).map(({ boxes }) => boxes[1])).toMatchObject([
      { note: 'x=1', tone: 'strong' },
      { note: 'x=0, stale', tone: 'loss' },
    ])
  })
})

describe('parallel-make', () => {
  test('the answer measures the queue at F, and the question marks no time', async () => {
    const [question, answer] = await screensOf('parallel-make', 'ask-more')
    const [many, few] = [answer, await screenOf('parallel-make', 'biggest-last')].map(
      ({ figure }) => {
        const bars = figure('schedule').rows.flatMap((row) => row.bars)
        const { from, to } = bars[bars.findIndex(({ label }) => label === 'big.o') - 1]
        return Number(((to - from) / 1e9).toFixed(1))
      },
    )
    expect(answer.text).toContain(`${many} s reading, against ${few} s`)
    expect(answer.drawn).toContain('critical path')
    expect(question.drawn).not.toContain('critical path')
  })

  test('three workers are idle while the straggler runs', async () => {
    const { run, now } = await screenOf('parallel-make', 'biggest-last')
    const running = recordsOf(run.trace, ['jobOpen']).filter(
      ({ index }) => index < now.prefix && run.trace.closeOf(index) >= now.prefix,
    )
    expect(running.map(({ label }) => label)).toEqual(['big.o'])
  })

  test('the times along the critical path exceed those along any other', async () => {
    const { run, figure } = await screenOf('parallel-make', 'graph')
    const { nodes, edges } = figure('dependencies')
    const longestFrom = (id: string): number =>
      Number.parseFloat(nodes.find((node) => node.id === id).note) +
      Math.max(0, ...edges.filter(({ from }) => from === id).map(({ to }) => longestFrom(to)))
    expect(Math.max(...nodes.map(({ id }) => longestFrom(id)))).toBe(
      run.summary.metrics.criticalPathSeconds,
    )
  })
})

test('the disk of the Bullet server holds the name, but no file that is only in RAM', async () => {
  // The step hides the cards, because they would answer its question.
  const [{ drawn }] = await screensOf('immutable-versions', 'end', { show: { cards: true } })
  expect(drawn).toEqual(
    expect.arrayContaining(['name → v2', 'files on disk: none', 'only in RAM: v1, v2']),
  )
})

test('a journal of one sector is one cell', async () => {
  const { drawn } = await screenOf('half-done-work', 'committed')
  expect(drawn).toContain('X = 95, Y = 105, history = 5')
})

test('only the frames that carry data have the colours of a request and a reply', async () => {
  const { model } = await screenOf('circuit-or-messages', 'open')
  const coloured = model.unfolded.all.filter(
    ({ type, tone }) => type === 'message' && ['request', 'reply'].includes(tone),
  )
  expect(coloured.map(({ label }) => label)).toEqual(['DATA #1', 'REPLY #1'])
})

test('no open of AFS is in progress when the partition heals', async () => {
  const [, { run, model }] = await screensOf('andrew-or-nfs', 'partition')
  const [healed] = recordsOf(run.trace, ['cableHealed'])
  const headings = model.phases.filter(({ at }) => at < healed.index).map(({ text }) => text)
  expect(headings.slice(-2)).toEqual(['R opens again', ''])
})

test('a poll sets the fast clock back, and still leaves it ahead', async () => {
  const { text, figure } = await screenOf('clock-synchronization', 'bias')
  const { points } = figure('bounds').series.find(({ label }) => label.startsWith('C1'))
  const [[, before], [, after]] = points.slice(-3)
  expect(before).toBeGreaterThan(after)
  expect(text).toContain(`leaves C1 and C2 ahead by ${Math.round(after)}`)
})

test('five jobs are placed when the run server crashes, and all of them finish', () => {
  const { trace } = runOf('processor-pool', 'crash')
  const [crash] = recordsOf(trace, ['crash'])
  const counts = (end?: number) =>
    (['jobQueued', 'jobStarted', 'jobFinished'] as const).map(
      (kind) => recordsOf(trace, [kind], 0, end).length,
    )
  const [queued, started, finished] = counts(crash.index)
  expect([started - finished, queued - started]).toEqual([3, 2])
  expect(counts()).toEqual([queued, queued, queued])
})

test('the question about a dangling name is asked before R1 has read v2', async () => {
  const [{ run, now, text }] = await screensOf('immutable-versions', 'end')
  const reads = recordsOf(run.trace, ['versionRead'], 0, now.prefix)
  expect(reads.filter(({ host }) => host === 'R1')).toHaveLength(1)
  expect(text).toContain('R1 has not yet read v2')
})
