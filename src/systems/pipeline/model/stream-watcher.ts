/** Failure detector for a pipe: probes a writer or reader that has been inactive for a whole round. */
import type { Pid, Program, ProgramDefinition, Step } from '../../../kernel/api.ts'
import { Delay, Emit, message, QueryProcess, Result, Send } from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { MISSED } from './pipe.ts'
import { Request } from './protocol.ts'

interface Ends {
  readonly pipe: Pid
  readonly writer: Pid
  readonly reader: Pid
}

/** Runs until the pipe closes. */
export function* streamWatcher(its: Ends, everyNs: number): Program {
  for (;;) {
    const { message: told } = yield* Send(its.pipe, message(Request.whoIsMissed))
    if (!told || told.code === Result.refused) return
    if (told.value === MISSED.writer) yield* askForWriter(its)
    if (told.value === MISSED.reader) yield* askForReader(its)
    yield* Delay(everyNs)
  }
}

function* askForWriter({ pipe, writer }: Ends): Step<void> {
  const { result } = yield* QueryProcess(writer)
  if (result === 'replied') return
  const { message: told } = yield* Send(pipe, message(Request.writerSilent))
  const reason = result === 'noSuchProcess' ? 0 : 1
  if (told?.code === Result.ok) yield* Emit(Kind.writerSilent, null, { process: writer }, reason)
}

/** The reader is local, so the probe cannot time out. */
function* askForReader({ pipe, reader }: Ends): Step<void> {
  const { result } = yield* QueryProcess(reader)
  if (result === 'replied') return
  yield* Emit(Kind.readerMissing, null, { process: reader })
  yield* Send(pipe, message(Request.readerGone))
}

export const streamWatcherProgram: ProgramDefinition = {
  name: 'stream-watcher',
  args: {
    pipe: { type: 'process', says: 'the pipe' },
    writer: { type: 'process', says: 'its writer' },
    reader: { type: 'process', says: 'its reader, on this host' },
    everyMs: { type: 'number', default: 2000, says: 'probe interval, ms' },
  },
  create: (args) =>
    streamWatcher(
      {
        pipe: args.process('pipe'),
        writer: args.process('writer'),
        reader: args.process('reader'),
      },
      Math.max(1, Math.round(args.number('everyMs') * 1e6)),
    ),
}
