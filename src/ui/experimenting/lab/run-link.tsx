/** The way from a result in the lab to the end of the run that gave it. */
import type { ComponentProps, MouseEvent, ReactElement } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { type RunRequest, runInputsOf } from '../../../many-runs/lab/run-request.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import type { Store } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { isReady } from '../../store/runs/when-ready.ts'

export interface LinkedRun {
  readonly document: ScenarioDocument
  /** The library does not have the document, so the link carries it. */
  readonly authored?: boolean | undefined
  readonly run: RunRequest
  /** Unknown if the run has not been simulated, or did not finish. */
  readonly endNs: number | undefined
  /** The parameter whose card opens. Without one, the run's results do. */
  readonly card?: string | undefined
}

export function runLink({ document, authored, run, endNs, card }: LinkedRun): string {
  return encodeLink({
    inputs: runInputsOf(run, document),
    cursor: { time: endNs ?? 0, ordinal: -1 },
    selection: null,
    view: { ...USUAL_VIEW, ...(card ? { pane: 'parameters', card } : { pane: 'run' }) },
    ...(authored && { document }),
  })
}

/** Opening a run clears the notice, so it is given when the run is there. An end that the link could not name is known by then. */
function onArrival(store: StoreApi<Store>, { endNs }: LinkedRun, sentence: string): void {
  const { inputs, screen } = store.getState()
  const stop = store.subscribe((state) => {
    const hasArrived = state.screen === 'scenario' && state.inputs !== inputs && isReady(state)
    if (!hasArrived && ['scenario', screen].includes(state.screen)) return
    stop()
    if (!hasArrived) return
    const summary = state.run?.summary
    if (endNs === undefined && summary) state.seek({ time: summary.simulatedNs, ordinal: -1 })
    if (!state.notice) state.notify({ sentence })
  })
}

export const opensTab = ({ ctrlKey, metaKey, shiftKey }: MouseEvent): boolean =>
  ctrlKey || metaKey || shiftKey

interface Props extends ComponentProps<'a'> {
  readonly to: LinkedRun
  /** Tells the reader on arrival which run this is, and what it gave. */
  readonly sentence: string
}

export function RunLink({ to, sentence, onClick, ...rest }: Props): ReactElement {
  const store = useAppStore()
  const follow: Props['onClick'] = (event) => {
    onClick?.(event)
    if (!event.defaultPrevented && !opensTab(event)) onArrival(store, to, sentence)
  }
  return <a {...rest} href={runLink(to)} onClick={follow} />
}
