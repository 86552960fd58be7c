import {
  type Effect,
  falls,
  follows,
  opposes,
  whenChanged,
  whenLowered,
} from '../../../../document/authoring/effect-parts.ts'
import { is } from '../../../../document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenLowered(
    'members',
    [falls('membersMissedPercent'), is('members', 1)],
    'No other replica’s ACK can end the Send, so A retransmits each update until the only replica acknowledges it.',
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
