/** A client, relay daemons and a file service, with or without a host operating system beneath them. */

import type { Arguments, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Compute,
  Emit,
  GetTime,
  message,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import { LinkIntoKernel } from './extension.ts'

export const BUILD = {
  build: arg.oneOf(['hosted', 'monolithic', 'microkernel'], 'kernel structure'),
  hostSwitchMicros: arg.number('a process switch in the host system', 1000),
  copyMicrosPerKB: arg.number('a copy into or out of a pipe', 250),
  layersRemoved: arg.number('host costs left out: copies, system calls, switches', 0),
}
const ROUTE = {
  ...BUILD,
  daemons: arg.list('a list of the daemons on the way, in order', ''),
  service: arg.process('the file service'),
}

export const CLIENT_ARGS = { ...ROUTE, requests: arg.number('pages to read', 1) }

export const DAEMON_ARGS = {
  ...ROUTE,
  slowDaemonMs: arg.number('extra work in the first daemon', 0),
  errors: arg.oneOf(
    ['reported', 'dropped', 'masked'],
    'what it does when the next hop fails',
    'reported',
  ),
}

const SYSTEM_CALL_MICROS = 150
const SERVICE_MICROS = 1000

function* spend(what: string, micros: number): Program {
  if (micros === 0) return
  const start = yield* GetTime()
  yield* Compute(Math.round(micros * 1000))
  yield* Emit('layerCrossed', {
    durationUs: Math.round(((yield* GetTime()) - start) / 1000),
    activity: what,
  })
}

/** A 1 KB buffer is written to a host pipe and read from it, and the host switches processes. */
function* crossHost(args: Arguments<typeof BUILD>): Program {
  if (args.build !== 'hosted') return
  const layers = [
    ['pipe copies', 2 * args.copyMicrosPerKB],
    ['system calls', 2 * SYSTEM_CALL_MICROS],
    ['process switches', args.hostSwitchMicros],
  ] as const
  for (const [what, micros] of layers.slice(args.layersRemoved)) yield* spend(what, micros)
}

/** The daemons that exist in this build, then the service. */
function routeOf(args: Arguments<typeof ROUTE>): Pid[] {
  const daemons = args.daemons.flat() as { readonly process?: string }[]
  return [...daemons.map(({ process }) => args.pidOf(String(process))), args.service]
}

export function* client(args: Arguments<typeof CLIENT_ARGS>): Program {
  const first = routeOf(args)[0] as Pid
  for (let page = 1; page <= args.requests; page++) {
    const start = yield* GetTime()
    yield* Emit('lookupBegun', { page })
    yield* crossHost(args)
    const { message: reply } = yield* Send(first, message(Request.read, page))
    const micros = Math.round(((yield* GetTime()) - start) / 1000)
    yield* Emit('lookupEnded', {
      durationUs: micros,
      word: reply?.code === Result.ok ? reply.value : -1,
    })
  }
}

const ON_FAILURE = {
  reported: 'passes an error back',
  dropped: 'drops the request',
  masked: 'makes up a reply',
}

export function* daemon(args: Arguments<typeof DAEMON_ARGS>, self: Pid): Program {
  const route = routeOf(args)
  const next = route[route.indexOf(self) + 1] as Pid
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (self === route[0]) yield* spend('slow daemon', args.slowDaemonMs * 1000)
    yield* crossHost(args)
    const answer = yield* Send(next, request)
    const reply = answer.message
    if (!reply) yield* Because(ON_FAILURE[args.errors], whyNoReply(answer, next))
    if (!reply && args.errors === 'dropped') continue
    yield* crossHost(args)
    yield* Reply(reply ?? message(args.errors === 'masked' ? Result.ok : Result.failed), from)
  }
}

export function* service(args: Arguments<typeof BUILD>): Program {
  if (args.build === 'monolithic') yield* LinkIntoKernel()
  for (;;) {
    const {
      from,
      message: { value: page },
    } = yield* Receive()
    yield* spend('file service', SERVICE_MICROS)
    const word = 1000 + page
    yield* Emit('lookupServed', { page, word })
    yield* crossHost(args)
    yield* Reply(message(Result.ok, word), from)
  }
}

export function* otherService(): Program {
  for (;;) yield* Reply(message(Result.ok), (yield* Receive()).from)
}
