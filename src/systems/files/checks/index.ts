import { type Checker, checkPerInstance } from '../../../simulation/checks/api.ts'
import { answeredSurvives } from './answered-survives.ts'
import { currentAtOpen } from './current-at-open.ts'
import { dirtyWithinDelay } from './dirty-within-delay.ts'
import { fileRequestsFinish } from './file-requests-finish.ts'
import { lastWriteRead } from './last-write-read.ts'
import { notFasterThanDisk } from './not-faster-than-disk.ts'
import { oneClose } from './one-close.ts'
import { oneLookupARead } from './one-lookup-a-read.ts'
import { staleWithinTimeout } from './stale-within-timeout.ts'
import { tableCoversBelief } from './table-covers-belief.ts'

export const checkers: readonly Checker[] = [
  lastWriteRead,
  notFasterThanDisk,
  answeredSurvives,
  oneLookupARead,
  dirtyWithinDelay,
  ...[currentAtOpen, staleWithinTimeout, oneClose].map((each) =>
    checkPerInstance({ 'cache-user': 'server' }, each),
  ),
  tableCoversBelief,
  fileRequestsFinish,
]
