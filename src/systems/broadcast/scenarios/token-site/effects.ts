import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  opposes,
  repairs,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'happens',
    'token-site-crashes',
    [rises('reformations')],
    'The token is lost with its site, so no message gets a number until the survivors have timed out and formed a new ring.',
  ),
  whenSet(
    'happens',
    'ack-lost',
    [rises('deliveryDelayMs'), before(is('happens', 'nothing'))],
    'The ACK carries both the sequence number and the token, so its loss holds up delivery until it is sent again.',
  ),
  whenSet(
    'happens',
    'partition',
    [rises('reformations')],
    'The token cannot pass through R1 while it is partitioned, so the majority forms a ring without it.',
  ),
  whenSet(
    'happens',
    'nothing',
    [falls('reformations')],
    'Every site stays reachable, so the token keeps moving, and no message waits for a reformation.',
  ),
  whenLowered(
    'resilience',
    [breaks('survivors-agree')],
    'The token site delivers a message while it has the only copy, so its crash takes that message away from the survivors.',
  ),
  whenRaised(
    'resilience',
    [falls('messagesLost')],
    'A message is delivered only when a further token site has it, so a delivered message survives the crash.',
  ),
  whenChanged(
    'resilience',
    [follows('deliveryDelayMs'), stays('reformations')],
    'A message is delivered only after the token has moved on L times, because only then are L + 1 sites known to have it.',
  ),
  whenChanged(
    'lossPercent',
    [follows('nacks')],
    'A site that misses a message notices the gap from an ACK. It must ask for the message before it can deliver further or take the token.',
  ),
  whenLowered(
    'broadcastsPerSecond',
    [rises('framesPerBroadcast'), metricIs('nacks', '=', 0), metricIs('reformations', '=', 0)],
    'Normally the ACK of the next message shows that the token has arrived. That message now comes too late, so the new token site sends an extra CONFIRM.',
  ),
  whenChanged(
    'broadcastsPerSecond',
    [opposes('deliveryDelayMs'), stays('reformations')],
    'Delivery waits for the token to move on, and the next message’s ACK moves it. The sooner that message comes, the shorter the wait.',
  ),
  whenChanged(
    'letters',
    [opposes('framesInAllPerBroadcast')],
    'Confirming an idle token and recovering from faults take frames of their own. The more messages there are, the smaller the share that falls on each.',
  ),
  whenChanged(
    'sites',
    [
      follows('framesPerBroadcast'),
      metricIs('reformations', '>', 0),
      before(metricIs('reformations', '>', 0)),
    ],
    'A reformation needs an answer from each surviving site, so its cost grows with the ring.',
  ),
  whenChanged(
    'sites',
    [stays('framesPerBroadcast'), metricIs('nacks', '=', 0), metricIs('reformations', '=', 0)],
    'Only the token site acknowledges a message, so a multicast takes the same frames however many sites there are.',
  ),
  whenSet(
    'majority',
    'not-required',
    [breaks('prefix-logs'), is('happens', 'partition')],
    'Both sides of the partition form a ring, each with a token of its own. They give the same sequence numbers to different messages.',
  ),
  whenSet(
    'majority',
    'required',
    [repairs('prefix-logs'), is('happens', 'partition')],
    'Only one side of a partition can have a majority, so there is only one token, and one order.',
  ),
  whenChanged(
    'majority',
    [stays('reformations'), stays('framesPerBroadcast'), isNot('happens', 'partition')],
    'The rule matters only when a minority of the sites tries to form a ring, as in a partition.',
  ),
]
