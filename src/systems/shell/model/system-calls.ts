/** Local system calls that take no time. Memory is read through a call so that a migrated program can be replayed. */

import { cached } from '../../../base/cached.ts'
import { SystemCall } from '../../../simulation/engine/program.ts'
import { groupOf, logicalHostOf, NO_PROCESS, type Pid } from '../../../simulation/kernel/api.ts'
import { handle, type KernelExtension } from '../../../simulation/kernel/extension.ts'
import type { Kernel, KernelConfig } from '../../../simulation/kernel/kernel.ts'
import { firstGuestOf, isInRange } from '../../../simulation/kernel/migration/emigrants.ts'
import type { Process } from '../../../simulation/kernel/process/process.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { byteString, bytesOf } from '../../files/model/byte-string.ts'
import { GROUP_ENTITY_PREFIX } from '../records.ts'

class LocalCall<Result> extends SystemCall<
  Result,
  { run: (kernel: Kernel, process: Process) => Result }
> {}

export const extension: KernelExtension = {
  systemCalls: [
    handle(LocalCall, (kernel, process, call) => ({ result: call.run(kernel, process) })),
  ],
}

export function LoadText(start: number, count: number): SystemCall<string> {
  return new LocalCall({
    run: (_kernel, { memory }) => byteString(memory.view(start, count) ?? new Uint8Array(0)),
  })
}

export function StoreText(start: number, text: string): SystemCall<void> {
  return new LocalCall({
    run: (_kernel, { memory }) => {
      memory.view(start, text.length)?.set(bytesOf(text))
      memory.touch(start, text.length)
    },
  })
}

/** For a renamed machine, this is its symbol (see host-symbols.ts). */
export function HostName(): SystemCall<string> {
  return new LocalCall({ run: ({ sim, name }) => sim.hosts.symbolOf(name) })
}

/** What `HostName` returns on the machine that a user's word names. */
export function HostNamed(word: string): SystemCall<string> {
  return new LocalCall({ run: ({ sim }) => sim.hosts.symbolOf(word) })
}

/** Returns a function that pads a machine's name for a table. */
export function HostColumn(): SystemCall<(host: string) => string> {
  return new LocalCall({
    run:
      ({ sim }) =>
      (host: string) =>
        sim.hosts.cell(host),
  })
}

/** The text with machines' names in place of their symbols, for a file or a pipe. */
export function Spell(text: string): SystemCall<string> {
  return new LocalCall({ run: ({ sim }) => sim.hosts.spell(text) })
}

/** Looks a name up in the site's host table, whatever its case. The entry has the name that `HostName` returns there. */
export function SiteHost(name: string): SystemCall<KernelConfig['hosts'][number] | undefined> {
  return new LocalCall({
    run: ({ config, sim }) => {
      const { symbolOf } = sim.hosts
      const wanted = symbolOf(name).toUpperCase()
      const found = config.hosts.find((host) => symbolOf(host.name).toUpperCase() === wanted)
      return found && { ...found, name: symbolOf(found.name) }
    },
  })
}

/** The scenario's own groups have lower numbers, and jobs a higher one. */
const FIRST_NAMED_GROUP = 100
export const GROUP_NAMES_MAX = 100
const agreedGroups = cached((_run: Kernel['sim']) => new Map<string, Pid>())

/**
 * All hosts have agreed on a well-known group's identifier beforehand, as on the host table. A session's names are not
 * known beforehand, so each gets the next identifier when it is first used, or NO_PROCESS if none is left.
 * This says nothing about the group's members.
 */
export function WellKnownGroup(name: string): SystemCall<Pid> {
  return new LocalCall({
    run: ({ sim, host, observer }) => {
      const agreed = agreedGroups(sim)
      if (!agreed.has(name) && agreed.size < GROUP_NAMES_MAX) {
        const group = groupOf(0, FIRST_NAMED_GROUP + agreed.size)
        const run = sim.entities.parentOf(host)
        agreed.set(name, group)
        observer.set(group, sim.entity(EntityType.group, run, GROUP_ENTITY_PREFIX + name))
      }
      return agreed.get(name) ?? NO_PROCESS
    },
  })
}

export function RunsHere(pid: Pid): SystemCall<boolean> {
  return new LocalCall({ run: (kernel) => kernel.process(pid) !== undefined })
}

export function IsFrozenHere(pid: Pid): SystemCall<boolean> {
  return new LocalCall({ run: (kernel) => kernel.process(pid)?.frozen === true })
}

/** Whether a program began on a manager's host. Each host gives out its own range of identifiers, which a migration keeps. */
export function BeganAt(program: Pid, manager: Pid): SystemCall<boolean> {
  return new LocalCall({
    run: ({ network }) =>
      isInRange(
        firstGuestOf({ logicalHost: logicalHostOf(manager), network }),
        logicalHostOf(program),
      ),
  })
}
