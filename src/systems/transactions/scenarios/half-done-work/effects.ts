import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  repairs,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { above, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'atomic',
    'on',
    [repairs('atomic-outcome')],
    'F puts all the writes into its journal in one atomic step. After a crash, recovery redoes all of them or finds none.',
  ),
  whenSet(
    'atomic',
    'off',
    [breaks('atomic-outcome')],
    'The writes go to the disk one by one, and the crash falls between them. Nothing on the disk says how to finish the transfer.',
  ),
  whenSet(
    'writePolicy',
    'back',
    [differs('recoveredState'), metricIs('recoveredState', '=', 'before')],
    'F answers while the writes are only in its cache, and the crash erases them. The accounts still add up, but a transfer that F has acknowledged is lost.',
  ),
  whenSet(
    'writePolicy',
    'through',
    [differs('recoveredState'), before(metricIs('recoveredState', '=', 'before'))],
    'Each write is on the disk before F answers it, so the crash cannot erase a write that has been acknowledged.',
  ),
  whenSet(
    'failAtMs',
    0,
    [differs('recoveredState'), metricIs('recoveredState', '=', 'after')],
    'Without a crash, all the writes reach the disk. The half-done states last only for a moment.',
  ),
  whenChanged(
    'failAtMs',
    [breaks('atomic-outcome'), is('atomic', 'off'), is('writePolicy', 'through')],
    'The crash now falls between the transfer’s writes, and nothing on the disk says how to finish it.',
  ),
  whenChanged(
    'failAtMs',
    [repairs('atomic-outcome'), is('atomic', 'off'), above('failAtMs', 0)],
    'The crash no longer falls between the transfer’s writes. That is luck: without a transaction, nothing protects those instants.',
  ),
  whenChanged(
    'failAtMs',
    [
      stays('recoveredState'),
      stays('balanceErrorUnits'),
      is('atomic', 'on'),
      metricIs('balanceErrorUnits', '=', 0),
      above('failAtMs', 0),
    ],
    'The instant of the crash cannot split the transfer, because one journal write commits all of its writes together.',
  ),
  whenSet(
    'recovery',
    'scan',
    [rises('recoveryMs')],
    'A full scan reads every inode, so its time depends on the number of files, however few were being changed.',
  ),
  whenSet(
    'recovery',
    'replay',
    [falls('recoveryMs')],
    'The journal lists the only writes that can be unfinished, so recovery need not read the rest of the disk.',
  ),
  whenChanged(
    'armAt',
    [stays('recoveredState'), is('writePolicy', 'through')],
    'With write-through, each write reaches the disk before the next is sent, so the arm’s position cannot change their order.',
  ),
  whenChanged(
    'armAt',
    [stays('recoveredState'), is('writePolicy', 'back'), is('failAtMs', 0)],
    'The arm’s position changes only the order in which the cached writes reach the disk. Without a crash, all of them get there.',
  ),
]
