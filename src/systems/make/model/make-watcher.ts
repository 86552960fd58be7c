/** Failure detector: probes each busy worker and reports failures to the master. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Delay,
  defineProgram,
  fromMs,
  message,
  QueryProcess,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'

export function* makeWatcher(master: Pid, everyNs: number): Program {
  for (;;) {
    yield* Delay(everyNs)
    for (let file = 0; ;) {
      const { message: answer } = yield* Send(master, message(Request.whoIsOut, file))
      if (!answer || answer.code === Result.refused) return
      if (answer.code === Result.retry) break
      file = answer.value
      const worker = Number(answer.text.split(' ')[0]) as Pid
      const { result } = yield* QueryProcess(worker)
      if (result !== 'replied') yield* Send(master, message(Request.isGone, file, answer.text))
    }
  }
}

export const makeWatcherProgram = defineProgram({
  name: 'make-watcher',
  args: {
    master: arg.process('the make master'),
    everyMs: arg.number('probe interval, ms', 2000),
  },
  create: (args) => makeWatcher(args.master, Math.max(1, fromMs(args.everyMs))),
})
