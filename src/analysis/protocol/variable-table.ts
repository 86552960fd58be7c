/** The variables of a protocol's nodes at one instant, as tables in which equal names and indexes line up. */
import type { EntityId } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { fitValueText, withoutNames } from '../../simulation/trace/value-text.ts'
import { type AlignedLists, alignLists, widthOfLists } from './aligned-lists.ts'
import { changesOf, type Handler, valueAt } from './handlers.ts'

export interface Cell {
  /** As Python writes it. */
  readonly value: string
  /** Present if the current handler has changed it. */
  readonly before: string | undefined
}

export interface Column {
  readonly name: string
  /** One for each node. Undefined where the node has no such variable. */
  readonly cells: readonly (Cell | undefined)[]
  /** The values as they fit in the column. */
  readonly texts: readonly string[]
  /** Present if all its values are lists. */
  readonly lists: AlignedLists | undefined
}

export interface VariableTable {
  readonly hosts: readonly EntityId[]
  readonly columns: readonly Column[]
}

export interface Wanted {
  readonly prefix: number
  readonly current: Handler | undefined
  /** The variables that matter, the most telling first. By default all do, in the order of the code. */
  readonly names: readonly string[] | undefined
  /** The characters that fit in a row. With Infinity, no variable is left out and no value is cut. */
  readonly room: number
}

const MOST_VARIABLES = 7
const LONGEST_VALUE = 24
/** A list gets so many characters before the next variable gets any. */
const LIST_ROOM = 36
const PADDING = 4

function columnOf(
  trace: Trace,
  hosts: readonly EntityId[],
  name: string,
  wanted: Wanted,
  width: number,
): Column {
  const { prefix, current, room } = wanted
  const cells = hosts.map((host) => {
    const value = valueAt(trace, host, name, prefix)
    const isChanged = current?.host === host && name in current.values
    const before = isChanged ? valueAt(trace, host, name, current.at) : undefined
    return value === undefined ? undefined : { value, before }
  })
  const values = cells.map((cell) => cell?.value ?? '')
  // All the values of a column keep their names, or none.
  const alike = values.some(({ length }) => length > width) ? values.map(withoutNames) : values
  return {
    name,
    texts: alike.map((value) => fitValueText(value, width, alike)),
    cells,
    lists: alignLists(cells, Math.min(room, Math.max(LIST_ROOM, width))),
  }
}

/** Its greatest width in the run, so that the columns stay the same from step to step. */
function widthOf(
  trace: Trace,
  hosts: readonly EntityId[],
  name: string,
  most = LONGEST_VALUE,
): number {
  const values = hosts.flatMap((host) =>
    (changesOf(trace).get(host)?.get(name) ?? [])
      .slice(-50)
      .map(({ values }) => values[name] ?? ''),
  )
  const longest = values.reduce((a, b) => (b.length > a.length ? b : a), '')
  const lists = alignLists([{ value: longest, before: undefined }], Math.max(LIST_ROOM, most))
  return (
    PADDING +
    Math.max(
      name.length,
      lists
        ? widthOfLists(lists)
        : Math.min(most, (longest.length > most ? withoutNames(longest) : longest).length),
    )
  )
}

/** Nodes that have a name in common share a table. */
function groupsOf(
  trace: Trace,
  names: readonly string[],
): { hosts: EntityId[]; names: string[] }[] {
  const groups: { hosts: EntityId[]; names: string[] }[] = []
  for (const [host, variables] of [...changesOf(trace)].sort(([a], [b]) => a - b)) {
    const own = names.filter((name) => variables.has(name))
    if (own.length === 0) continue
    const group = groups.find(
      (each) => 2 * own.filter((name) => each.names.includes(name)).length > own.length,
    )
    if (!group) groups.push({ hosts: [host], names: own })
    else {
      group.hosts.push(host)
      group.names = names.filter((name) => own.includes(name) || group.names.includes(name))
    }
  }
  return groups
}

export function variableTables(
  trace: Trace,
  wanted: Wanted,
): { tables: VariableTable[]; hidden: number } {
  const all = [...new Set([...changesOf(trace).values()].flatMap((each) => [...each.keys()]))]
  const isWhole = !Number.isFinite(wanted.room)
  const names = (!isWhole && wanted.names?.slice(0, MOST_VARIABLES)) || all
  const tables = groupsOf(trace, names).map(({ hosts, names: first }) => {
    // Less telling variables add no table, but may fill a row.
    const further = wanted.names?.filter((name) =>
      hosts.every((host) => changesOf(trace).get(host)?.has(name)),
    )
    const names = [...new Set([...first, ...(further ?? [])])]
    let left = wanted.room
    const fitting = names.filter((name, i) => {
      const width = widthOf(trace, hosts, name)
      if (i > 0 && width > left) return false
      left -= width
      return true
    })
    // The width that is left goes to the most telling values that need it.
    const columns = fitting.map((name) => {
      const least = widthOf(trace, hosts, name)
      const width = Math.max(least, widthOf(trace, hosts, name, least - PADDING + left))
      left -= width - least
      return columnOf(
        trace,
        hosts,
        name,
        wanted,
        isWhole ? left : Math.max(LONGEST_VALUE, width - PADDING),
      )
    })
    return { hosts, columns: columns.sort((a, b) => all.indexOf(a.name) - all.indexOf(b.name)) }
  })
  const shown = new Set(tables.flatMap(({ columns }) => columns.map(({ name }) => name)))
  return { tables, hidden: all.length - shown.size }
}
