/** A sketch as SVG. All styling is in attributes, so an export needs only the theme's colour tokens. */

import { dequal } from 'dequal'
import { type ReactElement, useState } from 'react'
import { isolateDirection } from '../../../base/text-direction.ts'
import type { Shape, Sketch } from './sketch.ts'
import { FONT, MONO } from './text.ts'
import { hasSign, partsOf, SIGN_PATHS, type TextPart } from './text-signs.ts'

const themed = (token: string): string => `var(--${token})`

function textElement(
  shape: Extract<Shape, { type: 'text' }>,
  key: number | string,
  event: number | undefined,
  colour: string,
): ReactElement {
  const { id, at, text, full, size, bold, anchor } = shape
  const [x, y] = [at[0], at[1] + 0.35 * size]
  const className = id === undefined ? undefined : 'moving'
  const moved = { className, transform: `translate(${x} ${y})` }
  const data = { 'data-event': event, 'data-truncated': text === full ? undefined : full }
  const font = {
    fontSize: size,
    fontFamily: shape.mono ? MONO : undefined,
    fontWeight: bold ? 700 : 400,
  }
  // The x and y of a text cannot have a CSS transition; its transform can.
  if (!hasSign(text))
    return (
      <text
        key={key}
        {...(className ? moved : { x, y })}
        {...font}
        textAnchor={anchor}
        fill={colour}
        {...data}
      >
        {isolateDirection(text)}
      </text>
    )
  const partElement = ({ text: part, left, width }: TextPart, i: number): ReactElement =>
    hasSign(part) ? (
      <path
        key={i}
        d={SIGN_PATHS[part]}
        transform={`translate(${left} 0) scale(${width / 100})`}
        fill="none"
        stroke={colour}
        strokeWidth={bold ? 13 : 9}
      >
        <desc>{part}</desc>
      </path>
    ) : (
      <text key={i} x={left} {...font} fill={colour}>
        {isolateDirection(part)}
      </text>
    )
  return (
    <g key={key} {...moved} {...data}>
      {partsOf(shape).map(partElement)}
    </g>
  )
}

export function shapeElement(
  shape: Shape,
  key: number | string,
  event?: number,
  colourOf = themed,
): ReactElement {
  const colour = (token: string | undefined): string => (token ? colourOf(token) : 'none')
  const className = shape.id === undefined ? undefined : 'moving'
  if (shape.type === 'text') return textElement(shape, key, event, colour(shape.ink ?? 'ink'))
  const paint = {
    className,
    'data-event': event,
    fill: colour(shape.fill),
    stroke: colour(shape.stroke),
    strokeWidth: shape.weight ?? 1.5,
    strokeDasharray: shape.dashed ? '5 3' : undefined,
    opacity: shape.opacity,
  }
  return shape.type === 'rect' ? (
    <rect key={key} {...shape.box} rx={shape.radius} {...paint} />
  ) : (
    <path
      key={key}
      d={shape.d}
      transform={shape.origin && `translate(${shape.origin.join(' ')})`}
      {...paint}
    />
  )
}

/** A smaller label keeps its place, and so fits wherever the larger one did. */
const withTypeUpTo = (shape: Shape, size: number): Shape =>
  shape.type === 'text' && shape.size > size ? { ...shape, size } : shape

type Known = Map<number | string, readonly [Shape, ReactElement]>

/** Shapes with one id are told apart by their type and order. */
function elements(
  shapes: readonly Shape[],
  known: Known,
  largestType: number,
  events?: Sketch['events'],
): (ReactElement | null)[] {
  if (known.size > 4 * shapes.length) known.clear()
  // React skips an element that it has seen, and most shapes stay as they are from frame to frame.
  const kept = (given: Shape, key: number | string): ReactElement => {
    const shape = withTypeUpTo(given, largestType)
    const last = known.get(key)
    if (last && dequal(last[0], shape)) return last[1]
    const made = shapeElement(shape, key, events?.get(given)?.record)
    known.set(key, [shape, made])
    return made
  }
  const counts = new Map<string, number>()
  // Shapes without an id are counted apart, so that they keep their elements when a layer grows.
  let plain = 0
  return shapes.map((shape) => {
    if ('passage' in shape) return null
    const id = shape.id ?? shape.layer ?? events?.get(shape)?.record
    if (id === undefined) return kept(shape, plain++)
    const name = `${id} ${shape.type}`
    counts.set(name, (counts.get(name) ?? 0) + 1)
    return kept(shape, `${name} ${counts.get(name)}`)
  })
}

export function Shapes({
  sketch,
  largestType = Number.POSITIVE_INFINITY,
}: {
  readonly sketch: Pick<Sketch, 'width' | 'shapes' | 'highlights'> & Partial<Pick<Sketch, 'events'>>
  /** In the sketch's own units. */
  readonly largestType?: number | undefined
}): ReactElement {
  const [known] = useState<Known>(() => new Map())
  const marker = ({ box, matches }: Sketch['highlights'][number], key: number): ReactElement => (
    <rect key={key} {...box} fill="none" data-highlight={JSON.stringify(matches)} />
  )
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: an SVG group is not focusable
    <g
      // Shapes do not travel between two scales.
      key={sketch.width}
      aria-hidden="true"
      fontFamily={FONT}
      strokeLinejoin="round"
      textRendering="geometricPrecision"
    >
      {elements(sketch.shapes, known, largestType, sketch.events)}
      {sketch.highlights.map(marker)}
    </g>
  )
}
