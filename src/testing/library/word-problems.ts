/** Compares a panel's words with its labels, its buttons and the run's records. Each function returns what is wrong. */
import { SIGN_LAYER } from '../../ui/picture/footnote.ts'
import type { PictureRun } from '../../ui/picture/moment.ts'
import type { Panel } from '../../ui/picture/scene.ts'
import { tokensOf } from '../../ui/picture/words/blocks.ts'
import { hasAxis, piecesOf, plainWords, TICK, wordsOf } from '../../ui/picture/words/words.ts'

function labelProblems(panel: Panel): string[] {
  const { name, sketch } = panel
  const words = plainWords([panel])
  const said = tokensOf(`${name} ${words}`)
  const missing = sketch.shapes
    .flatMap((shape) =>
      shape.type === 'text' && !shape.passage && shape.layer !== SIGN_LAYER ? shape.full : [],
    )
    .filter((label) => !(hasAxis(sketch) && TICK.test(label)))
    .filter((label) => piecesOf(label).some((piece) => !said.includes(piece)))
  return [
    ...missing.map((label) => `${name}: “${label}” is not in the words.`),
    ...(words.match(/\bundefined\b|NaN|“”|sends {2}/g) ?? []).map((gap) => `${name}: “${gap}”.`),
  ]
}

/** Each line that tells of the sending or an arrival of one drawn message has that event's record. */
function orderProblems(panel: Panel, { model, cursor }: PictureRun): string[] {
  const lines = wordsOf([panel])
    .flatMap(({ blocks }) => blocks)
    .flatMap((block) => (typeof block === 'object' && 'isOrdered' in block ? block : []))
    .flatMap(({ isOrdered, lines }) => (isOrdered ? lines : []))
    .map((line) => ` ${line}`)
  const drawn = new Set(
    panel.sketch.targets.map(({ type, record }) => type === 'message' && record),
  )
  // The button of a folded message stands for its latest repeat, but its arrow for the first.
  const { standIns } = panel.sketch
  const messages = model.unfolded.all.filter(
    ({ type, at }) => type === 'message' && drawn.has(at) && !standIns.has(at),
  )
  const prefix = model.trace.prefix(cursor)
  const pointOf = (at: number): string | undefined =>
    panel.sketch.targets.find(({ record, start }) => record === at && start)?.start?.join()
  const events = messages.flatMap(({ at, node, label, arrivals }) => [
    {
      at,
      start: ` ${node.name} sends ${label} to`,
      name: arrivals[0]?.to.name,
      point: pointOf(at),
    },
    ...arrivals
      .filter((each) => each.at < prefix && !each.lost)
      .map((each) => ({
        at: each.at,
        start: ` ${label} from ${node.name} reaches`,
        name: each.to.name,
        point: undefined,
      })),
  ])
  const placed = events
    .flatMap((event) => {
      const tells = (line: string): boolean =>
        line
          .split(event.start)[1]
          ?.split(/,? |\.$/)
          .includes(event.name ?? '') ?? false
      const twins = events.filter(({ start, name }) => start === event.start && name === event.name)
      const places = lines.flatMap((line, i) => (tells(line) ? i : []))
      const earlier = twins.filter(({ at }) => at < event.at).length
      return places.length === twins.length ? { ...event, line: places[earlier] ?? 0 } : []
    })
    .sort((a, b) => a.at - b.at || a.line - b.line)
    // Arrows that leave one point may share a line, which has the record of the first.
    .filter(
      ({ line, point }, i, all) =>
        !point || all.findIndex((each) => each.line === line && each.point === point) === i,
    )
  return placed
    .filter(({ line }, i) => line < (placed[i - 1]?.line ?? 0))
    .map(({ line }) => `${panel.name}: “${lines[line]?.trim()}” is told too early.`)
}

export const wordProblems = (panel: Panel, runs: readonly PictureRun[]): string[] => [
  ...labelProblems(panel),
  ...orderProblems(panel, runs[panel.comparedRun - 1] as PictureRun),
]
