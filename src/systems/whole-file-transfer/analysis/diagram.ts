/** Three file services in the Lesson view. The owner's traffic is left out. */

import type { Bars, EntityId, Lesson, LessonRecord } from '../../../analysis/api.ts'
import { brief, count, groupBy, hostName } from '../../../analysis/api.ts'
import { mean } from '../../../base/arithmetic.ts'
import { messageName } from '../../andrew/analysis/messages.ts'
import { SERVICES } from '../records.ts'
import { describeCopies, editOf, pageOf, storesOf } from './copies.ts'
import { describeWork } from './file-work.ts'

const TITLES = ['Pages', 'Whole file', 'Immutable file']
type AboutPath = LessonRecord & { readonly path: string }
const serviceOf = ({ path }: AboutPath): number =>
  SERVICES.findIndex((service) => path.startsWith(service))

function serverOf(lesson: Lesson, record: AboutPath): string {
  const key = ['pages', 'wholeFile', 'immutable'][serviceOf(record)] ?? ''
  return String(lesson.setup.programs?.[`${record.host}.${record.name}`]?.args[key])
}

interface Read {
  readonly index: number
  readonly label: string
  readonly ms: number
  readonly calls: number
  /** What its server spends on each request. */
  readonly callMs: number
}

/** The mean of like reads, divided into the fixed cost of their requests and the rest. */
function barOf(label: string, reads: readonly Read[]): Bars['rows'][number] {
  const meanOf = (value: (read: Read) => number): number => mean(reads.map(value))
  const fixedMs = meanOf(({ calls, callMs }) => calls * callMs)
  const parts = [
    { label: 'fixed cost', value: fixedMs, tone: 'timer' },
    { label: 'transfer', value: meanOf(({ ms }) => ms) - fixedMs, tone: 'request' },
  ] as const
  return {
    label: `${label}: ${count(Math.round(meanOf(({ calls }) => calls)), 'request')}`,
    parts: parts.map((part) => ({ ...part, text: `${brief(part.value)} ms` })),
  }
}

/** A phase lasts until its client has read or closed the file, has given up, or has crashed. */
function describePhase(lesson: Lesson, start: LessonRecord, label: string): void {
  const end = lesson
    .records('sampleRead', 'sampleEdited', 'fileCallEnded', 'crash')
    .filter(({ index, host }) => index > start.index && host === start.host)
    .find((record) =>
      record.type === 'sampleEdited'
        ? record.isClosed
        : record.type !== 'fileCallEnded' || !record.isSuccess,
    )
  lesson.phase(start, label)
  if (end) lesson.phase(end, '')
}

function describeReads(lesson: Lesson): void {
  const reads: Read[] = []
  const services = new Set(lesson.records('sampleOpening').map(serviceOf))
  const nameOf = (opening: LessonRecord<'sampleOpening'>): string => {
    if (services.size === 1) return opening.round === 1 ? 'First read' : 'Read again'
    return `${TITLES[serviceOf(opening)]}${opening.round === 1 ? '' : ', again'}`
  }
  const sent = new Map<string, number>()
  const open = new Map<
    EntityId,
    { start: LessonRecord<'sampleOpening'>; bytes: number; calls: number }
  >()
  for (const record of lesson.records('sampleOpening', 'fileServerCalled', 'sampleRead')) {
    const session = open.get(record.entity)
    if (record.type === 'fileServerCalled') {
      if (!session) continue
      session.bytes += record.bytes
      session.calls++
      continue
    }
    if (record.type === 'sampleOpening') {
      open.set(record.entity, { start: record, bytes: 0, calls: 0 })
      describePhase(lesson, record, nameOf(record))
    } else if (session) {
      const server = serverOf(lesson, record)
      const total = (sent.get(server) ?? 0) + session.bytes
      sent.set(server, total)
      lesson.row(record, server, 'Data read', [`${Math.round(total / 1024)} KB`])
      if (serviceOf(record) === 1) lesson.row(record, record.host, 'Cache', ['whole file'])
      if (session.bytes === 0) lesson.mark(record, record.host, 'cache hit')
      reads.push({
        index: record.index,
        label: nameOf(session.start),
        calls: session.calls,
        callMs: Number(lesson.setup.programs?.[server]?.args.callMs ?? 0),
        ms: (record.time - session.start.time) / 1e6,
      })
    }
  }
  lesson.figure('times', (now) => {
    const byLabel = groupBy(now.past(reads), ({ label }) => label)
    const rows = [...byLabel].map(([label, own]) => barOf(label, own))
    return { type: 'bars', title: 'Time to open and read a file', unit: 'ms', rows }
  })
  const edit = editOf(lesson)
  if (edit) describePhase(lesson, edit, 'Rewriting the file')
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'groups', 'states')
  const cutOff = lesson.records('isolated').flatMap(({ machines }) => machines.split(/, ?/))
  const owners = lesson
    .processes('sample-owner')
    .filter((owner) => !cutOff.includes(hostName(lesson.trace, owner)))
  for (const owner of owners)
    lesson.node(lesson.trace.parentOf(owner), { lane: false, card: false })
  const replies = new Map(
    lesson.packets
      .filter(({ type }) => type === 'REPLY')
      .map((reply) => [reply.exchange, messageName(reply)]),
  )
  lesson.nameMessages((packet) => {
    if (packet.program === 'sample-owner' && owners.length > 0) return null
    const name = messageName(packet)
    if (name === 'READ' || name === 'WRITE')
      return { name, value: `${pageOf(packet) + 1}`, train: name }
    if (name === 'Fetch' && replies.get(packet.exchange) === 'DIRECTORY')
      return { name: 'FETCH', subject: 'directory' }
    if (name === null || !/^[a-z]/.test(packet.request)) return name?.toUpperCase() ?? null
    if (!packet.request.startsWith('read')) return name.toUpperCase()
    return name === 'OK' ? 'FILE' : packet.isReply ? name : 'READ FILE'
  })
  describeReads(lesson)
  describeCopies(lesson)
  for (const store of storesOf(lesson))
    lesson.mark(store, store.host, ['all written: close', 'close'])
  for (const record of lesson.records('sampleEdited')) {
    const state = record.isClosed ? 'closed' : 'half written'
    lesson.status(record, record.host, state, record.isClosed ? 'plain' : 'pending')
    lesson.mark(record, record.host, state)
  }
  for (const record of lesson.records('sampleFound')) {
    const { state } = record
    lesson.status(
      record,
      serverOf(lesson, record),
      `file is ${state}`,
      state === 'mixed' ? 'loss' : 'strong',
    )
  }
  const calls = new Map<EntityId, AboutPath>()
  for (const record of lesson.records('fileCallBegun', 'fileCallEnded')) {
    const call = calls.get(record.entity)
    if (record.type === 'fileCallBegun') calls.set(record.entity, record)
    else if (call && !record.isSuccess) {
      // An owner that is not cut off has no lane, so its errors stand at the server.
      const place = owners.includes(record.entity) ? serverOf(lesson, call) : record.host
      lesson.mark(record, place, record.detail.replace(/.*: /, ''), 'loss')
    }
  }
  lesson.work((work) => describeWork(lesson, work))
}
