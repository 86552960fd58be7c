import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  opposes,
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
    'ordering',
    'off',
    [rises('orderViolations'), breaks('prefix-logs')],
    'Each member delivers messages as they arrive, and its own at once. Concurrent updates are therefore applied in different orders.',
  ),
  whenSet(
    'ordering',
    ['pb', 'bb', 'auto'],
    [falls('orderViolations'), before(is('ordering', 'off'))],
    'The sequencer numbers every message, and all members deliver in the order of these numbers.',
  ),
  whenSet(
    'ordering',
    'bb',
    [falls('payloadCopies')],
    'The sender multicasts the data itself, and the sequencer adds only a short ACCEPT with the number. The data crosses the network once.',
  ),
  whenSet(
    'ordering',
    'pb',
    [rises('payloadCopies'), before(is('ordering', 'bb'))],
    'The data travels to the sequencer, which multicasts it with its number. It crosses the network twice.',
  ),
  whenSet(
    'happens',
    'sequencer-crashes',
    [breaks('survivors-agree'), is('resilience', 0), isNot('ordering', 'off')],
    'R1 delivers its own message, and crashes before any other member has a copy. The new sequencer cannot recover it.',
  ),
  whenSet(
    'happens',
    'sequencer-crashes',
    [rises('broadcastMs'), metricIs('messagesLost', '=', 0), isNot('ordering', 'off')],
    'Nothing can be numbered until the survivors have noticed the crash and chosen a new sequencer.',
  ),
  whenSet(
    'happens',
    'nothing',
    [falls('broadcastMs'), isNot('ordering', 'off')],
    'The sequencer stays up, so no message waits for the members to choose another.',
  ),
  whenRaised(
    'resilience',
    [falls('messagesLost')],
    'The sequencer delivers a message only when another member has stored it, so a survivor can pass it on after the crash.',
  ),
  whenLowered(
    'resilience',
    [breaks('survivors-agree')],
    'The sequencer delivers its message before any other member has a copy, so its crash takes the only one.',
  ),
  whenChanged(
    'resilience',
    [follows('framesPerBroadcast'), isNot('ordering', 'off')],
    'The sequencer waits for r members to acknowledge a message before anybody delivers it. Each of these ACKs is a further frame.',
  ),
  whenChanged(
    'resilience',
    [stays('messagesLost'), is('ordering', 'off')],
    'Without ordering there is no sequencer to wait for copies, so each member delivers a message as it arrives.',
  ),
  whenChanged(
    'lossPercent',
    [follows('retransmitRequests'), isNot('ordering', 'off')],
    'A member that misses a message sees a gap in the sequence numbers. It holds later messages back, and asks for the missing one.',
  ),
  whenChanged(
    'lossPercent',
    [follows('messagesLost'), is('ordering', 'off')],
    'Without sequence numbers, a member cannot notice that it has missed a message, so nothing repairs a loss.',
  ),
  whenChanged(
    'letters',
    [follows('orderViolations'), is('ordering', 'off')],
    'Nothing orders concurrent messages, so each further round of them is another chance for the logs to differ.',
  ),
  whenChanged(
    'letters',
    [opposes('framesInAllPerBroadcast'), isNot('ordering', 'off')],
    'Status reports and recovery take frames of their own. The more messages there are, the smaller the share of this overhead that falls on each.',
  ),
  whenChanged(
    'replicas',
    [follows('framesInAllPerBroadcast'), stays('framesPerBroadcast'), isNot('ordering', 'off')],
    'A multicast reaches any number of members with the same frames. Only the overhead grows with the group, since each member reports what it has received.',
  ),
]
