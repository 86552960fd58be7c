import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'bug',
    'no-check',
    [breaks('log_matching')],
    'A follower appends entries without checking the one before them, so it keeps conflicting entries that the leader would have replaced.',
  ),
  whenSet(
    'bug',
    'no-repair',
    [breaks('progress')],
    'The leader never steps back to where the logs match, so a follower whose log differs refuses every entry, and cannot count towards a majority.',
  ),
  whenSet(
    'bug',
    'no-restriction',
    [breaks('leader_completeness')],
    'A server votes without comparing logs, so a candidate that lacks committed entries becomes the leader, and overwrites them.',
  ),
  whenSet(
    'bug',
    'old-terms',
    [breaks('leader_completeness')],
    'The leader commits an entry of an earlier term by counting its copies. A rival whose log ends in a later term can still win, and overwrite it.',
  ),
  whenSet(
    'bug',
    'local-reads',
    [breaks('linearizability')],
    'A leader answers a read from its own state, without a majority’s confirmation. It may have been replaced or not yet have caught up, and so can miss a write that has completed.',
  ),
  whenSet(
    'bug',
    'none',
    [falls('conflicts'), before(is('bug', 'old-terms'))],
    'A leader counts copies only for entries of its own term. Once a majority has one, no server that lacks it can be elected.',
  ),
  whenChanged(
    'servers',
    [follows('messagesSent')],
    'The leader exchanges entries and heartbeats with each follower separately. Five servers tolerate two failures, and three only one.',
  ),
]
