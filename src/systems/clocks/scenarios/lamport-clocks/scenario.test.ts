// @slow
import { expect, test } from 'vitest'
import { faultsIn } from '../../../../testing/experiments/experiment-text.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

test('the story’s events have the timestamps that the two rules give by hand', () => {
  const timestampOf = (event) =>
    runVariant('lamport-clocks', { seed: 2134, parameters: { event } }).metrics.chosen_timestamp
  expect([...'abcdefghijkl'].map(timestampOf)).toEqual([1, 1, 1, 2, 3, 4, 5, 2, 6, 3, 6, 7])
})

test('an event’s vector counts each process’s events in its past, and itself', async () => {
  for (const event of 'afk') {
    const run = trial(document, { seed: 2134, parameters: { clock: 'vector', event } })
    const { events } = (await figureOf(run, 'stamped-cones'))()
    const known = events.filter(({ id, tone }) => id === event || tone === 'request')
    const counts = [...new Set(events.map(({ lane }) => lane))]
      .sort()
      .map((process) => known.filter(({ lane }) => lane === process).length)
    expect(events.find(({ id }) => id === event).label).toBe(`[${counts}]`)
  }
})

test.each([...'afhjk'])(
  'the cones of %s enclose exactly its past and its future',
  async (event) => {
    const run = trial(document, { seed: 2134, parameters: { event } })
    const { events, lanes, cuts } = (await figureOf(run, 'cones'))()
    const others = events.filter(({ id }) => id !== event)
    for (const { at: borders, shade, tone } of cuts) {
      const isInside = ({ lane, at }) => {
        const border = borders[lanes.indexOf(lane)] ?? Number.NaN
        return shade === 'before' ? at < border : at > border
      }
      expect(others.filter(isInside)).toEqual(others.filter((each) => each.tone === tone))
    }
  },
)

test.each([
  ['0ms:lose:P3/message.1', 'f'],
  ['0ms:lose:P2/message.1', 'k'],
  ['0ms:lose:P1/message.1', 'l'],
  ['10ms:isolate:P3', 'fm'],
])('after %s, only %s is missing, and no event is renamed', async (fault, missing) => {
  const eventsWith = async (interventions) => {
    const { events } = (await figureOf(trial(document, { seed: 2134, interventions }), 'cones'))()
    return events.map(({ id, lane }) => [id, lane.replace(' cut off', '')])
  }
  expect(await eventsWith(faultsIn(fault))).toEqual(
    (await eventsWith([])).filter(([id]) => !missing.includes(id)),
  )
})

test('a duplicate does not hide a lost message', () => {
  const faults = ['0ms:lose:P3/message.1', '0ms:duplicate:P2/message.1']
  const { violations } = runVariant('lamport-clocks', { seed: 2134, faults })
  expect(violations.map(({ check }) => check)).toEqual(['all_received'])
})

test.each([...'afhjk'])(
  'the cones of %s reach another process only along a message',
  async (event) => {
    const run = trial(document, { seed: 2134, parameters: { event } })
    const { events, lanes, messages, cuts } = (await figureOf(run, 'cones'))()
    const named = (id) => events.find((each) => each.id === id)
    for (const { at: borders, shade, tone } of cuts)
      for (const lane of lanes.filter((each) => each !== named(event).lane)) {
        const inside = events.filter((each) => each.lane === lane && each.tone === tone)
        if (inside.length === 0) continue
        const { from, to } = messages.find((message) =>
          shade === 'after' ? message.to === inside[0].id : message.from === inside.at(-1).id,
        )
        expect(borders[lanes.indexOf(lane)]).toBeGreaterThan(named(from).at)
        expect(borders[lanes.indexOf(lane)]).toBeLessThan(named(to).at)
      }
  },
)
