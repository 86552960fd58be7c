/** What the stage or a card shows of a machine, in words. */

import { identityMatcher } from '../../simulation/trace/matching.ts'
import type { StagePlan, Thing } from '../../simulation/trace/stage-plan.ts'
import { pendingTimers } from '../../simulation/trace/timers.ts'
import { chipText } from '../lesson/chip.ts'
import type { LessonNode, Row } from '../lesson/model.ts'
import { rowOf } from '../lesson/row-of.ts'
import { latest } from '../lesson/sorted.ts'
import { length } from '../wording/numbers.ts'
import type { Fact, Looked } from './inspection.ts'

const MOST_CHIPS = 200
const MOST_REPEATED = 5

/** What the stage draws of a machine and of its parts, each with a label. */
function thingsOf(stage: StagePlan | undefined, node: LessonNode): Thing[] {
  const sets = (stage?.machines ?? []).filter(({ names }) =>
    names.some((name) => identityMatcher(name)(node.name)),
  )
  const own = sets.find(({ part }) => !part)
  return sets
    .filter((set) => set === own || set.part)
    .flatMap(({ inside = [], outside = [], part }) =>
      [...inside, ...outside].map((thing) => {
        const name = (thing.label || thing.state).replaceAll('_', ' ').replace(/\s*[:=]$/, '')
        const isClear = !part || name.toLowerCase().includes(part.toLowerCase())
        return { ...thing, label: isClear ? name : `${part}: ${name}` }
      }),
    )
}

function rowFacts(row: Row, { prefix, time }: Looked, thing?: Thing): Fact[] {
  const state = latest(row.history, prefix)
  if (!state || state.isHeading) return []
  const { chips, total, during, at: since } = state
  const term = thing?.label ?? row.label
  if (during)
    return thing?.as === 'timer' && during[1] > time
      ? [{ term, value: `${length(during[1] - time)} left` }]
      : []
  const texts = chips.map((chip) => chipText(chip).trim())
  const isCollection = ['cells', 'list', 'queue'].includes(thing?.as ?? (thing ? 'value' : 'list'))
  const isBlank = isCollection ? thing?.as === 'cells' && total === 0 : !texts.some(Boolean)
  if (isBlank) return []
  const more = total > chips.length ? ` (${total} in all)` : ''
  const isAlike = texts.length > MOST_REPEATED && new Set(texts).size === 1
  const named = isAlike
    ? `${texts[0]} × ${total}`
    : texts.map((text) => text || '–').join(', ') + more
  const unnamed = total > 0 && thing?.as === 'queue' ? String(total) : 'none'
  return [{ term, value: texts.some(Boolean) ? named : unnamed, since }]
}

function thingFacts(now: Looked, node: LessonNode, thing: Thing): Fact[] {
  const condition = thing.while === undefined ? undefined : rowOf(node, thing.while)
  if (thing.while && !latest(condition?.history ?? [], now.prefix)?.total) return []
  const row = rowOf(node, thing.state)
  if (row) return rowFacts(row, now, thing)
  return pendingTimers(now.trace.notes?.timers, node.name, now.prefix)
    .filter(({ name, dueNs }) => name === thing.state && dueNs >= now.time)
    .map(({ dueNs }) => ({
      term: `timer: ${thing.label}`,
      value: `${length(dueNs - now.time)} left`,
    }))
}

const listFacts = (term: string, texts: readonly string[] = []): Fact[] =>
  texts.length > 0 ? [{ term, value: [...new Set(texts)].join(', ') }] : []

/** Without a stage, these are the facts on its card. */
export function machineFacts(now: Looked, node: LessonNode, stage: StagePlan | undefined): Fact[] {
  const things = thingsOf(stage, node)
  const drawn =
    things.length > 0
      ? things.flatMap((thing) => thingFacts(now, node, thing))
      : node.rows.flatMap((row) => rowFacts(row, now))
  const status = latest(node.statuses, now.prefix)
  const isSaid = drawn.some(({ term, value }) => value === status?.text || term === 'status')
  const records = Math.max(1, now.prefix)
  const chips = node.chips?.all.overlapping(records, records, MOST_CHIPS)
  const groups = node.memberships?.overlapping(records, records, MOST_CHIPS)
  return [
    ...(status?.text && !isSaid ? [{ term: 'status', value: status.text, since: status.at }] : []),
    ...drawn,
    ...listFacts(
      'contains',
      chips?.map(({ text, stateAt }) => {
        const [state] = stateAt?.(now.prefix) ?? []
        return state ? `${text} (${state})` : text
      }),
    ),
    ...listFacts(
      'groups',
      groups?.map(({ group }) => group),
    ),
  ]
}
