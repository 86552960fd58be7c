/** The run server in the Lesson view: its load table beside the true loads. */
import type { Chip, EntityId, Lesson, StagePlan } from '../../../analysis/api.ts'
import { groupBy, hostName, isRunByHand } from '../../../analysis/api.ts'

/** The true load of each host over time. */
export type Loads = Map<string, { readonly index: number; readonly load: number }[]>

const COLUMNS_SHOWN = 12
/** The load that the table has for a host that does not answer. */
const SILENT = -1
/** A placed job that has not reached its host within this time has been lost or held up. */
const DELIVERY_NS = 50e6

const deliveryDeadlines = (lesson: Lesson): { index: number; host: string; overdue: number }[] =>
  lesson.records('placementCounted').map((placement) => ({
    index: lesson.trace.firstAt(placement.time + DELIVERY_NS) - 1,
    host: hostName(lesson.trace, placement.manager),
    overdue: placement.index,
  }))

interface Entry {
  readonly index: number
  readonly polled: number | null
  readonly placed: number
}

export const hostsOf = (lesson: Lesson, ...programs: string[]): string[] => [
  ...new Set(lesson.processes(...programs).map((process) => hostName(lesson.trace, process))),
]

/** The run server's shape on a stage, with a column of its table for each host. */
export function runServerSet(
  lesson: Lesson,
  hosts: number,
  tier: number,
): StagePlan['machines'][number] {
  const room = Math.min(hosts, COLUMNS_SHOWN)
  return {
    names: hostsOf(lesson, 'run-server'),
    shape: 'processor',
    tier,
    optional: true,
    colour: 'Table heading',
    width: Math.max(330, 46 * room),
    inside: [
      { state: 'Table heading' },
      { state: 'Hosts', as: 'cells', room },
      { state: 'Estimates', as: 'cells', room },
    ],
  }
}

/** An estimate that differs from the true load gets an exclamation mark. A job that is on its way to its host counts as there. */
function describeEstimates(
  lesson: Lesson,
  server: string,
  table: ReadonlyMap<string, readonly Entry[]>,
  loads: Loads,
): void {
  const hosts = [...table.keys()]
  const lasting = { stageOnly: true, durable: true }
  const isByHand = isRunByHand(lesson)
  // A Sandbox has no caption that explains the mark.
  const heading = isByHand ? 'Loads (! if wrong)' : 'Run server’s table of loads'
  // Without `changesStage`, the Sandbox's clock would stop before a poll that repeats an earlier correction.
  const explain = (index: number, host: string, load: number): void =>
    lesson.work((work) =>
      work.because(
        index,
        server,
        `sets ${host}’s load to ${load}`,
        `${host} has reported that load in its answer to a poll`,
        { rule: `sets the load of ${host}`, changesStage: true },
      ),
    )
  lesson.row(0, server, 'Table heading', [heading], { ...lasting, isHeading: true })
  lesson.row(
    0,
    server,
    'Hosts',
    hosts.map((text) => ({ text, tone: 'muted' })),
    lasting,
  )
  const changes = hosts.flatMap((host) =>
    [...(table.get(host) ?? []), ...(loads.get(host) ?? [])].map((change) => ({ ...change, host })),
  )
  // The Sandbox's heading promises a mark on every wrong entry, also if a placed job never arrives.
  const deadlines = isByHand ? deliveryDeadlines(lesson) : []
  const crashes = lesson.records('crash')
  const [estimates, actual] = [new Map<string, number>(), new Map<string, number>()]
  const onTheirWay = new Map<string, number[]>()
  const chipOf = (host: string): Chip => {
    const estimate = estimates.get(host)
    if (estimate === undefined) return '?'
    return estimate === (actual.get(host) ?? 0) + (onTheirWay.get(host)?.length ?? 0)
      ? `${estimate}`
      : { text: `${estimate} !`, tone: 'loss' }
  }
  for (const change of [...changes, ...deadlines].sort((a, b) => a.index - b.index)) {
    const coming = onTheirWay.get(change.host) ?? []
    if ('overdue' in change) {
      if (coming[0] !== change.overdue) continue
      coming.shift()
    } else if ('load' in change) {
      if (change.load > (actual.get(change.host) ?? 0)) coming.shift()
      actual.set(change.host, change.load)
    } else if (change.polled === null) estimates.delete(change.host)
    else {
      const { index, host, polled, placed } = change
      onTheirWay.set(host, placed > 0 ? [...coming, index] : [])
      const isKnown = estimates.has(host) || crashes.some((each) => each.index < index)
      if (isByHand && isKnown && placed === 0 && estimates.get(host) !== polled)
        explain(index, host, polled)
      estimates.set(host, polled + placed)
    }
    lesson.row(Math.max(0, change.index), server, 'Estimates', hosts.map(chipOf), {
      stageOnly: true,
    })
  }
}

/** The polls that tell the run server something new, or that it must resend to a host that it believes to be up. */
function decisivePolls(lesson: Lesson): Set<EntityId> {
  const { trace } = lesson
  const polls = lesson.packets.filter(
    ({ program, request }) => program === 'run-poller' && request === 'poll load',
  )
  const entries = lesson.records('hostNews', 'placementCounted', 'crash')
  const decisive = new Set<EntityId>()
  for (const [exchange, packets] of groupBy(polls, (each) => each.exchange)) {
    const [poll] = packets
    const polled = poll?.arrivals[0]?.to
    if (!poll || polled === undefined) continue
    const [server, host] = [hostName(trace, poll.from), hostName(trace, polled)]
    const entry = entries.findLast(
      (each) =>
        each.index < poll.sent &&
        (each.type === 'crash' ? each.host === server : hostName(trace, each.manager) === host),
    )
    const known = entry && 'load' in entry ? entry.load : undefined
    const reported = packets.find(({ type }) => type === 'REPLY')?.value ?? SILENT
    const isResent = packets.some(({ isRetransmission }) => isRetransmission)
    if (reported !== known || (isResent && known !== SILENT)) decisive.add(exchange)
  }
  return decisive
}

function nameMessages(lesson: Lesson): void {
  const hostOfPid = new Map<number, string>()
  for (const { program, type, field, from } of lesson.packets)
    if (program === 'run-poller' && type === 'REPLY')
      hostOfPid.set(field('from process') | 0, hostName(lesson.trace, from))
  const drawnPolls = isRunByHand(lesson) ? decisivePolls(lesson) : new Set()
  lesson.nameMessages(({ program, request, type, value, exchange }) => {
    if (program === 'run-poller') {
      if (!drawnPolls.has(exchange)) return null
      return type === 'SEND'
        ? 'POLL'
        : type === 'REPLY'
          ? { name: 'LOAD', value: `${value}` }
          : undefined
    }
    if (request !== 'which host') return undefined
    if (type === 'SEND') return 'WHICH HOST?'
    if (type !== 'REPLY') return null
    return value === 0 ? 'NO HOST' : { name: 'USE', value: hostOfPid.get(value) ?? 'HOST' }
  })
}

/** `loads` must be complete. */
export function describeRunServer(lesson: Lesson, loads: Loads): void {
  const { trace } = lesson
  const table = new Map([...loads.keys()].map((host) => [host, [] as Entry[]]))
  const servers = hostsOf(lesson, 'run-server')
  for (const server of servers) lesson.role(server, 'run server')
  for (const record of lesson.records('hostNews', 'placementCounted', 'crash')) {
    const { type, index, host } = record
    if (type === 'crash') {
      if (servers.includes(host))
        for (const entries of table.values()) entries.push({ index, polled: null, placed: 0 })
      continue
    }
    const { manager, load } = record
    const entries = table.get(hostName(trace, manager))
    const polled = type === 'hostNews' ? (load < 0 ? null : load) : (entries?.at(-1)?.polled ?? 0)
    entries?.push({ index, polled, placed: type === 'hostNews' ? 0 : load - (polled ?? 0) })
  }
  for (const server of hostsOf(lesson, 'run-poller'))
    describeEstimates(lesson, server, table, loads)
  const countsPlacements = lesson.records('placementCounted').length > 0
  lesson.figure('load-table', (now) => {
    const hosts = [...table].map(([host, entries]) => ({
      polled: null,
      placed: 0,
      ...now.past(entries, 1)[0],
      actual: now.past(loads.get(host) ?? [], 1)[0]?.load ?? 0,
    }))
    const estimate = ({ polled, placed, actual }: (typeof hosts)[number]): Chip =>
      polled === null
        ? '?'
        : polled + placed === actual
          ? String(actual)
          : { text: `${polled + placed} stale`, tone: 'loss' }
    const placements = hosts.map(({ placed }) => (placed ? `+${placed}` : '–'))
    return {
      type: 'table',
      title: 'Load table (jobs per host)',
      columns: [...table.keys()],
      rows: [
        { label: 'Last poll', cells: hosts.map(({ polled }) => String(polled ?? '?')) },
        ...(countsPlacements ? [{ label: 'Placed since', cells: placements }] : []),
        { label: 'Estimate', cells: hosts.map(estimate) },
        {
          label: 'Actual load',
          cells: hosts.map(({ actual }) => ({
            text: String(actual),
            tone: actual ? 'strong' : 'muted',
          })),
        },
      ],
    }
  })
  const choices = lesson.records('hostNamed')
  for (const choice of choices)
    lesson.status(choice, choice.host, `chose ${hostName(trace, choice.manager)}`)
  nameMessages(lesson)
}
