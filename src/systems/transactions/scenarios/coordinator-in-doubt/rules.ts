/** The rules of two-phase commit, with this lesson's parameters and runs, and those of cooperative termination. */
import { decision, rule } from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  ProtocolRules,
  Rule,
  RuleChange,
} from '../../../../scenario/document/schema/rule-schema.ts'
import { rules as twoPhaseCommit } from '../two-phase-commit/rules.ts'
import { parameters } from './parameters.ts'

const COOPERATIVE = [is('participant', 'cooperative')]
const LAST_DECISION = { kind: 'decided', entity: 'P*', nth: -1 }
const LAST_CLIENT_SERVED = { kind: 'sendClose', entity: 'B.visitor/send1' }

const PARALLEL = { fanOut: 'parallel' }
const NO_CRASH = { ...PARALLEL, crashPoint: 'never' }
const P1_KNOWS = { ...PARALLEL, crashPoint: 'after-one-decision' }
/** C crashes after the votes. */
const BLOCKED = { example: { overrides: PARALLEL } }
const INFORMED = { overrides: { ...P1_KNOWS, participant: 'cooperative' } }
const withFault = (...args: Parameters<typeof fault>) => ({
  example: { overrides: NO_CRASH, interventions: [fault(...args)] },
})
/** P3 has its update, and PREPARE has not yet come. */
const UPDATE_LOST = withFault(125, 'reboot', 'P3')

const VOTED = { from: { ms: 170 } }
const SITES = { lanes: ['C', 'P*'] }
const DECISIONS = ['COMMIT', 'log COMMIT', 'in doubt']

/** By the rule's id. A commit without faults follows the others. */
const RUNS: Readonly<Record<string, Pick<Rule, 'example' | 'need'>>> = {
  abort: UPDATE_LOST,
  resend: withFault(125, 'crash', 'P3'),
  answer: BLOCKED,
  redo: { example: { overrides: { ...PARALLEL, crashPoint: 'after-force' } } },
  'vote-no': UPDATE_LOST,
  recover: UPDATE_LOST,
  repeat: withFault(0, 'lose', 'C.coordinator*/send1/REPLY.1'),
  ask: {
    ...BLOCKED,
    need: {
      overrides: P1_KNOWS,
      without: { participant: 'impatient' },
      scene:
        'All three vote YES, and C logs COMMIT, tells only P1, and then is down for five seconds, which is longer than the participants’ timeout.',
      harm: {
        title: 'P1 commits, but P2 and P3 abort',
        text: 'C sends COMMIT only to P1, and crashes. P2 and P3 time out and abort, although the transaction has committed.',
        at: LAST_DECISION,
        ...VOTED,
        show: { ...SITES, messages: [...DECISIONS, 'unilateral abort'] },
        highlight: ['unilateral abort'],
      },
      otherwise: {
        title: 'P2 and P3 wait for five seconds, and then commit too',
        text: 'P2 and P3 stay in doubt, and keep x locked. When C restarts, it finds COMMIT in its log, and tells them.',
        at: LAST_CLIENT_SERVED,
        ...VOTED,
        show: { ...SITES, messages: [...DECISIONS, 'restart'] },
      },
    },
  },
}

/** This lesson always uses unicast, and has its own parameter for a participant that aborts alone. */
function adaptedChange(change: RuleChange): RuleChange | [] {
  const when = change.when
    .filter(({ value }) => value !== 'unicast')
    .map((each) => (each.value === 'impatient' ? { ...each, switch: 'participant' } : each))
  const canApply = when.every((each) => parameters.some(({ key }) => key === each.switch))
  return canApply ? { ...change, when } : []
}

function adaptedRule({ changes = [], example, need, ...shared }: Rule): Rule | [] {
  // Every participant of this lesson writes.
  if (shared.id === 'read-only') return []
  const kept = changes.flatMap(adaptedChange)
  return { ...shared, ...(kept.length > 0 && { changes: kept }), ...RUNS[shared.id] }
}

const termination: Rule[] = [
  rule(
    'ask-peers',
    'Whenever the coordinator does not answer **DECISION?**, ask the other participants too, and obey any that knows the decision.',
    {
      part: 'failure',
      when: COOPERATIVE,
      evidence: [
        decision('asks the other participants'),
        { kind: 'decided', where: { source: 'participant' } },
      ],
      example: INFORMED,
    },
  ),
  rule(
    'tell-peer',
    'If a peer asks, abort unless you have logged PREPARED. Say whether you have committed or aborted, or else answer **UNDECIDED**.',
    {
      part: 'failure',
      when: COOPERATIVE,
      evidence: ['COMMITTED', 'ABORTED', 'UNDECIDED'].map((message) => ({ message })),
      example: { overrides: { ...PARALLEL, participant: 'cooperative' } },
    },
  ),
]

const sharedTones = Object.entries(twoPhaseCommit.tones ?? {}).filter(
  ([name]) => name !== 'READ-ONLY',
)

export const rules: ProtocolRules = {
  roles: twoPhaseCommit.roles.map(({ name, machines, rules }) =>
    machines.includes('C')
      ? { name, machines: ['C'], rules: rules.flatMap(adaptedRule) }
      : { name, machines, rules: [...rules.flatMap(adaptedRule), ...termination] },
  ),
  details: [
    ...(twoPhaseCommit.details ?? []),
    {
      when: COOPERATIVE,
      text: 'A participant asks its peers in turn, and sends no **ACK** for a decision that it learns from one. A peer with no record of the transaction answers **UNDECIDED**, although **ABORTED** would be safe.',
    },
  ],
  tones: { ...Object.fromEntries(sharedTones), UNDECIDED: 'reply' },
}
