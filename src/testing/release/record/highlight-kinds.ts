import type { DeclaredBar } from '../../../analysis/lesson/declared-bar.ts'
import { chipText } from '../../../analysis/lesson/figure.ts'
import type { Item } from '../../../analysis/lesson/model.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { runTracks } from '../../../analysis/timeline/run-tracks.ts'
import type { Stage } from '../../../analysis/timeline/track.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import type { PictureRun } from '../../../ui/drawing/picture/moment.ts'

const RECENT_ITEMS = 40
const RECENT_BARS = 4

/** Patterns that a teacher might type at this instant, by the kind of thing that they name. */
export function highlightsByKind({ model, cursor }: PictureRun): Record<string, string[]> {
  const { cards, lanes, groups, phases, setup } = model
  const prefix = model.trace.prefix(cursor)
  const items = model.items.all
    .filter(({ at }) => at < prefix)
    .slice(-RECENT_ITEMS)
    .reverse()
  const labels = (type: Item['type']): string[] =>
    items.filter((item) => item.type === type).map(({ label }) => label)
  const rows = cards.flatMap((card) => card.rows)
  return {
    machine: cards.map(({ name }) => name),
    lane: lanes.filter((lane) => !cards.includes(lane)).map(({ name }) => name),
    role: cards.flatMap(({ roles }) => latest(roles, prefix)?.text ?? []),
    status: cards.flatMap(({ statuses }) => latest(statuses, prefix)?.text ?? []),
    row: rows.map(({ label }) => label),
    'row of a machine': cards.flatMap((card) =>
      card.rows.map(({ label }) => `${card.name}: ${label}`),
    ),
    value: rows.flatMap(({ history }) => latest(history, prefix)?.chips.map(chipText) ?? []),
    process: cards.flatMap(({ chips }) => chips?.all.all.map(({ text }) => text) ?? []),
    membership: cards.flatMap(
      ({ memberships }) => memberships?.all.map(({ group }) => group) ?? [],
    ),
    group: groups.map(({ label }) => label),
    network: networksOf(setup).map(({ name }) => name),
    phase: [latest(phases, prefix)?.text ?? []].flat(),
    message: labels('message'),
    'message without fields': labels('message').flatMap(
      (label) => label.match(/^[\w-]+(?=\()/) ?? [],
    ),
    wildcard: labels('message').map((label) => `${label.slice(0, 3)}*`),
    mark: labels('mark'),
    bar: labels('span'),
    'event of a machine': items.map(({ node, label }) => `${node.name}: ${label}`),
    train: items.flatMap(({ train }) => train ?? []),
    loss: items.flatMap(({ arrivals }) => arrivals.flatMap(({ lost }) => lost ?? [])),
    crash: ['crashed'],
    partition: ['partition'],
    collision: ['collision'],
  }
}

const labelledStretches = ({
  name,
  stretches,
}: DeclaredBar): Pick<Stage, 'at' | 'label' | 'whole'>[] =>
  stretches.map(({ at, words }) => ({ at, label: `${name} · ${words[0]}` }))

/** The words that the Timeline's latest bars of transactions and groups have had up to this instant. */
export function barLabels({ model, cursor }: PictureRun): string[] {
  const prefix = model.trace.prefix(cursor)
  return runTracks(model)
    .overview.flatMap(({ spans, lookOf }) =>
      spans.all
        .filter(({ at }) => at < prefix)
        .slice(-RECENT_BARS)
        .flatMap((span) =>
          span.declared ? labelledStretches(span.declared) : (lookOf(span, prefix).stages ?? []),
        ),
    )
    .filter(({ at }) => at < prefix)
    .flatMap(({ label, whole }) => [label, whole?.label ?? label])
}
