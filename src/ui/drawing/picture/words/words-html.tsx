/** A picture's words as ordinary HTML, which every screen reader can read and search. */
// biome-ignore-all lint/suspicious/noArrayIndexKey: lines can be equal, and hold no state
import { Fragment, type ReactElement } from 'react'
import type { Block, Section } from './blocks.ts'

function element(block: Block, index: number): ReactElement {
  // A changed block is replaced whole. A change of each line would flood a screen reader, which then drops announcements.
  const key = JSON.stringify([index, block])
  if (typeof block === 'string') return <p key={key}>{block}</p>
  if ('lines' in block) {
    const List = block.isOrdered ? 'ol' : 'ul'
    return (
      <List key={key}>
        {block.lines.map((line, i) => (
          <li key={i}>{line}</li>
        ))}
      </List>
    )
  }
  const heading = (text: string, i: number, scope: string): ReactElement =>
    text ? (
      <th key={i} scope={scope}>
        {text}
      </th>
    ) : (
      <td key={i} />
    )
  return (
    <table key={key}>
      <tbody>
        <tr>{block.columns.map((text, i) => heading(text, i, 'col'))}</tr>
        {block.rows.map((cells, row) => (
          <tr key={row}>
            {cells.map((text, i) => (i === 0 ? heading(text, i, 'row') : <td key={i}>{text}</td>))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export function WordsHtml({
  sections,
  heading: Heading,
}: {
  readonly sections: readonly Section[]
  readonly heading: 'h3' | 'h4'
}): ReactElement[] {
  return sections.map(({ heading, blocks }, i) => (
    <Fragment key={i}>
      {heading ? <Heading>{heading}</Heading> : null}
      {blocks.map(element)}
    </Fragment>
  ))
}
