import { servesCalls } from '../trace/calls.ts'
import { EntityType } from '../trace/entities.ts'
import { type Checker, type FoldContext, NOT_AT_REST } from '../trace/fold.ts'
import { EndReason } from '../trace/kinds.ts'
import { ownerOf, programOf } from '../trace/per-instance.ts'
import { type EntityId, NONE } from '../trace/record.ts'
import { BriefMap } from './brief-map.ts'
import { Faults } from './faults.ts'
import { openExchanges } from './sends.ts'

/** The returned function tells which suspension keeps a sender blocked, if any does. */
function watchSuspensions(
  context: FoldContext,
): (sender: EntityId, server: EntityId) => string | null {
  const suspended = new Set<EntityId>()
  context.on('controlled', ({ target, operation }) => {
    if (operation === 'suspend') suspended.add(target)
    if (operation === 'resume') suspended.delete(target)
  })
  return (sender, server) => {
    const name = context.nameOf(sender)
    if (suspended.has(sender)) return `${name} was suspended during a Send and never resumed.`
    return suspended.has(server) && servesCalls(name)
      ? `${name} waits for ${context.nameOf(server)}, which was suspended and never resumed.`
      : null
  }
}

/**
 * A live server may hold a request for a local helper, such as a failure detector. The returned function finds one that
 * was terminated: a thread of the server, a process that has exchanged a message with it, or one that was given its name.
 */
function watchHelpers(
  context: FoldContext,
  faults: Faults,
  servers: ReadonlyMap<EntityId, EntityId>,
  open: ReadonlyMap<EntityId, EntityId>,
): (server: EntityId) => EntityId | undefined {
  const partners = new Map<EntityId, Set<EntityId>>()
  context.on('sendOpen', ({ entity, destination }) => {
    const sender = context.parentOf(entity)
    partners.set(sender, (partners.get(sender) ?? new Set<EntityId>()).add(destination))
  })
  const isPartOf = (thread: EntityId, process: EntityId): boolean =>
    thread === process || context.nameOf(thread).startsWith(`${context.nameOf(process)}-`)
  const knows = (one: EntityId, other: EntityId): boolean =>
    [...partners].some(([sender, sent]) => sent.has(other) && isPartOf(sender, one)) ||
    Object.values(programOf(context, one)?.args ?? {}).includes(ownerOf(context, other))
  const helperOf = (server: EntityId, visited: readonly EntityId[]): EntityId | undefined => {
    if (server === NONE || faults.wasKilled(server) || visited.includes(server)) return undefined
    const helper = [...faults.terminated].find(
      (each) =>
        faults.hostOf(each) === faults.hostOf(server) &&
        faults.obstacle(server, each) !== null &&
        (isPartOf(each, server) || knows(each, server) || knows(server, each)),
    )
    // The server may itself be blocked at another one.
    const blocked = [...open.values()].filter((each) => isPartOf(each, server))
    const next = blocked.map((each) => helperOf(servers.get(each) ?? NONE, [...visited, server]))
    return helper ?? next.find((each) => each !== undefined)
  }
  return (server) => helperOf(server, [])
}

/** The processes that wait for work, such as a typed line or a job. They are not stuck. */
function watchIdle(context: FoldContext): ReadonlySet<EntityId> {
  const idle = new Set<EntityId>()
  context.on('inputAwaited', ({ reader }) => idle.add(reader))
  context.on('lineDelivered', ({ reader }) => idle.delete(reader))
  context.on('processorFree', ({ entity }) => idle.add(entity))
  context.on('jobStarted', ({ entity }) => idle.delete(entity))
  return idle
}

const onlyIdleWait = (
  open: ReadonlyMap<EntityId, EntityId>,
  idle: ReadonlySet<EntityId>,
): boolean =>
  open.size === 0 || (open.size <= idle.size && [...open.values()].every((each) => idle.has(each)))

/**
 * At quiescence a blocked sender would wait forever. A load station never retries an abandoned frame, so that is a
 * violation too, unless other frames got through meanwhile: random backoff may lose sixteen times in a row.
 */
export const quiesces: Checker = {
  id: 'quiesces',
  kind: 'liveness',
  label: 'every sender makes progress',
  says: 'When no events remain, no live process is blocked in a Send, and no station has abandoned a frame while no other frame got through.',
  start(context, verdict) {
    const faults = new Faults(context)
    const servers = new Map<EntityId, EntityId>()
    context.on('sendOpen', ({ entity, destination }) =>
      servers.set(context.parentOf(entity), destination),
    )
    let sent = false
    const open = openExchanges(context, () => {
      sent = true
    })
    const missingHelper = watchHelpers(context, faults, servers, open)
    const idle = watchIdle(context)
    const suspensionOf = watchSuspensions(context)
    const givenUp: EntityId[] = []
    /** Frames that had got through, over all stations, when a frame was first tried. */
    const before = new BriefMap<number>()
    let through = 0
    context.on('transmitOpen', ({ entity }) => {
      const frame = context.parentOf(entity)
      if (before.get(frame) === undefined) before.set(frame, through)
    })
    context.on('frameDone', ({ entity, outcome }) => {
      const others = through - (before.take(entity) ?? through)
      if (outcome === 'sent') through++
      if (context.typeOf(context.parentOf(entity)) !== EntityType.host) return
      sent = true
      if (outcome === 'abandoned' && others === 0) givenUp.push(entity)
    })
    context.on(['sendOpen', 'sendClose', 'processDestroyed', 'inputAwaited', 'frameDone'], () =>
      verdict.met(sent && givenUp.length === 0 && onlyIdleWait(open, idle)),
    )
    return (endNs, reason) => {
      if (!sent) return
      if (reason !== EndReason.quiescent) return verdict.notJudged(NOT_AT_REST)
      verdict.exercised()
      for (const frame of givenUp)
        verdict.broken(`${context.nameOf(frame)} was abandoned and never retransmitted.`)
      for (const [exchange, process] of open) {
        if (idle.has(process)) continue
        const helper = missingHelper(servers.get(process) ?? NONE)
        const says = suspensionOf(process, servers.get(process) ?? NONE)
        if (says) verdict.assumptionFailed({ limit: 'left-suspended', says })
        else if (helper !== undefined)
          verdict.assumptionFailed({
            limit: 'process-gone',
            says: `${context.nameOf(process)} is still blocked, and ${context.nameOf(helper)}, on which its server relies, was terminated.`,
          })
        else
          verdict.broken(
            `${context.nameOf(process)} still waits in ${context.nameOf(exchange)} at ${endNs} ns, and no events remain.`,
          )
      }
    }
  },
}
