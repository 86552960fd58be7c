/** Story text whose glossary terms open their definition. */
import { Fragment, type ReactElement, type ReactNode, useState } from 'react'
import { cached } from '../../../base/cached.ts'
import { LruCache } from '../../../base/lru-cache.ts'
import type { GlossaryEntry } from '../../../scenario/document/library-entry.ts'
import { isolateRightToLeft } from '../../drawing/controls/bold.tsx'
import { Definition } from '../../site/loading/idle-parts.ts'
import { type Piece, termFinder } from './find-terms.ts'
import { type Inks, withInks } from './keyword-pieces.ts'
import { useGlossary } from './use-glossary.ts'
import './glossary.css'

interface Props {
  /** May contain **bold** marks; it never becomes HTML. */
  readonly text: string
  /** The scenario's id, which decides between several meanings of a word. */
  readonly scenario?: string | undefined
  readonly inks?: Inks | undefined
}

type Finder = ReturnType<typeof termFinder>

const NO_TERMS: readonly GlossaryEntry[] = []
/** This is about a screen of the gallery's cards. */
const FINDERS_KEPT = 16
const findersOf = cached(
  (_: readonly GlossaryEntry[]) => new LruCache<string, Finder>(FINDERS_KEPT),
)

/** A finder's pattern names every term, and is slow to build, so a lesson's texts share one. */
function finderFor(glossary: readonly GlossaryEntry[], scenario = ''): Finder {
  const finders = findersOf(glossary)
  const finder = finders.get(scenario) ?? termFinder(glossary, scenario)
  finders.set(scenario, finder)
  return finder
}

export function GlossaryText({ text, scenario, inks }: Props): ReactElement {
  const glossary = useGlossary()
  const split = finderFor(typeof glossary === 'string' ? NO_TERMS : glossary, scenario)
  const pieces = withInks(split(text), inks)
  // The key replaces the whole element: a browser's translator may have swapped its text nodes.
  return (
    <span key={`${pieces.length} ${text}`}>
      {pieces.map((piece, i) => {
        const Weight = piece.bold && !piece.entry ? 'b' : Fragment
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of one text never move
          <Weight key={i}>
            {piece.entry ? (
              <Term {...piece} entry={piece.entry} />
            ) : (
              inked(isolateRightToLeft(piece.text), piece.ink)
            )}
          </Weight>
        )
      })}
    </span>
  )
}

const inked = (words: ReactNode, ink: string | undefined): ReactNode =>
  ink ? (
    <span className="keyword" style={{ color: `var(--${ink})` }}>
      {words}
    </span>
  ) : (
    words
  )

/** A `button` element cannot wrap across lines, so the term is a `span` that behaves like one. */
function Term({ text, bold, ink, entry }: Piece & { readonly entry: GlossaryEntry }): ReactElement {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null)
  return (
    <>
      <span
        role="button"
        tabIndex={0}
        className="glossary-term"
        aria-expanded={anchor !== null}
        onClick={({ currentTarget }) => setAnchor(anchor ? null : currentTarget)}
        onBlur={() => setAnchor(null)}
        onKeyDown={(event) => {
          const isPress = event.key === 'Enter' || event.key === ' '
          if (!isPress && !(event.key === 'Escape' && anchor)) return
          event.preventDefault()
          event.stopPropagation()
          setAnchor(anchor ? null : event.currentTarget)
        }}
      >
        {inked(bold ? <b>{text}</b> : text, ink)}
      </span>
      <span aria-live="polite">{anchor ? <Definition anchor={anchor} entry={entry} /> : null}</span>
    </>
  )
}
