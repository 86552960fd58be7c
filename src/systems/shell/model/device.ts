/** A printer, typesetter or tape drive. A job needs a ticket, so a request repeated after a reboot is not printed twice. */

import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  contentHash,
  Delay,
  defineProgram,
  Emit,
  GetTime,
  JoinGroup,
  NS_PER_MS,
} from '../../../simulation/kernel/api.ts'
import { linesOf, toUtf8 } from './encoding.ts'
import { Request } from './protocol.ts'
import { Rpc, replyError, replyOk } from './rpc.ts'
import { HostName } from './system-calls.ts'

export interface PrintJob {
  readonly ticket: number
  readonly name: string
  readonly text: string
}

function* deviceServer(group: Pid, name: string, checksTickets: boolean): Program {
  const rpc = yield* Rpc.open()
  const host = yield* HostName()
  const tickets = new Set<number>()
  let last = 0
  yield* JoinGroup(group)
  for (;;) {
    const request = yield* rpc.receive()
    const { code, text } = request.message
    const job = request.body as PrintJob | null
    if (code === Request.openPrintJob) {
      if (text !== name && text !== `${host}:${name}`) continue
      last = Math.max(last + 1, Math.floor((yield* GetTime()) / NS_PER_MS))
      tickets.add(last)
      yield* replyOk(request, last)
    } else if (job && (tickets.delete(job.ticket) || !checksTickets)) {
      yield* Emit('printBegun', { ticket: job.ticket, file: job.name })
      yield* Delay((200 + 10 * linesOf(job.text).length) * NS_PER_MS)
      yield* Emit('printEnded', { ticket: job.ticket, digest: contentHash(toUtf8(job.text)) })
      yield* replyOk(request)
    } else yield* replyError(request, 'unreachable')
  }
}

export const deviceProgram = defineProgram({
  name: 'device-server',
  args: {
    group: arg.process('the group of device servers'),
    name: arg.text('its name for lpr -P', 'laser'),
    tickets: arg.flag('whether a job’s ticket is checked', 'on'),
  },
  create: (args) => deviceServer(args.group, args.name, args.tickets),
})
