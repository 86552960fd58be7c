import type { Arguments, Pid, ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { arg, BadInput, defineProgram, fromMs } from '../../../simulation/kernel/api.ts'
import { blockServer } from './block-server.ts'
import { clerkOperations } from './by-hand.ts'
import { auditor, type ClerkOptions, clerk, WORKLOADS } from './clerk.ts'
import { treeServer } from './tree-server.ts'

const PAGES = arg.number('leaf pages in the file, 8 to 1,024')
const STEP = arg.flag('off leaves this step out, for mutation tests', 'on')
const CLERK = {
  server: arg.process('the file server'),
  clerks: arg.processes('all clerks'),
  pages: PAGES,
  pagesTouched: arg.number('pages per transaction', 2),
  rounds: arg.number('transactions per clerk', 2),
  workload: arg.oneOf(WORKLOADS, 'how pages are chosen', 'random'),
  slowMs: arg.number('extra duration of the last clerk’s transactions, ms', 0),
  retry: STEP,
  byHand: arg.BY_HAND,
}

function pagesOf(args: { readonly pages: number }): number {
  const pages = args.pages
  if (!Number.isInteger(pages) || pages < 8 || pages > 1024)
    throw new BadInput('“pages” must be a whole number from 8 to 1,024.')
  return pages
}

function clerkOptions(args: Arguments<typeof CLERK>, self: Pid): ClerkOptions {
  const [clerks, pages, touched] = [args.clerks, pagesOf(args), Math.ceil(args.pagesTouched)]
  if (touched > pages) throw new BadInput('“pagesTouched” must not exceed “pages”.')
  return {
    server: args.server,
    place: Math.max(0, clerks.indexOf(self)),
    clerks: clerks.length,
    pages,
    touched,
    rounds: Math.floor(args.rounds),
    workload: args.workload,
    slowNs: fromMs(args.slowMs),
    retries: args.retry,
    byHand: args.byHand,
  }
}

export const programs: readonly ProgramDefinition[] = [
  defineProgram({
    name: 'tree-block-server',
    args: { recovery: STEP },
    create: (args) => blockServer(args.recovery),
  }),
  defineProgram({
    name: 'tree-server',
    args: {
      blocks: arg.process('the block server'),
      pages: PAGES,
      validation: arg.oneOf(
        ['reads-and-writes', 'writes', 'off'],
        'what is compared with concurrent commits',
        'reads-and-writes',
      ),
      testAndSet: arg.oneOf(['atomic', 'split'], 'one request or two', 'atomic'),
      merge: STEP,
    },
    create: (args) =>
      treeServer({
        blocks: args.blocks,
        pages: pagesOf(args),
        validation: args.validation,
        isAtomic: args.testAndSet === 'atomic',
        merges: args.merge,
      }),
  }),
  defineProgram({
    name: 'booking-clerk',
    args: CLERK,
    create: (args, self) => clerk(clerkOptions(args, self)),
    operations: (args) => clerkOperations(args.server, pagesOf(args)),
  }),
  defineProgram({
    name: 'booking-auditor',
    args: CLERK,
    create: (args, self) => auditor(clerkOptions(args, self)),
  }),
]
