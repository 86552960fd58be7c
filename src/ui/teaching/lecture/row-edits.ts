/** The edits of an outline. Each names its rows by their keys, because another tab may have changed the lecture meanwhile. */
import { groupsOf, type Row } from './outline.ts'

export type RowEdit = (rows: readonly Row[]) => readonly Row[]

export const skipRow =
  (key: string, isSkipped: boolean): RowEdit =>
  (rows) =>
    rows.map((row) => (row.key === key ? { ...row, isSkipped } : row))

function swapped<T>(items: readonly T[], index: number, direction: 1 | -1): readonly T[] {
  const [item, other] = [items[index], items[index + direction]]
  return item && other ? items.with(index, other).with(index + direction, item) : items
}

export const moveRow =
  (key: string, direction: 1 | -1): RowEdit =>
  (rows) =>
    swapped(
      rows,
      rows.findIndex((row) => row.key === key),
      direction,
    )

const hasRow = (group: readonly Row[], key: string): boolean => group.some((row) => row.key === key)

/** Moves all that stands under the heading of this row. */
export const moveGroup =
  (key: string, direction: 1 | -1): RowEdit =>
  (rows) => {
    const groups = groupsOf(rows)
    const index = groups.findIndex((group) => hasRow(group, key))
    return swapped(groups, index, direction).flat()
  }

export const removeRow =
  (key: string): RowEdit =>
  (rows) =>
    rows.filter((row) => row.key !== key)

export const removeGroup =
  (key: string): RowEdit =>
  (rows) =>
    groupsOf(rows).flatMap((group) => (hasRow(group, key) ? [] : group))

/** Inserts after the row with this key, or else at the end. */
export const insertRows =
  (added: readonly Row[], after?: string): RowEdit =>
  (rows) =>
    rows.toSpliced(rows.findIndex(({ key }) => key === after) + 1 || rows.length, 0, ...added)
