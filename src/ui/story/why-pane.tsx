/** The chain of causes of the selection, of the failed invariant, or of the step's event. */

import type { ReactElement } from 'react'
import type { Cause } from '../../analysis/lesson/why.ts'
import { count, moment } from '../../analysis/numbers.ts'
import { Bold } from '../bold.tsx'
import { explanationOf } from '../screens/why-focus.ts'
import { useApp } from '../store/context.ts'
import { runOf } from '../store/on-screen.ts'

function linkWords({ omitted, isIndirect }: Cause): string {
  if (isIndirect) return 'Event 1 would not happen without this, at'
  return omitted ? `Through ${count(omitted, 'more event')}, because at` : 'Because at'
}

export function WhyPane(): ReactElement {
  const trace = useApp((s) => runOf(s, s.selection)?.trace)
  const explanation = useApp(explanationOf)
  if (!trace || !explanation) return <p className="told">Nothing has happened here yet.</p>
  const { chain, otherFaults } = explanation
  return (
    <>
      <ol className="causes">
        {chain.map((cause, i) => (
          <li key={cause.record} data-gap={cause.omitted !== undefined}>
            <i aria-hidden="true">{i + 1}</i>
            <small>
              {i === 0 ? 'At' : linkWords(cause)} {moment(trace.time(cause.record))}
            </small>
            <Bold text={cause.sentence} />
          </li>
        ))}
      </ol>
      {chain.length === 1 && !chain[0]?.fault ? (
        <p className="told">No other event in the picture led directly to this one.</p>
      ) : null}
      {otherFaults.length > 0 ? (
        <ul className="causes" aria-label="Earlier faults">
          {otherFaults.map(({ record, sentence }) => (
            <li key={record}>
              <small>Earlier fault, at {moment(trace.time(record))}</small>
              <Bold text={sentence} />
            </li>
          ))}
        </ul>
      ) : null}
    </>
  )
}
