import {
  before,
  differs,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  whenChanged,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'happens',
    'participant-crashes',
    [differs('participantState'), metricIs('participantState', '=', 'in-doubt-then-committed')],
    'P1’s YES still counts, so C commits. After its restart, P1 finds PREPARED in its log, and asks C for the decision.',
  ),
  whenSet(
    'happens',
    'vote-lost',
    [rises('commitMs')],
    'C cannot decide without P1’s vote. It sends PREPARE again after a timeout, and gets the same answer.',
  ),
  whenSet(
    'happens',
    'deadlock',
    [differs('participantState'), metricIs('participantState', '=', 'aborted')],
    'Each transaction waits for a lock that the other holds. No participant sees the cycle, so only a timeout ends it, with an abort.',
  ),
  whenSet(
    'happens',
    'nothing',
    [falls('messagesSent'), metricIs('participantState', '=', 'committed')],
    'Every vote and every acknowledgement arrives at the first attempt, and no transaction waits for another’s lock, so no message has to be repeated.',
  ),
  whenRaised(
    'noVotes',
    [differs('participantState'), metricIs('participantState', '=', 'aborted')],
    'A single NO aborts the transaction everywhere. C need not log that decision: under presumed abort, a missing record means abort.',
  ),
  whenSet(
    'noVotes',
    0,
    [differs('participantState'), metricIs('participantState', '=', 'committed')],
    'No participant votes NO, so the transaction commits. C forces COMMIT to its log before it tells those that have voted YES.',
  ),
  whenChanged(
    'noVotes',
    [
      opposes('forcedWrites'),
      metricIs('participantState', '=', 'aborted'),
      before(metricIs('participantState', '=', 'aborted')),
    ],
    'One NO is enough to abort. A participant that votes NO logs nothing and needs no decision, so it costs less than one that prepares.',
  ),
  whenChanged(
    'readOnly',
    [opposes('forcedWrites')],
    'A participant that has only read has nothing to commit or undo. It logs nothing, and drops out after its vote.',
  ),
  whenChanged(
    'forceMs',
    [follows('commitMs')],
    'A participant forces PREPARED to its log before it votes YES, and C then forces COMMIT. The commit point waits for these writes.',
  ),
  whenSet(
    'fanOut',
    'parallel',
    [falls('commitMs')],
    'C sends PREPARE to all participants at once, so they force their log records at the same time.',
  ),
  whenSet(
    'fanOut',
    'sequential',
    [rises('commitMs')],
    'C waits for each participant’s forced write and vote before it asks the next, so these times add up.',
  ),
  whenSet(
    'fanOut',
    'sequential',
    [falls('forcedWrites'), atLeast('noVotes', 1)],
    'C asks P1 first, and stops at its NO. The other participants never have to prepare.',
  ),
  whenSet(
    'transport',
    'group',
    [falls('messagesSent')],
    'One multicast takes the place of a request to each participant. Every participant still sends its own reply.',
  ),
]
