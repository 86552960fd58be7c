/**
 * A sketch's sentences as SVG. The lines of each passage share one element, so that the browser copies and finds them across a wrap.
 * They lie above the targets, where the pointer can select them.
 */
import { type MouseEvent as Click, memo, type ReactElement } from 'react'
import { groupBy } from '../../../base/group-by.ts'
import { distanceTo, type Shape, type Span } from './sketch.ts'
import { FONT } from './text.ts'

type Line = Extract<Shape, { type: 'text' }>

const spanElement = ({ text, ink, bold, isStruck, isItalic }: Span, key: number): ReactElement => (
  <tspan
    key={key}
    fill={`var(--${ink})`}
    fontWeight={bold ? 700 : 400}
    fontStyle={isItalic ? 'italic' : undefined}
    textDecoration={isStruck ? 'line-through' : undefined}
  >
    {text}
  </tspan>
)

const lineElement = ({ at: [x, y], size, spans, text, full }: Line, key: number): ReactElement => (
  <tspan
    key={key}
    x={x}
    y={y + 0.35 * size}
    unicodeBidi="isolate"
    data-truncated={text === full ? undefined : full}
  >
    {spans?.map(spanElement)}
  </tspan>
)

const Passage = memo(
  ({ lines, size }: { readonly lines: readonly Line[]; readonly size: number }) => (
    <text
      data-passage={lines[0]?.passage?.id}
      fontSize={size}
      direction={lines[0]?.passage?.direction}
    >
      {lines.map(lineElement)}
    </text>
  ),
  // The lines of a passage are made together.
  (before, now) => before.lines[0] === now.lines[0] && before.size === now.size,
)

/** A click that selects no words belongs to the target beneath them. */
function passOn({ currentTarget: { ownerDocument }, nativeEvent, clientX, clientY }: Click): void {
  if (ownerDocument.getSelection()?.type === 'Range') return
  ownerDocument
    .elementsFromPoint(clientX, clientY)
    .find((element) => element.matches('.lesson-target > rect'))
    ?.dispatchEvent(new MouseEvent('click', nativeEvent))
}

/** Beside the words of an SVG, a browser would extend the selection to the start of the picture. */
function selectToNearestLine(group: Element, { target, clientX: x, clientY: y }: MouseEvent): void {
  const selection = group.ownerDocument.getSelection()
  if (group.contains(target as Node) || !selection || !group.contains(selection.anchorNode)) return
  const nearest = (parent: Element): Element => {
    // Within a passage, only the height counts.
    const distance = (each: Element): number => {
      const box = each.getBoundingClientRect()
      return distanceTo(box, [parent === group ? x : box.x, y])
    }
    return [...parent.children].reduce((best, each) =>
      distance(each) <= distance(best) ? each : best,
    )
  }
  const line = nearest(nearest(group))
  const { left, right, top, bottom } = line.getBoundingClientRect()
  const isPast = line.closest('[direction="rtl"]') ? x < right : x > left
  selection.extend(line, y > bottom || (y > top && isPast) ? line.childNodes.length : 0)
}

function followDrag({ currentTarget: group, button }: Click): void {
  if (button !== 0) return
  const dragging = new AbortController()
  const listen = (
    type: 'mousemove' | 'mouseup' | 'dragstart',
    listener: (event: MouseEvent) => void,
  ): void =>
    group.ownerDocument.addEventListener(type, listener, { signal: dragging.signal, capture: true })
  // The browser moves the selection after the event, so this waits until just before the paint.
  listen('mousemove', (event) => requestAnimationFrame(() => selectToNearestLine(group, event)))
  listen('mouseup', (event) => {
    selectToNearestLine(group, event)
    dragging.abort()
  })
  listen('dragstart', () => dragging.abort())
}

export function Passages({
  shapes,
  largestType,
}: {
  readonly shapes: readonly Shape[]
  readonly largestType: number
}): ReactElement | null {
  const all = shapes.filter((shape): shape is Line => 'passage' in shape)
  if (all.length === 0) return null
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: an SVG group is not focusable
    <g
      aria-hidden="true"
      className="passages"
      fontFamily={FONT}
      textRendering="geometricPrecision"
      onClick={passOn}
      onMouseDown={followDrag}
    >
      {[...groupBy(all, ({ passage }) => passage?.id)].map(([id, lines]) => (
        <Passage key={id} lines={lines} size={Math.min(largestType, lines[0]?.size ?? 0)} />
      ))}
    </g>
  )
}
