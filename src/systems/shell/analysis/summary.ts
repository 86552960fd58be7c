/** What a command's messages come to: one arrow for a quorum read, a fan for a round, and no housekeeping. */

import type {
  Arrival,
  EntityId,
  Lesson,
  LessonRecord,
  MessageFields,
  Tone,
  Trace,
} from '../../../analysis/api.ts'
import { countWhile, hostName, labelOf, pushTo } from '../../../analysis/api.ts'
import { isInjected, toneOfPacket } from '../../../analysis/lesson/defaults.ts'
import { SHELL_PROGRAM } from '../../../simulation/trace/terminal.ts'
import { findsDeletion } from './deletions.ts'
import { toneOfReply, withAbsence, withAlias } from './message-names.ts'
import { type Named, type Round, roundsOf } from './rounds.ts'
import { packetTopics, transactionFinder } from './transactions.ts'
import { baseName, commandOf } from './work.ts'

/** Requests that are drawn only if something goes wrong. */
export const HOUSEKEEPING =
  /^(LOCATE|FIND|WHO RUNS|WHICH HOST|OUTPUT|VALIDATE|TAKE OVER|SEND PAGES|PIPE READ|FETCH)$/
export const ROUTINE_REPLY = /^(OK|ACK|HERE|OFFER|HOST)$/
/** Reads that follow each other this closely share an arrow. */
const SAME_ARROW_NS = 2.5e8

/** A read or listing on which a majority agreed at once. */
interface PlainRead {
  readonly round: Round
  /** Absent for a listing. */
  readonly result: LessonRecord<'quorumReadEnded'> | undefined
}

const isDelivered = ({ arrivals }: Named): boolean => arrivals.some(({ lost }) => !lost)
const isRequest = ({ type }: Named): boolean => type === 'SEND' || type === 'DESTROY'
const repliesOf = ({ exchanges }: Round): Named[] =>
  exchanges.flat().filter(({ isReply }) => isReply)
const hasLoss = ({ exchanges }: Round): boolean => !exchanges.flat().every(isDelivered)

const toneOf = (packet: Named): Tone => toneOfReply(packet).tone ?? toneOfPacket(packet)

/** A request leaves together with the one before it, unless it follows an earlier request's reply or retransmission. */
function arrivalsOf({ exchanges, first }: Round): Arrival<EntityId>[] {
  let sent = first.sent
  return exchanges.flatMap(([request], i) => {
    if (!request) return []
    const earlier = exchanges.slice(0, i).flatMap((each) => each.slice(1))
    const isBetween = ({ at }: Arrival<EntityId>): boolean => sent < at && at < request.sent
    if (earlier.some(({ arrivals }) => arrivals.some(isBetween))) sent = request.sent
    return request.arrivals.map((arrival) => ({ ...arrival, sent, process: arrival.to }))
  })
}

/** Of the repetitions of a lost request, the one that gets through. */
const retriesOf = ({ exchanges }: Round): Named[] =>
  exchanges.flatMap(([request, ...rest]) =>
    request && !isDelivered(request) ? (rest.filter(isRequest).find(isDelivered) ?? []) : [],
  )

const installedVersion = (lesson: Lesson, { sent, fields }: Named): number | undefined =>
  lesson
    .records('quorumReadEnded')
    .findLast(({ index, path }) => index < sent && baseName(path) === fields.subject)?.version

function describeRound(lesson: Lesson, round: Round): void {
  const { kind, first, exchanges } = round
  // Other commands ask the managers only to find a process.
  const isQuery = kind === 'PS' && [SHELL_PROGRAM, 'sh-migrate'].includes(first.program)
  const isRoutine = isQuery || HOUSEKEEPING.test(kind)
  const isRefusal = ({ fields: { name } }: Named): boolean =>
    !['', 'DATA', 'LOAD', 'NAMES'].includes(name) && !ROUTINE_REPLY.test(name)
  const isShown = !isRoutine || hasLoss(round) || repliesOf(round).some(isRefusal)
  if (isShown && isRequest(first))
    lesson.summary(first.sent, first.from, arrivalsOf(round), {
      ...withAlias(first.fields),
      ...(kind === 'INSTALL' && { version: installedVersion(lesson, first) }),
      tone: toneOf(first),
    })
  for (const packet of [
    ...retriesOf(round),
    ...exchanges.flat().filter((each) => !isRequest(each)),
  ]) {
    const { fields, sent, from, arrivals, isReply, isRetransmission } = packet
    const isHidden = ROUTINE_REPLY.test(fields.name) || isQuery
    if (isHidden && isDelivered(packet)) continue
    lesson.summary(sent, from, arrivals, {
      ...withAlias(kind === 'FETCH' ? { name: 'COPY' } : fields),
      isReply,
      tone: toneOf(packet),
      dashed: isRetransmission,
      ...(isShown && isReply && { request: first.sent }),
    })
  }
}

function plainReadFinder(
  lesson: Lesson,
  rounds: readonly Round[],
): (round: Round) => PlainRead | undefined {
  const records = new Map<EntityId, LessonRecord<'quorumReadBegun' | 'quorumReadEnded'>[]>()
  for (const record of lesson.recentRecords('quorumReadBegun', 'quorumReadEnded'))
    pushTo(records, record.entity, record)
  const resultOf = ({ process, first }: Round): PlainRead['result'] => {
    const own = records.get(process) ?? []
    const next = own[countWhile(own, ({ index }) => index < first.sent)]
    return next?.type === 'quorumReadEnded' ? next : undefined
  }
  const lastRounds = new Map(
    rounds.filter(({ kind }) => kind === 'READ').map((round) => [resultOf(round), round]),
  )
  return (round) => {
    const answers = new Set(repliesOf(round).map(({ fields }) => labelOf(fields)))
    if (hasLoss(round) || answers.size !== 1) return undefined
    if (round.kind === 'LIST')
      return answers.has('NAMES') ? { round, result: undefined } : undefined
    const result = round.kind === 'READ' ? resultOf(round) : undefined
    return result && lastRounds.get(result) === round ? { round, result } : undefined
  }
}

function readFields(reads: readonly PlainRead[]): MessageFields {
  const files = reads.flatMap(({ result }) => result ?? [])
  const [file] = files
  const names = [...new Set(files.map(({ path }) => baseName(path)))]
  if (!file) return reads[0]?.round.first.fields ?? { name: '' }
  if (names.length > 1)
    return { name: 'READ', subject: names.length > 2 ? `${names.length} files` : names.join(', ') }
  return withAbsence({ name: 'READ', subject: names[0], version: file.version })
}

/** A deleted file has a version, and make also asks for the files that it has yet to build. Neither is a file that the servers hold. */
function absenceOf(trace: Trace, reads: readonly PlainRead[]): Partial<MessageFields> | undefined {
  const latest = new Map(
    reads.flatMap(({ result }) => (result ? [[baseName(result.path), result] as const] : [])),
  )
  const files = [...latest.values()]
  const deleted = files.filter((each) => findsDeletion(trace, each)).length
  if (files.length === 1 && deleted > 0) return { version: undefined, note: ': absent' }
  const absent = deleted + files.filter(({ version }) => version <= 0).length
  return files.length > 2 && absent > 0 ? { note: `: ${absent} absent` } : undefined
}

function readDescriber(lesson: Lesson): (reads: readonly PlainRead[]) => void {
  const transactionOf = transactionFinder(lesson.trace)
  const servers = new Set(
    lesson.setup.hosts.flatMap(({ role, entity }) => (role === 'file-server' ? entity : [])),
  )
  const directories = new Set(['/', ...lesson.records('replicaStored').map(({ path }) => path)])
  return (reads) => {
    const transaction = reads[0] && transactionOf(reads[0].round.first)
    // Before it creates a file, a command checks the directory and the name.
    const isCreating = transaction && !transaction.isExplicit && !transaction.stale
    const shown = reads.filter(
      ({ result }) =>
        !result ||
        !(
          result.path === '/' ||
          directories.has(`${result.path}/`) ||
          (isCreating && result.version === 0)
        ),
    )
    const round = shown[0]?.round
    if (!round) return
    // The arrow ends at the last machine. A restarted server's process is newer than the others, wherever it stands.
    const placeOf = ({ to }: Arrival<EntityId>): number =>
      lesson.trace.find(hostName(lesson.trace, to))
    const all = arrivalsOf(round)
    // A gateway also takes a frame whose receiver's address is not yet known.
    const atServers = all.filter((arrival) => servers.has(placeOf(arrival)))
    const arrivals = (atServers.length > 0 ? atServers : all).sort(
      (a, b) => placeOf(a) - placeOf(b),
    )
    const stale = transaction?.stale
    const old = shown.find(({ result }) => result?.path === stale?.path)
    const [fields, absence] = [readFields(shown), absenceOf(lesson.trace, shown)]
    lesson.summary(round.first.sent, round.first.from, arrivals.slice(-1), {
      ...fields,
      ...(absence && { ...absence, alias: labelOf(fields) }),
      via: arrivals.slice(0, -1).map(({ to }) => to),
      stages: stale &&
        old && [{ at: stale.index, text: `READ ${baseName(stale.path)}: stale`, tone: 'loss' }],
    })
  }
}

/** The rounds that each arrow stands for. Consecutive plain reads of a process have one arrow. */
function arrowsOf(lesson: Lesson): { rounds: Round[]; reads: PlainRead[] }[] {
  const { trace } = lesson
  const rounds = roundsOf(lesson)
  const plainReadOf = plainReadFinder(lesson, rounds)
  const commandAt = ({ process, first }: Round): number => commandOf(trace, process, first.sent)
  const arrows: ReturnType<typeof arrowsOf> = []
  const open = new Map<EntityId, (typeof arrows)[number]>()
  for (const round of rounds) {
    const read = plainReadOf(round)
    const last = open.get(round.process)
    const previous = last?.reads.at(-1)?.round
    if (
      read &&
      last &&
      previous &&
      commandAt(previous) === commandAt(round) &&
      trace.time(round.first.sent) - trace.time(previous.first.sent) < SAME_ARROW_NS
    ) {
      last.rounds.push(round)
      last.reads.push(read)
      continue
    }
    const arrow = { rounds: [round], reads: read ? [read] : [] }
    arrows.push(arrow)
    if (round.kind !== 'LOCATE') open.set(round.process, arrow)
  }
  return arrows
}

export function describeSummary(lesson: Lesson): void {
  const topicsOf = packetTopics(lesson)
  const describeReads = readDescriber(lesson)
  const named = new Set<number>()
  for (const { rounds, reads } of arrowsOf(lesson)) {
    const round = rounds[0] as Round
    if (reads.length > 0) describeReads(reads)
    else describeRound(lesson, round)
    for (const packet of rounds.flatMap(({ exchanges }) => exchanges.flat())) {
      named.add(packet.sent)
      lesson.topic(packet.sent, ...topicsOf(packet), round.topic)
    }
  }
  // The user must be able to see a loss, even of a message that has no name.
  for (const { sent, from, arrivals, type } of lesson.packets)
    if (!named.has(sent) && arrivals.some(({ at, lost }) => lost && isInjected(lesson, at)))
      lesson.summary(sent, from, arrivals, { name: type })
}
