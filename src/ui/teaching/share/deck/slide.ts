/** A slide of a deck, before it is laid out. */

import { asTyped } from '../../../../analysis/wording/marks.ts'
import { boldParts, paragraphsOf } from '../../../../base/marked-text.ts'
import type { StudentsAddress } from '../../../../sharing/links/students-link.ts'
import type { Piece } from '../../../lesson/glossary/find-terms.ts'
import { type Inks, withInks } from '../../../lesson/glossary/keyword-pieces.ts'

export interface Paragraph {
  readonly pieces: readonly Piece[]
  /** Its number in a list, such as the choices of a question. */
  readonly number?: number
  /** Whether it is a line of a terminal. */
  readonly isTerminal?: boolean
  /** Whether it is a notice, which is set smaller than the caption. */
  readonly isNotice?: boolean
}

export interface SlidePicture {
  /** A PNG as a data address. */
  readonly png: string
  /** Its width divided by its height. */
  readonly aspect: number
  readonly description: string
}

export interface Slide {
  readonly title: string
  readonly caption: readonly Paragraph[]
  /** The paragraphs of the speaker's notes. */
  readonly notes: readonly string[]
  /** The address of the live page. */
  readonly url: StudentsAddress
  /** Whether it opens a lesson or a lecture. */
  readonly isTitle?: boolean
  /** Pictures are drawn one at a time, so that the export can report its progress and be cancelled. */
  readonly draw?: () => Promise<SlidePicture | null>
}

/** A paragraph in which asterisks are no mark. */
export const plainParagraph = (text: string): Paragraph => ({ pieces: [{ text, bold: false }] })

/** A paragraph in which **bold** is the only mark, and whose keywords have the colours of the picture. */
export function markedParagraph(text: string, inks?: Inks): Paragraph {
  const pieces = boldParts(text).map((part, i) => ({ text: asTyped(part), bold: i % 2 === 1 }))
  return { pieces: withInks(pieces, inks).filter((piece) => piece.text !== '') }
}

/** A line that begins with a number and a full stop is an item of a list. */
export const markedParagraphs = (text: string, inks?: Inks): Paragraph[] =>
  paragraphsOf(text).map((line) => {
    const [, number, item] = /^([1-9]\d?)\. (.+)/.exec(line) ?? []
    return { ...markedParagraph(item ?? line, inks), ...(number && { number: Number(number) }) }
  })

export const noticeParagraph = (text: string): Paragraph => ({
  ...markedParagraph(text),
  isNotice: true,
})

export const textOf = ({ pieces }: Paragraph): string => pieces.map(({ text }) => text).join('')
