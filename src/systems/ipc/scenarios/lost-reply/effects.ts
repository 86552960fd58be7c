import {
  before,
  breaks,
  type Effect,
  falls,
  measured,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

const returns = (balance: number) => metricIs('returnedBalance', '=', balance)

export const effects: readonly Effect[] = [
  whenSet(
    'duplicateTable',
    'off',
    [breaks('executed-at-most-once')],
    'Without a filter, S cannot tell the retransmission from a new request, so it executes it again.',
  ),
  whenSet(
    'duplicateTable',
    ['volatile', 'kept'],
    [falls('executions'), rises('duplicatesSuppressed')],
    'S finds the request’s sequence number in its filter, so it resends the saved reply and executes nothing.',
  ),
  whenSet(
    'duplicateTable',
    'volatile',
    [breaks('executed-at-most-once')],
    'The reboot erases the filter, so S takes the retransmission for a new request.',
  ),
  whenSet(
    'operation',
    'idempotent',
    [measured('returnedBalance'), stays('executions'), metricIs('executions', '>', 1)],
    'S still executes the request more than once, but the balance ends at 105 however often it is set. An idempotent request is safe to repeat.',
  ),
  whenSet(
    'operation',
    'not',
    [stays('executions'), metricIs('executions', '>', 1)],
    'S executes the request more than once, and adding is not idempotent: each execution adds 5 to the balance that it finds.',
  ),
  whenChanged(
    'operation',
    [stays('executions'), metricIs('executions', '=', 1), metricIs('duplicatesSuppressed', '>', 0)],
    'The filter lets S execute the request only once, so it does not matter whether a repeat would be harmless.',
  ),
  whenSet(
    'binding',
    'checked',
    [rises('sendFailures')],
    'A looked S up before the reboot, so S refuses the retransmission. Nothing runs twice, but A cannot tell whether the request ran once.',
  ),
  whenSet(
    'binding',
    'unchecked',
    [breaks('executed-at-most-once')],
    'The reboot has erased the filter, and nothing tells S that the request is older than the reboot. It executes the retransmission.',
  ),
  whenSet(
    'storage',
    'disk',
    [before(returns(105)), returns(110), metricIs('executions', '=', 2)],
    'The first update now survives the crash, so the repeated request adds 5 to a balance that already includes it.',
  ),
  whenSet(
    'storage',
    'memory',
    [before(returns(110)), returns(105), metricIs('executions', '=', 2)],
    'The crash now erases the first update too, which hides that the request is executed twice.',
  ),
  whenLowered(
    'alienRetentionMs',
    [breaks('executed-at-most-once')],
    'S discards the saved reply before the retransmission arrives, and so takes it for a new request.',
  ),
  whenRaised(
    'alienRetentionMs',
    [falls('executions')],
    'The filter’s entry now outlives A’s timeout, so S recognises the retransmission and resends the saved reply.',
  ),
  whenChanged(
    'alienRetentionMs',
    [stays('executions'), is('duplicateTable', 'off')],
    'Without a duplicate filter, S saves no reply, so there is nothing to keep.',
  ),
]
