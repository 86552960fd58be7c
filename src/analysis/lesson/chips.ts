/** Processes and transactions as chips in their machines, and the marks of their groups. */

import { countBelow } from '../../base/search.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Field, PROCESS_STATES } from '../../simulation/trace/fields.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { groupName } from '../wording/names.ts'
import { replaceTransactionIds } from '../wording/transaction-names.ts'
import type { ChipLayer, Where } from './description.ts'
import type { Tone } from './figure.ts'
import type { CardChip, LessonNode, Membership } from './model.ts'
import { kernelMembers } from './process-groups.ts'
import { recordsOf } from './records.ts'
import { Intervals, pushTo } from './sorted.ts'

type Placed<T> = Omit<T, 'entity'> & { readonly where: Where; readonly durable?: boolean }

const MARKS = 20

export class ChipDraft {
  readonly chips: Placed<CardChip>[] = []
  readonly members: Placed<Membership>[] = []
  readonly layers = new Set<ChipLayer>()
  /** The names of processes whose chips stay after they have exited. */
  readonly lasting = new Set<string>()
  private readonly marks = new Map<string, string>()

  /** Returns the group's mark. Unicode has twenty circled numbers in a row; then they repeat. */
  member(
    at: RecordIndex,
    end: RecordIndex,
    where: Where,
    group: string,
    groupEntity?: EntityId,
    number?: number,
  ): string {
    const fresh = String.fromCodePoint(0x2460 + ((number ? number - 1 : this.marks.size) % MARKS))
    const mark = number ? fresh : (this.marks.get(group) ?? fresh)
    this.marks.set(group, mark)
    this.members.push({ at, end, where, group, mark, groupEntity })
    return mark
  }
}

const STATES: Readonly<Record<string, readonly [string, Tone]>> = {
  receiving: ['waiting for message', 'muted'],
  'awaiting-reply': ['waiting for reply', 'pending'],
  'get-reply': ['waiting for replies', 'pending'],
  delaying: ['sleeping', 'muted'],
  moving: ['moving data', 'strong'],
  frozen: ['frozen', 'pending'],
  suspended: ['suspended', 'pending'],
  dead: ['exited', 'muted'],
  'on-disk': ['waiting for disk', 'pending'],
}

export const processStatus = (state: string): readonly [text: string, tone: Tone] =>
  STATES[state] ?? ['running', 'strong']

export const isProcessStatus = (status: string): boolean =>
  status === 'running' || Object.values(STATES).some(([text]) => text === status)

/** Unlike a machine's status, a chip tells a process that is ready or blocked from one that runs. */
function chipStatus(
  trace: Trace,
  process: EntityId,
  prefix: number,
): readonly [text: string, tone: Tone] {
  const state = PROCESS_STATES[trace.value(process, Field.state, prefix) ?? 0] ?? 'none'
  if (state === 'none') return ['not started', 'muted']
  if (state === 'blocked') return [state, 'pending']
  return state === 'ready' ? [state, 'plain'] : processStatus(state)
}

function addProcesses(trace: Trace, { chips, lasting }: ChipDraft): void {
  const crashes = recordsOf(trace, ['crash'])
  for (const { index, entity, name, host } of recordsOf(trace, ['processCreated'])) {
    const text = name.replace(/#\d+$/, '')
    chips.push({
      at: index,
      end: crashes.find((crash) => crash.host === host && crash.index > index)?.index ?? NONE,
      where: entity,
      text,
      tone: 'plain',
      durable: lasting.has(`${host}.${text}`),
      stateAt: (prefix) => chipStatus(trace, entity, prefix),
    })
  }
}

function addMembers(trace: Trace, draft: ChipDraft): void {
  for (const { at, end, process, group } of kernelMembers(trace))
    draft.member(at, end, process, groupName(trace, group), group)
}

const BRANCH_TONES: Readonly<Record<string, Tone>> = { active: 'request', prepared: 'timer' }

function addTransactions(trace: Trace, { chips }: ChipDraft): void {
  const next = new Map<EntityId, RecordIndex>()
  const found: Placed<CardChip>[] = []
  for (const { index, entity, name, after } of recordsOf(trace, ['change:branchState']).reverse()) {
    const [tone, end = NONE] = [BRANCH_TONES[after], next.get(entity)]
    if (tone)
      found.push({
        at: index,
        end,
        where: entity,
        text: `${replaceTransactionIds(trace, name)} ${after}`,
        tone,
      })
    next.set(entity, index)
  }
  for (const chip of found.reverse()) chips.push(chip)
}

/** The chips are in the order of their starts. */
function mostAtOnce(chips: readonly CardChip[]): number {
  const ends = Uint32Array.from(chips, ({ end }) => end).sort()
  return chips.reduce((most, { at }, i) => Math.max(most, i + 1 - countBelow(ends, at + 1)), 0)
}

/** Gives each card its chips and memberships. They end with their process, or with a crash. */
export function fillChips(
  trace: Trace,
  draft: ChipDraft,
  cardOf: (where: Where) => LessonNode | undefined,
): void {
  if (draft.layers.has('processes')) addProcesses(trace, draft)
  if (draft.layers.has('groups')) addMembers(trace, draft)
  if (draft.layers.has('transactions')) addTransactions(trace, draft)
  if (draft.chips.length + draft.members.length === 0) return
  const ends = new Map<EntityId, RecordIndex[]>()
  for (const { entity, index } of recordsOf(trace, ['processDestroyed', 'crash']))
    pushTo(ends, entity, index)
  function byCard<T extends Placed<{ at: RecordIndex; end: RecordIndex }>>(all: readonly T[]) {
    const found = new Map<LessonNode, (T & { readonly entity: EntityId })[]>()
    for (const each of all) {
      const { where, at, durable } = each
      const node = cardOf(where)
      if (!node) continue
      const named = typeof where === 'string' ? trace.find(where) : where
      const entity = named === NONE || trace.typeOf(named) === EntityType.host ? NONE : named
      const endOf = (id: EntityId): number => ends.get(id)?.find((end) => end > at) ?? NONE
      const end = durable ? each.end : Math.min(each.end, endOf(entity), endOf(node.host))
      if (end > at) pushTo(found, node, Object.assign({}, each, { entity, end }))
    }
    return found
  }
  for (const [node, chips] of byCard(draft.chips)) {
    const all = new Intervals(chips)
    node.chips = { all, most: mostAtOnce(all.all) }
  }
  for (const [node, members] of byCard(draft.members)) node.memberships = new Intervals(members)
}
