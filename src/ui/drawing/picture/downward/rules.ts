/** The lines across all lanes of a downward figure: the starts and ends of phases, and the changes of partitions. */

import { cutOffBy } from '../../../../analysis/lesson/cable.ts'
import type { Tone } from '../../../../analysis/lesson/figure.ts'
import type { LessonModel, Partition, Status } from '../../../../analysis/lesson/model.ts'
import { latest } from '../../../../analysis/lesson/sorted.ts'
import { machineNamer } from '../../../../analysis/lesson/work.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { joinWithAnd } from '../../../../base/words.ts'
import type { EntityId, RecordIndex } from '../../../../simulation/trace/record.ts'
import type { Moment } from '../moment.ts'
import { bandsAt } from '../sequence/phases.ts'

export interface Rule {
  readonly at: RecordIndex
  readonly text: string
  readonly tone: Tone
  /** If a partition changes: the machines that are cut off from here on. */
  readonly cutOff?: readonly EntityId[]
}

/** The machines that a partition cuts off, apart from the `excepted`. If it cuts off none, it is the network that it divides. */
function subjectOf(
  model: LessonModel,
  partition: Partition,
  excepted: readonly EntityId[] = [],
): string[] {
  const hosts = cutOffBy(model, partition)
  if (hosts.length === 0) return [`part of ${model.trace.localName(partition.network)}`]
  const nameOf = machineNamer(model.whole ?? model)
  const names = hosts.flatMap(({ entity, name }) => (excepted.includes(entity) ? [] : nameOf(name)))
  return names.length > 0 ? [joinWithAnd(names)] : []
}

/** To heal one machine, a scenario heals all and isolates the others again. So a rule compares before and after an instant. */
function partitionRules(model: LessonModel, first: RecordIndex, until: RecordIndex): Rule[] {
  const { trace, partitions } = model
  const inView = partitions.filter(({ end }) => end >= first)
  const records = inView.flatMap(({ at, end }) => [at, end]).filter((at) => at < until)
  const openAt = (prefix: number): Partition[] =>
    inView.filter(({ at, end }) => at < prefix && prefix <= end)
  const hostsOf = (some: readonly Partition[]): EntityId[] =>
    some.flatMap((each) => cutOffBy(model, each).map(({ entity }) => entity))
  return [...groupBy(records, (at) => trace.time(at)).values()].flatMap((own): Rule[] => {
    const at = Math.min(...own)
    const [before, after] = [openAt(at), openAt(Math.max(...own) + 1)]
    const ended = before.filter((each) => !after.includes(each))
    const [freed, cutOff] = [hostsOf(ended), hostsOf(after)]
    const isKept = (each: Partition): boolean =>
      hostsOf([each]).length > 0 && hostsOf([each]).every((host) => freed.includes(host))
    const begun = after.filter((each) => !before.includes(each) && !isKept(each))
    const texts = [
      ...ended.flatMap((each) => subjectOf(model, each, cutOff).map((who) => `${who} reconnected`)),
      ...begun.flatMap((each) => subjectOf(model, each).map((who) => `${who} cut off`)),
    ]
    const text = [...new Set(texts)].join('; ')
    return text ? [{ at, text, tone: begun.length > 0 ? 'loss' : 'reply', cutOff }] : []
  })
}

/** `first` is the figure's first record. Some systems declare a phase for each partition, which needs no second rule. */
export function rulesOf(moment: Moment, first: RecordIndex): Rule[] {
  const { model, prefix } = moment
  const ofPartitions = partitionRules(model, first, prefix)
  const taken = new Set(ofPartitions.map(({ at }) => model.trace.time(at)))
  const bands = bandsAt(moment)
  const isInView = (at: RecordIndex): boolean => at >= first && at < prefix
  const isOwn = ({ at }: Status): boolean => !taken.has(model.trace.time(at))
  const phases = bands.flatMap((phase, i): Rule[] => {
    const { at, text } = phase
    const before = bands[i - 1]
    if (!isOwn(phase)) return []
    if (text)
      return isInView(at) || phase === latest(bands, first) ? [{ at, text, tone: 'muted' }] : []
    // Without its end, a phase such as “Frozen” would seem to last to the end of the figure.
    const hasEnded = before?.text && isOwn(before) && isInView(at)
    return hasEnded ? [{ at, text: `End of “${before.text}”`, tone: 'muted' }] : []
  })
  return [...ofPartitions, ...phases]
}
