/** The path above the chart. It names the open level and those around it, and each name leads there. */
import type { ReactElement } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { leaveTo, lookInside } from '../../store/inside/entering.ts'
import { pathOf, shownLevel } from '../../store/inside/level-here.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { shownState } from '../../store/runs/held.ts'
import './inside.css'

const outsideName = (state: AppState): string =>
  placeOf(state) === 'sandbox' ? 'Sandbox' : 'Lesson'

export function LevelPath(): ReactElement | null {
  const store = useAppStore()
  const path = useApp(useShallow((s) => pathOf(shownState(s), shownLevel(shownState(s))?.name)))
  const root = { name: null, label: useApp(outsideName) }
  // A step's own level is part of the lesson already.
  const roots = useApp((s) => s.inside !== null) ? [root] : []
  if (path.length === 0) return null
  return (
    <nav className="level-path" aria-label="Levels">
      {[...roots, ...path.slice(0, -1)].map(({ name, label }) => (
        <span key={name}>
          <button
            type="button"
            onClick={() => (name === null ? leaveTo(store, null) : lookInside(store, name))}
          >
            {label}
          </button>
        </span>
      ))}
      <b aria-current="location">{path.at(-1)?.label}</b>
    </nav>
  )
}
