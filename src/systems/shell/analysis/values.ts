/** What the session's messages carry, and what its machines have, for the Timeline of a Sandbox or a scenario. */
import type { Lesson, LessonRecord, Packet, RecordIndex } from '../../../analysis/api.ts'
import { cached, groupBy, NONE } from '../../../analysis/api.ts'
import type { MessageFields } from '../../../analysis/lesson/message-fields.ts'
import type { HeldValue, SessionValues } from '../../../analysis/lesson/session-values.ts'
import { byRecord } from '../../../analysis/lesson/sorted.ts'
import {
  abridged,
  bodyAt,
  type CarriedFile,
  committedContents,
  contentsOf,
  isShort,
  printedLineOf,
  type StagedBody,
} from './file-contents.ts'
import { isRefusal } from './message-names.ts'
import { lossesOf, newVersionsOf, replicasDiffer, whileServing } from './replica-chips.ts'
import { type Named, type Round, roundsOf } from './rounds.ts'
import { HOUSEKEEPING, ROUTINE_REPLY } from './summary.ts'
import { transactionFinder } from './transactions.ts'
import { baseName, commandOf, failuresOf, isBuild } from './work.ts'

/** The files in a message. A reply is asked only if it succeeds, because that of a failure has another body. */
function filesIn(lesson: Lesson, { sent, type, request, code }: Packet): readonly CarriedFile[] {
  if (type === 'SEND' && request === 'stage') return bodyAt<StagedBody>(lesson, sent)?.writes ?? []
  const isAnswer = type === 'REPLY' && code === 'ok' && /^(read|fetch) entry$/.test(request)
  const file = isAnswer
    ? bodyAt<{ value: CarriedFile }>(lesson, sent)?.value
    : type === 'SEND' && request === 'install' && bodyAt<CarriedFile>(lesson, sent)
  return file ? [file] : []
}

/** The paths of the files that the session reads or changes. */
const usedFiles = cached((lesson: Lesson): readonly string[] => {
  const changed = newVersionsOf(lesson).filter(whileServing(lesson))
  const sent = roundsOf(lesson)
    .flatMap(({ exchanges }) => exchanges.flat())
    .flatMap((packet) => filesIn(lesson, packet))
    .filter(({ type }) => type === 'file')
  const paths = [...changed, ...sent].map(({ path }) => path)
  return [...new Set(paths)].filter((path) => !path.endsWith('/'))
})

/** Every value then names its file. Otherwise the values 100, 50 and 70 of two files would read as the history of one. */
const hasSeveralFiles = (lesson: Lesson): boolean => usedFiles(lesson).length > 1

/** Two files with the same name keep their paths. */
const fileName = (lesson: Lesson, path: string): string =>
  usedFiles(lesson).some((each) => each !== path && baseName(each) === baseName(path))
    ? path
    : baseName(path)

/** A WRITE of several files keeps its label, which counts them. */
function fieldsOf(lesson: Lesson, packet: Packet): Partial<MessageFields> | undefined {
  const [file, other] = filesIn(lesson, packet)
  const line = file && !other && contentsOf(file)
  if (file?.type === 'absent' && packet.isReply)
    return { name: 'NO FILE', subject: baseName(file.path) }
  if (!line) return undefined
  const { trace } = lesson
  // The beginning of an object file would only crowd a build's picture.
  if (
    !isShort(line) &&
    isBuild(trace, commandOf(trace, trace.parentOf(packet.exchange), packet.sent))
  )
    return undefined
  const differs = packet.request !== 'stage' && replicasDiffer(lesson)(file.path, packet.sent)
  return {
    subject: baseName(file.path),
    keepsSubject: hasSeveralFiles(lesson),
    value: abridged(line),
    note: differs ? ` (v${file.version})` : undefined,
  }
}

function storedValues(lesson: Lesson): HeldValue[] {
  const isServing = whileServing(lesson)
  const stored = newVersionsOf(lesson).filter(({ path }) => !path.endsWith('/'))
  return [...groupBy(stored, ({ host, path }) => `${host} ${path}`).values()].flatMap((own) =>
    own.map((record, i): HeldValue => {
      const { host, path, version } = record
      // The first files are there from the start.
      const at = isServing(record) || i > 0 ? record.index : 0
      const [name, line] = [fileName(lesson, path), committedContents(lesson)(path, version)]
      const value = line && abridged(line)
      const note = value && replicasDiffer(lesson)(path, at) ? ` (v${version})` : ''
      const [named, bare] = value
        ? [
            [`${name} = ${value}${note}`, `${name} = ${value}`],
            [value + note, value],
          ]
        : version > 0
          ? [[`${name} v${version}`], [`v${version}`]]
          : [[`no ${name}`], []]
      const forms = hasSeveralFiles(lesson) ? named : [...named.slice(0, 1), ...bare]
      const loss = lossesOf(lesson).find((each) => each.host === host && each.index > at)
      const until = Math.min(own[i + 1]?.index ?? NONE, loss?.index ?? NONE)
      return { at, host, forms, tone: 'strong', file: { path, until } }
    }),
  )
}

const takenTexts = (lesson: Lesson): HeldValue[] =>
  lesson
    .records('textReceived')
    .map(({ index: at, host, text }) => ({ at, host, forms: [text], tone: 'group' }))

/** A command that finds no quorum or a locked file has a mark already. */
function resultOf(lesson: Lesson, ended: LessonRecord<'commandEnded'>): HeldValue[] {
  const { trace } = lesson
  const { index: at, host, command, status } = ended
  const output = printedLineOf(trace, command)
  if (status === 0 && output) {
    const read = lesson
      .records('quorumReadEnded')
      .filter(({ entity, index }) => index < at && commandOf(trace, entity, index) === command)
      .findLast(({ path, version }) => committedContents(lesson)(path, version) === output)
    if (!read) return isShort(output) ? [{ at, host, forms: [output], tone: 'reply' }] : []
    const file = hasSeveralFiles(lesson) ? `${fileName(lesson, read.path)} = ` : ''
    const value = file + abridged(output)
    return [{ at, host, forms: [`reads ${value}`, value], tone: 'reply' }]
  }
  const failure = failuresOf(trace).findLast((each) => each.command === command)
  return status !== 0 && failure?.word === 'conflict'
    ? [{ at, host, forms: ['aborts: conflict', 'aborts'], tone: 'loss' }]
    : []
}

/** A search has done its job if any machine answers, even if others have missed it. */
const isSmooth = (exchange: readonly Named[]): boolean =>
  (!!exchange[0]?.isMulticast && exchange.some(({ isReply }) => isReply)) ||
  exchange.every(
    (each) =>
      !each.isRetransmission && !isRefusal(each) && each.arrivals.every(({ lost }) => !lost),
  )

/** Returns a function that gives the kind of a routine message. Where anything goes wrong, the whole exchange matters. */
function routineNamer(
  lesson: Lesson,
): (round: Round, exchange: readonly Named[], packet: Named) => string | undefined {
  const transactionOf = transactionFinder(lesson.trace)
  const directories = new Set(lesson.records('replicaStored').map(({ path }) => path))
  // Before it writes a file, a command checks the directory and the file's version.
  const preparesWrite = ({ kind, first }: Round): boolean => {
    const transaction = kind === 'READ' ? transactionOf(first) : undefined
    if (!transaction || transaction.stale) return false
    const path = bodyAt<string>(lesson, first.sent) ?? ''
    const isWritten = !transaction.isExplicit && transaction.paths.includes(path)
    return isWritten || path === '/' || directories.has(`${path}/`)
  }
  return (round, exchange, packet) => {
    if (!isSmooth(exchange)) return undefined
    if (preparesWrite(round)) return 'the reads that prepare a write'
    const isRoutineReply = packet.isReply && ROUTINE_REPLY.test(packet.fields.name)
    if (HOUSEKEEPING.test(round.kind))
      return !packet.isReply || isRoutineReply ? round.kind : undefined
    return isRoutineReply ? 'acknowledgements' : undefined
  }
}

export function sessionValues(lesson: Lesson): SessionValues {
  const carried = new Map<RecordIndex, Partial<MessageFields>>()
  const answers: typeof carried = new Map()
  const [paths, routine] = [new Map<RecordIndex, string[]>(), new Map<RecordIndex, string>()]
  const routineKindOf = routineNamer(lesson)
  for (const round of roundsOf(lesson))
    for (const exchange of round.exchanges)
      for (const packet of exchange) {
        const [fields, kind] = [fieldsOf(lesson, packet), routineKindOf(round, exchange, packet)]
        const own = filesIn(lesson, packet).map(({ path }) => path)
        if (own.length > 0) paths.set(packet.sent, own)
        if (fields) carried.set(packet.sent, fields)
        if (fields?.value && packet.isReply) answers.set(round.first.sent, fields)
        if (kind) routine.set(packet.sent, kind)
      }
  const results = lesson.records('commandEnded').flatMap((each) => resultOf(lesson, each))
  const held = [...storedValues(lesson), ...takenTexts(lesson), ...results].sort(byRecord)
  return { carried, answers, paths, routine, held }
}
