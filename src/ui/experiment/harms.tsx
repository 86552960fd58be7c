/** What else goes wrong in an experiment's run, under its headline. */
import type { ReactElement } from 'react'
import type { Harm } from '../../experiment/explanation.ts'
import { Bold } from '../controls/bold.tsx'

/** The rest are folded, so that the list of events stays in view. */
const MOST_SHOWN = 3

const LEADS = {
  violation: {
    earlier: '**Violation** before your change: ',
    now: '**Violation**, also without your change: ',
    later: '**Later violation**, also without your change: ',
  },
  operation: { earlier: 'Before your change: ', now: '', later: 'Later: ' },
}

export const harmSentence = ({ kind, sentence, usual, count, when }: Harm): string =>
  usual
    ? `**Violation**: ${sentence} Without your change: ${usual}`
    : `${LEADS[kind][when ?? 'now']}${sentence}${count > 1 ? ` (${count}\u00a0times)` : ''}`

interface Props {
  readonly harms: readonly Harm[] | undefined
  readonly kind: Harm['kind']
}

export function Harms({ harms = [], kind }: Props): ReactElement | null {
  const sentences = [...new Set(harms.filter((each) => each.kind === kind).map(harmSentence))]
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
