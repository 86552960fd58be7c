import { brief, type Lesson, type Now, type Tone } from '../../../analysis/api.ts'
import { describeWork } from './read-work.ts'
import { describeStructure } from './structure.ts'

/** Every other cost is that of Unix. */
const COST_TONES: Readonly<Record<string, Tone>> = {
  total: 'strong',
  'file service': 'request',
  'network messages': 'request',
  'local messages': 'timer',
  'slow daemon': 'timer',
}

/** The records' words are part of the fingerprint. Messages across the network are copied too, without a pipe. */
const COST_LABELS: Readonly<Record<string, string>> = {
  'pipe copies': 'copies',
  'process switches': 'slower switches',
}

const UNIX = 'work in Unix'
const SUMMARY = [UNIX, 'local messages', 'network messages', 'file service', 'total']

export function describeLesson(lesson: Lesson): void {
  lesson.omit('states', 'repeats', 'duplicates')
  for (const process of lesson.processes('layered-client', 'relay-daemon', 'layered-service')) {
    lesson.node(process, { lane: true })
    lesson.node(lesson.trace.parentOf(process), { lane: false })
  }
  const hasDaemons = lesson.processes('relay-daemon').length > 0
  lesson.nameMessages(({ type, code, entity, exchange }) => {
    const route = hasDaemons && entity !== exchange ? ' on Ethernet' : ''
    if (type === 'SEND') return { name: 'READ', note: route }
    if (type === 'REPLY') return { name: code === 'ok' ? 'DATA' : 'ERROR', note: route }
    return type === 'NACK' ? { name: type, note: ' from kernel', tone: 'loss' } : undefined
  })
  describeStructure(lesson)
  lesson.work((work) => describeWork(lesson, work))
  for (const client of lesson.processes('layered-client')) lesson.node(client, { order: -1 })
  for (const daemon of lesson.processes('relay-daemon')) lesson.role(daemon, 'daemon')
  for (const record of lesson.records('processDestroyed'))
    if (record.reason === 'destroyed') lesson.mark(record, record.entity, 'process crashes', 'loss')
  drawProcesses(lesson)
  drawKernels(lesson)
  for (const record of lesson.records('kernelPanic'))
    lesson.mark(record, record.entity, 'kernel panic', 'loss')
  for (const read of lesson.records('lookupEnded'))
    if (read.word >= 0) lesson.mark(read, read.entity, `took ${brief(read.durationUs / 1000)} ms`)
  describeCosts(lesson, hasDaemons)
}

function describeCosts(lesson: Lesson, hasDaemons: boolean): void {
  const first = lesson.records('lookupEnded').slice(0, 1)
  const costs = lesson
    .records('layerCrossed')
    .filter(({ index }) => index < (first[0]?.index ?? Number.POSITIVE_INFINITY))
  const microsAt = (now: Now): Map<string, number> => {
    const micros = new Map<string, number>()
    for (const { activity, durationUs } of now.past(costs))
      micros.set(activity, (micros.get(activity) ?? 0) + durationUs)
    const [read] = now.past(first)
    if (!read) return micros
    const passing = [...micros.values()].reduce((rest, each) => rest - each, read.durationUs)
    const remote = hasDaemons ? Math.min(passing, remoteMicros(lesson)) : passing
    if (hasDaemons) micros.set('local messages', passing - remote)
    return micros.set('network messages', remote).set('total', read.durationUs)
  }
  const barsOf = (parts: readonly (readonly [string, number])[]) =>
    ({
      type: 'bars',
      title: 'Where the time of one read goes, at invented costs',
      unit: 'ms',
      rows: parts.map(([label, value]) => ({
        label: COST_LABELS[label] ?? label,
        parts: [{ value: Math.max(0, value) / 1000, tone: COST_TONES[label] ?? 'group' }],
      })),
    }) as const
  lesson.figure('costs', (now) => barsOf([...microsAt(now)]))
  // Every kind of kernel has the same rows, so that two runs can be compared.
  lesson.figure('cost-summary', (now) => {
    const sums = new Map(SUMMARY.map((label) => [label, 0]))
    for (const [activity, micros] of microsAt(now)) {
      const label = activity in COST_TONES ? activity : UNIX
      sums.set(label, (sums.get(label) ?? 0) + micros)
    }
    return barsOf([...sums])
  })
}

/** The first exchange between the machines, without the time for which its receiver works on it. */
function remoteMicros(lesson: Lesson): number {
  const remote = lesson.packets.find(({ entity, exchange }) => entity !== exchange)?.exchange
  const times = lesson
    .records('sendOpen', 'received', 'replied', 'sendClose')
    .filter(({ entity }) => entity === remote)
    .map(({ time }) => time / 1000)
  const [sent = 0, received = 0, replied = 0, returned = 0] = times
  return times.length === 4 ? received - sent + returned - replied : (times.at(-1) ?? 0) - sent
}

/** A restart brings back the kernel, even if it starts no process. */
function drawKernels(lesson: Lesson): void {
  const builds = new Map<string, string>()
  for (const [identity, { args }] of Object.entries(lesson.setup.programs ?? {}))
    if (args.build) builds.set(identity.split('.')[0] ?? '', String(args.build))
  for (const record of lesson.records('processCreated', 'reboot')) {
    const build = builds.get(record.host)
    if (build) lesson.row(record, record.host, 'Kernel', [build === 'hosted' ? 'Unix' : build])
  }
}

function drawProcesses(lesson: Lesson): void {
  const rows = new Map<string, Set<string>>()
  // The other services matter only when a failure may take them along.
  const destroyed = lesson.records('processDestroyed')
  const hasFailure = destroyed.some(({ reason }) => reason === 'destroyed')
  for (const record of lesson.records('processCreated', 'processDestroyed')) {
    const name = record.name.replace(/#.*/, '')
    const { program = '', args } = lesson.setup.programs?.[`${record.host}.${name}`] ?? {}
    const isCreated = record.type === 'processCreated'
    if (!program.endsWith('-service')) continue
    if (isCreated && hasFailure && program !== 'layered-service') {
      lesson.node(record.entity, { lane: true })
      const end = destroyed.find(({ entity }) => entity === record.entity)
      lesson.span(record, end, record.entity, 'running')
    }
    const label = args?.build === 'monolithic' ? 'In the kernel' : 'User level'
    const names = rows.get(record.host + label) ?? new Set()
    if (isCreated) names.add(name)
    else names.delete(name)
    rows.set(record.host + label, names)
    lesson.row(record, record.host, label, [...names])
  }
}
