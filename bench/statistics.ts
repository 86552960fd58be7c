/** Timers, quantiles and result rows for the benchmarks. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

export function quantile(values: readonly number[], q: number): number {
  const sorted = [...values].sort((x, y) => x - y)
  return sorted[Math.min(sorted.length - 1, Math.floor(q * sorted.length))] ?? Number.NaN
}

export const median = (values: readonly number[]): number => quantile(values, 0.5)

/** Prints a figure that helps with profiling, and is not published. */
export function detail(name: string, figure: string): void {
  console.log(`${name.padEnd(58)} ${figure.padStart(14)}`)
}

/** Prints a result, and passes it to scripts/bench.mjs for bench/README.md. */
export function row(name: string, figure: string): void {
  detail(name, figure)
  process.send?.([name, figure])
}

/** Prints a result beside its goal. A missed goal is a result too; only a figure that is no number fails the benchmark. */
export function goal(
  name: string,
  value: number,
  unit: '×' | ' KB' | ' MB' | ' ms',
  bound: 'at most' | 'at least',
  limit: number,
  print = row,
): void {
  if (!Number.isFinite(value) || (unit === '×' && value <= 0))
    throw new Error(`“${name}” could not be measured.`)
  const isMet = bound === 'at most' ? value <= limit : value >= limit
  const figure = value.toFixed(unit === '×' ? 2 : 0)
  print(
    name,
    `${figure}${unit} (goal: ${bound} ${Number(limit.toFixed(2))}${unit}, ${isMet ? 'met' : 'missed'})`,
  )
}

/** Prints a ratio that has no goal. */
export function ratioRow(name: string, ratio: number): void {
  if (!Number.isFinite(ratio) || ratio <= 0) throw new Error(`“${name}” could not be measured.`)
  row(name, `${ratio.toFixed(2)}×`)
}

export const limitedRatio = (name: string, ratio: number, limit: number): void =>
  goal(name, ratio, '×', 'at most', limit)

/** Prints a ratio to the last release beside its goal. It is not published, because the next release would outdate it. */
export const releaseRatio = (name: string, ratio: number, limit: number): void =>
  goal(name, ratio, '×', 'at most', limit, detail)

/** ms */
export function time(work: () => void): number {
  const start = performance.now()
  work()
  return performance.now() - start
}

/** Processor time of this process, ms: less sensitive to other load than `time`. */
export function cpuTime(work: () => void): number {
  const start = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1000
}

/** The same for work that is awaited. */
export async function cpuMs(work: () => Promise<unknown>): Promise<number> {
  const start = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1000
}

/** Memory in use after a full collection. */
export function usedBytes(): number {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc')
  collect()
  collect()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}
