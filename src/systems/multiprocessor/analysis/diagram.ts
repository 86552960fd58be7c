import { type Chip, chipText, chipTone, hostName, type Lesson } from '../../../analysis/api.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import { describeMachine } from './machine.ts'
import { describeWork } from './room-work.ts'

const INVALID: Chip = { text: 'Invalid', tone: 'muted' }
const ABSENT: Chip = { text: '–', tone: 'muted' }
const STATES: Readonly<Record<'lineInvalid' | 'lineShared' | 'lineModified', Chip>> = {
  lineInvalid: INVALID,
  lineShared: { text: 'Shared', tone: 'reply' },
  lineModified: { text: 'Modified', tone: 'strong' },
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const totals = new Map<string, number>()
  for (const record of lesson.records('busTransaction')) {
    totals.set(record.host, (totals.get(record.host) ?? 0) + 1)
    lesson.row(record, record.host, 'Bus transactions', [String(totals.get(record.host))])
  }
  describeCaches(lesson)
  lesson.nameMessages(({ type }) =>
    type === 'RESPONSE' ? { name: type, tone: 'reply' } : undefined,
  )
  for (const record of lesson.records('pingSent'))
    lesson.status(record, record.host, 'calling', 'pending')
  for (const record of lesson.records('pingFailed'))
    lesson.status(record, record.host, 'call failed', 'loss')
  const calls = lesson.records('pingReturned')
  for (const record of calls) lesson.status(record, record.host, 'call returned')
  lesson.figure('latency', (now) => ({
    type: 'bars',
    title: 'Round trip of the workstation’s call',
    unit: 'µs',
    rows: now.past(calls).flatMap(({ roundTripUs, network: label }) => {
      const network = networksOf(lesson.setup).find(({ name }) => name === label)
      if (network?.kind !== 'line') return []
      const travel = (2 * (network.latencyNs ?? 0)) / 1000
      return [
        { label: 'processing', parts: [{ value: roundTripUs - travel }] },
        { label: 'propagation', parts: [{ value: travel }] },
      ]
    }),
  }))
}

interface Access {
  readonly index: number
  readonly label: string
  readonly cells: Chip[]
}

/** The textbook table: one row per access, with the state of its line in every cache. */
function describeCaches(lesson: Lesson): void {
  const all = lesson.records(
    'busTransaction',
    'lineInvalid',
    'lineShared',
    'lineModified',
    'cpuLoaded',
    'cpuStored',
  )
  const [workload] = lesson.processes('cache-workload')
  if (workload === undefined) return
  const host = hostName(lesson.trace, workload)
  const { processors = 1, lineBytes = 32 } =
    lesson.setup.programs?.[lesson.trace.nameOf(workload)]?.args ?? {}
  const cpus = Array.from({ length: Number(processors) }, (_, i) => i + 1)
  const threads = new Map(
    lesson.records('cpuStarted').map(({ entity, processor }) => [entity, `CPU ${processor} `]),
  )
  lesson.row(0, host, 'CPUs', cpus.map(String))
  for (const cpu of cpus) lesson.node(`${host}/CPU ${cpu}`, { name: `CPU ${cpu}` })
  const nameOf = describeMachine(lesson, host, cpus.length, Number(lineBytes))
  const states = new Map<string, Chip>()
  const rows: Access[] = []
  const latest = new Map<number, number>()
  let bus: string[] = []
  all.forEach((record, i) => {
    const { type, entity, index } = record
    const next = all[i + 1]
    if (record.host !== host) return
    if (type === 'busTransaction') bus.push(record.operation)
    else if ('processor' in record)
      states.set(`${record.line >>> 0} ${record.processor}`, STATES[record.type])
    // The load of an atomic increment shares the row of its store.
    else if (next?.type !== 'cpuStored' || next.entity !== entity || next.time !== record.time) {
      const [address, value] = [record.address >>> 0, record.value]
      const line = Math.floor(address / Number(lineBytes))
      const label = `${threads.get(entity) ?? ''}${type === 'cpuStored' ? 'writes' : 'reads'}`
      if (type === 'cpuStored') latest.set(address, value)
      const chip: Chip =
        value === (latest.get(address) ?? 0)
          ? String(value)
          : { text: `${value}, stale`, tone: 'loss' }
      rows.push({
        index,
        label,
        cells: [
          `${nameOf(address)} in line ${line}`,
          chip,
          bus.join(', ') || 'hit',
          ...cpus.map((cpu) => states.get(`${line} ${cpu}`) ?? ABSENT),
        ],
      })
      lesson.event(record, `${label} ${value} at address ${address}.`)
      const cpu = threads.get(entity)?.trim()
      if (cpu) {
        const access = `${type === 'cpuStored' ? 'writes' : 'reads'} ${nameOf(address)} = ${chipText(chip)}`
        lesson.mark(record, `${host}/${cpu}`, [...bus, access].join(', '), chipTone(chip))
      }
      bus = []
    }
  })
  drawAccesses(lesson, host, cpus, rows)
}

function drawAccesses(
  lesson: Lesson,
  host: string,
  cpus: readonly number[],
  rows: readonly Access[],
): void {
  const columns = ['Variable', 'Value', 'Bus', ...cpus.map((cpu) => `Cache ${cpu}`)]
  const empty = [{ label: 'at the start', cells: ['any', '0', 'idle', ...cpus.map(() => 'empty')] }]
  lesson.figure('caches', (now) => {
    const recent = now.past(rows, 6)
    return {
      type: 'table',
      title: 'The state of the line after each access',
      inside: host,
      columns,
      rows: recent.length > 0 ? recent : empty,
    }
  })
}
