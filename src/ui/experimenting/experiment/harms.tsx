/** What else goes wrong in an experiment's run, under its headline. */
import type { ReactElement } from 'react'
import type { Harm } from '../../../explanation/explanation.ts'
import { asTitle } from '../../../explanation/sentences.ts'
import { Bold } from '../../drawing/controls/bold.tsx'

/** The rest are folded, so that the list of events stays in view. */
const MOST_SHOWN = 3

type Words = Readonly<Partial<Record<NonNullable<Harm['when']> | 'now', string>>>

const LEADS: Readonly<Record<Harm['kind'], Words>> = {
  violation: {
    earlier: '**Violation** before your change: ',
    now: '**Violation**, also without your change: ',
    later: '**Later violation**, also without your change: ',
  },
  operation: { earlier: 'Before your change: ', past: 'Earlier: ', later: 'Later: ' },
}

/** For a violation that is itself the headline. */
const OF_HEADLINE: Words = {
  earlier: 'The **violation** comes before your change.',
  now: 'The **violation** also occurs without your change.',
  later: 'The **violation** comes later, also without your change.',
}

export function harmSentence(harm: Harm, headline: string): string {
  const { kind, sentence, usual, count, when = 'now' } = harm
  if (kind === 'violation' && asTitle(sentence) === headline)
    return usual
      ? `This is a **violation**. Without your change: ${usual}`
      : (OF_HEADLINE[when] ?? '')
  return usual
    ? `**Violation**: ${sentence} Without your change: ${usual}`
    : `${LEADS[kind][when] ?? ''}${sentence}${count > 1 ? ` (${count}\u00a0times)` : ''}`
}

interface Props {
  readonly harms: readonly Harm[] | undefined
  readonly kind: Harm['kind']
  readonly headline: string
}

export function Harms({ harms = [], kind, headline }: Props): ReactElement | null {
  const own = harms.filter((each) => each.kind === kind)
  const sentences = [...new Set(own.map((each) => harmSentence(each, headline)))]
  if (sentences.length === 0) return null
  const lines = sentences.map((text) => (
    <p key={text}>
      <Bold text={text} />
    </p>
  ))
  const folded = lines.length > MOST_SHOWN ? lines.splice(MOST_SHOWN - 1) : []
  return (
    <div className="harms" data-kind={kind}>
      {lines}
      {folded.length > 0 ? (
        <details>
          <summary>{folded.length} more</summary>
          {folded}
        </details>
      ) : null}
    </div>
  )
}
