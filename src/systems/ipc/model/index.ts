import type { ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { accountClientProgram, accountServerProgram } from './account.ts'
import { clientProgram } from './client.ts'
import { jobClientProgram, jobServerProgram } from './job.ts'
import { mixedClientProgram, mixedServerProgram } from './mixed-load.ts'
import { pageClientProgram } from './page-client.ts'
import { pageServerProgram } from './page-server.ts'
import { programLoaderProgram, programServerProgram } from './program-loader.ts'
import { serverProgram } from './server.ts'

export const programs: readonly ProgramDefinition[] = [
  clientProgram,
  serverProgram,
  accountClientProgram,
  accountServerProgram,
  jobClientProgram,
  jobServerProgram,
  pageServerProgram,
  pageClientProgram,
  programServerProgram,
  programLoaderProgram,
  mixedServerProgram,
  mixedClientProgram,
]
