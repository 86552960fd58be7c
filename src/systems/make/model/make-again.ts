/** Incremental rebuild from modification times. */
import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Delay,
  defineProgram,
  Emit,
  fromMs,
  message,
  Note,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import type { MakeGraph } from '../makefile/graph.ts'
import { sumOf } from './contents.ts'
import { type Paging, tryWithRetries, writeFile } from './file-pages.ts'
import { Request } from './protocol.ts'
import { staleJobs } from './stale.ts'

/** A missing timestamp counts as never written. Null if the server is unreachable. */
export function* dueJobs(graph: MakeGraph, server: Pid): Step<readonly number[] | null> {
  const times = new Map<number, number>()
  for (const [file, { kind }] of graph.files.entries()) {
    if (kind === 'group') continue
    let ms = 0
    const isTold = yield* tryWithRetries(function* () {
      const { message: answer, result } = yield* Send(server, message(Request.whenWritten, file))
      if (answer?.code === Result.ok) ms = answer.value
      return answer ? null : result
    })
    if (!isTold) return null
    times.set(file, ms)
    yield* Emit('writtenAt', { file, modifiedMs: ms })
  }
  const stale = staleJobs(graph, (file) => times.get(file) ?? 0)
  const due: number[] = []
  for (const [file, older] of stale) {
    if (graph.files[file]?.kind !== 'job') continue
    due.push(file)
    yield* Emit('jobStale', { file, prerequisite: older })
  }
  return due
}

interface Editing extends Arguments<typeof EDITOR_ARGS> {
  readonly pages: number
  readonly afterNs: number
}

/** Edits one source after the build and requests a rebuild. */
export function* makeEditor({ master, server, pages, pageBytes, afterNs }: Editing): Program {
  const room = yield* Allocate(pageBytes)
  const made = yield* Send(master, message(Request.awaitMade))
  if (made.message?.code !== Result.ok)
    return yield* Note('Nothing was built, so nothing is edited.')
  const file = made.message.value
  yield* Delay(afterNs)
  const paging: Paging = { server, pages, room }
  const sum = yield* writeFile(paging, file, sumOf('edited'))
  if (sum === null) {
    yield* Note('The edited source could not be written.')
    yield* Send(master, message(Request.notEdited, file))
    return
  }
  yield* Emit('fileTouched', { file, checksum: sum })
  yield* Send(master, message(Request.makeAgain, file))
}

const EDITOR_ARGS = {
  master: arg.process('the make master'),
  server: arg.process('the file server'),
  filePages: arg.number('pages of each file', 4),
  pageBytes: arg.number('bytes of a page', 4096),
  afterMs: arg.number('delay between the build and the edit, ms', 2000),
}

export const makeEditorProgram = defineProgram({
  name: 'make-editor',
  args: EDITOR_ARGS,
  create: (args) =>
    makeEditor({ ...args, pages: args.filePages, afterNs: Math.max(0, fromMs(args.afterMs)) }),
})
