/** What a machine has to show at one instant, whatever the room. */
import { isCutOff } from '../../../../analysis/lesson/cable.ts'
import { type Chip, chipText, type Tone } from '../../../../analysis/lesson/figure.ts'
import type {
  CardChip,
  LessonNode,
  Membership,
  Row,
  Status,
} from '../../../../analysis/lesson/model.ts'
import { type Intervals, latest, type Timed } from '../../../../analysis/lesson/sorted.ts'
import { capital } from '../../../../analysis/wording/names.ts'
import { EntityType } from '../../../../simulation/trace/entities.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import type { Moment } from '../moment.ts'

export interface RowView {
  readonly row: Row
  readonly chips: readonly Chip[]
  readonly total: number
  readonly matches: readonly string[]
}

export interface ChipView {
  readonly name: string
  /** The name, after the marks of its groups. */
  readonly text: string
  readonly tone: Tone
  readonly state: string | undefined
  readonly description: string
  /** Absent if it cannot be selected. */
  readonly entity: string | undefined
  readonly matches: readonly string[]
}

export interface CardView {
  readonly node: LessonNode
  readonly title: string
  /** The marks of groups whose member has no chip. */
  readonly marks: string
  readonly allMarks: string
  readonly status: Status | undefined
  readonly rows: readonly RowView[]
  readonly chips: readonly ChipView[]
  /** The patterns that match the machine as a whole. */
  readonly matches: readonly string[]
  /** The title and all of the state, in words. */
  readonly description: string
  match(label: string): string[]
}

const MOST_LISTED = 200
const HARDWARE: readonly EntityType[] = [EntityType.processor, EntityType.interface]

export function current<T extends Timed & { readonly end: number }>(
  intervals: Intervals<T> | undefined,
  prefix: number,
): T[] {
  const records = Math.max(1, prefix)
  return intervals?.overlapping(records, records, MOST_LISTED) ?? []
}

export function rowText({ row, chips, total }: RowView): string {
  const earlier = total > chips.length ? `(${total - chips.length} earlier) ` : ''
  return `${row.label} ${earlier}${chips.map(chipText).join(' ') || '–'}`
}

const marksOf = (memberships: readonly Membership[]): string =>
  [...new Set(memberships.map(({ mark }) => mark))].join('')
const groupsOf = (memberships: readonly Membership[]): string[] => [
  ...new Set(memberships.map(({ group }) => `in group ${group.replace(/^group /, '')}`)),
]

export function cardView({ model, prefix, highlights }: Moment, node: LessonNode): CardView {
  const { name } = node
  const role = latest(node.roles, prefix)?.text ?? ''
  const status = latest(node.statuses, prefix)
  const match = (label: string): string[] => [
    ...highlights.of(label, name),
    ...(label === status?.text ? highlights.of(status.alias ?? '', name) : []),
  ]
  const rows = node.rows.flatMap((row) => {
    // A row that appeared early would give away what is going to happen.
    const state = latest(row.history, prefix)
    if (!state) return []
    return [{ ...state, row, matches: [row.label, ...state.chips.map(chipText)].flatMap(match) }]
  })
  const memberships = current(node.memberships, prefix)
  const present = current(node.chips?.all, prefix)
  // Hardware comes last, so that it is the first to be left out.
  const isHardware = ({ entity }: CardChip): number =>
    Number(entity !== NONE && HARDWARE.includes(model.trace.typeOf(entity)))
  const chips = present
    .toSorted((a, b) => isHardware(a) - isHardware(b))
    .map(({ text, tone, entity, stateAt }): ChipView => {
      const own = memberships.filter((each) => each.entity === entity && entity !== NONE)
      const [state, stateTone] = stateAt?.(prefix) ?? []
      return {
        name: text,
        text: `${marksOf(own)} ${text}`.trim(),
        tone: stateTone ?? (own.length > 0 && tone === 'plain' ? 'group' : tone),
        state,
        description: [text, state, ...groupsOf(own)].filter(Boolean).join(', '),
        entity: entity === NONE ? undefined : model.trace.nameOf(entity),
        matches: [text, ...own.map(({ group }) => group)].flatMap(match),
      }
    })
  const loose = memberships.filter(
    ({ entity }) => entity === NONE || !present.some((chip) => chip.entity === entity),
  )
  const usual = role.toLowerCase() === name.toLowerCase() ? name : `${capital(role)} ${name}`.trim()
  // A protocol has no cable that could show the partition.
  const title =
    model.setup.protocol && isCutOff(model, node.host, prefix) ? `${name} cut off` : usual
  const state = [...rows.map(rowText), ...chips.map(({ description }) => description)]
  return {
    node,
    title,
    marks: marksOf(loose),
    allMarks: marksOf(memberships),
    status,
    rows,
    chips,
    match,
    matches: [
      ...highlights.ofName(name),
      ...[role, ...loose.map(({ group }) => group)].flatMap(match),
    ],
    description: [title, status?.text, ...groupsOf(loose), ...state].filter(Boolean).join(', '),
  }
}
