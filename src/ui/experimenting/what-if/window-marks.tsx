/** Draws the windows. Each result has its own colour, and its own shape around the number. An export needs no style sheet for them. */

import type { ReactElement } from 'react'
import { moment } from '../../../analysis/wording/numbers.ts'
import type { EndResult } from '../../../explanation/ending.ts'
import {
  isOfOneInstant,
  type MapLine,
  sentenceOf,
  withLineNumber,
} from '../../../many-runs/what-if/results/window-list.ts'
import type { MapWindow } from '../../../many-runs/what-if/results/windows.ts'
import { centreOf, growBox, type Point } from '../../drawing/picture/sketch.ts'
import { FONT, textWidth } from '../../drawing/picture/text.ts'
import { NUMBER_ROOM } from './banded-grid.ts'
import type { PlacedWindow } from './window-places.ts'

const TYPE_SIZE = 16
/** The radius of the mark of an instant that was tried. */
const DOT = 4.5

const CIRCLE = 'M-10.5 0a10.5 10.5 0 1 0 21 0a10.5 10.5 0 1 0 -21 0'

/** The circle of an unknown result is hollow. */
const OUTLINES: Readonly<Record<EndResult, string>> = {
  ok: CIRCLE,
  unknown: CIRCLE,
  failed: 'M-9.5 -9.5h19v19h-19z',
  blocked: 'M-10.5 -10h21v13l-10.5 8l-10.5 -8z',
  wrong: 'M-13 0l6 -10h14l6 10l-6 10h-14z',
}

interface Colours {
  readonly fill: string
  readonly edge: string
  readonly ink: string
}

const COLOURS: Readonly<Record<EndResult, Colours>> = {
  ok: { fill: 'var(--reply-ink)', edge: 'none', ink: 'var(--surface)' },
  unknown: { fill: 'var(--surface)', edge: 'var(--edge)', ink: 'var(--ink-2)' },
  failed: { fill: 'var(--line)', edge: 'var(--edge)', ink: 'var(--ink)' },
  blocked: { fill: 'var(--blocked)', edge: 'var(--timer-ink)', ink: 'var(--on-blocked)' },
  wrong: { fill: 'var(--loss-ink)', edge: 'none', ink: 'var(--surface)' },
}
const EDGE_WIDTH = 1.25

interface BadgeProps {
  readonly line: MapLine
  readonly at: Point
  /** On a band of its own colour, only an outline shows its shape. */
  readonly isOnBand?: boolean
}

function Badge({ line, at, isOnBand }: BadgeProps): ReactElement {
  const { fill, edge, ink } = COLOURS[line.result]
  return (
    <g className="map-badge" transform={`translate(${at.join(' ')})`}>
      <path
        d={OUTLINES[line.result]}
        fill={fill}
        stroke={isOnBand ? ink : edge}
        strokeWidth={EDGE_WIDTH}
      />
      <text
        dy="0.35em"
        textAnchor="middle"
        fill={ink}
        fontWeight={700}
        letterSpacing={line.number > 9 ? -1 : undefined}
      >
        {line.isProvisional ? '' : line.number}
      </text>
    </g>
  )
}

/** Names the instant that a window's words describe, or is empty if they hold for all of it. */
export const triedAt = (window: MapWindow): string =>
  isOfOneInstant(window) ? `The fault was tried at ${moment(window.point.fault.time)}.` : ''

export function LineNumber({ line }: { readonly line: MapLine }): ReactElement {
  return (
    <svg
      className="map-number self-styled"
      viewBox="-13 -12 26 24"
      fontFamily={FONT}
      fontSize={TYPE_SIZE}
      aria-hidden="true"
    >
      <Badge line={line} at={[0, 0]} />
    </svg>
  )
}

/** A window between two events that are drawn at one place is still visible as a line. */
const THINNEST = 2

const isApart = ({ box, number }: PlacedWindow): boolean => number.y !== box.y

/** A band is solid and has square corners, so that nobody takes it for the pale, rounded bar of a state. */
function Band(placed: PlacedWindow): ReactElement {
  const { line, box, number } = placed
  const { fill, edge, ink } = COLOURS[line.result]
  const [middle, y] = centreOf(box)
  const hasLabel = NUMBER_ROOM + textWidth(line.label, TYPE_SIZE) + 4 <= box.width
  const width = Math.max(THINNEST, box.width - 1.5)
  const leader = `M${middle} ${y}v${Math.sign(number.y - box.y) * 15}L${centreOf(number).join(' ')}`
  return (
    <>
      {isApart(placed) ? (
        <path className="map-leader" d={leader} fill="none" stroke="var(--ink)" strokeWidth={1.5} />
      ) : null}
      <rect
        className="map-band"
        {...box}
        x={middle - width / 2}
        width={width}
        fill={fill}
        stroke={edge}
        strokeWidth={EDGE_WIDTH}
      />
      <Badge line={line} at={centreOf(number)} isOnBand={!isApart(placed)} />
      {hasLabel ? (
        <text
          className="map-label"
          x={box.x + NUMBER_ROOM}
          y={y}
          dy="0.35em"
          fill={ink}
          fontWeight={700}
        >
          {line.label}
        </text>
      ) : null}
    </>
  )
}

interface Props {
  readonly windows: readonly PlacedWindow[]
  readonly chosen?: MapWindow | undefined
  readonly onChoose?: (window: MapWindow) => void
}

/** The panel lists the same windows for the keyboard and for screen readers. */
export function WindowMarks({ windows, chosen, onChoose }: Props): ReactElement {
  const chosenLine = windows.find(({ line }) => chosen && line.windows.includes(chosen))?.line
  const mark = (placed: PlacedWindow): ReactElement => {
    const { line, window, box } = placed
    return (
      // biome-ignore lint/a11y/noStaticElementInteractions: see above
      <g
        key={`${window.point.fault.target} ${window.fromNs}`}
        className="map-window"
        data-result={line.result}
        data-apart={isApart(placed)}
        data-number={line.number}
        data-target={window.point.fault.target}
        onClick={() => onChoose?.(window)}
      >
        <title>
          {`${withLineNumber(line, window.outcome.case ? window.outcome.title : sentenceOf(window.outcome))} (${line.word}) ${triedAt(window)}`.trim()}
        </title>
        {window.point.message ? <Badge line={line} at={centreOf(box)} /> : <Band {...placed} />}
      </g>
    )
  }
  const outline = ({ window, box }: PlacedWindow): ReactElement => (
    <rect
      key={`${window.point.fault.target} ${window.fromNs}`}
      className="map-outline"
      data-chosen={window === chosen}
      {...growBox(box, 3)}
      rx={3}
      fill="none"
      stroke="var(--ink)"
      strokeWidth={window === chosen ? 2.5 : 1}
      pointerEvents="none"
    />
  )
  const dots = windows.flatMap(({ box, triedXs }) => triedXs.map((x) => [x, box.y - DOT + 1]))
  return (
    <g fontFamily={FONT} fontSize={TYPE_SIZE}>
      {/* A narrow band comes last, so that its neighbours do not cover it. */}
      {windows.toSorted((a, b) => Number(isApart(a)) - Number(isApart(b))).map(mark)}
      {windows.filter(({ line }) => line === chosenLine).map(outline)}
      {dots.map(([x, y], i) => (
        <circle
          // biome-ignore lint/suspicious/noArrayIndexKey: two dots may lie at one place
          key={i}
          className="map-tried"
          cx={x}
          cy={y}
          r={DOT}
          fill="var(--ink)"
          stroke="var(--surface)"
          pointerEvents="none"
        />
      ))}
    </g>
  )
}
