import { type Arguments, BadInput, type Pid, type ProgramDefinition } from '../../../kernel/api.ts'
import { blockServer } from './block-server.ts'
import { auditor, type ClerkOptions, clerk, WORKLOADS } from './clerk.ts'
import { treeServer } from './tree-server.ts'

const PAGES = { type: 'number', says: 'leaf pages in the file, 8 to 1,024' } as const
const STEP = {
  type: 'word',
  default: 'on',
  words: ['on', 'off'],
  says: 'off leaves this step out, for mutation tests',
} as const
const CLERK: ProgramDefinition['args'] = {
  server: { type: 'process', says: 'the file server' },
  clerks: { type: 'processes', says: 'all clerks' },
  pages: PAGES,
  pagesTouched: { type: 'number', default: 2, says: 'pages per transaction' },
  rounds: { type: 'number', default: 2, says: 'transactions per clerk' },
  workload: { type: 'word', default: 'random', words: WORKLOADS, says: 'how pages are chosen' },
  slowMs: {
    type: 'number',
    default: 0,
    says: 'extra duration of the last clerk’s transactions, ms',
  },
  retry: STEP,
}

function pagesOf(args: Arguments): number {
  const pages = args.number('pages')
  if (!Number.isInteger(pages) || pages < 8 || pages > 1024)
    throw new BadInput('“pages” must be a whole number from 8 to 1,024.')
  return pages
}

function clerkOptions(args: Arguments, self: Pid): ClerkOptions {
  const [clerks, pages, touched] = [
    args.processes('clerks'),
    pagesOf(args),
    Math.ceil(args.number('pagesTouched')),
  ]
  if (touched > pages) throw new BadInput('“pagesTouched” must not exceed “pages”.')
  return {
    server: args.process('server'),
    place: Math.max(0, clerks.indexOf(self)),
    clerks: clerks.length,
    pages,
    touched,
    rounds: Math.floor(args.number('rounds')),
    workload: args.word('workload'),
    slowNs: Math.round(args.number('slowMs') * 1e6),
    retries: args.word('retry') === 'on',
  }
}

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'tree-block-server',
    args: { recovery: STEP },
    create: (args) => blockServer(args.word('recovery') === 'on'),
  },
  {
    name: 'tree-server',
    args: {
      blocks: { type: 'process', says: 'the block server' },
      pages: PAGES,
      validation: {
        type: 'word',
        default: 'reads-and-writes',
        words: ['reads-and-writes', 'writes', 'off'],
        says: 'what is compared with concurrent commits',
      },
      testAndSet: {
        type: 'word',
        default: 'atomic',
        words: ['atomic', 'split'],
        says: 'one request or two',
      },
      merge: STEP,
    },
    create: (args) =>
      treeServer({
        blocks: args.process('blocks'),
        pages: pagesOf(args),
        validation: args.word('validation'),
        isAtomic: args.word('testAndSet') === 'atomic',
        merges: args.word('merge') === 'on',
      }),
  },
  { name: 'booking-clerk', args: CLERK, create: (args, self) => clerk(clerkOptions(args, self)) },
  {
    name: 'booking-auditor',
    args: CLERK,
    create: (args, self) => auditor(clerkOptions(args, self)),
  },
]
