/** The picture of the chosen tab. */

import { usePrinting } from '../../drawing/controls/use-printing.ts'
import { drawsRules } from '../../drawing/picture/draws-rules.ts'
import { LessonSvg } from '../../drawing/picture/lesson-svg.tsx'
import { shareOf } from '../../drawing/picture/stage/room.ts'
import { isOpeningSandbox } from '../../store/modes/places.ts'
import { shownState } from '../../store/runs/held.ts'
import './stage-place.css'
import {
  type CSSProperties,
  type PropsWithChildren,
  type ReactElement,
  useCallback,
  useRef,
} from 'react'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { detailsOf } from '../../../analysis/lesson/details.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { stageOf } from '../../../analysis/lesson/subject.ts'
import type { PicturePart } from '../../../scenario/document/story/pictures.ts'
import { useIsNarrow, useIsOneColumn } from '../../drawing/controls/use-narrow.ts'
import { useSize } from '../../drawing/controls/use-size.ts'
import { withoutExtraFigure } from '../../drawing/picture/composition.ts'
import { keptSize, type PictureBox } from '../../drawing/picture/kept-size.ts'
import { lanesOfDiagram } from '../../drawing/picture/lanes.ts'
import { LessonPicture } from '../../drawing/picture/lesson-picture.tsx'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { PHONE_WIDTH } from '../../drawing/picture/machines-room.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { Picked } from '../../drawing/picture/targets.tsx'
import { LaneGestures } from '../../experimenting/act/lane-gestures.tsx'
import { pick } from '../../experimenting/act/pick.ts'
import { part } from '../../site/loading/part.tsx'
import { loadTimeline } from '../../site/loading/parts.ts'
import type { AppState } from '../../store/app-state.ts'
import { awaitsExplanation } from '../../store/changes/experiment.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { hidesMachinesAbove } from '../../store/pictures/chart.ts'
import { viewDiagram } from '../../store/pictures/diagram-view.ts'
import { withCauses } from '../../store/pictures/experiment-focus.ts'
import { prepareNextPages } from '../../store/pictures/next-picture.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { tabHere } from '../../store/pictures/tab.ts'
import { useLargestLabel } from '../../store/pictures/use-largest-label.ts'
import { useMagnifying } from '../../store/pictures/use-magnifying.ts'
import { usePlots } from '../../store/pictures/use-plots.ts'
import { replacesCards, showsCode } from '../../store/scenario.ts'
import { type DrawnRuns, RunSwitch } from './run-switch.tsx'
import { useStageShare, withStageShare } from './stage-share.ts'

const PRINTED_SIZE = { width: 840, height: 700 }
/** On a phone, the Timeline needs this much more height than the Diagram to label its arrows (px). */
const TIMELINE_GROWTH = 60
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
  { causes: _, beside: _beside, step, ...run }: PictureRun,
  figure = 'topology',
  isLarge = false,
): PictureRun => ({
  ...run,
  step: {
    to: run.cursor,
    ...step,
    // The Timeline has a row for the network, so larger cards can take its room.
    show: {
      ...step?.show,
      quotedRules: undefined,
      cards: figure === 'topology',
      ...(isLarge && { network: false }),
    },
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

/** A kept callback keeps the variables of its function alive. In a component, they would include earlier runs. */
function usePick(model: LessonModel | null): (picked: Picked) => void {
  const store = useAppStore()
  return useCallback((picked) => void (model && pick(store, model, picked)), [store, model])
}

function usePrepare(): (box: PictureBox) => ReturnType<typeof prepareNextPages> {
  const store = useAppStore()
  return useCallback((box) => prepareNextPages(store, box), [store])
}

interface PictureProps {
  readonly phonePart?: PicturePart | undefined
}

export function Picture({ phonePart }: PictureProps): ReactElement {
  const live = useApp((s) => s)
  // The held picture follows the tabs, because a long run may take a while.
  const { tab, presenting, hidesMachines } = live
  const state = { ...shownState(live), tab, presenting, hidesMachines }
  const { selection } = state
  const model = lessonModelOf(state.run)
  usePlots()
  const share = useStageShare()
  const onPick = usePick(model)
  if (isOpeningSandbox(live)) return <p className="picture-wait">Starting the Sandbox…</p>
  if (!model || (awaitsExplanation(state) && state.refused === null))
    return <p className="picture-wait">{state.refused ?? 'Simulating…'}</p>
  const runs = withCauses(state, pictureRuns(state, model)).map((run) => withStageShare(run, share))
  return (
    <RunSwitch {...{ state, runs, selection, onPick }}>
      {(drawn) => <PictureOfTab state={state} phonePart={phonePart} {...drawn} />}
    </RunSwitch>
  )
}

function PictureOfTab({
  state,
  phonePart,
  runs,
  selection,
  onPick,
}: DrawnRuns & PictureProps & { readonly state: AppState }): ReactElement {
  const store = useAppStore()
  const magnifying = { ...useMagnifying(), largestLabel: useLargestLabel() }
  const isPrinting = usePrinting()
  const isOneColumn = useIsOneColumn()
  const prepare = usePrepare()
  const tab = tabHere(state)
  if (tab === 'diagram' && state.pane === 'run' && state.figure === null)
    return (
      <LessonPicture
        {...magnifying}
        runs={runs.map(detailed)}
        selection={selection}
        onPick={onPick}
      />
    )
  const isTimed = tab === 'timeline' || tab === 'wire'
  // A phone's column of rules would shrink to a strip, and no button works on paper.
  if (isPrinting && !isTimed && drawsRules(runs))
    return (
      <div className="printed-rules">
        <LessonSvg runs={runs} size={PRINTED_SIZE} />
      </div>
    )
  if (!isTimed)
    return (
      <LessonPicture
        {...magnifying}
        scrolls
        shrinks={isOneColumn && !showsCode(state) && !isPrinting}
        prepare={prepare}
        part={phonePart}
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
        {...(tab === 'diagram' && {
          view: state.diagramZoom ?? undefined,
          onView: (view) => viewDiagram(store, view),
        })}
        runs={runs}
        selection={selection}
        event={state.chosenEvent ?? undefined}
        onPick={onPick}
      />
    )
  const timed = withoutExtraFigure(runs)
  return (
    <MachinesAbove
      {...{ state: { ...state, selection }, timed, onPick, phonePart }}
      isEnlarged={state.presenting && tab === 'timeline'}
    >
      <div className="timeline-place">
        <Timeline tab={tab} runs={timed} selection={selection} onPick={onPick} />
      </div>
    </MachinesAbove>
  )
}

interface MachinesProps extends PropsWithChildren, PictureProps {
  readonly state: AppState
  readonly timed: readonly PictureRun[]
  /** Whether cards may take the room of the network. */
  readonly isEnlarged: boolean
  onPick(picked: Picked): void
}

/** The machines in a drawing of their own, above or beside another. */
function MachinesAbove(props: MachinesProps): ReactElement {
  const { state, timed, isEnlarged, phonePart, onPick, children } = props
  const magnifying = { ...useMagnifying(), largestLabel: useLargestLabel() }
  const share = useStageShare()
  const figure = timed.length === 1 ? timed.map(ownFigure)[0] : undefined
  const stage = figure || !timed[0] ? undefined : stageOf(timed[0].model, timed[0].step?.show)
  const isLarge = isEnlarged && !stage
  const ref = useRef<HTMLDivElement>(null)
  const box = useSize(ref)
  // The picture grows as the Diagram's does, so the stage keeps its size. A session's Timeline has fixed rows.
  const grows =
    useIsNarrow() && !showsCode(state) && !!timed[0] && chartKindOf(timed[0].model) === 'lesson'
  const { height, extra = 0 } = keptSize(grows ? timed : [], box)
  const growth = grows && box.width < PHONE_WIDTH ? height - box.height + TIMELINE_GROWTH : 0
  const stageShare = stage && (share?.stageShare ?? shareOf(stage))
  const grown =
    stageShare && height > box.height
      ? { ...box, height: stageShare * (height - extra) }
      : undefined
  const stageHeight = stageShare && (grown?.height ?? stageShare * box.height)
  const omitted = (phonePart === 'figures' && stageHeight) || 0
  return (
    <div
      ref={ref}
      className="stage-and-timeline"
      style={{ '--growth': `${growth - omitted}px` } as CSSProperties}
      data-staged={stage !== undefined}
      data-history={timed.length === 1 && stage?.history}
    >
      {replacesCards(state) || hidesMachinesAbove(state) || omitted > 0 ? null : (
        <div
          className="machines-place"
          data-figure={figure}
          style={stageShare ? { flexBasis: grown?.height ?? `${100 * stageShare}%` } : undefined}
        >
          <LessonPicture
            {...magnifying}
            runs={timed.map((each) => above(each, figure, isLarge))}
            size={grown}
            grows={growth > 0}
            isStrip={isLarge && !figure && timed.length === 1}
            selection={state.selection}
            event={state.chosenEvent ?? undefined}
            onPick={onPick}
          />
        </div>
      )}
      {children}
    </div>
  )
}
