/** The picture at a given size. It can be rendered to a string. */

import {
  memo,
  type ReactElement,
  type ReactNode,
  type RefObject,
  useEffect,
  useMemo,
  useState,
} from 'react'
import type { PicturePart } from '../../../scenario/document/story/pictures.ts'
import { CauseMarks } from './cause-marks.tsx'
import { type Enlargement, viewBoxOf } from './enlargement.ts'
import { withoutSigns } from './footnote.ts'
import { keepLast } from './last-scene.ts'
import { sizeBeforeZoom } from './legible-height.ts'
import type { PictureRun, PictureStep } from './moment.ts'
import { Passages } from './passages.tsx'
import { heightOfPart, panelsOfPart } from './picture-part.ts'
import { PinnedOutcome } from './pinned-outcome.tsx'
import { AT_REST, type Panel, type PictureSize, scaleFor, sceneOf, type View } from './scene.ts'
import { Shapes } from './shapes.tsx'
import { useShownPanels } from './shown-panels.ts'
import { type Picked, type PictureSelection, Targets } from './targets.tsx'
import { useFollowingRow } from './use-following-row.ts'
import { useSliding } from './use-sliding.ts'

export interface PictureProps {
  /** One run, or two to compare. */
  readonly runs: readonly PictureRun[]
  readonly step?: PictureStep | undefined
  readonly selection?: PictureSelection | null | undefined
  /** The event of a figure that the user has chosen. */
  readonly event?: string | undefined
  readonly onPick?: ((picked: Picked) => void) | undefined
  /** What lies over the picture and acts on it. */
  readonly overlay?: (svg: RefObject<SVGSVGElement | null>, panels: readonly Panel[]) => ReactNode
  /** Magnifies text and lines. By default it follows the size. */
  readonly scale?: number | undefined
  /** No label has larger type than this (px). */
  readonly largestLabel?: number | undefined
  /** The only part that is drawn of a phone's picture. */
  readonly part?: PicturePart | undefined
}

const KeptShapes = memo(Shapes)

const stills = new WeakMap<Element, ReactElement>()

/** A picture on screen, laid out in the same way but without what can only be pressed. Undefined for any other drawing. */
export const stillOf = (svg: Element): ReactElement | undefined => stills.get(svg)

const pinnedOutcomes = (panels: readonly Panel[], scale: number): ReactNode =>
  panels
    .filter(({ sketch }) => sketch.outcomeHeight > 0)
    .map(({ comparedRun, sketch, x, y }) => {
      const top = panels.find((each) => each.comparedRun === comparedRun)?.y ?? 0
      return <PinnedOutcome key={comparedRun} ending={sketch} {...{ top, x, y, scale }} />
    })

export function LessonSvg({
  runs,
  step,
  selection,
  event,
  onPick,
  overlay,
  size,
  view,
  enlargement,
  describe,
  scrolls,
  part,
  largestLabel = Number.POSITIVE_INFINITY,
  scale = scaleFor(size),
}: PictureProps & {
  readonly size: PictureSize
  readonly view?: View
  readonly enlargement?: Enlargement | null | undefined
  /** It is taller than its box. */
  readonly scrolls?: boolean
  /** Gives a picture that leaves the page its alternative text. */
  readonly describe?: (panels: readonly Panel[]) => string
}): ReactElement {
  const [layOut] = useState(() => keepLast(sceneOf))
  const inner = sizeBeforeZoom(size, scale)
  const height = heightOfPart(runs, size, part)
  const frame = { width: inner.width, height: height / scale }
  const unknown = runs
    .flatMap(({ model, step: own = step }) =>
      (own?.figures ?? []).filter((name) => !model.figures.has(name)),
    )
    .find((name) => !/^(sequence|topology|plot:.*)$/.test(name))
  const whole = layOut(runs, step, inner, { ...(view ?? AT_REST), event })
  const panels = useMemo(() => panelsOfPart(whole, part), [whole, part])
  const ref = useSliding(runs, panels, JSON.stringify([size, view, part]))
  useShownPanels(ref, panels)
  useFollowingRow(ref, runs[0], panels)
  useEffect(() => {
    const layout = { runs, step, event, size, enlargement, scale, ...(view && { view }) }
    if (ref.current) stills.set(ref.current, <LessonSvg {...layout} />)
  })
  const draw = (panel: Panel, key: number): ReactElement => (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: an SVG group is not interactive
    <g
      key={key}
      role="graphics-object"
      aria-label={panel.name}
      data-stage={panel.sketch.isStage ? '' : undefined}
      transform={`translate(${panel.x} ${panel.y}) scale(${panel.scale})`}
    >
      <KeptShapes
        largestType={largestLabel / (scale * panel.scale)}
        sketch={
          onPick
            ? panel.sketch
            : {
                ...panel.sketch,
                shapes: [...withoutSigns(panel.sketch.shapes), ...panel.sketch.printed],
              }
        }
      />
      <Targets
        isReadOnly={runs[panel.comparedRun - 1]?.isReadOnly}
        panel={panel}
        selection={event ? { entity: event } : selection}
        onPick={onPick}
      />
      <Passages shapes={panel.sketch.shapes} largestType={largestLabel / (scale * panel.scale)} />
    </g>
  )
  return (
    <>
      <svg
        ref={ref}
        xmlns="http://www.w3.org/2000/svg"
        aria-label="Lesson picture"
        className="self-styled"
        width={size.width}
        height={height}
        viewBox={viewBoxOf(frame, enlargement)}
        data-highlights={JSON.stringify(runs.flatMap((run) => (run.step ?? step)?.highlight ?? []))}
        data-unknown-figure={unknown}
      >
        {describe ? <desc>{describe(panels)}</desc> : null}
        <rect {...frame} fill="var(--surface)" />
        {panels.map(draw)}
        <CauseMarks panels={panels} runs={runs} />
        {overlay?.(ref, panels)}
      </svg>
      {scrolls && !enlargement ? pinnedOutcomes(panels, scale) : null}
    </>
  )
}
