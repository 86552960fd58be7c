import type { RecordOf } from './named-record.ts'
import type { EntityId } from './record.ts'
import type { RunSetup } from './setup.ts'

export type Resource = 'processor' | 'disk' | 'network'
export type Totals = Record<Resource | 'requests' | 'response', number>

export const LOAD_KINDS = [
  'burstOpen',
  'burstClose',
  'diskOpen',
  'diskClose',
  'transmitOpen',
  'transmitClose',
  'loadRequested',
  'loadAnswered',
] as const

/** Sums busy times and response times from `fromNs` on. Processor and disk are means over the servers. */
export class ServerLoad {
  readonly totals: Totals = { processor: 0, disk: 0, network: 0, requests: 0, response: 0 }
  readonly servers: number
  private readonly hasOneThread: boolean
  fromNs: number
  private readonly resources = new Map<EntityId, Resource>()
  private readonly since = new Map<EntityId, number>()

  constructor(setup: RunSetup, fromNs: number) {
    const hosts = setup.hosts.filter(({ role }) => role === 'file-server')
    this.servers = hosts.length
    this.hasOneThread = Object.values(setup.programs ?? {}).some(
      ({ program, args }) => program === 'file-server' && Number(args.threads ?? 1) <= 1,
    )
    this.fromNs = fromNs
    for (const { processor, disks = [] } of hosts) {
      this.resources.set(processor, 'processor')
      for (const { entity } of disks) this.resources.set(entity, 'disk')
    }
  }

  add(record: RecordOf<(typeof LOAD_KINDS)[number]>): void {
    const { type, entity, time } = record
    const isFrame = type === 'transmitOpen' || type === 'transmitClose'
    const resource = isFrame ? 'network' : this.resources.get(entity)
    if (type === 'loadRequested' || (resource && type.endsWith('Open')))
      return void this.since.set(entity, time)
    const since = this.since.get(entity)
    if (isFrame) this.since.delete(entity)
    if (since === undefined || time < this.fromNs) return
    if (resource)
      this.totals[resource] += (time - Math.max(since, this.fromNs)) / (isFrame ? 1 : this.servers)
    else if (type === 'loadAnswered' && record.isSuccess) {
      this.totals.requests++
      this.totals.response += time - since
    }
  }

  /** The service demand per request of each queue. A single thread is one queue, since it waits for each resource. */
  demands({ processor, disk, network, requests }: Totals = this.totals): number[] {
    const each = (busy: number[]) => Array.from({ length: this.servers }, () => busy).flat()
    const queues = this.hasOneThread
      ? each([processor + disk + network / this.servers])
      : [network, ...each([processor, disk])]
    return queues.map((busy) => busy / requests)
  }
}

export interface MeanValues {
  readonly perSecond: number
  readonly responseMs: number
}

/** Exact mean-value analysis of a closed network, for 1 to `clients` clients. */
export function meanValueAnalysis(
  demands: readonly number[],
  thinkNs: number,
  clients: number,
): MeanValues[] {
  let queues = demands.map(() => 0)
  return Array.from({ length: clients }, (_, others) => {
    const residences = demands.map((demand, i) => demand * (1 + (queues[i] ?? 0)))
    const response = residences.reduce((a, b) => a + b)
    const throughput = (others + 1) / (thinkNs + response)
    queues = residences.map((residence) => throughput * residence)
    return { perSecond: throughput * 1e9, responseMs: response / 1e6 }
  })
}

export function populationOf(setup: RunSetup): { clients: number; thinkNs: number } {
  const all = Object.values(setup.programs ?? {}).filter(
    ({ program }) => program === 'thinking-client',
  )
  return { clients: all.length, thinkNs: Number(all[0]?.args.thinkMs) * 1e6 }
}
