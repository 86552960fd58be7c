/** Finds the messages that carry a label while a session plays, and the time that each label needs to be read. */

import { cached } from '../../base/cached.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { indexesOf } from '../lesson/records.ts'
import { Intervals } from '../lesson/sorted.ts'
import type { Subject } from '../lesson/subject.ts'
import { ALIKE_IN_FULL, partiesOf, withoutRepeats } from './repeats.ts'
import type { Stretch } from './time-map.ts'

/** Messages that share one label, from the sending of the first to the arrival of the last. */
export interface LabelledRound {
  readonly at: RecordIndex
  end: RecordIndex
  readonly label: string
  /** Those that are seen to travel. The rest of a long train, such as a migration's pages, only moves the end. */
  readonly messages: [Item, ...Item[]]
}

/** The label travels with a round's first message, and stays while the others follow. */
export const ROUND_SECONDS = { first: 0.75, following: 0.5 }
/** A message that follows a longer silence begins another round. */
export const SILENCE_NS = 30 * NS_PER_MS

/** Whether the run's description says which of its messages carry a label. */
export const choosesLabels = cached((model: LessonModel): boolean =>
  (model.whole ?? model).traffic.all.some(({ onStage }) => onStage),
)

export const actionTimes = ({ trace }: LessonModel): number[] =>
  indexesOf(trace, 'intervention').map((record) => trace.time(record))

const isStopped = ({ arrivals }: Item): boolean => arrivals.some(({ lost }) => lost)

function roundsAmong(model: LessonModel, isChosen: (item: Item) => boolean): LabelledRound[] {
  const { trace, traffic } = model
  const actions = actionTimes(model)
  const sent = traffic.all.filter(({ end }) => end !== NONE)
  const stopped = sent.filter(isStopped)
  const firstStopped = new Set(
    actions.map((ns) => stopped.find(({ end }) => trace.time(end) >= ns)),
  )
  const chosen = sent.filter((item) => isChosen(item) || firstStopped.has(item))
  const nameOf = (item: Item): string => item.onStage?.round ?? `${item.node.id} ${item.label}`
  const news = new Set(
    withoutRepeats(model, actions, chosen, (item) => [
      `${partiesOf(item)} ${isStopped(item)}`,
      nameOf(item),
    ]),
  )
  const rounds: LabelledRound[] = []
  const latest = new Map<string, LabelledRound>()
  for (const item of chosen) {
    const { at, end, label, onStage } = item
    const open = latest.get(nameOf(item))
    if (open && trace.time(at) - trace.time(open.end) < SILENCE_NS) {
      open.end = Math.max(open.end, end)
      if (news.has(item) || open.messages.length < ALIKE_IN_FULL) open.messages.push(item)
    } else if (news.has(item)) {
      const round: LabelledRound = { at, end, label: onStage?.label ?? label, messages: [item] }
      rounds.push(round)
      latest.set(nameOf(item), round)
    }
  }
  return rounds
}

const allRounds = cached((model: LessonModel) => new Intervals(roundsAmong(model, () => true)))

const describedRounds = cached(
  (model: LessonModel) =>
    new Intervals(roundsAmong(model, ({ onStage }) => !onStage?.isQuiet && !onStage?.isSimulated)),
)

const roundsByCommand = cached((_: LessonModel) => new Map<string, Intervals<LabelledRound>>())

/** `level` is the name of a command's level. */
function roundsOfCommand(model: LessonModel, level: string): Intervals<LabelledRound> {
  const { topics, levels } = model
  const isChosen = ({ at, onStage }: Item): boolean =>
    !onStage?.isQuiet && levels?.ofTopic(topics.get(at)?.[0] ?? '') === level
  const known = roundsByCommand(model)
  const rounds = known.get(level) ?? new Intervals(roundsAmong(model, isChosen))
  known.set(level, rounds)
  return rounds
}

/** A step that names its messages labels all of them, and so does an opened transaction. Otherwise the run's description chooses. */
export function labelledRounds(model: LessonModel, show?: Subject): Intervals<LabelledRound> {
  if (show?.messages || show?.inside?.startsWith('transaction:')) return allRounds(model)
  const whole = model.whole ?? model
  return whole.setup.otherUsers && show?.inside?.startsWith('command:')
    ? roundsOfCommand(whole, show.inside)
    : describedRounds(whole)
}

export function stretchesOf({ trace }: LessonModel, { messages }: LabelledRound): Stretch[] {
  return messages.map(({ at, end }, i) => ({
    from: trace.time(at),
    to: trace.time(end),
    seconds: i === 0 ? ROUND_SECONDS.first : ROUND_SECONDS.following,
  }))
}
