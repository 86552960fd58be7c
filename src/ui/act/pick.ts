/** What a click on a machine, a message or an event of the picture does. */

import type { StoreApi } from 'zustand/vanilla'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { sentAt } from '../dialogs/shown-messages.ts'
import type { Picked } from '../picture/targets.tsx'
import type { Store } from '../store/app-state.ts'
import { isByHandHere, openMenu, presentOf } from '../store/by-hand.ts'
import { showEvent } from '../store/experiment-actions.ts'

function pan(store: StoreApi<Store>, distance: number): void {
  const zoom = store.getState().diagramZoom?.zoom ?? 1
  const diagramZoom = distance === 0 && zoom === 1 ? null : { zoom, pan: distance }
  store.setState({ diagramZoom, menu: null, playing: false, approach: null })
}

export function pick(store: StoreApi<Store>, model: LessonModel, picked: Picked): void {
  const state = store.getState()
  const { type, entity, record, comparedRun, wantsMenu, bar, anchor, isOnLane } = picked
  if (type === 'fold') {
    const others = state.unfolded.filter((name) => name !== entity)
    const unfolded = state.unfolded.includes(entity) ? others : [...others, entity]
    return store.setState({ unfolded, menu: null })
  }
  if (type === 'choice')
    return store.setState({ chosenEvent: entity === state.chosenEvent ? null : entity })
  if (type === 'scroll')
    return record === undefined ? pan(store, picked.pan ?? 0) : showEvent(store, record)
  if (type === 'partition' && comparedRun === 1)
    return state.intervene({ time: state.cursor.time, action: 'heal', target: entity })
  // Of the Timeline's bars, only transactions and groups open.
  const topic = type === 'event' && model.topics.get((bar ? bar.first : record) ?? -1)?.at(-1)
  if (topic && isOnLane && isByHandHere(state)) return
  if (topic && !(bar && topic === state.topic))
    return store.setState({ topic, timeRange: null, menu: null })
  const isMessage = type === 'message' && sentAt(model.trace, model.trace.find(entity)) !== null
  const isMachine = type === 'machine' && model.setup.hosts.some(({ name }) => name === entity)
  const byHand = isByHandHere(state) && state.pane !== 'why' && state.pane !== 'run'
  const hasMenu = comparedRun === 1 && (isMessage || (isMachine && (byHand || wantsMenu)))
  if (hasMenu && !isOnLane) {
    const item = model.unfolded.all.find(({ at, type }) => at === record && type === 'message')
    const to = item?.arrivals.find(({ at }) => at === picked.arrival)?.to.host
    openMenu(store, {
      entity,
      time: presentOf(state),
      anchor: [anchor.left, anchor.bottom],
      receiver: to === undefined ? undefined : model.trace.nameOf(to),
    })
  }
  // By hand, the inspector would take the place of the answer.
  if ((hasMenu || isOnLane) && byHand) return
  state.select({
    entity,
    ...(record === undefined ? {} : { record }),
    ...(comparedRun === 2 ? { comparedRun } : {}),
  })
  if (wantsMenu && !hasMenu && !isOnLane) state.show('faults')
  else state.setPane(['why', 'run'].includes(state.pane) ? state.pane : 'story')
}
