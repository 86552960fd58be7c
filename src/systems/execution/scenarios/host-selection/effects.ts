import {
  before,
  type Effect,
  falls,
  follows,
  measured,
  rises,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'policy',
    'polled',
    [measured('loadAtStart'), falls('repliesDiscarded')],
    'The user asks only the run server, so there are no offers to discard. Its table is only as fresh as its last poll.',
  ),
  whenSet(
    'policy',
    'delayed',
    [falls('loadAtStart'), is('users', 1)],
    'A busy host’s manager waits for the processor before it can reply, so the first offer tends to come from the least loaded host.',
  ),
  whenSet(
    'policy',
    'first',
    [rises('loadAtStart'), is('users', 1)],
    'Every willing host replies at once, so the first offer says nothing about which of them is least loaded.',
  ),
  whenSet(
    'policy',
    ['first', 'delayed'],
    [falls('jobsOnBusiestHost'), before(is('policy', 'polled'))],
    'Each host checks its own load before it accepts a guest, so the programs no longer pile up where an old table points.',
  ),
  whenChanged(
    'users',
    [follows('selectionMs'), isNot('policy', 'polled')],
    'Users who ask at the same moment wait for the same managers, and favour the same host. If it fills up, it refuses the others, who must ask again.',
  ),
  whenChanged(
    'users',
    [follows('jobsOnBusiestHost'), is('policy', 'polled'), is('placements', 'ignored')],
    'The run server’s table changes only at a poll, so every user who asks before then is sent to the same host.',
  ),
  whenChanged(
    'users',
    [follows('selectionMs'), is('policy', 'polled')],
    'All users ask the one run server, which answers them in turn.',
  ),
  whenSet(
    'happens',
    'reply-lost',
    [rises('loadAtStart'), isNot('policy', 'polled')],
    'U1 never learns of the lost offer, and takes the next one. It gets a busier host, but does not have to wait for a timeout.',
  ),
  whenSet(
    'happens',
    'reply-lost',
    [rises('selectionMs'), is('policy', 'polled')],
    'Only the run server answers, so U1 must wait for a timeout and ask again.',
  ),
  whenSet(
    'happens',
    'owner-returns',
    [rises('repliesDiscarded'), is('policy', 'delayed')],
    'An offer reserves nothing. H6’s load has risen by the time that START arrives, so it refuses, and the user asks again.',
  ),
  whenSet(
    'happens',
    'host-dies',
    [rises('usersTold'), isNot('policy', 'polled')],
    'H6 has made its offer, but crashes before it answers START. The user cannot tell whether the program has begun.',
  ),
  whenSet(
    'happens',
    'nothing',
    [falls('loadAtStart'), is('policy', 'delayed')],
    'The idle host’s offer arrives first and is still valid, so the program starts there.',
  ),
  whenChanged(
    'hosts',
    [follows('repliesDiscarded'), isNot('policy', 'polled')],
    'One multicast reaches all hosts, but each willing one replies. The user takes the first offer, and discards the rest.',
  ),
  whenSet(
    'placements',
    'ignored',
    [rises('jobsOnBusiestHost')],
    'The run server’s table stays the same until the next poll, so one host looks best to every user: the herd effect.',
  ),
  whenSet(
    'placements',
    'counted',
    [falls('jobsOnBusiestHost')],
    'The run server adds each program that it places to its table, so a chosen host soon stops looking best.',
  ),
]
