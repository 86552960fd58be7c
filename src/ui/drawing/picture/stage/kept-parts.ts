/** While a run plays, most of its stage is the same from frame to frame, and so it is not drawn again. */

import type { LessonNode } from '../../../../analysis/lesson/model.ts'
import type { ProcessGroup } from '../../../../analysis/lesson/process-groups.ts'
import { latest } from '../../../../analysis/lesson/sorted.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { cached } from '../../../../base/cached.ts'
import { countBelow } from '../../../../base/search.ts'
import type { Moment } from '../moment.ts'
import type { Sketch } from '../sketch.ts'

/** While a session plays, a bar of progress is drawn again at each of this many steps. */
const PROGRESS_STEPS = 200
/** Other users' programs run in real time, and would pass a step in every frame. A bar is about this many pixels long. */
const REAL_TIME_STEPS = 40

const rowsOf = cached(({ rows, stageRows = [] }: LessonNode) => [...rows, ...stageRows])

/** The records at which a machine's state changes. Undefined if a chip computes its own state. */
const changesOf = cached((node: LessonNode): number[] | undefined => {
  const chips = node.chips?.all.all ?? []
  if (chips.some(({ stateAt }) => stateAt)) return undefined
  const states = [node.roles, node.statuses, ...rowsOf(node).map(({ history }) => history)].flat()
  const spans = [...chips, ...(node.memberships?.all ?? [])]
  return [...states.map(({ at }) => at), ...spans.flatMap(({ at, end }) => [at, end])].sort(
    (a, b) => a - b,
  )
})

function changesSoFar({ prefix }: Moment, node: LessonNode): number {
  const changes = changesOf(node)
  return changes ? countBelow(changes, prefix) : prefix
}

/** Values that change whenever the machine looks different. Undefined in a protocol, whose timers run all the time. */
export function machineVersion(moment: Moment, node: LessonNode): unknown[] | undefined {
  const { model, prefix, time, playback, highlights, show } = moment
  if (model.setup.protocol) return undefined
  const steps = model.setup.otherUsers ? REAL_TIME_STEPS : PROGRESS_STEPS
  const progress = rowsOf(node).map(({ history }) => {
    const [from, to] = latest(history, prefix)?.during ?? [0, 0]
    const part = clamp((time - from) / Math.max(1, to - from), 0, 1)
    return playback === 'paced' ? Math.ceil(steps * part) / steps : part
  })
  const patterns = highlights.patterns.join('\n')
  return [changesSoFar(moment, node), show.inside, show.hasValues, patterns, playback, ...progress]
}

/** The headings and the groups' outlines are kept only while a session plays. */
export const isSessionPlaying = ({ playback, highlights }: Moment): boolean =>
  playback === 'paced' && highlights.patterns.length === 0

const outlineChanges = cached((groups: readonly ProcessGroup[]): number[] =>
  groups
    .flatMap(({ outline, members }) => (outline ? members : []))
    .flatMap(({ at, end }) => [at, end])
    .sort((a, b) => a - b),
)

/** Values that change whenever a group has other members. */
export function groupsVersion(moment: Moment): unknown[] {
  const { cards, groups, processGroups } = moment.model.whole ?? moment.model
  return [
    ...cards.map((node) => changesSoFar(moment, node)),
    ...groups.map(({ membership = [] }) => latest(membership, moment.prefix)),
    moment.selectedBar?.at,
    moment.show.topic,
    countBelow(outlineChanges(processGroups), moment.prefix),
  ]
}

interface Part extends Pick<Sketch, 'shapes' | 'targets' | 'highlights' | 'drawn'> {
  readonly version: readonly unknown[]
  readonly result: unknown
}

const parts = new WeakMap<object, Part>()

/** Repeats what `draw` last added for `key`, which is a part of the layout, until its version changes. Without one, nothing is kept. */
export function drawKept<T>(
  sketch: Sketch,
  { model }: Moment,
  key: object,
  versionNow: readonly unknown[] | undefined,
  draw: () => T,
): T {
  if (!versionNow) return draw()
  const version = [model, ...versionNow]
  const last = parts.get(key)
  if (last?.version.every((value, i) => value === version[i])) {
    sketch.shapes.push(...last.shapes)
    sketch.targets.push(...last.targets)
    sketch.highlights.push(...last.highlights)
    sketch.drawn.push(...last.drawn)
    return last.result as T
  }
  const [shapes, targets, highlights, drawn] = [
    sketch.shapes,
    sketch.targets,
    sketch.highlights,
    sketch.drawn,
  ].map(({ length }) => length)
  const result = draw()
  parts.set(key, {
    version,
    result,
    shapes: sketch.shapes.slice(shapes),
    targets: sketch.targets.slice(targets),
    highlights: sketch.highlights.slice(highlights),
    drawn: sketch.drawn.slice(drawn),
  })
  return result
}
