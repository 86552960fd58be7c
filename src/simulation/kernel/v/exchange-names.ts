/** Named exchanges, which give the packets of several hosts one parent entity in the trace. */
import type { Simulation } from '../../engine/simulation.ts'
import type { Kernel } from '../kernel.ts'
import type { Pid } from '../process/pid.ts'
import { Exchange } from './exchange.ts'

/** Names the exchange that a datagram belongs to, such as a process's third multicast. Only the trace uses it. */
export interface About {
  readonly of: Pid
  readonly what: string
  readonly number: number
}

const named = new WeakMap<Simulation, Map<string, Exchange>>()

export function exchangeOf(kernel: Kernel, { of, what, number }: About): Exchange {
  const { sim, observer, host } = kernel
  const all = named.get(sim) ?? new Map<string, Exchange>()
  named.set(sim, all)
  const key = `${of} ${what} ${number}`
  const known = all.get(key)
  if (known) return known
  const exchange = new Exchange(sim, observer.get(of) ?? host, what, number)
  all.set(key, exchange)
  return exchange
}
