// @slow
import { describe, expect, test } from 'vitest'
import { library } from '../../scenario/registry/catalogue.ts'
import { replyImplosion } from '../../systems/groups/scenarios/reply-implosion/document.ts'
import { plotCsv } from './chart-csv.ts'
import { planPlot, plotRequests, plotSeries } from './plot-plan.ts'
import { runRequests } from './run-requests.ts'

const own = library.flatMap((document) =>
  (document.sweeps ?? []).map(({ id }) => [document.id, id, document] as const),
)

test.each(own)('%s: its plot %s has runs, lines and measures', (_, id, document) => {
  const plan = planPlot(document, id)
  expect(plotRequests(plan).length).toBeGreaterThan(1)
  expect(new Set(plan.lines.map(({ name }) => name)).size).toBe(plan.lines.length)
})

test('an unknown plot gives a clear error', () => {
  expect(() => planPlot(replyImplosion, 'beauty')).toThrow(
    'reply-implosion has no plot “beauty”: waiting-time.',
  )
  const { sweeps: _, ...without } = replyImplosion
  expect(() => planPlot(without, 'beauty')).toThrow('reply-implosion has no plot of its own.')
  expect(() => planPlot(replyImplosion, 'waiting-time', 101)).toThrow(/from 1 to 100/)
})

describe('the waiting time in a larger group', () => {
  const plan = planPlot(replyImplosion, 'waiting-time', 3)
  const results = runRequests(plotRequests(plan), () => replyImplosion)
  /** Of the measure, by line: a mean for each group size, null where none was reached. */
  const means = (metric: number) =>
    Object.fromEntries(
      plan.lines.map((line) => [
        line.at.join(' '),
        plotSeries(line, metric, results).map(({ spread }) => spread?.mean ?? null),
      ]),
    )

  test('asks for each size, number of buffers and jitter with each seed, once', () => {
    expect(plan.lines.map(({ name }) => name)).toEqual([
      '2 buffers, no jitter',
      '2 buffers, jitter',
      '8 buffers, no jitter',
      '8 buffers, jitter',
      '32 buffers, no jitter',
      '32 buffers, jitter',
    ])
    expect(plotRequests(plan)).toHaveLength(7 * 6 * 3)
  })

  test('the first reply is there before the fourth, and the fourth before the last', () => {
    for (const line of plan.lines) {
      const [first, fourth, last] = [0, 1, 2].map((metric) => plotSeries(line, metric, results))
      first?.forEach(({ values }, i) => {
        values.forEach((value, j) => {
          const k = fourth?.[i]?.values[j] ?? null
          const end = last?.[i]?.values[j] as number
          expect(value).toBeLessThan(end)
          if (k !== null) expect(Number(k)).toBeGreaterThan(Number(value))
          if (k !== null) expect(Number(k)).toBeLessThanOrEqual(end)
        })
      })
    }
  })

  test('larger groups take longer to reply, and more buffers lose fewer replies', () => {
    for (const line of Object.values(means(2))) expect(line).toEqual([...line].sort(byNumber))
    const { '2 off': few, '32 off': many } = means(2)
    expect(Number(many?.at(-1))).toBeGreaterThan(1.5 * Number(few?.at(-1)))
  })

  test('two buffers receive all four replies only with jitter', () => {
    const { '2 off': burst, '2 on': drizzle } = means(1)
    expect(burst?.[0]).toBe(null)
    expect(drizzle?.[0]).not.toBe(null)
  })

  test('is written as CSV: a row for each point of each line of each measure', () => {
    const [head, ...rows] = plotCsv(replyImplosion, plan, results).trim().split('\n')
    expect(head).toBe(
      'measure,unit,members,nicBuffers,jitter,mean,sd,min,max,runs,of,note,seed 1,seed 2,seed 3,line,measure label,parameter label,parameter unit,scenario,revision,fixed values,added faults,seeds,checked,failures',
    )
    expect(rows).toHaveLength(3 * 6 * 7)
    expect(rows[7 * 6]).toMatch(
      /^kthReplyMs,ms,4,2,off,,,,,0,3,,,,,"2 buffers, no jitter",.*,Not measured in 3 of 3 runs$/,
    )
  })
})

const byNumber = (one: number | null, other: number | null) => Number(one) - Number(other)
