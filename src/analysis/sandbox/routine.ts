/**
 * Tells the events that only repeat earlier ones, such as heartbeats, from those that bring something new. Each event is
 * judged by what precedes it, so a later action never changes the answer.
 */
import type { RecordIndex } from '../../trace/record.ts'
import type { Item, LessonModel, LessonNode } from '../lesson/model.ts'
import { indexesOf } from '../lesson/records.ts'
import { cached } from '../timeline/track.ts'

const kindOf = ({ type, node, train, label, dashed, arrivals }: Item): string =>
  [type, node.id, train ?? label, dashed, ...arrivals.map(({ to }) => to.id).sort()].join()

class Judge {
  private readonly model: LessonModel
  /** The latest event of each kind since the user's last action. */
  private readonly sinceAction = new Map<string, Item>()
  /** The kinds that have occurred since the last event of a new kind. */
  private readonly sinceNovelty = new Set<string>()
  /** The kinds that have been repeats since the last fault. */
  private readonly periodic = new Set<string>()
  /** The instants at which each machine receives something new. */
  private readonly prompts = new Set<string>()
  /** The same for repeats. */
  private readonly echoes = new Set<string>()
  private readonly sinceFault = new Set<string>()
  private actedAt = -1

  constructor(model: LessonModel) {
    this.model = model
  }

  act(record: RecordIndex): void {
    const { trace } = this.model
    this.actedAt = trace.time(record)
    this.sinceAction.clear()
    this.sinceNovelty.clear()
    if (trace.field(record, 'intervention', 'action') === 'call') return
    this.periodic.clear()
    this.sinceFault.clear()
  }

  private instantOf({ host }: LessonNode, record: RecordIndex): string {
    return `${host} ${this.model.trace.time(record)}`
  }

  /** A protocol answers at the instant of a call or an arrival, so any other message comes from a timer or a repeat. */
  private goesOnAnyway(item: Item, kind: string): boolean {
    const { setup, trace } = this.model
    const instant = this.instantOf(item.node, item.at)
    return (
      !!setup.protocol &&
      (this.periodic.has(kind) || (this.echoes.has(instant) && this.sinceFault.has(kind))) &&
      trace.time(item.at) !== this.actedAt &&
      !this.prompts.has(instant)
    )
  }

  isRoutine(item: Item): boolean {
    const kind = kindOf(item)
    const previous = this.sinceAction.get(kind)
    // The message that makes up for a loss matters, although it looks like the lost one.
    const mendsLoss = previous?.arrivals.some(({ at, lost }) => lost === 'lost' && at < item.at)
    const isRoutine =
      item.type !== 'span' &&
      !mendsLoss &&
      (this.sinceNovelty.has(kind) || this.goesOnAnyway(item, kind))
    if (isRoutine) this.periodic.add(kind)
    else if (!previous) this.sinceNovelty.clear()
    const arrivals = isRoutine ? this.echoes : this.prompts
    for (const { to, at } of item.arrivals) arrivals.add(this.instantOf(to, at))
    this.sinceFault.add(kind)
    this.sinceAction.set(kind, item)
    this.sinceNovelty.add(kind)
    return isRoutine
  }
}

export const routineOf = cached((model: LessonModel): ReadonlySet<Item> => {
  const { trace, unfolded } = model
  const actions = indexesOf(trace, 'intervention').toReversed()
  const judge = new Judge(model)
  // A fault on a message is recorded just after the message, at the same instant.
  const isDue = (action: RecordIndex | undefined, { at }: Item): boolean =>
    action !== undefined && trace.time(action) <= trace.time(at)
  return new Set(
    unfolded.all.filter((item) => {
      while (isDue(actions.at(-1), item)) judge.act(actions.pop() as RecordIndex)
      return judge.isRoutine(item)
    }),
  )
})
