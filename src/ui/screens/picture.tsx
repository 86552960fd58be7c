/** The picture of the chosen tab. */

import { shareOf } from '../picture/stage/room.ts'
import './stage-place.css'
import { type ReactElement, useState } from 'react'
import { detailsOf } from '../../analysis/lesson/details.ts'
import { LaneGestures } from '../act/lane-gestures.tsx'
import { pick } from '../act/pick.ts'
import { withCauses } from '../experiment/focus.ts'
import { part } from '../loading/part.tsx'
import { loadTimeline } from '../loading/parts.ts'
import { withoutExtraFigure } from '../picture/composition.ts'
import { lanesOfDiagram } from '../picture/lanes.ts'
import { LessonPicture } from '../picture/lesson-picture.tsx'
import type { PictureRun } from '../picture/moment.ts'
import type { Picked } from '../picture/targets.tsx'
import { useLessonModel } from '../picture/use-lesson-model.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { awaitsExplanation } from '../store/experiment.ts'
import { tabHere } from '../store/on-screen.ts'
import { hasTyped, replacesCards, showsCode } from '../store/predictions.ts'
import { recentFrom } from '../store/typing.ts'
import { pictureRuns, secondRunOf } from './step-focus.ts'
import { useEventScale } from './use-event-scale.ts'
import { usePlots } from './use-plots.ts'

const TIMED = ['sequence', 'topology', 'gantt', 'space-time']

const Timeline = part(() => loadTimeline().then((its) => its.Timeline))

/** A step that shows a figure in place of the cards does so above the Timeline too. */
const ownFigure = ({ step }: PictureRun): string | undefined =>
  step?.show?.cards === false &&
  step.figures?.length === 1 &&
  !TIMED.includes(step.figures[0] ?? '')
    ? step.figures[0]
    : undefined

/** What stands above the Timeline, which numbers the causes itself. */
const above = (
  { causes: _, step, ...run }: PictureRun,
  figure = 'topology',
  isLarge = false,
): PictureRun => ({
  ...run,
  step: {
    to: run.cursor,
    ...step,
    // The Timeline has a row for the network, so larger cards can take its room.
    show: { ...step?.show, cards: figure === 'topology', ...(isLarge && { network: false }) },
    figures: [figure],
    place: 'right',
  },
})

/** Every machine with all its processes and groups, whatever the step is about. */
const detailed = ({ model, cursor, title, isReadOnly = false }: PictureRun): PictureRun => ({
  model: detailsOf(model),
  cursor,
  title,
  isReadOnly,
  step: { to: cursor, figures: ['topology'], place: 'right' },
})

export function Picture(): ReactElement {
  const store = useAppStore()
  const state = useApp((s) => s)
  const { run, selection, refused } = state
  const latest = useLessonModel(run, recentFrom(state))
  const isCode = showsCode(state)
  // While a typed command or an edit is simulated, the previous picture stays.
  const [kept, keep] = useState(latest)
  if (latest && latest !== kept) keep(latest)
  const stays = isCode
    ? refused === null
    : hasTyped(state) && state.comparisonCandidate?.trace === kept?.trace
  const model = latest ?? (stays ? kept : null)
  useLessonModel(secondRunOf(state))
  usePlots()
  useEventScale(model)
  // Until its explanation is known, a changed run has no picture or instant.
  if (!model || (awaitsExplanation(state) && !isCode && refused === null))
    return <p className="picture-wait">{refused ?? 'Simulating…'}</p>
  const onPick = (picked: Picked): void => pick(store, model, picked)
  const runs = withCauses(state, pictureRuns(state, model))
  const tab = tabHere(state)
  if (tab === 'diagram' && state.pane === 'run' && state.figure === null)
    return <LessonPicture runs={runs.map(detailed)} selection={selection} onPick={onPick} />
  if (tab === 'diagram')
    return (
      <LessonPicture
        scrolls
        overlay={(svg, panels) =>
          runs[0] && !runs[0].isReadOnly ? (
            <LaneGestures
              svg={svg}
              run={runs[0]}
              panels={panels}
              lanes={lanesOfDiagram(runs[0], panels)}
            />
          ) : null
        }
        view={state.diagramZoom ?? undefined}
        onView={(diagramZoom) => store.setState({ diagramZoom })}
        runs={runs}
        selection={selection}
        event={state.chosenEvent ?? undefined}
        onPick={onPick}
      />
    )
  const timed = withoutExtraFigure(runs)
  const figure = timed.length === 1 ? timed.map(ownFigure)[0] : undefined
  const stage = figure ? undefined : model.stage
  const isLarge = state.presenting && tab === 'timeline' && !stage
  return (
    <div
      className="stage-and-timeline"
      data-staged={stage !== undefined}
      data-history={timed.length === 1 && stage?.history}
    >
      {replacesCards(state) ? null : (
        <div
          className="machines-place"
          data-figure={figure}
          style={stage && { flexBasis: `${100 * shareOf(stage)}%` }}
        >
          <LessonPicture
            runs={timed.map((each) => above(each, figure, isLarge))}
            isStrip={isLarge && !figure && timed.length === 1}
            selection={selection}
            event={state.chosenEvent ?? undefined}
            onPick={onPick}
          />
        </div>
      )}
      <div className="timeline-place">
        <Timeline tab={tab} runs={timed} selection={selection} onPick={onPick} />
      </div>
    </div>
  )
}
