/** A click on a lane opens its menu. A drag asks for an operation on another lane, moves an entry, or delays an arrowhead. */

import type { ReactElement, RefObject } from 'react'
import { instantWords } from '../../../analysis/lesson/lane-events.ts'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { NS_PER_US } from '../../../base/time-units.ts'
import { handleBox, type Lane } from '../../drawing/picture/lanes.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { Panel } from '../../drawing/picture/scene.ts'
import { type Point, pathThrough } from '../../drawing/picture/sketch.ts'
import { textWidth } from '../../drawing/picture/text.ts'
import { instantOnScreen } from '../../store/action-menu.ts'
import { isByHandHere } from '../../store/changes/by-hand.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { Pointing } from './pointing.ts'
import { usePointer } from './use-pointer.ts'
import './act.css'

interface Props {
  readonly svg: RefObject<SVGSVGElement | null>
  readonly run: PictureRun
  /** With them, arrowheads can be dragged. */
  readonly panels?: readonly Panel[]
  readonly lanes: readonly Lane[]
}

/** A phone may draw the second of two runs alone, and no fault goes into that. */
export function LaneGestures(props: Props): ReactElement | null {
  const { trace } = props.run.model
  const isSecond = useApp((s) => trace === s.other?.trace && trace !== s.run?.trace)
  return isSecond ? null : <Gestures {...props} />
}

function Gestures({ svg, run, panels = [], lanes }: Props): ReactElement {
  const { model } = run
  const store = useAppStore()
  const menu = useApp((s) => s.menu)
  const byHand = useApp(isByHandHere)
  const pointing = new Pointing(store, run, panels, lanes)
  const { at, from = at, isDrag } = usePointer(svg, pointing, byHand) ?? {}
  const lane = from && pointing.laneAt(from)
  const xOfMenu = (each: Lane): number | undefined =>
    menu ? each.xOf(model.trace.prefix({ time: menu.time, ordinal: -1 }), menu.time) : undefined
  const own = lanes.filter(
    ({ machine, right }) =>
      menu?.isOnLane && machine === menu.subject?.entity && (menu.mark ?? 0) <= right,
  )
  const chosen = own.find((each) => !each.isPast || xOfMenu(each) !== undefined)
  const mark = chosen && (menu?.mark ?? xOfMenu(chosen))
  const preview = (from: Point, at: Point): ReactElement | null => {
    const { head, delay, moved, to, offers } = pointing.dragOf(from, at)
    const words = lane && instantWords(model, lane.machine, pointing.timeAt(lane, at[0]))
    if (head && delay)
      return draw([at[0], head.tip[1]], `${moment(delay.amount * NS_PER_US)} later`, head.tip)
    if (head && !isDrag) return draw(head.tip, 'Drag to delay →')
    if (!lane || menu) return null
    if (!isDrag || moved) return draw([at[0], lane.y], `${isDrag ? 'Move to here, ' : ''}${words}`)
    const text = offers[0]?.label ?? (to && `No operation of ${lane.machine} names ${to.machine}`)
    return byHand || offers[0] ? draw([at[0], to?.y ?? at[1]], text, [from[0], lane.y]) : null
  }
  const draw = ([x, y]: Point, text = '', start?: Point): ReactElement => {
    const half = textWidth(text, 15) / 2 + 8
    const { x: left = 0, width = x } = svg.current?.viewBox.baseVal ?? {}
    return (
      <g className="place-preview">
        {start ? <path d={pathThrough(start, [x, y])} /> : null}
        <circle cx={x} cy={y} r={7} />
        <text x={clamp(x, left + half, left + width - half)} y={y - 20}>
          {text}
        </text>
      </g>
    )
  }
  const handles = pointing.handles.flatMap(({ lane, x }) => handleBox(lane, x) ?? [])
  const addTo = (lane: Lane): void =>
    pointing.open(svg.current, lane, [lane.right - 10, lane.y], {
      time: instantOnScreen(store.getState()),
    })
  return (
    <g className="lane-gestures" data-drags={byHand} data-points={!!at}>
      {handles.map(({ x, y, width, height }, i) => (
        <path
          // biome-ignore lint/suspicious/noArrayIndexKey: entries can be equal, and hold no state
          key={i}
          className="entry-handle"
          // It is a diamond, because a triangle would look like the head of an arrow that ends nearby.
          d={`M${x + width / 2} ${y}l${width / 2} ${height / 2}L${x + width / 2} ${y + height}L${x} ${y + height / 2}z`}
        />
      ))}
      {(byHand ? lanes.filter(({ isPast }) => !isPast) : []).map((each) => (
        <AddButton key={each.y} lane={each} onPress={() => addTo(each)} />
      ))}
      {chosen && mark ? draw([mark, chosen.y]) : null}
      {from && at ? preview(from, at) : null}
    </g>
  )
}

function AddButton({ lane, onPress }: { lane: Lane; onPress(): void }): ReactElement {
  const nameOf = machineNamer(useApp((s) => lessonModelOf(s.run)))
  return (
    <g
      role="button"
      tabIndex={0}
      aria-label={`Act on ${nameOf(lane.machine)}`}
      className="lane-add"
      transform={`translate(${lane.right - 10} ${lane.y})`}
      onClick={onPress}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return
        event.preventDefault()
        onPress()
      }}
    >
      <rect x={-16} y={-14} width={27} height={28} />
      <circle r={8} />
      <path d="M-4 0h8M0 -4v8" />
    </g>
  )
}
