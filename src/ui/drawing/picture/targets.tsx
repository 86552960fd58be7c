/** The machines and messages of a panel as buttons: one tab stop, with arrow keys inside it. */

import {
  type KeyboardEvent,
  lazy,
  type MouseEvent,
  type ReactElement,
  Suspense,
  type SVGProps,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { type Anchor, anchorIn } from '../controls/anchor.ts'
import { PRINTED_SIZE } from './footnote.ts'
import { pointIn } from './pointer.ts'
import type { Panel } from './scene.ts'
import {
  type Box,
  boxAround,
  centreOf,
  cornersOf,
  distanceToLine,
  growBox,
  overlap,
  type Point,
  type Target,
} from './sketch.ts'
import { FONT } from './text.ts'

export interface PictureSelection {
  readonly entity: string
  readonly record?: number | undefined
  readonly comparedRun?: 1 | 2 | undefined
}

export interface Picked
  extends Pick<Target, 'type' | 'entity' | 'record' | 'label' | 'bar' | 'pan' | 'level'> {
  readonly comparedRun: 1 | 2
  readonly anchor: Anchor
  /** It was picked with the secondary button or the menu key. */
  readonly wantsMenu?: boolean
  /** The “Why?” of a rule was clicked. */
  readonly asksWhy?: boolean
  /** Of a message's arrows, the one that was clicked: the record at which it ends. */
  readonly arrival?: number | undefined
  /** The lane under it has opened its menu. A figure's events are chosen all the same. */
  readonly isOnLane?: boolean
}

interface Props {
  readonly panel: Panel
  /** The panel offers Details and its marks’ lists, but nothing that changes the run or the view. */
  readonly isReadOnly?: boolean | undefined
  readonly selection: PictureSelection | null | undefined
  readonly onPick: ((picked: Picked) => void) | undefined
}

const SMALLEST_TARGET = 27
/** A menu stays this far from the point at which a line was clicked. */
const REACH = 12

/** The information sign is a finger wide, however small its panel is drawn. */
const SIGN_TARGET = 44

function areaOf({ type, box, entity }: Target, scale: number, isOnPhone: boolean): Box {
  if (isOnPhone && type === 'more' && entity.startsWith('/'))
    return boxAround(centreOf(box), SIGN_TARGET / scale, SIGN_TARGET / scale)
  if (type === 'rule') return box
  if (type === 'part') return growBox(box, 1.5)
  if (type === 'chip' || type === 'heading')
    return boxAround(centreOf(box), box.width + 4, box.height + 4)
  const height = type === 'machine' || type === 'partition' ? box.height + 6 : SMALLEST_TARGET
  return boxAround(centreOf(box), box.width + 6, height)
}

/** The button of a thin bar or its name reaches over the next bars. A click on one of those means that bar. */
export function targetMeant(targets: readonly Target[], clicked: Target, at: Point): Target {
  const isHit = ({ box }: Target): boolean => overlap(box, boxAround(at, 2, 2))
  if (clicked.type !== 'event' || clicked.path || isHit(clicked)) return clicked
  return targets.findLast((each) => each.bar && isHit(each)) ?? clicked
}

function isSelected({ type, entity, record }: Target, { panel, selection }: Props): boolean {
  if (!selection || (selection.comparedRun ?? 1) !== panel.comparedRun) return false
  if (['more', 'partition', 'fold', 'scroll', 'rule', 'part'].includes(type)) return false
  if (type === 'chip')
    return selection.entity === entity || selection.entity.startsWith(`${entity}/block`)
  if (type === 'event') return selection.record === record
  if (type === 'message') return `${selection.entity}/`.startsWith(`${entity}/`)
  return !selection.entity.includes('/') && selection.entity.split('.')[0] === entity
}

/** A click on the label of several arrows means them all. */
function arrivalAt(
  { sketch }: Panel,
  { path = '' }: Target,
  event?: MouseEvent,
): number | undefined {
  const lines = cornersOf(path)
  const clicked = event?.target instanceof SVGPathElement ? event.target : undefined
  if (lines.length !== 1 && !clicked) return undefined
  const point: Point = event && clicked ? pointIn(clicked, event) : [0, 0]
  const distance = ([from = [0, 0], to = [0, 0]]: Point[]): number =>
    distanceToLine([from, to], point)
  const [nearest = []] = lines.sort((a, b) => distance(a) - distance(b))
  return [...sketch.tips].find(([, tip]) =>
    nearest.slice(1).some(([px = 0, py = 0]) => Math.hypot(px - tip[0], py - tip[1]) < 1),
  )?.[0]
}

function pickedOf(panel: Panel, target: Target, element: SVGElement, event?: MouseEvent): Picked {
  const { box: _box, path: _path, description: _description, list, why, ...identity } = target
  const isClick = event?.type === 'click' && element instanceof SVGGElement
  return {
    ...identity,
    comparedRun: panel.comparedRun,
    anchor: anchorIn(
      element.lastElementChild ?? element,
      event?.clientX && !list && !['machine', 'chip', 'heading', 'rule'].includes(target.type)
        ? new DOMRect(event.clientX - REACH, event.clientY - REACH, 2 * REACH, 2 * REACH)
        : undefined,
    ),
    wantsMenu: event?.type === 'contextmenu',
    asksWhy: !!why && isClick && overlap(why, boxAround(pointIn(element, event), 2, 2)),
    arrival: target.arrival ?? arrivalAt(panel, target, event),
    isOnLane: !!event?.defaultPrevented && panel.sketch.laneEvents.length === 0,
  }
}

function onKey(event: KeyboardEvent<SVGGElement>, pick: (element: SVGElement) => void): void {
  const { key, currentTarget } = event
  if (key === 'Enter' || key === ' ') pick(currentTarget)
  else if (key.startsWith('Arrow') && !event.shiftKey) {
    const next =
      key === 'ArrowRight' || key === 'ArrowDown'
        ? currentTarget.nextElementSibling
        : currentTarget.previousElementSibling
    if (next instanceof SVGElement) next.focus()
  } else return
  event.preventDefault()
  event.stopPropagation()
}

const asButton = (
  selected: boolean,
  pick: (element: SVGElement, event?: MouseEvent) => void,
): SVGProps<SVGGElement> => ({
  role: 'button',
  'aria-current': selected,
  onClick: (event) => pick(event.currentTarget, event),
  onContextMenu: (event) => {
    pick(event.currentTarget, event)
    event.preventDefault()
  },
  // After a click the arrow keys must still step through the run.
  onMouseDown: (event) => event.preventDefault(),
  onKeyDown: (event) => onKey(event, pick),
})

const HiddenList = lazy(async () => ({ default: (await import('./hidden-list.tsx')).HiddenList }))

const WITH_DETAILS: readonly Target['type'][] = ['machine', 'chip', 'message', 'event']

type KeptButtons = WeakMap<Target, { index: number; element: ReactElement }>

/** A model keeps its targets. If they kept their buttons for ever, its handlers would keep the run before it alive, and so on. */
function useKeptButtons({ onPick, selection }: Props): KeptButtons {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the buttons are made with these
  return useMemo(() => new WeakMap(), [onPick, selection])
}

export function Targets(props: Props): ReactElement {
  const { panel, onPick, isReadOnly } = props
  const targets = panel.sketch.targets.filter(({ type, list, printed }) =>
    isReadOnly
      ? list || (onPick && WITH_DETAILS.includes(type))
      : onPick || (list ? printed : type !== 'part'),
  )
  const [opened, setOpened] = useState<{ entity: string; anchor: Anchor }>()
  const known = useKeptButtons(props)
  // A kept button outlives the list of targets with which it was made.
  const latest = useRef(targets)
  useLayoutEffect(() => {
    latest.current = targets
  })
  const listed = targets.find(({ type, entity }) => type === 'more' && entity === opened?.entity)
  if (opened && !listed) setOpened(undefined)
  const close = (): void => setOpened(undefined)
  const button = (target: Target, i: number): ReactElement => {
    const { path, list, entity } = target
    // A still picture cannot open a list.
    const description = list && !onPick ? target.printed : target.description
    const area = areaOf(target, panel.scale, !!onPick && !!panel.isNarrow)
    const pick = (element: SVGElement, event?: MouseEvent): void => {
      const meant =
        event?.clientX && element instanceof SVGGElement
          ? targetMeant(latest.current, target, pointIn(element, event))
          : target
      const picked = pickedOf(panel, meant, element, event)
      if (list) setOpened({ entity, anchor: picked.anchor })
      else onPick?.(picked)
    }
    const selected = isSelected(target, props)
    const behaviour = onPick && {
      tabIndex: i === 0 ? 0 : -1,
      'aria-pressed': target.isPressed,
      ...asButton(selected, pick),
    }
    return (
      // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: an SVG group is not interactive
      <g
        key={i}
        role="graphics-symbol"
        aria-label={description}
        className="lesson-target"
        data-type={target.type}
        data-machine={target.type === 'machine' && panel.sketch.isStage ? entity : undefined}
        {...behaviour}
      >
        <title>{description}</title>
        {target.printed && !onPick ? (
          <text
            x={area.x + area.width}
            y={centreOf(area)[1]}
            dy="0.35em"
            fontSize={PRINTED_SIZE}
            fontFamily={FONT}
            fill="var(--ink-3)"
          >
            {target.printed}
          </text>
        ) : null}
        {target.type === 'heading' && onPick ? (
          <path
            d={`M${area.x + area.width - 12} ${centreOf(area)[1] - 2}h10l-5 6Z`}
            fill="var(--ink-2)"
          />
        ) : null}
        {path && <path d={path} fill="none" strokeWidth={10} pointerEvents="stroke" />}
        <rect
          {...area}
          rx={8}
          fill="none"
          pointerEvents="all"
          stroke={selected ? 'var(--request)' : 'none'}
          strokeWidth={2.5}
        />
      </g>
    )
  }
  // React skips an element that it has seen. An arrow's button needs the latest panel to find its receiver.
  const keptButton = (target: Target, i: number): ReactElement => {
    const last = known.get(target)
    if (last?.index === i && !target.path) return last.element
    const element = button(target, i)
    known.set(target, { index: i, element })
    return element
  }
  return (
    <g>
      {targets.map(keptButton)}
      {opened && listed && (
        <Suspense>
          <HiddenList
            target={listed}
            anchor={opened.anchor}
            onClose={close}
            onChoose={(entity, label) => {
              close()
              const { comparedRun } = panel
              onPick?.({ type: 'chip', entity, label, comparedRun, anchor: opened.anchor })
            }}
          />
        </Suspense>
      )}
    </g>
  )
}
