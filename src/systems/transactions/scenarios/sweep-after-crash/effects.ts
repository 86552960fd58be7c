import {
  breaks,
  differs,
  type Effect,
  falls,
  rises,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'cleanup',
    'on',
    [falls('resourcesLeaked')],
    'Every resource is tagged with its transaction’s id. The managers notice the failure and abort the transaction, and each server frees the resources with that id.',
  ),
  whenSet(
    'cleanup',
    'off',
    [rises('resourcesLeaked'), breaks('nothing-bears-the-tid')],
    'To a server, a failed client looks merely idle. Nobody ends its transaction, so its resources stay held.',
  ),
  whenSet(
    'failure',
    ['crash', 'partition'],
    [differs('cleanupMs'), metricIs('resourcesLeaked', '=', 0), is('cleanup', 'on')],
    'The managers cannot tell a crash from a partition. They notice only that their probes go unanswered, and then abort the transaction.',
  ),
  whenSet(
    'failure',
    'program',
    [differs('cleanupMs'), metricIs('resourcesLeaked', '=', 0), is('cleanup', 'on')],
    'W’s own manager is still running, and learns at once that the program has died. It aborts without waiting for any probe.',
  ),
  whenSet(
    'failure',
    'server',
    [differs('cleanupMs'), metricIs('resourcesLeaked', '=', 0)],
    'The dead update server cannot vote YES, so the transaction aborts. That frees its resources all through the tree.',
  ),
  whenSet(
    'failure',
    'commit',
    [rises('resourcesLeaked'), breaks('nothing-bears-the-tid')],
    'The update servers have voted YES, so they may not abort alone. They hold their resources while the coordinator on W is down.',
  ),
  whenSet(
    'failure',
    'none',
    [rises('forcedWrites'), metricIs('resourcesLeaked', '=', 0)],
    'The program ends normally, so two-phase commit runs down the tree. It logs the updates, and frees every resource.',
  ),
]
