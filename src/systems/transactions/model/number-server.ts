/** Program definitions for the number server and its cache flusher. */
import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import { Delay, message, Send } from '../../../kernel/api.ts'
import { numberServer } from './number-server/server.ts'
import { Request } from './protocol.ts'

export const numberServerProgram: ProgramDefinition = {
  name: 'number-server',
  args: {
    logicalId: { type: 'number', default: 2, says: 'the server’s logical id' },
    writes: {
      type: 'word',
      default: 'through',
      words: ['through', 'back'],
      says: 'write-through or write-back',
    },
    abortReply: {
      type: 'word',
      default: 'on',
      words: ['on', 'off'],
      says: 'off is a mutant: an abort gets no reply',
    },
    recovery: {
      type: 'word',
      default: 'scan',
      words: ['scan', 'replay'],
      says: 'whether recovery also scans every inode',
    },
  },
  create: (args) =>
    numberServer({
      silentAbort: args.word('abortReply') === 'off',
      logicalId: args.number('logicalId'),
      writes: args.word('writes') === 'back' ? 'back' : 'through',
      recovery: args.word('recovery') === 'replay' ? 'replay' : 'scan',
    }),
}

function* cacheWriter(server: Pid, everyNs: number, times: number): Program {
  for (let n = 0; n < times; n++) {
    yield* Delay(everyNs)
    yield* Send(server, message(Request.sync))
  }
}

export const cacheWriterProgram: ProgramDefinition = {
  name: 'cache-writer',
  args: {
    server: { type: 'process', says: 'the server whose cache it flushes' },
    everyMs: { type: 'number', default: 500, says: 'how often' },
    times: { type: 'number', default: 1, says: 'how many times' },
  },
  create: (args) =>
    cacheWriter(
      args.process('server'),
      Math.round(args.number('everyMs') * 1e6),
      Math.round(args.number('times')),
    ),
}
