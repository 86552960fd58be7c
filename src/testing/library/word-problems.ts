/** Compares a panel's words with its labels, its buttons and the run's records. Each function returns what is wrong. */
import type { Item } from '../../analysis/lesson/model.ts'
import { SIGN_LAYER } from '../../ui/drawing/picture/footnote.ts'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import type { Panel } from '../../ui/drawing/picture/scene.ts'
import { type Block, plainText, tokensOf } from '../../ui/drawing/picture/words/blocks.ts'
import {
  hasAxis,
  piecesOf,
  plainWords,
  TICK,
  wordsOf,
} from '../../ui/drawing/picture/words/words.ts'

/** These closing lists only quote labels, and the first takes whatever the sentences lack. They would hide any omission. */
const QUOTED_LABELS = /^(Also written|Highlighted): /

const sentencesOf = (panel: Panel): Block[] =>
  wordsOf([panel])
    .flatMap(({ blocks }) => blocks)
    .filter((block) => typeof block !== 'string' || !QUOTED_LABELS.test(block))

const draws = ({ sketch }: Panel, ...types: string[]): boolean =>
  sketch.drawn.some(({ type }) => types.includes(type))

/**
 * The texts that a panel's sentences must have. In a diagram or a figure, those are all its labels. A stage and a Timeline
 * also write what belongs to no sentence, such as a legend, or “ACK × 3” for three arrows that are told one by one. There
 * the sentences must name each machine and tell each bar and mark, and `orderProblems` looks for the messages.
 */
function dueTexts(panel: Panel, { model }: PictureRun): string[] {
  const { sketch } = panel
  const labels = sketch.shapes
    .flatMap((shape) =>
      shape.type === 'text' && !shape.passage && shape.layer !== SIGN_LAYER ? shape.full : [],
    )
    .filter((label) => !(hasAxis(sketch) && TICK.test(label)))
  if (!sketch.isStage && !draws(panel, 'timeline')) return labels
  const machines = [...model.cards, ...model.lanes].map(({ name }) => name)
  const events = (sketch.isStage ? [] : sketch.targets).flatMap(
    ({ type, path, list, description }) => (type === 'event' && !path && !list ? description : []),
  )
  return [...labels.filter((label) => machines.includes(label)), ...events]
}

/** “A group of 3 machines, W1–W3” names W2 too. */
const withGroupsNamed = (words: string): string =>
  words.replace(/(?<=A group of \d+\smachines, )(\D+)(\d+)–\1(\d+)/g, (range, stem, first, last) =>
    [range, ...Array.from({ length: last - first }, (_, i) => stem + (last - i))].join(' '),
  )

function labelProblems(panel: Panel, run: PictureRun): string[] {
  const { name } = panel
  const said = tokensOf(withGroupsNamed(plainText([{ heading: name, blocks: sentencesOf(panel) }])))
  const missing = dueTexts(panel, run).filter((text) =>
    piecesOf(text).some((piece) => !said.includes(piece)),
  )
  const gaps = plainWords([panel]).match(/\bundefined\b|NaN|“”|sends {2}/g) ?? []
  return [
    ...missing.map((text) => `${name}: “${text}” is in no sentence.`),
    ...gaps.map((gap) => `${name}: “${gap}”.`),
  ]
}

/** The sending of a drawn message, or its arrival at one receiver. */
interface MessageEvent {
  readonly at: number
  /** The ways in which its line may begin. The receivers follow. */
  readonly openings: readonly string[]
  readonly receiver: string
  /** Where the arrow leaves its sender. */
  readonly point?: string | undefined
}

function eventsOf(item: Item, panel: Panel, prefix: number): MessageEvent[] {
  const { at, node, dashed } = item
  const buttons = panel.sketch.targets.filter(
    ({ type, record }) => type === 'message' && record === at,
  )
  // A step may leave out some receivers, and the message's button then does not name them.
  const arrivals = item.arrivals.filter(({ to }) =>
    buttons.some(
      ({ description }) => description.includes(to.name) || /\d machines/.test(description),
    ),
  )
  // In a series, the diagram shortens “RECORD #7” to “#7”.
  const labels = [item.label, item.label.replace(/^.* (?=#)/, '')]
  const sent = labels
    .map((label) => label || 'a message')
    .flatMap((label) => [label, `the first frame of ${label}`, `the last frame of ${label}`])
  const sending = arrivals.slice(0, 1).map(({ to }) => ({
    at,
    openings: sent.map((what) => `${node.name} ${dashed ? 'resends' : 'sends'} ${what} to `),
    receiver: to.name,
    point: buttons.find(({ start }) => start)?.start?.join(),
  }))
  const receipts = arrivals
    .filter((each) => each.at < prefix && !each.lost)
    .map((each) => ({
      at: Math.max(at, each.at),
      openings: labels.map((label) => `${label || 'A message'} from ${node.name} reaches `),
      receiver: each.to.name,
    }))
  return [...sending, ...receipts]
}

function tells(line: string, { openings, receiver }: MessageEvent): boolean {
  const opening = openings.find((each) => line.startsWith(each))
  if (opening === undefined) return false
  const receivers = line.slice(opening.length).replace(/( \(.*\)|, in turn)?\.$/, '')
  return /^\d+ machines$/.test(receivers) || receivers.split(', ').includes(receiver)
}

/** Each drawn message has a line for its sending and for each arrival, in the order of their records. */
function orderProblems(panel: Panel, { model, cursor }: PictureRun): string[] {
  // A figure tells its arrows as edges, whose labels `labelProblems` looks for.
  if (!draws(panel, 'diagram', 'flights', 'timeline')) return []
  const lines = sentencesOf(panel)
    .flatMap((block) => (typeof block === 'object' && block.isOrdered ? block.lines : []))
    .map((line) => line.replace(/^At [^:]+: /, ''))
  const { targets, standIns } = panel.sketch
  const drawn = new Set(targets.map(({ type, record }) => type === 'message' && record))
  // The button of a folded message stands for its latest repeat, but its arrow for the first.
  const events = model.unfolded.all
    .filter(({ type, at }) => type === 'message' && drawn.has(at) && !standIns.has(at))
    .flatMap((item) => eventsOf(item, panel, model.trace.prefix(cursor)))
    .sort((a, b) => a.at - b.at)
  const told: (MessageEvent & { line: number })[] = []
  const problems: string[] = []
  for (const event of events) {
    const { at, openings, receiver, point } = event
    // Arrows that leave one point may share a line, which has the record of the first.
    if (point && told.some((each) => each.point === point && tells(lines[each.line], event)))
      continue
    const isTaken = (i: number): boolean =>
      told.some((each) => each.line === i && each.receiver === receiver)
    const places = lines.flatMap((line, i) => (tells(line, event) && !isTaken(i) ? i : []))
    const earliest = Math.max(0, ...told.filter((each) => each.at < at).map(({ line }) => line))
    const line = places.find((i) => i >= earliest)
    const fault = places.length > 0 ? 'is told too early' : 'is not told'
    if (line === undefined) problems.push(`${panel.name}: “${openings[0]}${receiver}” ${fault}.`)
    else told.push({ ...event, line })
  }
  return problems
}

export function wordProblems(panel: Panel, runs: readonly PictureRun[]): string[] {
  const run = runs[panel.comparedRun - 1] as PictureRun
  return [...labelProblems(panel, run), ...orderProblems(panel, run)]
}
