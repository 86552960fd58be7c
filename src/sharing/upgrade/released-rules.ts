/** Teachers' steps of 1.6.0 highlight a library lesson's rules by the numbers that they had then. */
import { withRuleIds } from '../../scenario/document/rules/rule-highlights.ts'
import type { AnnotatedStep, Annotation } from '../../scenario/document/schema/annotation-schema.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'

type Parameters = RunInputs['parameters']

const COMMIT = 'prepare commit abort resend answer redo vote-yes vote-no obey ask'

/** Each lesson's ids in the order of their numbers. A parameter that has its default may be absent. */
const LISTS: Readonly<Record<string, (parameters: Parameters) => (string | false)[]>> = {
  'ethernet-collision': () => [
    'pad defer send finish receive jam back-off give-up discard restart',
  ],
  'lost-reply': ({ duplicateTable, binding }) => [
    'look-up call retransmit return fail start-over execute reply',
    duplicateTable !== 'off' && 'filter',
    binding === 'checked' && 'boot-number',
  ],
  'first-reply': () => ['send retransmit succeed discard fail stop take apply filter restart'],
  'k-of-n-replies': ({ class: replies }) =>
    `${replies}` === '0'
      ? ['send stop apply restart']
      : [
          'send retransmit',
          `${replies}` === '1' ? 'succeed' : 'count succeed repeat',
          'fail stop apply acknowledge filter restart',
        ],
  'ordered-multicast': ({ ordering }) => [
    'request deliver',
    ordering === 'off'
      ? 'leave'
      : 'ask acknowledge invite vote leave number accept resend poll take-over',
  ],
  'stable-storage': () => ['put verify confirm get checksum inspect repair compare leave'],
  'intentions-list': () => [
    'transact resend begin intend commit reply apply abort refuse restart redo ignore',
  ],
  'two-phase-commit': () => [COMMIT, 'read-only'],
  'coordinator-in-doubt': ({ participant }) => [
    COMMIT,
    participant === 'cooperative' && 'ask-peers tell-peer',
  ],
  'process-migration': ({ method }) => [
    'reserve',
    method !== 'freeze-and-copy' && 'pre-copy',
    'freeze defer hand-over delete keep ask restart take-over answer forget resend',
  ],
  'stale-cache': ({ policy, restart }) => {
    const hasCallbacks = !['none', 'time-out', 'check-on-open'].includes(`${policy}`)
    return [
      'use fetch',
      policy !== 'none' && 'validate',
      'store',
      hasCallbacks && 'give-up',
      'resend restart serve invalidate acknowledge damaged',
      (hasCallbacks || restart === 'announced') && 'announce',
    ]
  },
  'lamport-clocks': () => ['count send catch-up restart'],
  'causal-multicast': ({ copies }) => [
    'multicast deliver hold recheck restart',
    copies === 'on' && 'resend resent',
  ],
  snapshots: ({ numbered }) => [
    'transfer start record send-markers record-channel close restart',
    numbered === 'on' && 'number',
  ],
  'mutual-exclusion': ({ algorithm, byHand }) => {
    if (algorithm === 'central')
      return [
        'client-request client-enter client-leave client-restart grant queue grant-next server-restart',
      ]
    if (algorithm === 'ring')
      return ['create-token await-token pass-token keep-token release-token member-restart']
    return ['choose-time request reply defer enter leave restart', byHand === 'on' && 'ask-again']
  },
  'leader-election': ({ algorithm, byHand }) =>
    algorithm === 'ring'
      ? ['initiate pass-on replace drop come-back announce start-over']
      : ['suspect challenge answer wait win follow lead hear restart', byHand === 'on' && 'halt'],
  'primary-backup': () => [
    'request tell change-view keep-view transfer forward answer install confirm ping ignore restart',
  ],
  paxos: () => [
    'prepare propose decide back-off time-out start-over promise accept refuse remember',
  ],
  'raft-election': () => ['stand count follow lead vote refuse reject adopt restart'],
  'raft-log': () => [
    'append replicate step-back commit check store accept apply restrict step-down restart',
  ],
}

/**
 * Replaces the rules' numbers with their ids, and leaves the ids that later releases stored. The numbers depend on the
 * parameters of a step's run. A draft may store no run, and then the parameters come from `inputs`, which is the run in its link.
 */
export function withReleasedRules(annotation: Annotation, inputs: RunInputs): Annotation {
  const listOf = Object.hasOwn(LISTS, inputs.scenario) && LISTS[inputs.scenario]
  if (!listOf) return annotation
  const migratedStep = (step: AnnotatedStep): AnnotatedStep => {
    const run = annotation.runs?.[step.run ?? -1] ?? annotation.run
    const rules = listOf(run?.switches ?? inputs.parameters)
      .flatMap((ids) => (ids ? ids.split(' ') : []))
      .map((id, i) => ({ id, number: i + 1 }))
    const migrated = <Part extends { readonly highlight?: string }>(part: Part): Part =>
      part.highlight ? { ...part, highlight: withRuleIds(part.highlight, rules) } : part
    return { ...migrated(step), ...(step.ties && { ties: step.ties.map(migrated) }) }
  }
  return { ...annotation, steps: annotation.steps.map(migratedStep) }
}
