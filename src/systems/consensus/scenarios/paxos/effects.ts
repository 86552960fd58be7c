import {
  breaks,
  type Effect,
  falls,
  measured,
  repairs,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'quorum',
    '1',
    [measured('values_chosen'), breaks('agreement')],
    'Two quorums of one need not share an acceptor, so the second proposer never hears of the first value.',
  ),
  whenSet(
    'quorum',
    '2',
    [breaks('termination'), repairs('agreement')],
    'Any two majorities share an acceptor, so only one value can be chosen. A proposer that cannot reach a majority must wait.',
  ),
  whenSet(
    'quorum',
    '2',
    [repairs('agreement')],
    'Any two majorities share an acceptor, so a later proposer learns of the value that may have been chosen.',
  ),
  whenSet(
    'quorum',
    '1',
    [falls('ballots_begun')],
    'The first answer ends each phase, so a proposer finishes before its rival can interfere. But two such quorums need not overlap.',
  ),
  whenSet(
    'adopt',
    'off',
    [breaks('agreement')],
    'The later proposer keeps its own value, whatever the promises report. Its ballot is higher, so the acceptors accept that value too.',
  ),
  whenSet(
    'adopt',
    'lowest',
    [breaks('agreement')],
    'The proposer adopts an older proposal, although the one with the highest ballot may already have been chosen.',
  ),
  whenSet(
    'adopt',
    'lowest',
    [metricIs('values_chosen', '=', 1)],
    'This run happens to choose only one value, but the rule is unsafe: when promises report different values, the older one can replace a value that is already chosen.',
  ),
  whenSet(
    'adopt',
    'always',
    [breaks('validity')],
    'When no promise reports a value, the proposer must supply its own. This one never does, so what is chosen is nobody’s value.',
  ),
  whenSet(
    'adopt',
    'highest',
    [falls('values_chosen')],
    'A proposer adopts the value of the highest ballot that the promises report, so a later ballot can only choose the same value again.',
  ),
  whenSet(
    'promises',
    'off',
    [breaks('agreement')],
    'The acceptors accept a lower ballot after they have promised a higher one, whose proposer therefore never hears of that value.',
  ),
  whenSet(
    'promises',
    'on',
    [repairs('agreement')],
    'The acceptors refuse the lower ballot, so what they reported to the higher one stays true.',
  ),
  whenSet(
    'backoff',
    'off',
    [breaks('termination')],
    'A refused proposer retries at once with a higher ballot, which ruins its rival’s. Each keeps doing this to the other: livelock.',
  ),
  whenSet(
    'backoff',
    'on',
    [falls('ballots_begun')],
    'The refused proposer waits for a random time, and meanwhile its rival completes both phases.',
  ),
]
