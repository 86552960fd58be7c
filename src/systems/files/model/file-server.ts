/** Program definitions of the page file server and its flush daemon. */
import { type Arguments, BadInput, type ProgramDefinition } from '../../../kernel/api.ts'
import { fileServer } from './file-server/server.ts'
import { update } from './file-server/update.ts'

const ON_OFF = ['on', 'off']

function threadCount(args: Arguments): number {
  const threads = args.number('threads')
  if (threads < 1 || threads > 64) throw new BadInput('A file server needs 1 to 64 threads.')
  if (threads > 1 && args.word('writes') === 'delayed')
    throw new BadInput('A file server with delayed writes must have a single thread.')
  return threads
}

export const fileServerProgram: ProgramDefinition = {
  name: 'file-server',
  args: {
    logicalId: { type: 'number', default: 2, says: 'its well-known service id' },
    filePages: { type: 'number', default: 0, says: 'pages of the first file on a new disk' },
    readAhead: {
      type: 'word',
      default: 'on',
      words: ON_OFF,
      says: 'whether sequential reads are prefetched',
    },
    segments: {
      type: 'word',
      default: 'on',
      words: ON_OFF,
      says: 'whether a page goes with a message or a reply',
    },
    cacheKB: { type: 'number', default: 0, says: 'cache size, KB' },
    blockBytes: { type: 'number', default: 512, says: 'block size, bytes' },
    writes: {
      type: 'word',
      default: 'through',
      words: ['through', 'delayed'],
      says: 'write policy',
    },
    delaySeconds: { type: 'number', default: 30, says: 'longest time that a block stays dirty, s' },
    recovery: {
      type: 'word',
      default: 'scan',
      words: ['scan', 'replay'],
      says: 'whether recovery scans every inode or replays the journal',
    },
    times: {
      type: 'word',
      default: 'off',
      words: ON_OFF,
      says: 'whether it keeps modification times',
    },
    threads: {
      type: 'number',
      default: 1,
      says: 'requests served concurrently, up to 64; delayed writes need 1',
    },
    omit: {
      type: 'word',
      default: 'nothing',
      words: ['nothing', 'error-reply', 'disk-read', 'service'],
      says: 'for mutation tests: a step to leave out',
    },
    serviceMicros: { type: 'number', default: 0, says: 'processor time for one request, µs' },
  },
  create: (args) =>
    fileServer({
      logicalId: args.number('logicalId'),
      filePages: Math.max(0, Math.round(args.number('filePages'))),
      readAhead: args.word('readAhead') === 'on',
      segments: args.word('segments') === 'on',
      cacheBlocks: Math.floor((args.number('cacheKB') * 1024) / args.number('blockBytes')),
      writes: args.word('writes') === 'delayed' ? 'delayed' : 'through',
      delayNs: Math.round(args.number('delaySeconds') * 1e9),
      recovery: args.word('recovery') === 'replay' ? 'replay' : 'scan',
      threads: threadCount(args),
      omit: args.word('omit'),
      keepsTimes: args.word('times') === 'on',
      serviceNs: Math.round(args.number('serviceMicros') * 1000),
    }),
}

export const updateProgram: ProgramDefinition = {
  name: 'update',
  args: {
    server: { type: 'process', says: 'the local server whose dirty blocks it flushes' },
  },
  create: (args) => update(args.process('server')),
}
