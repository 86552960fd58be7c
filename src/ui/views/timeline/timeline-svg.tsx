/** A laid-out Timeline or Wire, with the controls that lie over it. */

import {
  type ComponentProps,
  type MouseEvent,
  memo,
  type ReactElement,
  type ReactNode,
  useRef,
} from 'react'
import { clamp } from '../../../base/arithmetic.ts'
import { CauseMarks } from '../../drawing/picture/cause-marks.tsx'
import type { PictureProps } from '../../drawing/picture/lesson-svg.tsx'
import { PinnedOutcome } from '../../drawing/picture/pinned-outcome.tsx'
import { Shapes } from '../../drawing/picture/shapes.tsx'
import { useShownPanels } from '../../drawing/picture/shown-panels.ts'
import { Targets } from '../../drawing/picture/targets.tsx'
import { LaneGestures } from '../../experimenting/act/lane-gestures.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { useLargestLabel } from '../../store/pictures/use-largest-label.ts'
import { endOnScreen } from '../../store/runs/on-screen.ts'
import { FoldButtons } from './fold-buttons.tsx'
import { lanesOfTimeline } from './lanes.ts'
import { AXIS_HEIGHT } from './plot.ts'
import type { TimelinePanel, TimelineScene } from './scene.ts'
import { usePicking } from './use-picking.ts'
import { useSlide } from './use-slide.ts'

interface Props extends Pick<PictureProps, 'runs' | 'selection' | 'onPick'> {
  readonly scene: TimelineScene
  readonly scale: number
  readonly width: number
  readonly scrolls: boolean
}

const KeptShapes = memo(Shapes)

const shapesOf = (layers: TimelinePanel['layers'], largestType: number): ReactNode =>
  layers.map((layer, i) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: a layer keeps its index
    layer?.shapes.length ? <KeptShapes key={i} sketch={layer} largestType={largestType} /> : null,
  )

/** Targets are invisible unless selected, so during playback they are renewed only when one is added. */
const KeptTargets = memo<
  ComponentProps<typeof Targets> & { panel: TimelinePanel; isPlaying: boolean }
>(
  Targets,
  (old, { panel, selection, isPlaying }) =>
    isPlaying &&
    !selection &&
    !old.selection &&
    old.panel.rows === panel.rows &&
    old.panel.sketch.targets.length === panel.sketch.targets.length,
)

/** A copy of each axis, which stays in view while its rows scroll. */
function StickyAxes({
  scene,
  scale,
  width,
  largestType,
}: Pick<Props, 'scene' | 'scale' | 'width'> & { readonly largestType: number }): ReactElement[] {
  return scene.panels.map(({ comparedRun, y, top, sketch, layers, background }) => (
    <div
      key={comparedRun}
      className="timeline-axis"
      style={{ top: (y + top) * scale, height: Math.floor((sketch.height - top) * scale) }}
    >
      <svg
        aria-hidden="true"
        className="self-styled"
        width={width}
        height={(AXIS_HEIGHT - 3) * scale}
        viewBox={`0 ${top} ${width / scale} ${AXIS_HEIGHT - 3}`}
      >
        {shapesOf(layers.slice(0, background), largestType)}
      </svg>
    </div>
  ))
}

const pinnedOutcomes = ({ panels }: TimelineScene, scale: number): ReactNode =>
  panels.map(({ comparedRun, ending, sketch, x, y }) =>
    ending ? (
      <PinnedOutcome key={comparedRun} {...{ ending, x, scale }} top={y} y={y + sketch.height} />
    ) : null,
  )

export function TimelineSvg({
  runs,
  selection,
  onPick,
  scene,
  scale,
  width,
  scrolls,
}: Props): ReactElement {
  const store = useAppStore()
  const { panels, range, left, x, height } = scene
  const isPlaying = useApp((s) => s.playing)
  const largestType = (useLargestLabel() ?? Number.POSITIVE_INFINITY) / scale
  const pick = usePicking(scene, { selection, onPick })
  const ref = useRef<SVGSVGElement>(null)
  useSlide(ref, scene, !!scene.playhead)
  useShownPanels(ref, panels)
  const seek = ({ target, currentTarget, clientX, defaultPrevented }: MouseEvent): void => {
    const place = (clientX - currentTarget.getBoundingClientRect().left) / scale
    if (place < left || defaultPrevented || (target as Element).closest('[role="button"]')) return
    const state = store.getState()
    const time = Math.round(x.invert(place))
    if (scene.playhead && place > scene.playhead) return
    state.seek({ time: clamp(time, 0, endOnScreen(state)), ordinal: -1 })
  }
  return (
    <>
      <FoldButtons scene={scene} scale={scale} />
      {scrolls ? <StickyAxes {...{ scene, scale, width, largestType }} /> : null}
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the playback bar moves the cursor by keyboard */}
      <svg
        ref={ref}
        xmlns="http://www.w3.org/2000/svg"
        aria-label="Picture over time"
        className="self-styled"
        width={width}
        height={Math.floor(height * scale)}
        viewBox={`0 0 ${width / scale} ${height}`}
        data-range={`${range.from} ${range.to}`}
        onClick={seek}
      >
        {panels.map((panel, i) => (
          // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: an SVG group is not interactive
          <g
            key={panel.comparedRun}
            role="graphics-object"
            aria-label={panel.name}
            transform={`translate(0 ${panel.y})`}
          >
            {shapesOf(panel.layers.slice(0, panel.background), largestType)}
            <g>
              <g className="timeline-events">
                {shapesOf(panel.layers.slice(panel.background), largestType)}
              </g>
            </g>
            {panel.ending ? (
              <g transform={`translate(0 ${panel.sketch.height})`}>
                <Shapes sketch={panel.ending} />
              </g>
            ) : null}
            <KeptTargets
              isReadOnly={runs[i]?.isReadOnly}
              panel={panel}
              selection={selection}
              onPick={pick}
              isPlaying={isPlaying}
            />
          </g>
        ))}
        <CauseMarks panels={panels} runs={runs} />
        {runs[0] && !runs[0].isReadOnly ? (
          <LaneGestures svg={ref} run={runs[0]} lanes={lanesOfTimeline(runs[0], scene)} />
        ) : null}
      </svg>
      {scrolls ? pinnedOutcomes(scene, scale) : null}
    </>
  )
}
