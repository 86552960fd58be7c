/** The invariants that the lesson is about, and any other that has failed by now. */

import type { ReactElement } from 'react'
import {
  compareInvariants,
  type InvariantState,
  type InvariantStatus,
} from '../../analysis/invariants.ts'
import { capital } from '../../analysis/names.ts'
import { NOT_EVALUABLE } from '../../trace/script.ts'
import { useApp, useSettledCursor } from '../store/context.ts'
import { runsOnScreen } from '../store/on-screen.ts'

const SIGNS: Partial<Record<InvariantState, string>> = {
  holds: '✓',
  violated: '✕',
  'assumption failed': '!',
}

export const hasFailed = (status: InvariantStatus | null): boolean =>
  status?.state === 'violated' || status?.state === 'assumption failed'

const stateWords = (status: InvariantStatus | null): string =>
  status?.limit === NOT_EVALUABLE ? 'cannot be evaluated' : (status?.state ?? 'not checked')

export function InvariantList({
  failedOnly,
}: {
  readonly failedOnly: boolean
}): ReactElement | null {
  const document = useApp((s) => s.document)
  const run = useApp((s) => s.run)
  const other = useApp((s) => s.other)
  const cursor = useSettledCursor()
  const featured = document?.invariants ?? document?.checks?.slice(0, 2) ?? []
  const runs = runsOnScreen({ run, other }).map((each) => ({
    ...each,
    prefix: each.trace.prefix(cursor),
  }))
  const listed = compareInvariants(runs).filter(
    ({ id, statuses }) => (!failedOnly && featured.includes(id)) || statuses.some(hasFailed),
  )
  if (listed.length === 0) return null
  return (
    <div className="invariant-list">
      <h3>Invariants</h3>
      {listed.map(({ id, label, says, statuses }) => {
        const status = statuses.find(hasFailed) ?? statuses[0]
        const states = statuses
          .map((each, i) => `${stateWords(each)}${other ? ` in run ${i + 1}` : ''}`)
          .join(', ')
        return (
          <details key={id} data-state={status?.state}>
            <summary>
              <i aria-hidden="true">{(status && SIGNS[status.state]) ?? '○'}</i>
              <span>
                {capital(label)}
                <span className={statuses.some(hasFailed) ? '' : 'aside'}>: {states}</span>
              </span>
            </summary>
            <p>
              {says} {status?.sentence ?? `${capital(states)}.`}
            </p>
          </details>
        )
      })}
    </div>
  )
}
