/** What is true of a distributed transaction at one instant, and the words of its bar for that. */

import type { BarState, EntityId, Tone } from '../../../analysis/api.ts'
import { listOf, revealing, underWay, whileDown } from '../../../analysis/api.ts'
import type { BranchState } from '../../../simulation/trace/fields.ts'

export interface CommitState {
  coordinator: string
  phase: 'active' | 'voting' | 'deciding' | 'precommitted'
  /** The coordinator has crashed since it began. */
  isInterrupted: boolean
  readonly sites: Map<string, BranchState>
  /** The sites that know of the commit, although they may still be logging it. */
  readonly informed: Set<string>
  /** By site: how many messages with the outcome are on their way to it, or have reached it. */
  readonly told: Map<string, number>
  /** The sites at which it waits for a lock, each with the process that asked. */
  readonly lockWaits: Map<string, EntityId>
  /** The first site to commit. */
  committedAt?: string
  /** Only the coordinator and prepared sites count. Any other may clean up alone, whatever the outcome. */
  readonly abortedAt: Set<string>
}

export interface Circumstances {
  readonly down: ReadonlySet<string>
  /** How participants in doubt can finish without their coordinator, if at all. */
  readonly termination: 'alone' | 'by asking peers' | 'through a tree' | undefined
}

export const sitesIn = ({ sites }: CommitState, ...states: BranchState[]): string[] =>
  [...sites].flatMap(([site, state]) => (states.includes(state) ? site : []))

/** Whether it has aborted as a whole. A coordinator's crash amounts to that once no participant is left. */
export function hasAborted(state: CommitState): boolean {
  const { committedAt, abortedAt, coordinator, isInterrupted, sites } = state
  if (committedAt) return false
  const isDeserted =
    sites.size > 1 && sitesIn(state, 'active', 'prepared').every((site) => site === coordinator)
  return abortedAt.has(coordinator) || (isInterrupted && isDeserted)
}

/** The coordinator has crashed before it could decide, and no participant has joined so far. */
export const isStranded = (state: CommitState): boolean =>
  state.isInterrupted && state.sites.size <= 1 && isBeforeDecision(state)

const isBeforeDecision = ({ phase, committedAt, abortedAt }: CommitState): boolean =>
  (phase === 'active' || phase === 'voting') && !committedAt && abortedAt.size === 0

function isBlocked(
  { coordinator, sites, told, informed, abortedAt }: CommitState,
  doubting: readonly string[],
  { down, termination }: Circumstances,
): boolean {
  if (!down.has(coordinator) || termination === 'alone') return false
  if (doubting.some((site) => told.get(site) && !down.has(site))) return false
  const running = [...sites].flatMap(([site, state]) =>
    down.has(site) || state === 'none' ? [] : site,
  )
  const canAsk =
    termination === 'by asking peers' && running.some((site) => !doubting.includes(site))
  // A manager that has lost the transaction in a crash answers its subordinates with an abort.
  const isPassedOn =
    termination === 'through a tree' &&
    [...sites].some(
      ([site, state]) =>
        !down.has(site) &&
        (informed.has(site) || abortedAt.has(site) || state === 'committed' || state === 'none'),
    )
  return !canAsk && !isPassedOn && running.some((site) => doubting.includes(site))
}

const clauses = (...all: (string | false)[]): string => all.filter(Boolean).join('; ')

/** Before the decision, while the coordinator has not crashed. */
function undecidedState({ phase, lockWaits }: CommitState, aborts: string | false): BarState {
  const plain = underWay(phase === 'active' ? 'muted' : 'timer', phase)
  if (phase === 'active' && lockWaits.size > 0) {
    const full = clauses(`waiting for a lock at ${listOf([...lockWaits.keys()])}`, aborts)
    return { ...underWay('timer', full, 'waiting for a lock', 'waiting'), duringQuestion: plain }
  }
  return aborts && (phase === 'active' || phase === 'voting')
    ? {
        ...plain,
        words: [clauses(phase, aborts), phase === 'active' ? aborts : phase],
        duringQuestion: plain,
      }
    : plain
}

function wordsFor(state: CommitState, circumstances: Circumstances): BarState {
  const { coordinator, phase, committedAt, abortedAt, informed } = state
  const prepared = sitesIn(state, 'prepared')
  const doubting = prepared.filter((site) => !informed.has(site))
  const isDown = circumstances.down.has(coordinator)
  const blocks = isBlocked(state, doubting, circumstances)
  const waiting = doubting.length > 0 && `${listOf(doubting)} ${blocks ? 'blocked' : 'in doubt'}`
  const outage = isDown && `${coordinator} is down`
  const decided = (outcome: string, where: string, tone: Tone): BarState => {
    const decision = `${outcome} at ${where}`
    const full =
      isDown && where === coordinator ? `${decision}, which is down` : clauses(decision, outage)
    return revealing(
      isDown && waiting ? 'timer' : tone,
      clauses(full, waiting),
      clauses(decision, waiting),
      ...(waiting && !blocks ? [`${listOf(doubting)} still in doubt`] : []),
      (blocks && waiting) || decision,
    )
  }
  if (committedAt && abortedAt.size > 0) {
    const committed = new Set([committedAt, ...sitesIn(state, 'committed')])
    const both = `committed at ${listOf([...committed])}; aborted at ${listOf([...abortedAt])}`
    return revealing('loss', clauses(both, outage, waiting), both, 'outcomes differ')
  }
  // The site's own log and status show its commit, so a question withholds only who is still in doubt.
  if (committedAt)
    return {
      ...(prepared.length > 0
        ? decided('committed', committedAt, 'reply')
        : underWay('reply', 'committed')),
      duringQuestion: underWay('reply', `committed at ${committedAt}`),
    }
  if (hasAborted(state) && !waiting) return revealing('loss', 'aborted')
  if (abortedAt.size > 0)
    return decided(
      'aborted',
      abortedAt.has(coordinator) ? coordinator : listOf([...abortedAt]),
      'loss',
    )
  const aborted = sitesIn(state, 'aborted')
  const aborts = aborted.length > 0 && `aborted at ${listOf(aborted)}`
  if (blocks)
    return revealing(
      'timer',
      clauses(`blocked: ${outage}; ${listOf(doubting)} in doubt`, aborts),
      aborts ? `blocked; ${aborts}` : `blocked: ${outage}`,
      'blocked',
    )
  if (!state.isInterrupted) return undecidedState(state, aborts)
  if (aborted.length > 0 && isBeforeDecision(state))
    return decided('aborted', listOf(aborted), 'loss')
  const word = phase === 'precommitted' ? phase : 'undecided'
  const brief = clauses(word, outage || `${coordinator} has restarted`)
  return revealing('timer', clauses(brief, waiting), brief, word)
}

export function barStateOf(state: CommitState, circumstances: Circumstances): BarState {
  if (isStranded(state))
    return underWay('timer', `interrupted by ${state.coordinator}’s crash`, 'interrupted')
  const words = wordsFor(state, circumstances)
  const isOpen = sitesIn(state, 'active', 'prepared').length > 0
  return isOpen && circumstances.down.has(state.coordinator)
    ? whileDown(state.coordinator, words)
    : words
}
