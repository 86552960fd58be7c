/** File server clients: a random workload with locality, and a single write that is read back. */
import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Delay,
  defineProgram,
  Emit,
  fromMs,
  Note,
  Random,
  Show,
} from '../../../simulation/kernel/api.ts'
import { fillOwn, pageNumber, readPage, writePage } from '../../ipc/model/page-requests.ts'

interface Work extends Arguments<typeof WORKER_ARGS> {
  /** Which of the users this one is, and how many there are. */
  readonly place: number
  readonly users: number
  readonly pageBytes: number
  readonly filePages: number
  readonly thinkNs: number
}

export function* fileWorker(work: Work): Program {
  const page = yield* Allocate(work.pageBytes)
  yield* Emit('passBegun', { pass: 1 })
  let done = 0
  for (let n = 1; n <= work.requests; n++) {
    if (work.thinkNs > 0) yield* Delay(yield* Random(2 * work.thinkNs))
    const writes = (yield* Random(100)) < work.writePercent
    const which = yield* chosenPage(work, writes)
    if (writes) fillOwn(page, work.place, n)
    const failed = yield* (writes ? writePage : readPage)(work.server, which, page)
    if (failed) yield* Note(`Request ${n}: ${failed}`)
    else yield* Show('requests done', ++done)
  }
}

/** Each page has a single writer. */
function* chosenPage(work: Work, writes: boolean): Step<number> {
  const { files, filePages, users, place } = work
  const hot = (yield* Random(100)) < work.localityPercent
  const file = yield* Random(hot ? work.hotFiles : files)
  const page = yield* Random(filePages)
  if (!writes) return pageNumber(file, page)
  const all = (hot ? work.hotFiles : files) * filePages
  const drawn = file * filePages + page
  const own = drawn - (drawn % users) + place
  const within = own < all ? own : place % all
  return pageNumber(Math.floor(within / filePages), within % filePages)
}

interface Saving {
  readonly server: Pid
  readonly page: number
  readonly pageBytes: number
  /** Makes its data unique. */
  readonly mark: number
  readonly waitNs: number
}

/** Writes a page, waits, and reads it back. */
export function* fileSaver({ server, page, pageBytes, mark, waitNs }: Saving): Program {
  const buffer = yield* Allocate(pageBytes)
  fillOwn(buffer, 0xfff, mark)
  const failed = yield* writePage(server, page, buffer)
  yield* Show('page', failed ?? 'written')
  yield* Delay(waitNs)
  const unread = yield* readPage(server, page, buffer)
  yield* Show('page', unread ?? 'read again')
}

const WORKER_ARGS = {
  server: arg.process('the file server'),
  workers: arg.processes('all workers'),
  requests: arg.number('number of requests', 50),
  blockKB: arg.number('what a request asks for, KB', 4),
  files: arg.number('number of files', 32),
  fileKB: arg.number('size of each, KB', 64),
  hotFiles: arg.number('number of hot files', 4),
  localityPercent: arg.number('requests that go to these', 80),
  writePercent: arg.number('requests that write', 20),
  thinkMs: arg.number('mean think time, ms', 0),
}

export const fileWorkerProgram = defineProgram({
  name: 'file-worker',
  args: WORKER_ARGS,
  create: (args, self) => {
    const workers = args.workers
    const blockKB = args.blockKB
    return fileWorker({
      ...args,
      place: workers.indexOf(self),
      users: workers.length,
      pageBytes: Math.round(blockKB * 1024),
      filePages: Math.floor(args.fileKB / blockKB),
      thinkNs: fromMs(args.thinkMs),
    })
  },
})

export const fileSaverProgram = defineProgram({
  name: 'file-saver',
  args: {
    server: arg.process('the file server'),
    file: arg.number('the file, whose first page it is', 0),
    blockKB: arg.number('bytes of the page, KB', 4),
    mark: arg.number('makes its data unique', 1),
    waitMs: arg.number('delay before reading it back, ms', 8000),
  },
  create: (args) =>
    fileSaver({
      server: args.server,
      page: pageNumber(args.file, 0),
      pageBytes: Math.round(args.blockKB * 1024),
      mark: args.mark,
      waitNs: fromMs(args.waitMs),
    }),
})
