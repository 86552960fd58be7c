/** Moves the cursor from one rule that a machine follows to the next. */
import type { StoreApi } from 'zustand/vanilla'
import { machineName } from '../../../analysis/lesson/work.ts'
import { adjacentFollowing, litFollowingsOf } from '../../../analysis/rules/followings.ts'
import { rulesIn, ruleText } from '../../../simulation/trace/run-rules.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, Store } from '../app-state.ts'
import { tabHere } from '../pictures/tab.ts'
import { jump } from './lesson-playback.ts'

/** In Present, the arrow keys turn the pages. */
export const stepsByRule = (state: AppState): boolean =>
  tabHere(state) === 'rules' && !state.presenting && !state.run?.setup.rules?.note

export function stepRule(store: StoreApi<Store>, direction: 1 | -1): void {
  const { run, cursor } = store.getState()
  const model = lessonModelOf(run)
  if (!model) return
  const to = adjacentFollowing(model, cursor, direction)
  if (!to) {
    const side = direction > 0 ? 'later' : 'earlier'
    return store.setState({ announcement: `No machine follows a rule ${side} in this run.` })
  }
  jump(store, to)
  const prefix = model.trace.prefix(to)
  const latest = litFollowingsOf(model).findLast(({ record }) => record < prefix)
  const rule = rulesIn(model.setup.rules).find(({ id }) => id === latest?.rule)
  if (!latest || !rule) return
  const name = machineName(model, latest.host)
  store.setState({
    rulePart: rule.part,
    announcement: `${name} follows rule ${rule.number}. ${ruleText(rule)}`,
  })
}
