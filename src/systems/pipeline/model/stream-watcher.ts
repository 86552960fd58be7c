/** Failure detector for a pipe: probes a writer or reader that has been inactive for a whole round. */

import type { Arguments, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  defineProgram,
  Emit,
  fromMs,
  message,
  QueryProcess,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import { MISSED } from './pipe.ts'
import { Request } from './protocol.ts'

type Ends = Arguments<typeof WATCHER_ARGS>

/** Runs until the pipe closes. */
export function* streamWatcher(its: Ends, everyNs: number): Program {
  for (;;) {
    const { message: reply } = yield* Send(its.pipe, message(Request.whoIsMissed))
    if (!reply || reply.code === Result.refused) return
    if (reply.value === MISSED.writer) yield* askForWriter(its)
    if (reply.value === MISSED.reader) yield* askForReader(its)
    yield* Delay(everyNs)
  }
}

function* askForWriter({ pipe, writer }: Ends): Step<void> {
  const { result } = yield* QueryProcess(writer)
  if (result === 'replied') return
  const { message: reply } = yield* Send(pipe, message(Request.writerSilent))
  const reason = result === 'noSuchProcess' ? 'terminated' : 'timeout'
  if (reply?.code !== Result.ok) return
  yield* Emit('writerSilent', { writer, reason })
  yield* Because(
    'closes its pipe',
    `the previous stage ${reason === 'timeout' ? 'does not answer' : 'has terminated'}`,
  )
}

/** The reader is local, so the probe cannot time out. */
function* askForReader({ pipe, reader }: Ends): Step<void> {
  const { result } = yield* QueryProcess(reader)
  if (result === 'replied') return
  yield* Emit('readerMissing', { reader })
  yield* Send(pipe, message(Request.readerGone))
}

const WATCHER_ARGS = {
  pipe: arg.process('the pipe'),
  writer: arg.process('its writer'),
  reader: arg.process('its reader, on this host'),
  everyMs: arg.number('probe interval, ms', 2000),
}

export const streamWatcherProgram = defineProgram({
  name: 'stream-watcher',
  args: WATCHER_ARGS,
  create: (args) => streamWatcher({ ...args }, Math.max(1, fromMs(args.everyMs))),
})
