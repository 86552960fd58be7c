/** A story step names what it highlights by the labels on screen: `PREPARE`, `P*: in doubt`. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import { withoutIsolates } from '../../base/text-direction.ts'
import { identityMatcher } from '../../simulation/trace/matching.ts'
import { mentionsId, withIds, withoutName, withoutRetry } from '../wording/transaction-names.ts'
import type { Item, LessonModel } from './model.ts'

const ITEMS_SEARCHED = 1000
/** Items that began before the step may still last into it. */
const OLDER_SEARCHED = 64
const MATCHES_KEPT = 12

interface Matcher {
  readonly pattern: string
  /** Of the messages with this label, it means only those that are sent at this instant. */
  readonly sentNs: number | undefined
  test(text: string): boolean
}

/** The pattern for one message among several with the same label. */
export const sentAt = (pattern: string, ns: number): string => `${pattern} @${ns}ns`

/** Authors need not copy invisible marks, or the spaces between fields. */
const plain = (text: string): string => withoutIsolates(text).replaceAll(', ', ',')

/** A figure's label is still matched after the model has added a failure to it. */
const withoutFailure = (label: string): string => label.replace(/,? \(?(crashed|cut off)\)?$/, '')

/** The aliases of the statuses by their texts, which bars and chips repeat. A text with several has none here. */
const statusAliases = cached((cards: LessonModel['cards']): ReadonlyMap<string, string> => {
  const aliases = new Map<string, string>()
  for (const { statuses } of cards)
    for (const { text, alias } of statuses)
      if (alias) aliases.set(text, (aliases.get(text) ?? alias) === alias ? alias : '')
  return aliases
})

const formerNames = cached((groups: LessonModel['processGroups']) =>
  groupBy(
    groups.filter(({ formerName }) => formerName),
    ({ name }) => name,
  ),
)

/** A label that begins with a job's name, such as `W2’s job “make” on P1`, as it once was. The name ends with a quotation mark. */
function withFormerNames(groups: LessonModel['processGroups'], label: string): string[] {
  const end = label.lastIndexOf('”') + 1
  const named = formerNames(groups).get(label.slice(0, end)) ?? []
  return [...new Set(named.map(({ formerName }) => formerName + label.slice(end)))]
}

export class Highlights {
  readonly patterns: readonly string[]
  private readonly all: readonly Matcher[]
  /** The patterns that name no machine: `P*` means P1 and P2, not PREPARE. */
  private readonly ofLabels: readonly Matcher[]
  /** Stored lessons may name a script by its number. */
  private readonly numbers: ReadonlyMap<string, string>
  private readonly trace: LessonModel['trace']
  private readonly cards: LessonModel['cards']
  private readonly processGroups: LessonModel['processGroups']

  constructor(
    patterns: readonly string[],
    { cards, lanes, setup, trace, processGroups }: LessonModel,
  ) {
    this.processGroups = processGroups
    this.patterns = patterns
    this.trace = trace
    this.cards = cards
    this.all = patterns.map((pattern) => {
      const [label = '', ns] = pattern.split(/ @(\d+)ns$/)
      const matches = identityMatcher(plain(label))
      const hasId = mentionsId(trace, pattern)
      const test = (text: string): boolean =>
        matches(plain(text)) || (hasId && matches(withIds(trace, plain(text))))
      return { pattern, test, sentNs: ns === undefined ? undefined : Number(ns) }
    })
    this.numbers = new Map(setup.scripts?.scripts.map(({ name }, i) => [name, `${i + 1}`]))
    this.ofLabels = this.all.filter(
      ({ test }) => ![...cards, ...lanes].some(({ name }) => test(name)),
    )
  }

  /** The patterns that match the name of a machine, a lane or a row of a figure. */
  ofName(name: string): string[] {
    const usual = withoutFailure(name)
    return this.all.filter(({ test }) => test(name) || test(usual)).map(({ pattern }) => pattern)
  }

  /** The patterns that match a label, with or without its fields, transaction or `/ action`, alone or after its owner's name. */
  of(label: string, owner?: string, item?: Item): string[] {
    if (label === '' || this.ofLabels.length === 0) return []
    const forms = [
      statusAliases(this.cards).get(label) || withoutName(this.trace, label),
      withoutRetry(label),
      ...withFormerNames(this.processGroups, label),
      ...[label, label.replace(/ \/ .*/s, '')].flatMap((each) => [
        each,
        each.replace(/^([\w-]+)\(.*\)/s, '$1'),
      ]),
      label.replace(/[\w-]+(?:\.[\w-]+)?/g, (word) => this.numbers.get(word) ?? word),
    ]
    const owners = owner === undefined ? [] : [owner, withoutFailure(owner)]
    return this.ofLabels
      .filter(({ sentNs }) => sentNs === undefined || (item && this.isSentAt(item, sentNs)))
      .filter(({ pattern, test }) =>
        forms.some(
          (form) =>
            test(form) ||
            (pattern.includes(': ') && owners.some((each) => test(`${each}: ${form}`))),
        ),
      )
      .map(({ pattern }) => pattern)
  }

  /** A message that a partition cuts off is also lost. */
  ofLoss(reason: string): string[] {
    return [...this.of(reason), ...(reason === 'cut off' ? this.of('lost') : [])]
  }

  /** The patterns that match an item's label, or its alias. */
  ofLabel(item: Item): string[] {
    return [item.label, item.alias ?? ''].flatMap((each) => this.of(each, item.node.name, item))
  }

  /** Whether a pattern means this very message, and not all with its label. */
  singlesOut(item: Item): boolean {
    return this.all.some(
      ({ pattern, sentNs }) => sentNs !== undefined && this.ofLabel(item).includes(pattern),
    )
  }

  private isSentAt(item: Item, ns: number): boolean {
    return (item.repeats ?? [item]).some(({ at }) => this.trace.time(at) === ns)
  }

  /** The patterns that match an item's label, its train, or a loss within the first `prefix` records. */
  ofItem(item: Item, prefix: number): string[] {
    if (this.ofLabels.length === 0) return []
    const { train = '', node, arrivals } = item
    const losses = arrivals.flatMap(({ lost, at }) =>
      lost && at < prefix ? this.ofLoss(lost) : [],
    )
    return [...new Set([...this.ofLabel(item), ...losses, ...this.of(train, node.name)])]
  }

  /** For each pattern, newest first: its items between two prefixes, or else the last one before. */
  items(model: LessonModel, from: number, to: number): Map<string, Item[]> {
    const found = new Map<string, Item[]>()
    const { all } = model.items
    let older = 0
    const end = countWhile(all, ({ at }) => at < to)
    if (this.ofLabels.length === 0) return found
    for (const item of all.slice(Math.max(0, end - ITEMS_SEARCHED), end).reverse()) {
      if (found.size === this.ofLabels.length && item.at < from && ++older > OLDER_SEARCHED) break
      for (const pattern of this.ofItem(item, to)) {
        const matches = found.get(pattern)
        if (!matches) found.set(pattern, [item])
        else if ((item.repeats?.at(-1) ?? item).end >= from && matches.length < MATCHES_KEPT)
          matches.push(item)
      }
    }
    return found
  }
}
