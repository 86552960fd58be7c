// @slow
import { expect, test } from 'vitest'
import { recordsOf } from '../../../../analysis/lesson/records.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { RULES_FIGURE } from '../../../../simulation/trace/run-rules.ts'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { SLIDE_SIZES, slidesOf } from '../../../../testing/library/slides.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { sceneOf } from '../../../../ui/drawing/picture/scene.ts'

test.each(['1', '2', '3'])('with %s initiators, each channel carries one marker', (initiators) => {
  for (const seed of [1, 2, 3])
    expect(runVariant('snapshots', { parameters: { initiators }, seed }).metrics).toMatchObject({
      markers: 3 * 2,
      total: 300,
    })
})

test('balances alone miss the $20 of the first step', () => {
  const parameters = { markers: 'none', transfers: '1' }
  expect(runVariant('snapshots', { parameters, seed: 230 }).metrics.total).toBe(280)
})

test('a second initiator is said to give the same single snapshot', async () => {
  const before = { seed: 217, parameters: { transfers: '1' } }
  const { text } = await readExperiment(libraryDocument('snapshots'), { initiators: '2' }, before)
  expect(text).toContain('there is one snapshot, and it holds $300')
})

test('every page draws the events of all banks in the order of their times', async () => {
  for (const { name, runs } of await slidesOf(libraryDocument('snapshots'))) {
    // The rules stand beside the stage, which draws no events.
    if (runs[0].step.figures?.includes(RULES_FIGURE)) continue
    // An event's id begins with its time.
    const times = sceneOf(runs, undefined, SLIDE_SIZES[0])
      .flatMap(({ sketch }) => sketch.laneEvents ?? [])
      .toSorted((a, b) => a.x - b.x)
      .map(({ id }) => Number.parseFloat(id.slice(1)))
    expect(times.at(-1), name).toBeGreaterThan(times[0])
    expect(times, name).toEqual(times.toSorted((a, b) => a - b))
  }
})

const slideNamed = async (name: string) =>
  (await slidesOf(libraryDocument('snapshots'))).find((slide) => slide.name === name)

test('the slow marker is drawn long, and FIFO moves the $10 but not the marker', async () => {
  const placesOn = async (name: string) => {
    const events = sceneOf((await slideNamed(name)).runs, undefined, SLIDE_SIZES[0]).flatMap(
      ({ sketch }) => sketch.laneEvents ?? [],
    )
    // An event's id is (time, bank, side of the cut, number).
    const [B1, B2, B3] = ['B1', 'B2', 'B3'].map(
      (bank) => events.find(({ id }) => new RegExp(`${bank}'?, 0, 0`).test(id)).x,
    )
    return { toB2: B2 - B1, toB3: B3 - B1, B2, last: Math.max(...events.map(({ x }) => x)) }
  }
  const [unordered, fifo] = [await placesOn('answer to overtake'), await placesOn('fifo')]
  expect(fifo.B2).toBeCloseTo(unordered.B2)
  expect(fifo.toB2).toBeGreaterThan(2 * fifo.toB3)
  expect(fifo.last - fifo.B2).toBeLessThan(fifo.toB2 / 3)
})

test('the banks are never in the state that the takeaway’s snapshot records', async () => {
  const { trace, summary } = (await slideNamed('takeaway')).run
  const balances = { B1: 100, B2: 100, B3: 100 }
  const states = recordsOf(trace, ['change:text'])
    .filter(({ entity }) => trace.nameOf(entity).endsWith('/balance'))
    .map(({ host, after }) => Object.values(Object.assign(balances, { [host]: after })).join())
  expect(states.at(-1)).toBe('120,90,90')
  expect(states).not.toContain('80,100,90')
  expect(summary.metrics).toMatchObject({ total: 300, transit: 30 })
})
