import { type Checker, checkPerInstance } from '../../../simulation/checks/api.ts'
import { BY_GROUP } from '../records.ts'
import { heldByResilience, storedBeforeDelivery } from './held-by-resilience.ts'
import { majorityList } from './majority-list.ts'
import { multicastsDelivered } from './multicasts-delivered.ts'
import { prefixLogs } from './prefix-logs.ts'
import { survivorsAgree } from './survivors-agree.ts'
import { tokenComplete } from './token-complete.ts'

export const checkers: readonly Checker[] = [
  prefixLogs,
  survivorsAgree,
  tokenComplete,
  heldByResilience,
  storedBeforeDelivery,
  majorityList,
  multicastsDelivered,
].map((checker) => checkPerInstance(BY_GROUP, checker))
