/** What becomes of the client's reads and edits on each service, and what each of them transfers. */

import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  count,
  crashAfter,
  done,
  EntityType,
  failed,
  groupBy,
  NONE,
  waiting,
} from '../../../analysis/api.ts'

const EVENTS = [
  'fileCallBegun',
  'fileCallEnded',
  'fileServerCalled',
  'sampleOpening',
  'sendClose',
] as const

const FILES = { old: 'the old file', new: 'the new file', mixed: 'a half-written file' }

interface Call {
  readonly start: LessonRecord<'fileCallBegun'>
  /** The requests that move file data. */
  readonly transfers: LessonRecord<'fileServerCalled'>[]
  /** Only a read has one. */
  round?: number
  lastSend?: LessonRecord<'sendClose'>
  end?: LessonRecord<'fileCallEnded'>
}

function callsOf({ records, trace }: Lesson, client: EntityId): Call[] {
  const calls: Call[] = []
  for (const record of records(...EVENTS)) {
    if (trace.within(record.entity, EntityType.process) !== client) continue
    const call = calls.at(-1)
    if (record.type === 'fileCallBegun') calls.push({ start: record, transfers: [] })
    else if (!call) continue
    else if (record.type === 'sampleOpening') call.round = record.round
    else if (record.type === 'sendClose') call.lastSend = record
    else if (record.type === 'fileCallEnded') call.end = record
    else if (record.bytes > 0) call.transfers.push(record)
  }
  return calls
}

function unfinished({ end, lastSend }: Call, name: string): Fate {
  if (!end || end.isSuccess) return waiting('its end')
  const result = `fails: ${end.detail.replace(/.*: /, '').toLowerCase()}`

  return { ...failed(result, `${name} fails`), restsOn: [lastSend?.index ?? NONE, end.index] }
}

function addRead(work: WorkDraft, call: Call, server: string): void {
  const { start, end, round, transfers } = call
  const label = `${round === 1 ? 'read' : 'repeated read'} from ${server}`
  const name = `${start.host}’s ${label}`
  if (end?.isSuccess) {
    const kb = Math.ceil(transfers.reduce((sum, { bytes }) => sum + bytes, 0) / 1024)
    const rule =
      kb > 0
        ? `it has fetched ${kb} KB in ${count(transfers.length, 'transfer')}`
        : 'the file is in its cache'
    work.timing(end, start.host, 'completes its read', rule)
  }
  const fate: Fate = end?.isSuccess
    ? { ...done('completes', `${name} completes`), restsOn: [end.index] }
    : unfinished(call, name)
  work.operation(start, end, start.host, { ...fate, label, plural: 'reads' })
}

/** An edit is two calls: one writes the first half, and the other writes the rest and closes the file. */
function addEdit(
  lesson: Lesson,
  work: WorkDraft,
  first: Call,
  second: Call | undefined,
  server: string,
): void {
  const { host, path, index } = first.start
  const label = `edit on ${server}`
  const write = first.transfers.find(({ call }) => call === 'write')
  const half = write ?? (first.end?.isSuccess ? first.end : undefined)
  if (write)
    work.because(
      write,
      host,
      `changes ${server}’s file in place`,
      'it sends each page as it is written, before the file is closed',
    )
  else if (half)
    work.because(
      half,
      host,
      `sends ${server} no change yet`,
      'it stores its edited copy only when the file is closed',
    )
  const last = second ?? first
  let fate: Fate = second?.end?.isSuccess
    ? done('stored', `${server} stores the whole edit`)
    : unfinished(last, `${host}’s ${label}`)
  if (second?.end?.isSuccess)
    work.timing(
      second.end,
      host,
      'closes the file',
      `it has sent ${server} ${write ? 'the remaining pages' : 'the whole file'}`,
    )
  const end = fate.state === 'waiting' ? crashAfter(lesson, host, index) : last.end
  const found = lesson.records('sampleFound').find((each) => each.path === path)?.state
  if (end && fate.state !== 'done') {
    const isLast = !lesson
      .records('sampleEdited')
      .some((each) => each.path === path && each.index > end.index)
    const result = found && isLast ? FILES[found] : undefined
    const sentence = `${host}’s ${label} fails${result ? ` and leaves ${result}` : ''}`
    fate = {
      ...fate,
      ...failed(result ? `leaves ${result}` : 'fails', sentence),
      isWrong: result === FILES.mixed,
    }
  }
  work.operation(index, end, host, {
    ...fate,
    label,
    plural: 'edits',
    restsOn: [half, ...(fate.restsOn ?? []), end],
  })
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  for (const client of lesson.processes('sample-client')) {
    const calls = callsOf(lesson, client)
    const serverOf = ({ start: { path } }: Call): string =>
      String(argumentsOf(lesson, client)[path.replace(/:.*/, '').replace('-file', 'File')]).replace(
        /[.].*/,
        '',
      )
    for (const call of calls) if (call.round) addRead(work, call, serverOf(call))
    const edits = groupBy(
      calls.filter(({ round }) => !round),
      ({ start }) => start.path,
    )
    for (const [first, second] of edits.values())
      if (first) addEdit(lesson, work, first, second, serverOf(first))
  }
}
