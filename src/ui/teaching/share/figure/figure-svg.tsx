/** A figure as an SVG that needs no style sheet. It has the light theme, because slides and paper are white. */

import type { ReactElement } from 'react'
import { withoutSigns } from '../../../drawing/picture/footnote.ts'
import type { Panel } from '../../../drawing/picture/scene.ts'
import { shapeElement } from '../../../drawing/picture/shapes.tsx'
import { FONT } from '../../../drawing/picture/text.ts'
import { plainWords } from '../../../drawing/picture/words/words.ts'
import { lightValue } from '../../../drawing/theme/light-values.ts'
import type { Figure } from './fitted-figure.ts'

const panelElement = ({ x, y, scale, sketch }: Panel, key: number): ReactElement => (
  <g key={key} transform={`translate(${x} ${y}) scale(${scale})`}>
    {[...withoutSigns(sketch.shapes), ...sketch.printed].map(({ id: _, ...shape }, i) =>
      shapeElement(shape, i, undefined, lightValue),
    )}
  </g>
)

export const figureSvg = (
  { title, width, height, panels }: Figure,
  className?: string,
): ReactElement => (
  <svg
    xmlns="http://www.w3.org/2000/svg"
    role="img"
    className={className}
    width={width}
    height={height}
    viewBox={`0 0 ${width} ${height}`}
    fontFamily={FONT}
    strokeLinejoin="round"
    textRendering="geometricPrecision"
  >
    <title>{title}</title>
    <desc>{plainWords(panels)}</desc>
    <rect width={width} height={height} fill={lightValue('surface')} />
    {panels.map(panelElement)}
  </svg>
)
