import {
  breaks,
  type Effect,
  falls,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'causes',
    'off',
    [breaks('causal_order')],
    'A process checks only the order of each sender’s own messages, so a reply can be delivered before the question that caused it.',
  ),
  whenSet(
    'causes',
    'on',
    [falls('early_deliveries')],
    'The reply’s stamp shows that its sender had delivered the question. A process that lacks the question holds the reply back.',
  ),
  whenSet(
    'recheck',
    'off',
    [breaks('all_delivered')],
    'The reply is tested only on its arrival. When the question comes, nothing looks at the queue again, so the reply stays there.',
  ),
  whenSet(
    'recheck',
    'on',
    [falls('still_held')],
    'Delivering the question advances the clock, and the process tests its queue again. The reply now passes.',
  ),
]
