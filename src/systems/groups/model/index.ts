import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { founderProgram, groupSenderProgram, joinerProgram } from './founder.ts'
import { askerProgram, memberProgram } from './group.ts'
import { jobOperatorProgram } from './job-operator.ts'
import { launcherProgram } from './launcher.ts'
import { questionerProgram } from './questioner.ts'
import { echoProgram, replicaProgram } from './replica.ts'
import { searchMasterProgram } from './search-master.ts'
import { searchWorkerProgram } from './search-worker.ts'
import { updaterProgram } from './updater.ts'
import { workerStarterProgram } from './worker-starter.ts'

export const programs: readonly ProgramDefinition[] = [
  memberProgram,
  askerProgram,
  questionerProgram,
  founderProgram,
  joinerProgram,
  groupSenderProgram,
  launcherProgram,
  replicaProgram,
  echoProgram,
  updaterProgram,
  jobOperatorProgram,
  searchMasterProgram,
  searchWorkerProgram,
  workerStarterProgram,
]
