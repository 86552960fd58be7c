import { Fragment, type ReactElement } from 'react'
import { asTyped } from '../../../analysis/wording/marks.ts'
import { figuresIn } from '../../../analysis/wording/numbers.ts'
import { boldParts } from '../../../base/marked-text.ts'
import { splitAtValues } from '../../../base/text-direction.ts'

/** Text in which **bold** is the only mark; it never becomes HTML. */
export function Bold({ text }: { readonly text: string }): ReactElement {
  return (
    <>
      {boldParts(text).map((part, i) => {
        const Weight = i % 2 === 1 ? 'b' : Fragment
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of one text never change places
        return <Weight key={i}>{isolateRightToLeft(part)}</Weight>
      })}
    </>
  )
}

/** A right-to-left value does not move the punctuation and the numbers beside it. */
export function isolateRightToLeft(text: string): (string | ReactElement)[] {
  return splitAtValues(asTyped(text)).flatMap((part, i) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: as above
    i % 2 === 1 ? <bdi key={`value ${i}`}>{part}</bdi> : whole(part, i),
  )
}

/** A figure and its unit, or a short formula, are not parted by the end of a line. */
function whole(text: string, place: number): (string | ReactElement)[] {
  return figuresIn(text).map((part, i) =>
    i % 2 === 1 ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: as above
      <span key={`${place} ${i}`} className="unparted">
        {part}
      </span>
    ) : (
      part
    ),
  )
}
