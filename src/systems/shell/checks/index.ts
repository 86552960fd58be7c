import type { Checker } from '../../../simulation/checks/api.ts'
import { commandsEnd, noAddressInProgram, printedOnce } from './commands.ts'
import { commitsAreSerial, readsSeeCommits } from './files.ts'
import { inputOutlivesReader, linesAreRead, oneReader } from './input.ts'
import { killedJobsEnd } from './killed-jobs.ts'
import { membersAnswer, membersJoin, textsTakenOnce } from './members.ts'
import { serversAgree, votersAreCurrent } from './recovery.ts'

export const checkers: readonly Checker[] = [
  readsSeeCommits,
  commitsAreSerial,
  serversAgree,
  votersAreCurrent,
  commandsEnd,
  killedJobsEnd,
  textsTakenOnce,
  membersAnswer,
  membersJoin,
  noAddressInProgram,
  printedOnce,
  oneReader,
  inputOutlivesReader,
  linesAreRead,
]
