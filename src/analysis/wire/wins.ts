/**
 * Detects channel capture. A win is a frame sent whole while another machine wanted the cable. Consecutive wins by
 * one machine form a run.
 */
import { bisect } from '../../trace/search.ts'

export interface WinRun {
  readonly host: number
  /** The times, in ns, of the first frame's first bit and the last frame's last bit. */
  readonly from: number
  readonly to: number
  readonly wins: number
}

interface Run {
  readonly host: number
  readonly from: number
  /** The run's wins are at positions [first, end) among all wins. */
  readonly first: number
  end: number
}

export class Wins {
  /** The time at which each win's last bit was sent. */
  private readonly times: number[] = []
  private readonly runs: Run[] = []
  private open: Run | null = null

  /** Records a frame that was sent whole while `rivals` other machines wanted the cable. */
  won(host: number, from: number, to: number, rivals: number): void {
    if (rivals === 0) {
      this.open = null
      return
    }
    this.times.push(to)
    if (this.open?.host !== host) {
      this.open = { host, from, first: this.times.length - 1, end: 0 }
      this.runs.push(this.open)
    }
    this.open.end = this.times.length
  }

  /** Returns the runs that touch a window, in order, excluding wins after `until`. */
  within(from: number, to: number, until = Number.POSITIVE_INFINITY): WinRun[] {
    const won = bisect(0, this.times.length, (i) => this.timeOf(i) <= until)
    const first = bisect(
      0,
      this.runs.length,
      (i) => this.timeOf((this.runs[i] as Run).end - 1) < from,
    )
    const found: WinRun[] = []
    for (let i = first; i < this.runs.length; i++) {
      const run = this.runs[i] as Run
      const end = Math.min(run.end, won)
      if (run.from > to || end <= run.first) break
      const wins = end - run.first
      found.push({ host: run.host, from: run.from, to: this.timeOf(end - 1), wins })
    }
    return found
  }

  private timeOf(i: number): number {
    return this.times[i] as number
  }
}
