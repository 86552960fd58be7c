/** The author's commands, which buttons and menus type for the user. */
import type { StoreApi } from 'zustand/vanilla'
import {
  migrationTarget,
  occupyingLine,
  type RunningJob,
  runningJobs,
} from '../../../analysis/sandbox/session-state.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import type { SessionCommand } from '../../store/changes/offered-commands.ts'
import { ownHosts } from '../../store/modes/shell.ts'
import { shownState } from '../../store/runs/held.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { isDown } from './asking.ts'

/** The command that moves a processor's program to an idle processor. */
export function migrationOf(
  { run, cursor }: AppState,
  machine: string,
): SessionCommand | undefined {
  const model = lessonModelOf(run)
  const target = model && migrationTarget(model, machine, model.trace.prefix(cursor))
  return target
    ? { label: `Migrate its program to ${target}`, text: `migrate ${machine} ${target}` }
    : undefined
}

export function withNewNumber({ inputs }: AppState, text: string): string {
  const typed = new Set(inputs?.interventions.map((each) => each.text))
  for (let n = 1; ; n++) {
    const line = text.replaceAll('{n}', `${n}`)
    if (line === text || !typed.has(line)) return line
  }
}

function notifyWhileRunning(store: StoreApi<Store>, host: string, line: string): void {
  const notice = {
    sentence: `${host} is still running “${line}”. Wait for it, or press Skip ahead or Stop.`,
  }
  store.getState().notify(notice)
  const stop = store.subscribe((state) => {
    const model = lessonModelOf(state.run)
    const isRunning = model && occupyingLine(model, host, model.trace.prefix(state.cursor)) === line
    if (state.notice === notice && isRunning) return
    stop()
    if (state.notice === notice) state.notify(null)
  })
}

const programOf = (line = ''): string | undefined => line.split(' ')[0]

/** Types on the first workstation that is free. A double click does not start the same work twice. */
export function runCommand(store: StoreApi<Store>, { text }: SessionCommand): void {
  whenReady(store, () => {
    const state = store.getState()
    const { run, cursor } = state
    const model = lessonModelOf(run)
    if (!run || !model) return
    const shells = ownHosts(run)
      .filter((host) => !isDown(state, host, cursor.time))
      .map((host) => ({ host, line: occupyingLine(model, host, run.trace.prefix(cursor)) }))
    const shell =
      shells.find(({ line }) => programOf(line) === programOf(text)) ??
      shells.find(({ line }) => !line) ??
      shells[0]
    if (!shell)
      return state.notify({
        sentence: run.setup.otherUsers
          ? 'Your workstation is down. Select it to restart it.'
          : 'Every workstation is down. Select one to restart it.',
      })
    if (shell.line) return notifyWhileRunning(store, shell.host, shell.line)
    // The result must be in view, but the questions under Things to try stay.
    state.listSuggestions(state.listsSuggestions && state.mode.kind === 'shell')
    state.typeLine(shell.host, withNewNumber(state, text))
  })
}

/** The job that Stop ends: the newest of one workstation, or of all. */
export function jobToStop(state: AppState, host?: string): RunningJob | undefined {
  const { run, cursor } = shownState(state)
  const model = lessonModelOf(run)
  const jobs = model ? runningJobs(model, model.trace.prefix(cursor)) : []
  return jobs.findLast((job) =>
    host ? job.host === host : !model?.setup.otherUsers?.hosts.includes(job.host),
  )
}

export function stopJob(store: StoreApi<Store>): void {
  whenReady(store, () => {
    const job = jobToStop(store.getState())
    if (job) store.getState().typeLine(job.host, job.stop)
  })
}
