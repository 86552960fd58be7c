import {
  breaks,
  differs,
  type Effect,
  falls,
  repairs,
  rises,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'intentions',
    'relative',
    [breaks('atomic-outcome')],
    'Recovery cannot tell which entries were applied before the crash, so it redoes them all. Adding an amount again changes the balance again.',
  ),
  whenSet(
    'intentions',
    'absolute',
    [repairs('atomic-outcome')],
    'Writing the same new balance again changes nothing, so recovery can redo the whole list any number of times.',
  ),
  whenSet(
    'end',
    'abort',
    [differs('recoveredState'), metricIs('recoveredState', '=', 'before')],
    'The updates were only in the list, and the flag is never set. The accounts were not touched, so there is nothing to undo.',
  ),
  whenSet(
    'end',
    'commit',
    [differs('recoveredState'), metricIs('recoveredState', '=', 'after')],
    'Setting the flag commits the transaction. From then on F applies the whole list, even if it has to start again after a crash.',
  ),
  whenChanged(
    'cutAfter',
    [differs('recoveredState'), metricIs('recoveredState', '=', 'before'), is('end', 'commit')],
    'The crash comes before the commit flag is on the disk, so recovery discards the list, and the accounts stay as they were.',
  ),
  whenChanged(
    'cutAfter',
    [rises('replays'), metricIs('recoveredState', '=', 'after')],
    'The crash comes while the flag is set, so recovery redoes the whole list, and the transfer completes.',
  ),
  whenChanged(
    'cutAfter',
    [falls('replays'), metricIs('replays', '=', 0), metricIs('recoveredState', '=', 'after')],
    'F applies the list and clears the flag without being interrupted, so there is nothing to redo.',
  ),
  whenChanged(
    'cutAgainAfter',
    [rises('replays'), metricIs('recoveredState', '=', 'after')],
    'The second crash interrupts the redo. The flag is still set, so F starts the list again, and writing the same balances again does no harm.',
  ),
  whenChanged(
    'cutAgainAfter',
    [falls('replays')],
    'No crash interrupts the redo, so F goes through the list only once after its restart.',
  ),
]
