/** Process groups and transactions as tracks above the lanes, and as marks and chips on their members. */
import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { Tone } from '../../../analysis/lesson/figure.ts'
import { NONE, type RecordIndex } from '../../../trace/record.ts'
import {
  commandTopic,
  decisionOf,
  type Job,
  jobsOf,
  shortLabel,
  type Transaction,
  transactionsOf,
} from './work.ts'

const LABEL_CHARACTERS = 24
const cut = (text: string): string =>
  text.length > LABEL_CHARACTERS
    ? `${text.slice(0, LABEL_CHARACTERS).replace(/ \S*$/, '')} …`
    : text

/** Gives each bar the first lane of a track that is free. */
function trackOf(
  lesson: Lesson,
  name: string,
  order: number,
): (from: RecordIndex, to: RecordIndex) => string {
  const ends: RecordIndex[] = []
  return (from, to) => {
    const free = ends.findIndex((end) => end <= from)
    const row = free < 0 ? ends.length : free
    const id = `${name} ${row + 1}`
    if (free < 0) lesson.node(id, { name, card: false, order: order + row / 100 })
    ends[row] = to
    return id
  }
}

/** A job that stays on its workstation is a group too, but its track would only repeat the terminal. */
const isSpread = ({ members }: Job): boolean =>
  members.some(({ host }) => host !== members[0]?.host)

function describeGroups(lesson: Lesson): void {
  const laneFor = trackOf(lesson, 'Group', -2)
  for (const { command, line, members } of jobsOf(lesson.trace).filter(isSpread)) {
    const name = `job “${cut(shortLabel(line))}”`
    const [mark] = members.map(({ from, to, process }) => lesson.member(from, to, process, name))
    const [from, to] = [members[0]?.from ?? 0, Math.max(...members.map((each) => each.to))]
    lesson.span(from, to, laneFor(from, to), `${mark} ${name}`, {
      tone: 'group',
      durable: true,
    })
    lesson.topic(from, commandTopic(command))
  }
}

function describeTransaction(
  lesson: Lesson,
  transaction: Transaction,
  lane: (from: RecordIndex, to: RecordIndex) => string,
): void {
  const { name, from, writes, votes, decisions, command } = transaction
  const topics = (at: RecordIndex): void => lesson.topic(at, commandTopic(command), name)
  const decision = decisionOf(transaction)
  const end = (decision ?? decisions[0])?.index ?? NONE
  const what =
    writes.length === 0
      ? 'validate'
      : `write ${writes.length > 2 ? `${writes.length} files` : writes.join(', ')}`
  lesson.span(from, end, lane(from, end), `${name}: ${cut(what)}`, { tone: 'timer', durable: true })
  topics(from)
  if (decision) {
    const tone: Tone = decision.decision === 'commit' ? 'strong' : 'loss'
    lesson.mark(decision, decision.host, `${decision.decision} ${name}`, tone)
    topics(decision.index)
  }
  for (const { host, index, vote } of votes) {
    if (vote !== 'yes') continue
    const learned = decisions.find((each) => each.host === host)?.index
    lesson.span(index, learned, host, 'in doubt', { tone: 'pending' })
    lesson.chip(index, learned, host, `${name} prepared`, { tone: 'timer', durable: true })
    topics(index)
  }
}

export function describeTracks(lesson: Lesson): void {
  describeGroups(lesson)
  const lane = trackOf(lesson, 'Transaction', -1)
  for (const transaction of transactionsOf(lesson.trace).values())
    describeTransaction(lesson, transaction, lane)
}
