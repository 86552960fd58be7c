/** The Lesson view's symbols, drawn by the code that draws them in the picture. */
import type { ReactElement } from 'react'
import type { Fate } from '../../../analysis/lesson/cable.ts'
import type { Tone } from '../../../analysis/lesson/figure.ts'
import { drawFailure } from './failures.ts'
import { drawBreak } from './machines/network.ts'
import { drawBracket, drawCount } from './sequence/items.ts'
import { shadeWait } from './sequence/waits.ts'
import { Shapes } from './shapes.tsx'
import { centreOf, Sketch } from './sketch.ts'
import { drawBolt } from './stage/bodies.ts'
import { drawLink } from './stage/lines.ts'
import { TONES } from './tones.ts'
import './legend.css'

type Draw = (sketch: Sketch) => void

const BOX = { x: 2, y: 3, width: 84, height: 22 }
const arrow =
  (tone: Tone, style = {}): Draw =>
  (sketch) =>
    sketch.arrow([4, 14], [80, 14], tone, style)
const chip =
  (text: string, tone: Tone): Draw =>
  (sketch) =>
    sketch.chip(BOX, text, tone)
const failure =
  (fate: Fate): Draw =>
  (sketch) => {
    sketch.line([24, 2], [44, 18], { stroke: 'request', weight: 2 })
    drawFailure(sketch, [44, 18], fate)
  }

export const ENTRIES: Readonly<Record<string, Draw>> = {
  'Request or other message': arrow('request'),
  'Reply or acknowledgement': arrow('reply'),
  Multicast: (sketch) => {
    for (const y of [6, 22]) sketch.arrow([4, 14], [80, y], 'group')
  },
  'Fixed link, which is not a message': (sketch) =>
    drawLink(sketch, [
      [4, 14],
      [80, 14],
    ]),
  Retransmission: arrow('request', { dashed: true }),
  'Lost message': failure('lost'),
  'Message refused by its receiver': failure('refused'),
  'Message cut off by a partition': failure('cut off'),
  'Message waiting to be taken': (sketch) => {
    sketch.line([12, 6], [72, 6], { stroke: 'request', dashed: true })
    sketch.rect({ x: 8, y: 2.5, width: 7, height: 7 }, { stroke: 'request', fill: 'surface' })
    sketch.arrow([72, 6], [72, 26], 'request')
  },
  'Several messages with one label': (sketch) =>
    sketch.label({ ...BOX, height: 19 }, 'DATA × 8', 'request'),
  'One round of a cycle that repeats': (sketch) => {
    drawBracket(sketch, { ...BOX, width: 48 })
    drawCount(sketch, { ...BOX, width: 48 }, 8, 14)
  },
  'What this step is about': (sketch) => sketch.chip(BOX, 'COMMIT', 'plain', ['COMMIT']),
  'Busy or decided': chip('running', 'strong'),
  'Waiting or tentative': chip('waiting', 'pending'),
  'A state that holds up work': (sketch) => {
    const { ink, ...paint } = TONES.timer
    sketch.rect(BOX, paint, BOX.height / 2)
    sketch.text(centreOf(BOX), 'in doubt', { bold: true, anchor: 'middle', ink })
  },
  'A timer expires': chip('timeout', 'timer'),
  'The machine is down': chip('crashed', 'loss'),
  'The machine has crashed': (sketch) => drawBolt(sketch, [44, 14]),
  'Partition that breaks the cable': (sketch) => {
    const cable = { x: 4, y: 9, width: 80, height: 10 }
    sketch.rect(cable, { fill: 'sunken', stroke: 'wire' }, 5)
    drawBreak(sketch, cable, 44, '')
  },
  'Partition between lanes or machines': (sketch) =>
    sketch.line([4, 14], [84, 14], { stroke: 'loss', weight: 3, dashed: true }),
  'Member of group 1': chip('① make', 'group'),
  'Hidden state; select to open': chip('+2', 'muted'),
  'Group or pool': (sketch) => sketch.rect(BOX, { fill: 'paper', stroke: 'group' }, 8),
  'Lane shared by several machines': (sketch) =>
    sketch.path('M4 12h80M4 16h80', { stroke: 'edge' }),
  'Time that passes between two drawn events': (sketch) => {
    shadeWait(sketch, { x: 18, y: 1, width: 52, height: 26 })
    sketch.text([44, 14], '50 ms', { ink: 'ink-2', anchor: 'middle' })
  },
  'Events left out': (sketch) =>
    sketch.path('M4 14h80M39 21l5 -14m0 14l5 -14', { stroke: 'ink-3' }),
}

export function Legend(): ReactElement {
  return (
    <ul className="lesson-legend">
      {Object.entries(ENTRIES).map(([meaning, draw]) => {
        const sketch = new Sketch(88, 28)
        draw(sketch)
        return (
          <li key={meaning}>
            <svg
              width={sketch.width}
              height={sketch.height}
              aria-hidden="true"
              className="self-styled"
            >
              <Shapes sketch={sketch} />
            </svg>
            {meaning}
          </li>
        )
      })}
    </ul>
  )
}
