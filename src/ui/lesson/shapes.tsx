/** A sketch as SVG. All styling is in attributes, so an export needs only the theme's colour tokens. */

import type { ReactElement } from 'react'
import { isolated } from '../../trace/text-direction.ts'
import type { Shape, Sketch } from './sketch.ts'
import { FONT, MONO } from './text.ts'

const colour = (token: string | undefined): string => (token ? `var(--${token})` : 'none')

function element(shape: Shape, key: number): ReactElement {
  if (shape.type === 'text') {
    const { at, text, full, size, bold, anchor, ink = 'ink' } = shape
    return (
      <text
        key={key}
        x={at[0]}
        y={at[1] + 0.35 * size}
        fontSize={size}
        fontFamily={shape.mono ? MONO : undefined}
        fontWeight={bold ? 700 : 400}
        textAnchor={anchor}
        fill={colour(ink)}
        data-truncated={text === full ? undefined : full}
      >
        {isolated(text)}
      </text>
    )
  }
  const paint = {
    fill: colour(shape.fill),
    stroke: colour(shape.stroke),
    strokeWidth: shape.weight ?? 1.5,
    strokeDasharray: shape.dashed ? '5 3' : undefined,
    opacity: shape.opacity,
  }
  return shape.type === 'rect' ? (
    <rect key={key} {...shape.box} rx={shape.radius} {...paint} />
  ) : (
    <path key={key} d={shape.d} {...paint} />
  )
}

export function Shapes({ sketch }: { readonly sketch: Sketch }): ReactElement {
  const marker = ({ box, matches }: Sketch['highlights'][number], key: number): ReactElement => (
    <rect key={key} {...box} fill="none" data-highlight={JSON.stringify(matches)} />
  )
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: an SVG group is not focusable
    <g
      aria-hidden="true"
      fontFamily={FONT}
      strokeLinejoin="round"
      textRendering="geometricPrecision"
    >
      {sketch.shapes.map(element)}
      {sketch.highlights.map(marker)}
    </g>
  )
}
