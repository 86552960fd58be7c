/** The keys while the “What if?” map is open. It has no cursor and no selection, so their keys serve the map. */

import type { StoreApi } from 'zustand/vanilla'
import { FAULT_KINDS } from '../../../scenario/document/fault-kinds.ts'
import type { Store } from '../../store/app-state.ts'
import { mapChoice, mapLines } from '../../store/changes/what-if.ts'
import { chooseKind, chooseWindow } from '../../store/modes/map.ts'

/** These do what they do everywhere. */
const USUAL = ['PageUp', 'PageDown', 'Escape', ...'kpbts?xiewz']
const USUAL_IN_PRESENT = ['.', 'n']

/** False for a key that keeps its usual meaning. */
export function pressInMap(store: StoreApi<Store>, key: string): boolean {
  const state = store.getState()
  if (USUAL.includes(key) || (state.presenting && USUAL_IN_PRESENT.includes(key))) return false
  const lines = mapLines(state)
  const chosen = mapChoice(state)?.line.number ?? 0
  const numbers: Record<string, number> = {
    ArrowUp: chosen - 1,
    ArrowDown: chosen + 1,
    Home: 1,
    End: lines.length,
  }
  const line = lines[(numbers[key] ?? Number(key)) - 1]
  const offset = { ArrowLeft: -1, ArrowRight: 1 }[key.replace('Shift+', '')] ?? 0
  const kind = FAULT_KINDS[FAULT_KINDS.indexOf(state.whatIf.kind) + offset]
  if (key === 'Enter' || key === ' ') state.watchChoice()
  else if (line) chooseWindow(store, line.windows[0])
  else if (kind) chooseKind(store, kind)
  return true
}
