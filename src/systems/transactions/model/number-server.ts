/** Program definitions for the number server and its cache flusher. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import { arg, Delay, defineProgram, fromMs, message, Send } from '../../../simulation/kernel/api.ts'
import { numberServer } from './number-server/server.ts'
import { Request } from './protocol.ts'

export const numberServerProgram = defineProgram({
  name: 'number-server',
  args: {
    logicalId: arg.number('the server’s logical id', 2),
    writes: arg.oneOf(['through', 'back'], 'write-through or write-back', 'through'),
    abortReply: arg.flag('off is a mutant: an abort gets no reply', 'on'),
    recovery: arg.oneOf(['scan', 'replay'], 'whether recovery also scans every inode', 'scan'),
  },
  create: (args) => numberServer({ ...args, silentAbort: !args.abortReply }),
})

function* cacheWriter(server: Pid, everyNs: number, times: number): Program {
  for (let n = 0; n < times; n++) {
    yield* Delay(everyNs)
    yield* Send(server, message(Request.sync))
  }
}

export const cacheWriterProgram = defineProgram({
  name: 'cache-writer',
  args: {
    server: arg.process('the server whose cache it flushes'),
    everyMs: arg.number('how often', 500),
    times: arg.number('how many times', 1),
  },
  create: (args) => cacheWriter(args.server, fromMs(args.everyMs), Math.round(args.times)),
})
