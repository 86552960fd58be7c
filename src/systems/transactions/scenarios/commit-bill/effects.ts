import {
  before,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'variant',
    'three-phase',
    [rises('messagesSent'), is('outcome', 'commit')],
    'Three-phase commit adds a PRECOMMIT round, which every machine logs. It tells the participants that all votes were YES, so a quorum of them can finish the transaction if C fails.',
  ),
  whenSet(
    'variant',
    'presumed-commit',
    [falls('messagesSent'), is('outcome', 'commit')],
    'A transaction that C has no record of counts as committed, so participants neither force nor acknowledge COMMIT. C must force a record at the start, so that an undecided transaction is not presumed committed.',
  ),
  whenSet(
    'variant',
    'delayed-commit',
    [falls('forcedWrites'), is('outcome', 'commit'), is('readOnlyPercent', 0)],
    'A participant releases its lock without forcing COMMIT. It only delays its ACK until that record is on the disk.',
  ),
  whenSet(
    'variant',
    ['read-only', 'delayed-commit'],
    [falls('messagesSent'), atLeast('readOnlyPercent', 100)],
    'A participant that has only read has nothing to commit. It logs nothing, and drops out after its vote.',
  ),
  whenSet(
    'variant',
    ['presumed-abort', 'read-only', 'delayed-commit'],
    [falls('forcedWrites'), is('outcome', 'abort')],
    'A transaction that C has no record of counts as aborted, so an abort is neither forced nor acknowledged.',
  ),
  whenSet(
    'variant',
    'presumed-nothing',
    [rises('forcedWrites'), is('outcome', 'abort')],
    'Nothing may be concluded from a missing record, so an abort must be forced to the logs and acknowledged, like a commit.',
  ),
  whenSet(
    'variant',
    ['presumed-abort', 'presumed-nothing', 'read-only'],
    [is('readOnlyPercent', 0), rises('forcedWrites'), is('outcome', 'commit')],
    'Each participant forces its COMMIT record and acknowledges it, because C may forget a commit only when all of them know it.',
  ),
  whenSet(
    'variant',
    ['presumed-abort', 'presumed-nothing', 'read-only'],
    [falls('messagesSent'), is('outcome', 'commit'), before(is('variant', 'three-phase'))],
    'Without the PRECOMMIT round, a commit takes two rounds instead of three. The participants now depend on C for the decision.',
  ),
  whenSet(
    'outcome',
    'abort',
    [
      falls('forcedWrites'),
      isNot('variant', 'presumed-nothing'),
      isNot('variant', 'presumed-commit'),
    ],
    'A transaction that C has no record of counts as aborted, so the abort is neither forced nor acknowledged.',
  ),
  whenSet(
    'outcome',
    'abort',
    [falls('forcedWrites')],
    'The participant that votes NO does not prepare, and needs no decision, so it drops out after its vote.',
  ),
  whenSet(
    'outcome',
    'commit',
    [rises('forcedWrites')],
    'Every participant now prepares, and C must force its decision to the log before anyone may commit.',
  ),
  whenChanged(
    'participants',
    [follows('messagesSent'), follows('forcedWrites')],
    'Each participant exchanges its own messages with C in every phase, and forces its own log records.',
  ),
  whenRaised(
    'participants',
    [metricIs('messagesSent', '=', 0), { occurs: { kind: 'crash', entity: 'C' } }],
    'The work at so many participants takes longer, so C’s crash now comes before the commit protocol has begun.',
  ),
  whenChanged(
    'readOnlyPercent',
    [opposes('forcedWrites')],
    'A participant that has only read has nothing to commit. It logs nothing, and drops out after its vote.',
  ),
  whenChanged(
    'readOnlyPercent',
    [
      stays('messagesSent'),
      stays('forcedWrites'),
      isNot('variant', 'read-only'),
      isNot('variant', 'delayed-commit'),
    ],
    'Without the read-only optimisation, a participant that has only read goes through both phases like any other.',
  ),
  whenChanged(
    'forceMs',
    [follows('lockHoldMs'), stays('messagesSent')],
    'A lock is held while log records are forced, one phase after another, so each of these writes adds to its time.',
  ),
  whenSet(
    'fanOut',
    'sequential',
    [rises('criticalPathMs'), stays('messagesSent')],
    'C waits for each participant’s forced write and vote before it asks the next, so these times add up.',
  ),
  whenSet(
    'fanOut',
    'parallel',
    [falls('criticalPathMs'), stays('messagesSent')],
    'C asks all participants at once, so they force their log records at the same time.',
  ),
]
