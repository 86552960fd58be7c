/** What a click on a machine, a message or an event of the picture does. */

import type { StoreApi } from 'zustand/vanilla'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import type { RulePart } from '../../../simulation/trace/run-rules.ts'
import type { Picked } from '../../drawing/picture/targets.tsx'
import { endHeldPlayback } from '../../store/action-menu.ts'
import type { Mark, Store } from '../../store/app-state.ts'
import { isByHandHere } from '../../store/changes/by-hand.ts'
import { demonstrate } from '../../store/changes/demonstration.ts'
import { pointedNs } from '../../store/editing-text.ts'
import { lookInside } from '../../store/inside/entering.ts'
import { viewDiagram } from '../../store/pictures/diagram-view.ts'
import { isInSecondRunOfStep } from '../../store/pictures/selected-run.ts'
import { showEvent } from '../../store/playback/experiment-playback.ts'
import { hasStory, showsCode } from '../../store/scenario.ts'
import { isAsking } from '../../store/story/questions.ts'
import { machineOf, sentAt } from './picked-entity.ts'

function pan(store: StoreApi<Store>, distance: number): void {
  const zoom = store.getState().diagramZoom?.zoom ?? 1
  viewDiagram(store, distance === 0 && zoom === 1 ? null : { zoom, pan: distance })
  store.setState({ menu: null, playing: false, approach: null })
}

export function pick(store: StoreApi<Store>, model: LessonModel, picked: Picked): void {
  const state = store.getState()
  const { type, entity, record, comparedRun, wantsMenu, bar, anchor, isOnLane } = picked
  const subject: Mark = {
    entity,
    ...(record === undefined ? {} : { record }),
    ...(comparedRun === 2 ? { comparedRun } : {}),
  }
  if (isInSecondRunOfStep(state, subject)) return showDetails(store, subject)
  if (type === 'fold') {
    const others = state.unfolded.filter((name) => name !== entity)
    const unfolded = state.unfolded.includes(entity) ? others : [...others, entity]
    return store.setState({ unfolded, menu: null })
  }
  if (type === 'heading') return state.openMenu({ count: entity, anchor })
  if (picked.asksWhy && hasStory(state))
    return demonstrate(store, { rule: entity, kind: 'without' })
  if (type === 'rule') return state.openMenu({ rule: entity, anchor })
  if (type === 'part') return store.setState({ rulePart: entity as RulePart, menu: null })
  // An event's relations to the others could give an answer away.
  if (type === 'choice' && isAsking(state)) return
  if (type === 'choice')
    return store.setState({ chosenEvent: entity === state.chosenEvent ? null : entity })
  if (type === 'scroll')
    return record === undefined ? pan(store, picked.pan ?? 0) : showEvent(store, record)
  if (type === 'partition' && comparedRun === 1)
    return state.intervene({ time: pointedNs(state), action: 'heal', target: entity })
  // Of the Timeline's bars, only transactions and groups open.
  const topic = type === 'event' && model.topics.get((bar ? bar.first : record) ?? -1)?.at(-1)
  const level = picked.level ?? (topic ? model.levels?.ofTopic(topic) : undefined)
  // Inside a level, a click on a machine's bar places a fault there.
  const isFault = isOnLane && (state.inside !== null || isByHandHere(state))
  if (level && level !== state.inside && !isFault && !state.other) return lookInside(store, level)
  // The lane has opened its machine's menu, whose Details then show the event that was clicked.
  if (isOnLane && state.menu) return store.setState({ menu: { ...state.menu, details: subject } })
  const isMessage = type === 'message' && sentAt(model.trace, model.trace.find(entity)) !== null
  const isPart =
    ['machine', 'chip'].includes(type) &&
    (machineOf(model, entity) !== undefined ||
      model.stage?.machines.some((set) => set.entity === entity))
  if (isOnLane) return
  if (!(isMessage || isPart || type === 'network' || wantsMenu)) return showDetails(store, subject)
  // The panel beside the code marks the line that has sent the message.
  if (isMessage && showsCode(state)) state.select(subject)
  const item = model.unfolded.all.find(({ at, type }) => at === record && type === 'message')
  const to = item?.arrivals.find(({ at }) => at === picked.arrival)?.to.host
  const receiver = to === undefined || comparedRun === 2 ? undefined : model.trace.nameOf(to)
  state.openMenu({ subject, anchor, receiver })
}

/** The panes that describe the selection stay, and any other gives way to the inspector. */
export function showDetails(store: StoreApi<Store>, selection: Mark): void {
  endHeldPlayback(store)
  const { pane, setPane } = store.getState()
  store.setState({ selection, menu: null })
  setPane(pane === 'why' || pane === 'run' ? pane : 'story')
}
