/** The list of actions loads with the first Sandbox. */
import { part } from '../../site/loading/part.tsx'

export const ActionList = part(() => import('./action-list.tsx').then((its) => its.ActionList))

export const FoldedActionList = part(() =>
  import('./action-list.tsx').then((its) => its.FoldedActionList),
)
