import { byPool, type Checker, checkPerInstance } from '../../../simulation/checks/api.ts'
import { commandsFinish } from './commands-finish.ts'
import { jobOnOneProcessor } from './job-on-one-processor.ts'
import { jobsFinish } from './jobs-finish.ts'
import { memoryNotOvercommitted } from './memory-not-overcommitted.ts'
import { noIdleWhileQueued } from './no-idle-while-queued.ts'
import { nothingLeft } from './nothing-left.ts'
import { ownerFirst } from './owner-first.ts'
import { reservesNothing } from './reserves-nothing.ts'
import { startsOnce } from './starts-once.ts'
import { userContext } from './user-context.ts'
import { willingHost } from './willing-host.ts'

export const checkers: readonly Checker[] = [
  willingHost,
  startsOnce,
  commandsFinish,
  ...[jobOnOneProcessor, noIdleWhileQueued, jobsFinish].map((check) =>
    checkPerInstance(byPool, check),
  ),
  memoryNotOvercommitted,
  reservesNothing,
  userContext,
  nothingLeft,
  ownerFirst,
]
