/** Reads a file page by page, sequentially or at random. */
import type { Arguments, Program } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Delay,
  defineProgram,
  Emit,
  fromMs,
  GetTime,
  Note,
  Random,
  Show,
} from '../../../simulation/kernel/api.ts'
import { pageNumber, readPage } from '../../ipc/model/page-requests.ts'

interface Reading extends Arguments<typeof READER_ARGS> {
  readonly file: number
  readonly random: boolean
  /** Mean think time. */
  readonly pauseNs: number
  /** A new pass begins only within this time, ns. */
  readonly forNs: number
}

export function* fileReader(reading: Reading): Program {
  const { server, file, pages, pageBytes, random, pauseNs, forNs } = reading
  const buffer = yield* Allocate(pageBytes)
  const until = (yield* GetTime()) + forNs
  let done = 0
  for (let pass = 1; pass <= reading.passes; pass++) {
    if (pauseNs === 0) yield* Emit('passBegun', { pass })
    for (let n = 0; n < pages && (yield* GetTime()) < until; n++) {
      if (pauseNs > 0) yield* Delay(yield* Random(2 * pauseNs))
      const page = random ? yield* Random(reading.filePages) : n
      const failed = yield* readPage(server, pageNumber(file, page), buffer)
      if (failed) return yield* Note(`No page ${page}: ${failed}`)
      yield* Show('pages', ++done)
    }
  }
}

const READER_ARGS = {
  server: arg.process('the file server'),
  readers: arg.processes('all readers; each has its own file'),
  firstFile: arg.number('the file of the first of them', 0),
  pages: arg.number('pages of a pass', 60),
  filePages: arg.number('pages of the file, for a random choice', 60),
  pageBytes: arg.number('bytes of a page', 512),
  access: arg.oneOf(['sequential', 'random'], 'access pattern', 'sequential'),
  passes: arg.number('passes through the file', 1),
  pagesPerSecond: arg.number('pages in a second; 0: as fast as it can', 0),
  forMs: arg.number('for how long, ms', 1e6),
}

export const fileReaderProgram = defineProgram({
  name: 'file-reader',
  args: READER_ARGS,
  create: (args, self) => {
    const perSecond = args.pagesPerSecond
    const place = args.readers.indexOf(self)
    return fileReader({
      ...args,
      file: args.firstFile + Math.max(0, place),
      random: args.access === 'random',
      pauseNs: perSecond > 0 ? Math.round(1e9 / perSecond) : 0,
      forNs: fromMs(args.forMs),
    })
  },
})
