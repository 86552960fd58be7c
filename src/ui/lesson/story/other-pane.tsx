/** The panes that take the place of the story. Those about the run are the tabs of one pane. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { part } from '../../site/loading/part.tsx'
import type { Pane } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'

const PANES = {
  parameters: {
    title: 'Parameters',
    Content: part(() =>
      import('../../experimenting/parameters/parameters-pane.tsx').then(
        (module) => module.ParametersPane,
      ),
    ),
  },
  why: {
    title: 'Why this event?',
    Content: part(() => import('./why-pane.tsx').then((module) => module.WhyPane)),
  },
  about: {
    title: 'Notes',
    Content: part(() => import('./notes-pane.tsx').then((module) => module.NotesPane)),
  },
  run: {
    title: 'Results',
    Content: part(() =>
      import('../../views/inspector/run-pane.tsx').then((module) => module.RunPane),
    ),
  },
  events: {
    title: 'Events',
    Content: part(() =>
      import('../../views/inspector/event-list.tsx').then((module) => module.EventList),
    ),
  },
}

const RUN_TABS = ['run', 'events', 'why'] as const

export function OtherPane({ pane }: { readonly pane: Exclude<Pane, 'story'> }): ReactElement {
  const setPane = useApp((s) => s.setPane)
  const { title, Content } = PANES[pane]
  const hasTabs = RUN_TABS.some((tab) => tab === pane)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <div className="pane-content" tabIndex={0}>
      {/* The pressed tab shows the title. */}
      <h2 className={hasTabs ? 'aside' : undefined}>{title}</h2>
      {hasTabs ? (
        <div className="pane-tabs" role="group" aria-label="Results and events">
          {RUN_TABS.map((tab) => (
            <Button key={tab} aria-pressed={tab === pane} onClick={() => setPane(tab)}>
              {PANES[tab].title}
            </Button>
          ))}
        </div>
      ) : null}
      <Content />
    </div>
  )
}
