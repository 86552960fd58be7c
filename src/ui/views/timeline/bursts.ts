/** Groups the arrows that share a label, and words that label. */
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { briefLabel, distinctForms } from '../../../analysis/lesson/message-fields.ts'
import type { Item } from '../../../analysis/lesson/model.ts'
import { isInBuild } from '../../../analysis/timeline/detail.ts'
import { groupBy } from '../../../base/group-by.ts'
import type { Moment } from '../../drawing/picture/moment.ts'
import type { Arrow } from './arrows.ts'
import { isLost, sendersOf } from './lost-labels.ts'
import type { Label, Plot } from './plot.ts'

/** With more, arrows are thin and few of them have labels. */
export const FEW_ARROWS = 40
/** Equal messages that follow each other within this distance share a label, such as “PREPARE × 3”. */
export const BURST_GAP = 70

/** An arrow, with the patterns of the step that highlight it. */
export interface TiedArrow extends Arrow {
  readonly matches: readonly string[]
  /** It is highlighted at some time in the step. */
  readonly isSubject: boolean
  /** The later messages that are drawn only as faint lines. */
  readonly repeats: readonly Item[]
}

/** `READ main.c` is a `READ`. */
export const kindName = (item: Item): string => item.train ?? briefLabel(item)

/** Whether a message belongs to a typed command, and not to the many programs of a build. */
export const isUsersOwn = ({ model }: Moment, { item }: Arrow): boolean =>
  chartKindOf(model) === 'summary' && !isInBuild(model, item)

const routeOf = ({ node, arrivals }: Item): string =>
  [node, ...arrivals.map(({ to }) => to)].map(({ id }) => id).join()

/** The most messages that take the same way: a PREPARE for each of three servers is one attempt. */
const attemptsIn = (items: readonly Item[]): number =>
  Math.max(...[...groupBy(items, routeOf).values()].map(({ length }) => length))

const shareAnEnd = ({ item: a }: TiedArrow, { item: b }: TiedArrow): boolean =>
  a.node === b.node || a.arrivals.some(({ to }) => b.arrivals.some((each) => each.to === to))

/**
 * Groups neighbouring arrows that have the same label, so that they share it. Each must leave within 70 px of the one
 * before: PREPAREs at 0, 40 and 80 px are “PREPARE × 3”, and a fourth at 160 px has its own label.
 * Among at most 40 arrows, they must also share a sender or a receiver.
 */
export function burstsOf({ model, show }: Moment, arrows: readonly TiedArrow[]): TiedArrow[][] {
  const bursts: TiedArrow[][] = []
  const alike = new Map<string, TiedArrow[][]>()
  const isFew = arrows.length <= FEW_ARROWS
  const countsAttempts = !!model.levels && !show.inside
  const xOf = (arrow: TiedArrow | undefined): number => arrow?.rays[0]?.line[0][0] ?? 0
  for (const arrow of arrows) {
    const { label, train, tone, dashed } = arrow.item
    const own = arrows.length > 20 ? (train ?? label) : label
    // A build may lose a READ for each of its files, and these share a label.
    const isOneOfMany =
      chartKindOf(model) === 'summary' && isLost(arrow) && isInBuild(model, arrow.item)
    const name = isOneOfMany ? kindName(arrow.item) : own
    // A session's label counts every attempt, because the first may have no room for a label of its own.
    const key = [
      name,
      tone,
      // In a scenario, a message that fails has a label of its own.
      !!show.plan && isLost(arrow),
      ...(countsAttempts ? [] : [dashed, arrow.repeats.length > 0 && arrow.at]),
    ].join()
    const open = (alike.get(key) ?? []).filter((each) => xOf(arrow) - xOf(each.at(-1)) < BURST_GAP)
    const burst =
      open.find((each) => !isFew || each.every((other) => shareAnEnd(other, arrow))) ?? []
    if (burst.length === 0) {
      bursts.push(burst)
      alike.set(key, [...open, burst])
    }
    burst.push(arrow)
  }
  return bursts
}

/** `ACK × 6` counts one sender's equal messages. `DATA D1, …` only says that similar ones follow. */
function withRepeats(item: Item, forms: readonly string[], repeats: readonly Item[]): string[] {
  const areEqual = repeats.every(({ node, label }) => node === item.node && label === item.label)
  const counted = areEqual ? forms.map((form) => `${form} × ${repeats.length + 1}`) : []
  return [...counted, ...forms.map((form) => `${form}, …`)]
}

/** It counts the messages that are sent before `prefix`. The `others` are all that the chart draws. */
export function labelOf(
  { axis, moment }: Plot,
  all: readonly TiedArrow[],
  others: readonly Item[],
  namesSenders: boolean,
  prefix: number,
): Label {
  const burst = all.filter(({ at }, i) => i === 0 || at < prefix)
  const repeats = burst.flatMap((arrow) => arrow.repeats).filter(({ at }) => at < prefix)
  const sender = namesSenders ? sendersOf(burst) : ''
  const { item } = burst[0] as TiedArrow
  const isUniform = burst.every((each) => each.item.label === item.label)
  // A lesson's words tell its messages apart, whereas a scenario has only the labels.
  const own = distinctForms(item, others, moment.show.plan ? ['subject', 'note'] : ['subject'])
  const names = isUniform ? own : [kindName(item)]
  const [name = ''] = names
  const ofArrows = burst.flatMap((arrow) => arrow.matches)
  // A highlight of the value would otherwise give a second outline to a label that is shortened to it.
  const bareValue = ofArrows.length > 0 && own.find((form) => form === item.value)
  const matches = [...new Set([...ofArrows, ...moment.highlights.of(bareValue || '')])]
  if (isUsersOwn(moment, burst[0] as TiedArrow)) {
    const attempts = attemptsIn([...burst.map((each) => each.item), ...repeats])
    const times = attempts > 1 ? ` × ${attempts}` : ''
    const forms = names.map((form) => sender + form + times)
    // A stored step may name the label by its first field, to which a release has cut it.
    const cut = item.name || item.subject
    const textAlias = cut && !names.includes(cut) ? sender + cut + times : undefined
    return { label: sender + name + times, forms, textAlias, tone: item.tone, matches }
  }
  // Beside one participant's arrow, “YES × 3” would seem to be three votes of its own.
  const isCounted = burst.length > 1 && burst.every((each) => each.item.node === item.node)
  // Above six attempts to reach P2, a “COMMIT × 2” that goes to P1 and P3 would seem to be two attempts to reach P1.
  const isAmbiguous =
    !!axis.repeats?.size && burst.some((each) => each.item.arrivals[0]?.to !== item.arrivals[0]?.to)
  const count = isCounted && !isAmbiguous ? ` × ${burst.length}` : ''
  const label = name + count
  // Beside the sign that stops several senders, there may be no room for their names.
  const bare = namesSenders && burst.length > 1 && !isCounted && burst.every(isLost) ? [label] : []
  const forms =
    repeats.length > 0 ? withRepeats(item, own, repeats) : names.map((form) => form + count)
  return {
    label: sender + label,
    forms: [...forms.map((form) => sender + form), ...bare],
    tone: item.tone,
    matches,
  }
}
