/** A picture in words. They are made from what its panels have drawn, and so tell nothing that the picture withholds. */
import type { Drawn } from '../drawn.ts'
import { SIGN_LAYER } from '../footnote.ts'
import type { Panel } from '../scene.ts'
import type { Sketch } from '../sketch.ts'
import {
  type Block,
  list,
  named,
  plainText,
  type Section,
  sentence,
  tokensOf,
  withDetails,
} from './blocks.ts'
import * as charts from './charts.ts'
import { columnsWords, diagramWords, flightsWords, timelineWords } from './events.ts'
import { highlightedWords } from './highlighted.ts'
import { machinesWords } from './machines.ts'
import { spaceTimeWords } from './signals.ts'
import * as structures from './structures.ts'

/** A number on an axis. The events have their own times and values. */
export const TICK = /^[+−-]?[\d.,\s]+(ns|µs|ms|s|min)?$/
const WITH_AXIS: readonly Drawn['type'][] = ['plot', 'gantt', 'space-time', 'timeline']

type Words<T> = (drawn: Drawn & { type: T }, sketch: Sketch) => Block[]
/** Another kind's words include these. */
const included = (): Block[] => []

const KINDS: { readonly [T in Drawn['type']]: Words<T> } = {
  table: charts.tableWords,
  grid: charts.gridWords,
  gantt: charts.ganttWords,
  bars: charts.barsWords,
  plot: charts.plotWords,
  slots: charts.slotsWords,
  code: charts.codeWords,
  'space-time': spaceTimeWords,
  graph: structures.graphWords,
  events: structures.eventsWords,
  ring: structures.ringWords,
  sets: structures.setsWords,
  layers: structures.layersWords,
  message: structures.messageWords,
  diagram: (diagram, { drawn }) => diagramWords(diagram, drawn),
  columns: columnsWords,
  flights: flightsWords,
  timeline: timelineWords,
  heading: ({ label, slots }) =>
    named(
      label,
      slots.flatMap(({ nodes }) => nodes.map(({ name }) => name)),
    ),
  sentence: ({ text }) => [sentence(text)],
  machine: included,
  link: included,
  lane: included,
  phase: included,
  arrow: included,
  lines: included,
}

export const hasAxis = ({ drawn }: Sketch): boolean =>
  drawn.some(
    (each) => WITH_AXIS.includes(each.type) || (each.type === 'diagram' && each.layout.axis),
  )

/** A rule's sentence has words of its own, which leave out what is struck. A button is no part of the picture. */
const labelsOf = ({ shapes }: Sketch): (Sketch['shapes'][number] & { type: 'text' })[] =>
  shapes.flatMap((shape) =>
    shape.type === 'text' && !shape.passage && shape.layer !== SIGN_LAYER ? shape : [],
  )

/** The order of the events stands for the number in `2. ACK`, and a sentence for the arrow in `ACK → A`. */
export const piecesOf = (label: string): string[] =>
  label
    .replace(/^\d+\. /, '')
    .split(' → ')
    .map(tokensOf)
    .filter((piece) => piece.trim())

function sectionOf({ name: heading, sketch }: Pick<Panel, 'name' | 'sketch'>): Section {
  const { drawn, targets } = sketch
  const lanes = drawn.flatMap((each) =>
    each.type === 'lane' ? withDetails(each.name, each.role) : [],
  )
  const rules = targets.flatMap(({ type, description }) =>
    type === 'rule' ? description.replace(' Why is it needed?', '') : [],
  )
  const parts = targets.flatMap(({ type, description, isPressed }) =>
    type === 'part' ? `${isPressed ? 'Open' : 'Closed'} part: ${sentence(description)}` : [],
  )
  const blocks = [
    ...(sketch.isStage ? machinesWords(sketch) : []),
    ...named('Lanes', lanes),
    ...parts,
    ...list(rules),
    ...drawn.flatMap((each) => (KINDS[each.type] as Words<Drawn['type']>)(each, sketch)),
    ...targets.flatMap(({ printed }) => printed || []),
  ]
  const said = tokensOf(plainText([{ heading, blocks }]))
  const others = labelsOf(sketch)
    .map(({ full }) => full)
    .filter((label) => !(hasAxis(sketch) && TICK.test(label)))
    .filter((label) => piecesOf(label).some((piece) => !said.includes(piece)))
  return {
    heading,
    blocks: [
      ...blocks,
      ...named('Also written', [...new Set(others)], '; '),
      ...highlightedWords(sketch, labelsOf(sketch)),
    ],
  }
}

export const wordsOf = (panels: readonly Pick<Panel, 'name' | 'sketch'>[]): Section[] =>
  panels.map(sectionOf).filter(({ blocks }) => blocks.length > 0)

/** For a picture's alternative text. */
export const plainWords = (panels: Parameters<typeof wordsOf>[0]): string =>
  plainText(wordsOf(panels))
