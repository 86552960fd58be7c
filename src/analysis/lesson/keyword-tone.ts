/** Finds the tone in which the run draws the thing that a caption's keyword names. */
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { identityMatcher } from '../../simulation/trace/matching.ts'
import { fateOf } from './cable.ts'
import { chipText, chipTone, nowAt, type Tone } from './figure.ts'
import { Highlights } from './highlights.ts'
import type { Item, LessonModel, LessonNode } from './model.ts'
import { byRecord, type Timed } from './sorted.ts'

/** Something labelled, from the record at which it appears. */
interface Thing extends Timed {
  readonly text: string
  readonly tone: Tone
  readonly owner?: string
}

function thingsOfItem(model: LessonModel, item: Item): Thing[] {
  const { at, label, train = '', alias = '', tone, stages = [], arrivals, node } = item
  const losses = arrivals.flatMap((arrival): Thing[] => {
    const fate = fateOf(model, item, arrival)
    const tone = fate === 'refused' ? 'timer' : 'loss'
    return fate ? [fate, arrival.lost ?? ''].map((text) => ({ at: arrival.at, text, tone })) : []
  })
  const names = [label, train, alias].map((text) => ({ at, text, tone }))
  return [...names, ...stages, ...losses].map((thing) => ({ ...thing, owner: node.name }))
}

/** A row has the tone of its last value. */
export function thingsOfCard(card: LessonNode): Thing[] {
  const { name, roles, statuses, rows, stageRows = [], chips, memberships } = card
  const values = [...rows, ...stageRows].flatMap(({ label, history }) =>
    history.flatMap(({ at, chips }) =>
      chips.flatMap((chip) =>
        [label, chipText(chip)].map((text) => ({ at, text, tone: chipTone(chip) })),
      ),
    ),
  )
  const groups = (memberships?.all ?? []).map(
    ({ at, group }): Thing => ({ at, text: group, tone: 'group' }),
  )
  const former = statuses.flatMap((each) => (each.alias ? { ...each, text: each.alias } : []))
  return [...roles, ...statuses, ...former, ...values, ...(chips?.all.all ?? []), ...groups].map(
    (thing) => ({
      ...thing,
      owner: name,
    }),
  )
}

/** The stage draws every timer in one colour. */
function timersOf({ stage, cards }: LessonModel): Thing[] {
  return (stage?.machines ?? []).flatMap(({ names, inside = [], outside = [] }) => {
    const owners = cards.filter(({ name }) => names.some((each) => identityMatcher(each)(name)))
    return [...inside, ...outside]
      .filter(({ as }) => as === 'timer')
      .flatMap(({ state }) =>
        owners.map(({ name }): Thing => ({ at: 0, text: state, tone: 'timer', owner: name })),
      )
  })
}

/** Every kind of figure gives its parts a `label` or a `text`, and nests them in their owners. */
function thingsOfFigure(part: unknown, owner = ''): Thing[] {
  if (typeof part !== 'object' || part === null) return []
  const { label, text = label, tone } = part as { label?: string; text?: string; tone?: Tone }
  const inner = Array.isArray(part) ? part : Object.values(part).filter(Array.isArray)
  return [
    ...(text && tone ? [{ at: 0, text, tone, owner }] : []),
    ...inner.flatMap((each) => thingsOfFigure(each, label ?? owner)),
  ]
}

/** All the texts in a figure, whether or not they have a tone. */
export function textsOfFigure(figure: unknown): string[] {
  if (typeof figure === 'string') return [figure.trim()]
  return typeof figure === 'object' && figure !== null
    ? Object.values(figure).flatMap(textsOfFigure)
    : []
}

/** What the run has drawn until `to`, in order, and then the parts of the figures at that instant. */
export function labelledThings(
  model: LessonModel,
  figures: readonly string[],
  to: Cursor,
): Thing[] {
  const prefix = model.trace.prefix(to)
  const isPast = ({ at }: Timed): boolean => at < Math.max(1, prefix)
  const items = [...model.unfolded.all, ...(model.overview?.all ?? [])].filter(isPast)
  const ofRun = [
    ...items.flatMap((item) => thingsOfItem(model, item)),
    ...model.cards.flatMap(thingsOfCard),
    ...model.partitions.map(({ at }): Thing => ({ at, text: 'partition', tone: 'loss' })),
  ]
  const drawn = (figures.length > 0 ? figures : [model.defaultFigure]).map((name) =>
    model.figures.get(name)?.(nowAt(prefix, to.time)),
  )
  return [...ofRun.filter(isPast).sort(byRecord), ...timersOf(model), ...thingsOfFigure(drawn)]
}

/** For each highlight pattern, the tone of its match in the figures at `to`, or else of its latest match until then. */
export function keywordTones(
  model: LessonModel,
  patterns: readonly string[],
  figures: readonly string[],
  to: Cursor,
): (Tone | undefined)[] {
  const things = labelledThings(model, figures, to)
  return patterns.map((pattern) => {
    const highlights = new Highlights([pattern], model)
    return things.findLast(({ text, owner }) => highlights.of(text, owner).length > 0)?.tone
  })
}
