/** Distance-vector routing (Bellman–Ford). An update names each route's next hop, which gives split horizon. */
import { Emit, type InterfaceInfo, NEVER, type Step } from '../../../simulation/kernel/api.ts'
import type { Hop } from './encapsulation.ts'
import { HOPS_MAX } from './pup.ts'

const SILENCE_NS = 2.5e9

interface Neighbour {
  readonly hop: Hop
  readonly cost: number
  readonly vector: ReadonlyMap<number, { readonly next: number; readonly distance: number }>
  expires: number
}
interface Route {
  /** Null for the gateway's own network. */
  readonly hop: Hop | null
  readonly distance: number
}

const textOf = (route: Route | undefined): string =>
  route ? `${route.hop?.on.number ?? 0}/${route.distance}` : 'none'

export class RoutingTable {
  routes: ReadonlyMap<number, Route> = new Map()
  /** By interface. */
  private readonly neighbours = new Map<number, Neighbour>()
  private readonly host: number
  private readonly network: number

  constructor(host: number, network: number) {
    this.host = host
    this.network = network
  }

  get deadline(): number {
    let first = NEVER
    for (const { expires } of this.neighbours.values()) first = Math.min(first, expires)
    return first
  }

  neighbourOn(number: number): Hop | null {
    return this.neighbours.get(number)?.hop ?? null
  }

  /** Any packet shows that a line works, even if updates are queued behind data. */
  heard({ on }: Hop, now: number): void {
    const neighbour = this.neighbours.get(on.number)
    if (neighbour) neighbour.expires = now + SILENCE_NS
  }

  learn(hop: Hop, data: Uint8Array, cost: number, now: number): void {
    const vector = new Map<number, { next: number; distance: number }>()
    for (let at = 0; at < data.length; at += 4)
      vector.set(data[at] ?? 0, { next: data[at + 2] ?? 0, distance: data[at + 3] ?? 0 })
    this.neighbours.set(hop.on.number, { hop, cost, vector, expires: now + SILENCE_NS })
  }

  /** Forgets silent neighbours and returns their interfaces. */
  expire(now: number): number[] {
    const silent = [...this.neighbours]
      .filter(([, { expires }]) => expires <= now)
      .map(([number]) => number)
    for (const number of silent) this.neighbours.delete(number)
    return silent
  }

  /** Returns whether anything changed. Ties go to the lowest interface. */
  *recompute(): Step<boolean> {
    const routes = new Map<number, Route>(
      this.network ? [[this.network, { hop: null, distance: 0 }]] : [],
    )
    for (const [, { hop, cost, vector }] of [...this.neighbours].sort(([a], [b]) => a - b))
      for (const [network, { next, distance }] of vector)
        if (next !== this.host && distance + cost < (routes.get(network)?.distance ?? HOPS_MAX + 1))
          routes.set(network, { hop, distance: distance + cost })
    const changed = [...new Set([...routes.keys(), ...this.routes.keys()])].filter((network) => {
      const [now, before] = [routes.get(network), this.routes.get(network)]
      return now?.distance !== before?.distance || now?.hop?.on !== before?.hop?.on
    })
    this.routes = routes
    for (const network of changed)
      yield* Emit('routeChanged', { network, route: textOf(routes.get(network)) })
    return changed.length > 0
  }

  /** Pup's gateway information: target network, gateway network, gateway host, hop count. */
  advertisement(): Uint8Array {
    const bytes: number[] = []
    for (const [network, { hop, distance }] of this.routes)
      bytes.push(network, 0, hop?.host ?? this.host, distance)
    return new Uint8Array(bytes)
  }

  /** Whether the neighbour on a line reaches `network` through this gateway. */
  isChild(on: InterfaceInfo, network: number): boolean {
    return this.neighbours.get(on.number)?.vector.get(network)?.next === this.host
  }
}
