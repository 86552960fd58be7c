/** The simulated users at the instant on screen: a row for each, the load that they cause, and the effect of a fault. */
import { type ReactElement, useMemo } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { ownerTone } from '../../../analysis/lesson/owners.ts'
import { faultEffectAt } from '../../../analysis/sandbox/fault-effect.ts'
import { renewedNs } from '../../../analysis/sandbox/readable-states.ts'
import { loadSentence } from '../../../analysis/sandbox/recent-load.ts'
import type { TypedCommand } from '../../../analysis/sandbox/typed-commands.ts'
import { userRowAt } from '../../../analysis/sandbox/user-rows.ts'
import { NS_PER_SECOND } from '../../../base/time-units.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { inkOf } from '../../drawing/picture/tones.ts'
import { AnnounceText } from '../../lesson/story/announce.tsx'
import type { AppState } from '../../store/app-state.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { countOf } from '../../store/changes/machine-counts.ts'
import { setParameters } from '../../store/changes/parameter-actions.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { lookInside } from '../../store/inside/entering.ts'
import { shownState } from '../../store/runs/held.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { prefixOnScreen } from './latest-events.tsx'
import './users-report.css'

/** Three users keep about half of this pool busy, so their builds meet. */
const SHARED_POOL = 4

interface Props {
  readonly model: LessonModel
}

/** While the clock runs, the words change only as often as they can be read. */
function readablePrefix(state: AppState, model: LessonModel): number {
  if (!state.playing) return prefixOnScreen(state)
  const { time } = shownState(state).cursor
  const ns = renewedNs(model, time)
  return ns < time ? model.trace.firstAt(ns) : prefixOnScreen(state)
}

/** It has two lines at all times, so that nothing moves while the clock runs. */
function User({ model, host }: Props & { readonly host: string }): ReactElement {
  const store = useAppStore()
  const open = ({ command }: TypedCommand): void =>
    whenReady(store, () => lookInside(store, model.levels?.ofTopic(`command ${command}`)))
  const prefix = useApp((s) => readablePrefix(s, model))
  const { running, activity, ended, result } = userRowAt(model, host, prefix)
  const line = (command: TypedCommand | undefined): ReactElement | null =>
    command ? (
      <button type="button" title={`Look inside “${command.line}”`} onClick={() => open(command)}>
        “{command.line}”
      </button>
    ) : null
  return (
    <li>
      <b style={{ color: `var(--${inkOf(ownerTone(model.setup, host))})` }}>{host}</b>
      <p data-outcome={running && 'waiting'}>
        {line(running)} <span title={activity}>{activity}</span>
      </p>
      <small>{ended ? 'last' : ''}</small>
      <p data-outcome={ended?.outcome === 'done' ? 'done' : 'failed'}>
        {line(ended)} <span title={result}>{result}</span>
      </p>
    </li>
  )
}

function Load({ model }: Props): ReactElement {
  const second = useApp((s) => Math.floor(shownState(s).cursor.time / NS_PER_SECOND))
  return <p className="users-load">{useMemo(() => loadSentence(model, second), [model, second])}</p>
}

function FaultEffect({ model }: Props): ReactElement | null {
  const store = useAppStore()
  const run = useApp((s) => shownState(s).run)
  const actions = useMemo(() => userFaults({ ...store.getState(), run }), [store, run])
  const prefix = useApp((s) => readablePrefix(s, model))
  // A paused clock stands at the instant of the fault, which has no record yet.
  const latestNs = useApp(
    (s) => actions.findLast(({ time }) => time <= shownState(s).cursor.time)?.time ?? -1,
  )
  const effect = faultEffectAt(model, actions, latestNs, prefix)
  if (!effect) return null
  const { counts, byUser, detail, affected, failure } = effect
  return (
    <div className="fault-effect">
      <AnnounceText text={affected ? detail : ''} />
      <AnnounceText text={failure} />
      <p>{counts}</p>
      <p className="effect-by-user">{byUser}</p>
      <p>{detail}</p>
    </div>
  )
}

function Workload({ untilNs }: { readonly untilNs: number }): ReactElement {
  const store = useAppStore()
  const hasLargePool = useApp((s) => (countOf(s, 'pool')?.now ?? 0) > SHARED_POOL)
  const hasStopped = useApp((s) => shownState(s).cursor.time > untilNs)
  const seconds = untilNs / NS_PER_SECOND
  const length = seconds % 60 === 0 ? `${seconds / 60} minutes` : `${seconds} seconds`
  return (
    <p className="users-workload">
      Their workload is invented, and {hasStopped ? 'stopped' : 'stops'} after {length}.{' '}
      {hasStopped ? '“Start again” brings them back.' : 'The clock slows down for your commands.'}{' '}
      {hasLargePool ? (
        <Button
          className="text-button"
          onClick={movingFocus(() => setParameters(store, { pool: SHARED_POOL }))}
        >
          Replay the session with a pool of four
        </Button>
      ) : null}
    </p>
  )
}

export function UsersReport(): ReactElement {
  const model = useApp((s) => lessonModelOf(shownState(s).run))
  const users = model?.setup.otherUsers
  if (!model || !users) return <p className="users-workload">Simulating…</p>
  return (
    <>
      <ul aria-label="Other users">
        {users.hosts.map((host) => (
          <User key={host} model={model} host={host} />
        ))}
      </ul>
      <FaultEffect model={model} />
      <Load model={model} />
      <Workload untilNs={users.untilNs} />
    </>
  )
}
