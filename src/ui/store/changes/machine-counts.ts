/** Adds and removes machines of the whole system, by setting the parameters that count them. */
import type { StoreApi } from 'zustand/vanilla'
import { endHeldPlayback } from '../action-menu.ts'
import type { AppState, Store } from '../app-state.ts'
import { afterRun } from '../runs/when-ready.ts'
import { commandsHere } from './offered-commands.ts'
import { describeValues, parameterIn } from './values.ts'

const NOUNS: Readonly<Record<string, string>> = {
  workstations: 'workstation',
  pool: 'processor',
  fileServers: 'file server',
  remoteServers: 'file server',
}

export interface CountChoice {
  readonly label: string
  readonly key: string
  readonly value: number
  /** Why it cannot be chosen. */
  readonly limit: string | undefined
}

/** Undefined in a challenge, and in a teacher's system that lacks the parameter. */
export function countOf(
  { document, inputs, challenge }: AppState,
  key: string,
): { label: string; now: number; min: number; max: number } | undefined {
  const parameter = document?.switches.find((each) => each.key === key)
  if (!document || !inputs || challenge !== null || parameter?.kind !== 'number') return undefined
  return { ...parameter, now: Number(parameterIn(document, inputs, key)) }
}

export function countChoices(state: AppState, key: string): CountChoice[] {
  const count = countOf(state, key)
  if (!count) return []
  const { now, min, max } = count
  const choice = (label: string, value: number): CountChoice => ({
    label,
    key,
    value,
    limit: value > max ? `at most ${max}` : value < min ? `at least ${min}` : undefined,
  })
  const noun = NOUNS[key] ?? 'machine'
  const choices = [choice(`Add a ${noun}`, now + 1), choice(`Remove a ${noun}`, now - 1)]
  if (key === 'pool')
    choices.push(choice('Halve the pool', Math.floor(now / 2)), choice('Double the pool', 2 * now))
  if (key === 'fileServers' && countOf(state, 'remoteServers')?.now === 0)
    choices.push({ label: 'Add a second site', key: 'remoteServers', value: 1, limit: undefined })
  return choices
}

export function setCount(store: StoreApi<Store>, { key, value }: CountChoice): void {
  const before = store.getState()
  if (before.mode.kind !== 'shell') endHeldPlayback(store)
  before.setParameter(key, value)
  if (before.mode.kind !== 'shell') return
  afterRun(store, () => {
    const state = store.getState()
    if (!state.document || countOf(state, key)?.now !== value) return
    // New machines may come with work that only they can do.
    const added = commandsHere(state).find((each) => !commandsHere(before).includes(each))
    store.setState({
      notice: added
        ? {
            sentence: `A workstation’s menu now has “${added.label}” under More commands, which types “${added.text}”.`,
          }
        : null,
      announcement: describeValues(state.document, { [key]: value }),
    })
  })
}
