/** Matches machine names. A repeated host `C` has the machines `C1`, `C2` and so on. */
import type { HostSpec } from './document.ts'

/** Returns a test for the names of these hosts and of their machines. */
export function machinesOf(hosts: readonly HostSpec[]): (name: string) => boolean {
  return (name) =>
    hosts.some(
      (host) =>
        host.name === name ||
        (host.count !== undefined &&
          name.startsWith(host.name) &&
          /^[0-9]+$/.test(name.slice(host.name.length))),
    )
}
