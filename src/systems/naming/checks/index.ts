import { type Checker, checkPerInstance } from '../../../simulation/checks/api.ts'
import { foundWhileUp } from './found-while-up.ts'
import { hintChecked } from './hint-checked.ts'
import { lookupsFinish } from './lookups-finish.ts'
import { ownerAnswers } from './owner-answers.ts'

export const checkers: readonly Checker[] = [
  ownerAnswers,
  hintChecked,
  foundWhileUp,
  lookupsFinish,
].map((checker) => checkPerInstance({ 'name-manager': 'group', 'name-client': 'group' }, checker))
