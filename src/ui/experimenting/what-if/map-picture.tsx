/** The map's picture: the choice of fault, the Diagram with its windows, and how far the runs have got. */

import { type ReactElement, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { wrongIn } from '../../../explanation/ending.ts'
import { stretchOf } from '../../../explanation/fault-points.ts'
import type { MapJob } from '../../../many-runs/what-if/results/windows.ts'
import { FAULT_KINDS } from '../../../scenario/document/fault-kinds.ts'
import { roundOf } from '../../../scenario/document/story/case-rounds.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useSize } from '../../drawing/controls/use-size.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import { useLessonModel } from '../../drawing/picture/use-lesson-model.ts'
import type { AppState } from '../../store/app-state.ts'
import {
  isAskedLater,
  isOwnBaseline,
  mapChoice,
  mapJobOf,
  mapLines,
} from '../../store/changes/what-if.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { chooseKind, chooseWindow } from '../../store/modes/map.ts'
import { stepFocus } from '../../store/pictures/step-focus.ts'
import { useMagnifying } from '../../store/pictures/use-magnifying.ts'
import { fitMapDiagram } from './fit-diagram.ts'
import { KIND_WORDS } from './kinds.ts'
import { momentOfMap, openingPlace, type PagePlace, placeOfTimes } from './map-diagram.ts'
import { MapDrawing, scrollToChoice } from './map-drawing.tsx'
import { type MapRuns, mapRunsOf } from './map-runs.ts'
import { MapStatus } from './map-status.tsx'
import { WindowMarks } from './window-marks.tsx'
import { endOfPoints, placeWindows } from './window-places.ts'

/** The round that the lesson's cases cover, or else the beginning of the step in view. */
function openingOf(
  state: AppState,
  model: LessonModel,
  job: MapJob,
): { fromNs: number; toNs?: number } {
  const round = roundOf(job.document, job.inputs)
  if (round && isOwnBaseline(job)) return stretchOf(model, round)
  const latest = job.inputs.interventions.findLast(({ time }) => time < (job.untilNs ?? 0))
  if (latest) return { fromNs: latest.time }
  const { first, from } = stepFocus(state)
  return { fromNs: (first ?? from)?.time ?? 0 }
}

export function MapPicture(): ReactElement {
  const store = useAppStore()
  const kind = useApp((s) => s.whatIf.kind)
  const isPresented = useApp((s) => s.presenting)
  const model = useLessonModel(useApp((s) => (s.run?.inputs === s.inputs ? s.run : null)))
  const summary = useApp((s) => s.run?.summary)
  const wrong = useMemo(() => model && summary && wrongIn({ model, summary }), [model, summary])
  const isWithheld = useApp(isAskedLater)
  const runs = useApp((s) => {
    const job = mapJobOf(s)
    return job && mapRunsOf(job)
  })
  return (
    <>
      <div className="map-kinds" role="group" aria-labelledby="map-question">
        <b id="map-question">What if</b>
        {FAULT_KINDS.map((each) => (
          <Button
            key={each}
            look={each === kind ? 'solid' : 'line'}
            aria-pressed={each === kind}
            onClick={() => chooseKind(store, each)}
          >
            {KIND_WORDS[each]}
          </Button>
        ))}
        {/* In Present the plain arrows belong to the slide remote. */}
        {isPresented ? <span className="map-keys">Shift ← →</span> : null}
      </div>
      {wrong && !isWithheld ? (
        <p className="map-warning">
          <b>This run is wrong even without an added fault.</b> {wrong}.
        </p>
      ) : null}
      {model && runs ? (
        <MapOfRun model={model} runs={runs} />
      ) : (
        <p className="picture-wait">Simulating…</p>
      )}
    </>
  )
}

function MapOfRun({
  model,
  runs,
}: {
  readonly model: LessonModel
  readonly runs: MapRuns
}): ReactElement {
  const store = useAppStore()
  const { kind } = runs.job
  const isPresented = useApp((s) => s.presenting)
  const lines = useApp(mapLines)
  const points = useApp((s) => s.faultMap?.points)
  const chosen = useApp((s) => mapChoice(s)?.window)
  const opening = useMemo(() => openingOf(store.getState(), model, runs.job), [store, model, runs])
  useEffect(
    () => runs.showIn(store, opening.toNs === undefined ? opening.fromNs : null),
    [store, runs, opening],
  )
  const moment = useMemo(() => momentOfMap(model, kind), [model, kind])
  const first = useMemo(() => openingPlace(moment, opening.fromNs, opening.toNs), [moment, opening])
  const [turned, turn] = useState<{ moment: Moment; place: PagePlace }>()
  const place = turned?.moment === moment ? turned.place : first
  const ref = useRef<HTMLDivElement>(null)
  const { enlarging, pageZoom } = useMagnifying()
  const box = useSize(ref)
  const [width, height] = [box.width * pageZoom, box.height * pageZoom]
  const [diagram, scale = 1] = useMemo(
    () =>
      width > 0 && height > 0 ? fitMapDiagram(moment, { width, height }, place, isPresented) : [],
    [moment, width, height, place, isPresented],
  )
  const endNs = useMemo(() => endOfPoints(points ?? []), [points])
  const windows = useMemo(
    () => (diagram ? placeWindows(diagram, lines, endNs) : []),
    [diagram, lines, endNs],
  )
  const drawnHeight = (diagram?.sketch.height ?? 0) * scale
  const overflows = drawnHeight > box.height + 1
  const name = useApp((s) => (chosen ? s.whatIf.window : null))
  const isMissed = chosen && diagram && !windows.some(({ window }) => window === chosen)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the picture follows a new choice, and can then be turned away from it
  useLayoutEffect(() => {
    if (!isMissed) return
    const { start = 0 } = placeOfTimes(moment, chosen.point.fromNs)
    turn({ moment, place: { start: Math.max(0, start - 1) } })
  }, [name, diagram === undefined])
  // biome-ignore lint/correctness/useExhaustiveDependencies: as above, for a picture that is taller than its box
  useLayoutEffect(() => {
    if (overflows) scrollToChoice(ref.current)
  }, [name, isMissed])
  const turnButton = (label: string, to: PagePlace | null | undefined): ReactElement | null =>
    diagram?.earlier || diagram?.later ? (
      <Button look="line" aria-disabled={!to} onClick={() => to && turn({ moment, place: to })}>
        {label}
      </Button>
    ) : null
  return (
    <>
      <MapDrawing
        {...{ ref, diagram, enlarging, overflows }}
        size={{ width, height: overflows ? drawnHeight : height }}
        isZoomed={pageZoom > 1}
      >
        <WindowMarks windows={windows} chosen={chosen} onChoose={(to) => chooseWindow(store, to)} />
      </MapDrawing>
      <div className="map-footer">
        {turnButton('‹ Earlier', diagram?.earlier)}
        <MapStatus runs={runs} fromNs={diagram?.fromNs ?? 0} />
        {turnButton('Later ›', diagram?.later)}
      </div>
    </>
  )
}
