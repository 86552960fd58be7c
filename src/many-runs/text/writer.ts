/**
 * Finds a line for each move, from the top down. The resolver reads every attempt, so a line is kept only if it means that
 * move, and if the session with all later moves still has its results.
 */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { releasedAt } from '../../simulation/trace/calls.ts'
import { hasOtherUsers } from '../../simulation/trace/other-users.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import { type Choice, choicesFor } from './line-choices.ts'
import { isSameAction, isStrike, type Move, shifted, withMoves } from './moves.ts'
import { outlineOf } from './outline.ts'
import type { Placer } from './placer.ts'
import { placeText, type ResolveOptions } from './resolve.ts'
import type { Past } from './text-runs.ts'

export const pastOf = (actions: readonly Intervention[]): Past => ({
  actions,
  latestNs: Math.max(0, ...actions.map(({ time }) => time)),
})

export interface Task {
  readonly document: ScenarioDocument
  /** The `system` and `set` lines. */
  readonly headings: string
  /** The session's actions, whose results the text must have. */
  readonly actions: readonly Intervention[]
  readonly options: ResolveOptions
  /** No action may get another instant, not even a fault that stays on its message. */
  readonly keepsInstants: boolean
}

export class Writer {
  private readonly task: Task
  /** Those that act or wait. */
  private readonly lines: string[] = []
  /** Which of them has each action. */
  private readonly indexes = new Map<Intervention, number>()
  /** By how much the lines so far have moved the later moves. */
  private shiftNs = 0

  constructor(task: Task) {
    this.task = task
  }

  /** Takes a line as it is. */
  keep(line: string, move?: Move): void {
    if (move && !move.isRelease) this.indexes.set(move.action, this.lines.length)
    this.lines.push(line)
  }

  /** Undefined if no line will do. */
  async write(move: Move, later: readonly Move[]): Promise<Choice | undefined> {
    const before = await this.placed([])
    if (!before) return undefined
    const { runs } = before
    const wanted = {
      ...move,
      action: shifted(move, this.shiftNs),
      ns: move.ns + (move.isPinned ? 0 : this.shiftNs),
      // Other users go on working, so no other instant gives the same run.
      isPinned: Boolean(move.isPinned) || hasOtherUsers(runs.empty.parameters),
    }
    const modelOf = async (): Promise<LessonModel> => (await runs.runOf(before.past())).model
    const held = move.isRelease ? this.indexes.get(move.action) : undefined
    for await (const choice of choicesFor(before, wanted, held, modelOf)) {
      const placer = await this.placed(choice)
      const shiftNs = placer && (await this.shiftBy(placer, move, wanted, later))
      if (shiftNs === undefined) continue
      this.shiftNs = shiftNs
      for (const [i, line] of choice.entries())
        this.keep(line, i === choice.length - 1 ? move : undefined)
      return choice
    }
    return undefined
  }

  private async placed(choice: Choice): Promise<Placer | undefined> {
    const { document, headings, options } = this.task
    const text = [headings, ...this.lines, ...choice].join('\n')
    const read = await placeText(document, text, options)
    const isWhole = read.ok && read.placer.lines.length === this.lines.length + choice.length
    return isWhole ? read.placer : undefined
  }

  /** The shift of the later moves if the placer's last line stands for this one. Undefined if it cannot. */
  private async shiftBy(
    placer: Placer,
    move: Move,
    wanted: Move,
    later: readonly Move[],
  ): Promise<number | undefined> {
    const { action, releases, ns = 0 } = placer.lines.at(-1) ?? {}
    const isMeant = move.isRelease
      ? releases !== undefined && releases === this.indexes.get(move.action)
      : action && isSameAction({ ...action, time: 0 }, { ...move.action, time: 0 })
    // A session's heal ends every partition, even if it names a machine, so a new line must not begin any again.
    if (!isMeant || (!move.step && placer.lines.at(-1)?.restored?.length)) return undefined
    const lateNs = ns - (move.isRelease ? wanted.ns : wanted.action.time)
    // A hold's length is in whole microseconds.
    const hold = placer.lines[releases ?? -1]?.action
    if (hold ? isSameAction(releasedAt(hold, ns), releasedAt(hold, wanted.ns)) : lateNs === 0)
      return this.shiftNs
    const staysOnMessage = !move.isRelease && isStrike(move.action)
    if (this.task.keepsInstants || (wanted.isPinned && !staysOnMessage)) return undefined
    const shiftNs = this.shiftNs + (staysOnMessage ? 0 : lateNs)
    const indexes = new Map(this.indexes)
    if (!move.isRelease) indexes.set(move.action, placer.lines.length - 1)
    const actions = withMoves(placer.actions(), indexes, later, shiftNs)
    return (await hasResults(this.task, placer, actions)) ? shiftNs : undefined
  }
}

async function hasResults(
  task: Task,
  { runs }: Placer,
  actions: readonly Intervention[],
): Promise<boolean> {
  const isEach = (each: Intervention, i: number): boolean =>
    isSameAction(each, task.actions[i] as Intervention)
  if (actions.length === task.actions.length && actions.every(isEach)) return true
  if (actions.some(({ time }) => time < 0)) return false
  return (await outlineOf(runs, pastOf(task.actions))) === (await outlineOf(runs, pastOf(actions)))
}
