/** The heading and the values of one column in the table of variables. */
import type { ReactElement } from 'react'
import type { AlignedLists } from '../../../analysis/protocol/aligned-lists.ts'
import type { Cell, Column } from '../../../analysis/protocol/variable-table.ts'

const LONGEST_OLD_VALUE = 12

const sized = (width: number): { readonly width: string } => ({ width: `${width}ch` })

export function Heading({ column: { name, lists } }: { readonly column: Column }): ReactElement {
  const { keys = [], slots = [], difference } = lists ?? {}
  return (
    <th scope="col">
      {name}
      {keys.length > 0 ? ` (${keys.join(', ')})` : ''}
      {difference === undefined ? null : (
        <span className="aside">, which first differs at index {difference}</span>
      )}
      {slots.length > 0 ? (
        <span className="elements indexes" aria-hidden="true">
          <span className="more" />
          {slots.map(({ index, width }) => (
            <span key={index} style={sized(width)} data-differs={index === difference}>
              {index === difference ? `${index}≠` : index}
            </span>
          ))}
        </span>
      ) : null}
    </th>
  )
}

export function Elements({
  lists,
  row,
}: {
  readonly lists: AlignedLists
  readonly row: number
}): ReactElement {
  const { slots, difference } = lists
  const elements = lists.rows[row] ?? []
  return (
    <span className="elements">
      <span className="more">{elements.length > 0 && (slots[0]?.index ?? 0) > 0 ? '…' : ''}</span>
      {elements.length === 0 ? <span className="value">[]</span> : null}
      {slots.map(({ index, width }) => {
        const element = elements[index]
        return (
          element && (
            <span
              key={index}
              className="value"
              style={sized(width)}
              data-change={element.change}
              data-differs={index === difference}
            >
              {element.text}
            </span>
          )
        )
      })}
      <span className="more">{elements.length > (slots.at(-1)?.index ?? 0) + 1 ? '…' : ''}</span>
    </span>
  )
}

export function Value({
  cell: { before },
  text,
}: {
  readonly cell: Cell
  readonly text: string | undefined
}): ReactElement {
  return (
    <span className="value" data-change={before && 'set'}>
      {before && before.length <= LONGEST_OLD_VALUE ? <s>{before}</s> : null}
      {text}
    </span>
  )
}
