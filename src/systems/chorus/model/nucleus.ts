/** A site's nucleus. It holds the site's member of the port group, and perhaps the migrating port P. */

import type {
  Arguments,
  Pid,
  Program,
  Segment,
  Semaphore,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  Because,
  Compute,
  CreateSemaphore,
  Delay,
  Emit,
  Fork,
  fromMs,
  GetTime,
  IfLost,
  JoinGroup,
  message,
  P,
  ReceiveWithSegment,
  Reply,
  Result,
  Send,
  Transmit,
  V,
} from '../../../simulation/kernel/api.ts'
import type { NUCLEUS_ARGS, OPERATOR_ARGS } from './arguments.ts'
import { Code, MESSAGES_MAX } from './protocol.ts'

interface Port {
  readonly name: string
  readonly queue: number[]
  readonly arrivals: Semaphore
  attached: boolean
  /** The actor has taken a message from the queue, and has not handled it yet. */
  isServing: boolean
}

/** Creates a port's local queue and the actor thread that serves it. */
function* openPort(args: Arguments<typeof NUCLEUS_ARGS>, name: string): Step<Port> {
  const port: Port = {
    name,
    queue: [],
    arrivals: yield* CreateSemaphore(name, 0),
    attached: false,
    isServing: false,
  }
  yield* Fork('actor', function* (self) {
    for (;;) {
      yield* P(port.arrivals)
      const id = port.queue.shift()
      if (id === undefined) continue
      port.isServing = true
      yield* Emit('portReceived', { message: id })
      yield* Compute(fromMs(args.serviceMs))
      port.isServing = false
      yield* Emit('portHandled', { message: id })
      yield* Because(`handles m${id}`, 'that message is next in its port’s queue')
      if (args.call === 'rpc')
        yield* Transmit(args.client, {
          type: 'PORT_RESULT',
          words: [id],
          text: '',
          filler: 0,
          about: { of: self, what: 'result', number: id },
        })
    }
  })
  return port
}

function* enqueue(port: Port, id: number, migrated: boolean): Program {
  port.queue.push(id)
  yield* Emit('portQueued', { message: id, origin: migrated ? 'migrated' : 'sent' })
  if (migrated) yield* Because(`takes over m${id}`, 'the port migrates with its queue')
  yield* V(port.arrivals)
}

export function* drop(id: number, outcome: string, reason: string): Program {
  yield* Emit('portDropped', { message: id, reason: outcome })
  yield* Because(`gives up on m${id}`, reason).concludes()
}

function* attach(port: Port, ids: readonly number[] = []): Program {
  if (port.attached) return
  port.attached = true
  yield* Emit('portAttached', { queued: ids.length, port: port.name })
  for (const id of ids) yield* enqueue(port, id, true)
}

function* detach(port: Port): Program {
  port.attached = false
  yield* Emit('portDetached', { queued: port.queue.length, port: port.name })
}

/** After a timeout the target may have the port, so the source never takes it back. */
function* migrate(
  args: Arguments<typeof NUCLEUS_ARGS>,
  port: Port,
  target: Pid,
  buffer: Segment,
): Program {
  if (args.omit !== 'detach') yield* detach(port)
  const ids = port.queue.splice(0)
  if (args.migration === 'left')
    for (const id of ids.splice(0))
      yield* drop(id, 'discarded', 'the port migrates without its queue')
  buffer.bytes.set(ids)
  const length = args.omit === 'queue' ? 0 : ids.length
  const answer = yield* Send(
    target,
    message(Code.installPort, length, '', { rights: 'read', start: buffer.start, length }),
  )
  if (!answer.message)
    for (const id of ids)
      yield* drop(
        id,
        'move failed',
        'the new site does not answer, and may or may not have taken over the port',
      )
}

export function* nucleus(args: Arguments<typeof NUCLEUS_ARGS>, self: Pid): Program {
  const sites = args.sites
  const buffer = yield* Allocate(MESSAGES_MAX)
  const single = yield* openPort(args, 'P')
  const member = yield* openPort(args, 'G')
  const excludedMode = self === sites[0] ? 'exclusive' : 'associative'
  const accepted = new Set<number>()
  yield* JoinGroup(args.group)
  yield* attach(member)
  // Every site has a port in the group, which matters only once the client has sent to it.
  let used = single
  yield* IfLost(() =>
    used.attached
      ? ['loses its port and queue', 'both exist only in memory']
      : (used.isServing || used.queue.length > 0) && [
          'loses its unfinished work',
          'a message that it has accepted exists only in memory',
        ],
  )
  for (;;) {
    const {
      from,
      count,
      message: { code, value, text: mode },
    } = yield* ReceiveWithSegment(buffer.start, buffer.length)
    const port = mode === 'port' ? single : member
    const matches = port.attached && (mode !== excludedMode || args.omit === 'site-test')
    if (!matches && (code === Code.locatePort || mode === 'broadcast')) continue
    if (code === Code.portMessage && matches && !accepted.has(value)) {
      accepted.add(value)
      used = port
      yield* enqueue(port, value, false)
    } else if (code === Code.createPort || code === Code.installPort)
      yield* attach(single, [...buffer.bytes.subarray(0, count)])
    else if (code === Code.removePort) {
      yield* detach(member)
      yield* Because('stops answering for group G', 'its port has left the group')
    }
    // Requests wait meanwhile, so no client searches for a port that is in transit.
    else if (code === Code.migratePort && single.attached && sites[1])
      yield* migrate(args, single, sites[1], buffer)
    yield* Reply(
      message(code === Code.portMessage && !accepted.has(value) ? Code.portAbsent : Result.ok),
      from,
    )
  }
}

export function* operator(args: Arguments<typeof OPERATOR_ARGS>): Program {
  const site = args.site
  const migrates = args.addressing === 'port'
  const atMs = migrates ? args.migrateAtMs : args.removeAtMs
  if (migrates) yield* Send(site, message(Code.createPort))
  if (atMs === 0) return
  yield* Delay(Math.max(0, atMs * 1e6 - (yield* GetTime())))
  yield* Send(site, message(migrates ? Code.migratePort : Code.removePort))
}
