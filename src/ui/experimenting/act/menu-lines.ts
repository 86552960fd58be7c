/** What a machine's menu offers in a system with a shell, and how it types the line. */
import type { StoreApi } from 'zustand/vanilla'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { groupsAt, transactionDepth } from '../../../analysis/sandbox/menu-state.ts'
import { occupyingLine } from '../../../analysis/sandbox/session-state.ts'
import { SHELL_PROGRAM } from '../../../simulation/trace/terminal.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { type ActionMenu, endHeldPlayback, instantOnScreen } from '../../store/action-menu.ts'
import type { AppState, RunView, Store } from '../../store/app-state.ts'
import { commandsHere } from '../../store/changes/offered-commands.ts'
import { typeAtCursor } from '../../store/changes/typing.ts'
import { ownHosts } from '../../store/modes/shell.ts'
import { followsClock, isPaused, skipToResult } from '../../store/playback/sandbox-clock.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { isDown } from './asking.ts'
import { jobToStop, migrationOf } from './session-commands.ts'

export interface LineEntry {
  readonly label: string
  readonly text: string
  /** It is meant for this very instant, as the end of a job is. */
  readonly isUrgent?: boolean
}

interface FormEntry {
  readonly label: string
  readonly form: NonNullable<ActionMenu['form']>
}

export const FORM_TITLES = {
  send: 'Send to a group',
  join: 'Join a group',
  write: 'Write a file',
  read: 'Read a file',
  commands: 'More commands',
} as const

const formEntry = (form: FormEntry['form']): FormEntry => ({ label: `${FORM_TITLES[form]}…`, form })

/** A network operating system has no transactions across commands. */
const hasTransactions = ({ setup: { programs = {} } }: LessonModel): boolean =>
  Object.values(programs).some(
    ({ program, args }) => program === SHELL_PROGRAM && args.naming !== 'network',
  )

/** The workstations and processors that can take a member of a group at that time. */
export const possibleMembers = (state: AppState, run: RunView, time: number): string[] =>
  run.setup.hosts
    .filter(
      ({ name, role }) => ['workstation', 'pool'].includes(role) && !isDown(state, name, time),
    )
    .map(({ name }) => name)

/** The machine itself if the user sits at it, or else the first of their workstations that is free, or else up. */
export function shellFor(state: AppState, machine: string, time: number): string | undefined {
  const model = lessonModelOf(state.run)
  if (!state.run || !model) return undefined
  const shells = ownHosts(state.run).filter((host) => !isDown(state, host, time))
  const prefix = model.trace.prefix({ time, ordinal: -1 })
  return shells.includes(machine)
    ? machine
    : (shells.find((host) => !occupyingLine(model, host, prefix)) ?? shells[0])
}

export function entriesOf(
  state: AppState,
  machine: string,
  time: number,
): (LineEntry | FormEntry)[] {
  const [model, shell] = [lessonModelOf(state.run), shellFor(state, machine, time)]
  if (!state.run || !model || !shell || isDown(state, machine, time)) return []
  const then = { ...state, cursor: { time, ordinal: -1 } }
  const groups = groupsAt(model, time)
  const leaving = [...groups]
    .filter(([, members]) => members.includes(machine))
    .map(([group]) => ({
      label: `Leave “${group}”`,
      text: `group leave ${group}${shell === machine ? '' : ` ${machine}`}`,
    }))
  const membership = possibleMembers(state, state.run, time).includes(machine)
    ? [formEntry('join'), ...leaving]
    : []
  const migration = migrationOf(then, machine)
  if (shell !== machine)
    return [...(migration ? [{ ...migration, isUrgent: true }] : []), ...membership]
  const job = jobToStop(then, machine)
  const isInTransaction = transactionDepth(model, machine, time) > 0
  return [
    ...(job ? [{ label: `Stop “${job.line}”`, text: job.stop, isUrgent: true }] : []),
    ...(groups.size > 0 ? [formEntry('send')] : []),
    ...membership,
    ...(hasTransactions(model) && !isInTransaction
      ? [{ label: 'Begin a transaction', text: 'begin' }]
      : []),
    formEntry('write'),
    formEntry('read'),
    ...(isInTransaction
      ? [
          { label: 'Commit', text: 'commit' },
          { label: 'Abort', text: 'abort' },
        ]
      : []),
    ...(commandsHere(state).length > 0 ? [formEntry('commands')] : []),
  ]
}

/**
 * Types a line for `machine` at the menu's instant. As in the terminal, a running clock first skips to the prompt of a
 * busy shell, so that the next action need not wait for the last one's animation. An instant on a lane stays exact.
 */
export function typeFromMenu(
  store: StoreApi<Store>,
  { time, isOnLane }: Pick<ActionMenu, 'time' | 'isOnLane'>,
  machine: string,
  { text, isUrgent }: Omit<LineEntry, 'label'>,
): void {
  endHeldPlayback(store)
  const state = store.getState()
  const [model, shell] = [lessonModelOf(state.run), shellFor(state, machine, time)]
  if (!model || !shell) return
  const isBusy = occupyingLine(model, shell, model.trace.prefix({ time, ordinal: -1 }))
  const skips = isBusy && !isUrgent && !isOnLane && followsClock(state) && !isPaused(state)
  store.setState({ menu: null, listsSuggestions: false })
  if (skips) skipToResult(store, shell)
  const at = { time: skips ? instantOnScreen(store.getState()) : time, ordinal: -1 }
  whenReady(store, () => typeAtCursor(store, shell, text, undefined, at))
}
