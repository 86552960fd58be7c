/** Posted messages are not retransmitted, so a machine that takes them needs buffers for a burst. */
import type { BoundHost, BoundProcess } from '../binding/bound.ts'

const TAKING_BUFFERS = 32

const takes = (part: unknown): boolean =>
  typeof part === 'object' && part !== null && ('take' in part || Object.values(part).some(takes))

/** Changes only the default: a host's own `buffers` stays. */
export function withScriptBuffers(
  hosts: readonly BoundHost[],
  processes: readonly BoundProcess[],
): readonly BoundHost[] {
  const taking = new Set(
    processes.flatMap(({ program, args, host }) =>
      program === 'script' && takes(args.do) ? [host] : [],
    ),
  )
  return hosts.map((host) =>
    taking.has(host.name) ? { ...host, buffers: host.buffers ?? TAKING_BUFFERS } : host,
  )
}
