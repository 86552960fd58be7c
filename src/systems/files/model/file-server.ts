/** Program definitions of the page file server and its flush daemon. */
import { type Arguments, arg, BadInput, defineProgram } from '../../../simulation/kernel/api.ts'
import { fileServer } from './file-server/server.ts'
import { update } from './file-server/update.ts'

function threadCount(args: Arguments<typeof SERVER_ARGS>): number {
  const threads = args.threads
  if (threads < 1 || threads > 64) throw new BadInput('A file server needs 1 to 64 threads.')
  if (threads > 1 && args.writes === 'delayed')
    throw new BadInput('A file server with delayed writes must have a single thread.')
  return threads
}

const SERVER_ARGS = {
  logicalId: arg.number('its well-known service id', 2),
  filePages: arg.number('pages of the first file on a new disk', 0),
  readAhead: arg.flag('whether sequential reads are prefetched', 'on'),
  segments: arg.flag('whether a page goes with a message or a reply', 'on'),
  cacheKB: arg.number('cache size, KB', 0),
  blockBytes: arg.number('block size, bytes', 512),
  writes: arg.oneOf(['through', 'delayed'], 'write policy', 'through'),
  delaySeconds: arg.number('longest time that a block stays dirty, s', 30),
  recovery: arg.oneOf(
    ['scan', 'replay'],
    'whether recovery scans every inode or replays the journal',
    'scan',
  ),
  times: arg.oneOf(['on', 'off'], 'whether it keeps modification times', 'off'),
  threads: arg.number('requests served concurrently, up to 64; delayed writes need 1', 1),
  omit: arg.oneOf(
    ['nothing', 'error-reply', 'disk-read', 'service'],
    'for mutation tests: a step to leave out',
    'nothing',
  ),
  serviceMicros: arg.number('processor time for one request, µs', 0),
}

export const fileServerProgram = defineProgram({
  name: 'file-server',
  args: SERVER_ARGS,
  serves: () => ({ requests: [] }),
  create: (args) =>
    fileServer({
      logicalId: args.logicalId,
      filePages: Math.max(0, Math.round(args.filePages)),
      readAhead: args.readAhead,
      segments: args.segments,
      cacheBlocks: Math.floor((args.cacheKB * 1024) / args.blockBytes),
      writes: args.writes,
      delayNs: Math.round(args.delaySeconds * 1e9),
      recovery: args.recovery,
      threads: threadCount(args),
      omit: args.omit,
      keepsTimes: args.times === 'on',
      serviceNs: Math.round(args.serviceMicros * 1000),
    }),
})

export const updateProgram = defineProgram({
  name: 'update',
  args: {
    server: arg.process('the local server whose dirty blocks it flushes'),
  },
  create: (args) => update(args.server),
})
