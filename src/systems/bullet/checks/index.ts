import { type Checker, checkPerInstance } from '../../../simulation/checks/api.ts'
import { BY_DIRECTORY, BY_STORE } from '../records.ts'
import { bytesNeverChange } from './bytes-never-change.ts'
import { editAppliedOnce } from './edit-applied-once.ts'
import { fileOperationsFinish } from './file-operations-finish.ts'
import { namesCommitted } from './names-committed.ts'
import { noLostUpdate } from './no-lost-update.ts'
import { oneVersionARead } from './one-version-a-read.ts'
import { reachableKept } from './reachable-kept.ts'
import { replicasAgree } from './replicas-agree.ts'
import { rollForwardIdempotent } from './roll-forward-idempotent.ts'
import { savedSurvives } from './saved-survives.ts'

export const checkers: readonly Checker[] = [
  ...[bytesNeverChange, oneVersionARead, savedSurvives, reachableKept].map((checker) =>
    checkPerInstance(BY_STORE, checker),
  ),
  ...[noLostUpdate, namesCommitted, rollForwardIdempotent, replicasAgree, editAppliedOnce].map(
    (checker) => checkPerInstance(BY_DIRECTORY, checker),
  ),
  fileOperationsFinish,
]
