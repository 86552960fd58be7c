/** The whole run: its state, its invariants and metrics, and how it differs from the compared run. */
import type { ReactElement } from 'react'
import { InvariantList } from '../../lesson/story/invariant-list.tsx'
import { Measurements, Numbers } from '../../lesson/story/numbers.tsx'
import { part } from '../../site/loading/part.tsx'
import { loadDisks } from '../../site/loading/parts.ts'
import { useApp } from '../../store/context.ts'
import { Differences } from './differences.tsx'
import { Plots } from './plots.tsx'
import { RunFigures } from './run-figures.tsx'
import './inspector.css'

const Disks = part(() => loadDisks().then((its) => its.Disks))

export function RunPane(): ReactElement | null {
  const run = useApp((s) => s.run)
  const other = useApp((s) => s.other)
  if (!run) return null
  return (
    <>
      {other ? <Differences /> : <Measurements />}
      <Plots />
      <RunFigures />
      <InvariantList failedOnly={false} listsAll />
      {run.setup.hosts.some(({ disks }) => disks !== undefined) ? <Disks /> : null}
      <Numbers />
      <p className="inspect-note">
        Run checksum:{' '}
        <output className="mono" aria-label="Run checksum">
          {[run, other].flatMap((each) => each?.summary?.fingerprint ?? []).join(' and ')}
        </output>
      </p>
    </>
  )
}
