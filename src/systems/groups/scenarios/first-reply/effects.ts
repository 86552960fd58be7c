import {
  type Effect,
  falls,
  follows,
  opposes,
  whenChanged,
  whenLowered,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenLowered(
    'members',
    [falls('membersMissedPercent'), is('members', 1)],
    'No other replica’s ACK can end the Send, so A retransmits each update until the only replica acknowledges it.',
  ),
  whenChanged(
    'members',
    [follows('membersMissedPercent'), atLeast('lossPercent', 1)],
    'The more replicas there are, the more surely one of them ends the Send before A retransmits. The share of missed updates then approaches the loss rate, and varies around it by chance.',
  ),
  whenChanged(
    'members',
    [opposes('membersMissedPercent'), is('lossPercent', 0)],
    'This run loses only the copies that the lesson has chosen, so the more replicas there are, the smaller their share.',
  ),
  whenChanged(
    'members',
    [opposes('firstReplyMs')],
    'The Send ends with the first ACK. The more replicas there are, the sooner the fastest of them answers.',
  ),
  whenChanged(
    'lossPercent',
    [follows('membersMissedPercent')],
    'The first ACK ends the Send, so A does not retransmit for the other replicas. Each copy that one of them loses is then missed for good.',
  ),
  whenChanged(
    'serviceSpreadMs',
    [follows('firstReplyMs')],
    'The Send waits only for the fastest replica. Each service time is drawn at random up to this maximum, so even the shortest of them tends to grow with it.',
  ),
]
