/** Failure detector: probes each busy worker and reports failures to the master. */
import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import { Delay, message, QueryProcess, Result, Send } from '../../../kernel/api.ts'
import { Request } from './protocol.ts'

export function* makeWatcher(master: Pid, everyNs: number): Program {
  for (;;) {
    yield* Delay(everyNs)
    for (let file = 0; ; ) {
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

export const makeWatcherProgram: ProgramDefinition = {
  name: 'make-watcher',
  args: {
    master: { type: 'process', says: 'the make master' },
    everyMs: { type: 'number', default: 2000, says: 'probe interval, ms' },
  },
  create: (args) =>
    makeWatcher(args.process('master'), Math.max(1, Math.round(args.number('everyMs') * 1e6))),
}
