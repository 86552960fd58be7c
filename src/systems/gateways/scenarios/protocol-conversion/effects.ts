import {
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'gateway',
    'convert',
    [falls('transferMs'), atLeast('fileKB', 2), atLeast('windowPackets', 2)],
    'The ACKs now come from a gateway on the same Ethernet, and a sliding window crosses the line without waiting for each packet.',
  ),
  whenSet(
    'gateway',
    'bridge',
    [falls('duplicateExecutions')],
    'The bridges pass on A’s own retransmission, so S recognises the duplicate. A converting gateway would have sent a new request.',
  ),
  whenSet(
    'gateway',
    'bridge',
    [rises('transferMs'), atLeast('fileKB', 2)],
    'The local stop-and-wait protocol now runs from end to end, so every packet costs a round trip on the long line.',
  ),
  whenChanged(
    'wanDelayMs',
    [follows('transferMs'), is('gateway', 'bridge')],
    'Each packet waits for the ACK of the one before, so the call pays the line’s delay twice for every packet.',
  ),
  whenChanged(
    'wanDelayMs',
    [
      follows('transferMs'),
      atLeast('windowPackets', 2),
      is('gateway', 'convert'),
      stays('executions'),
    ],
    'The gateways wait for a round trip only once for each window, so the delay counts a few times instead of for every packet.',
  ),
  whenLowered(
    'wanKbps',
    [differs('transferMs'), metricIs('wanBusyPercent', '>', 90), is('gateway', 'bridge')],
    'A packet’s round trip now outlasts the local timeout, so needless retransmissions fill the line.',
  ),
  whenChanged(
    'wanKbps',
    [opposes('transferMs'), stays('executions')],
    'The line’s speed changes only the time to transmit the packets. The waits for round trips stay the same.',
  ),
  whenChanged(
    'fileKB',
    [follows('transferMs'), is('gateway', 'bridge')],
    'Every kilobyte is a packet that waits for its own ACK, and so adds a round trip on the long line.',
  ),
  whenChanged(
    'fileKB',
    [
      follows('transferMs'),
      atLeast('windowPackets', 2),
      is('gateway', 'convert'),
      stays('executions'),
    ],
    'The gateways send a whole window of packets in each round trip, so a further kilobyte costs only a share of one.',
  ),
  whenChanged(
    'windowPackets',
    [opposes('transferMs'), stays('executions')],
    'G2 sends one window, and then waits for an ACK. The smaller the window, the longer the line is idle in each round trip. A window gains no more once it holds the whole file or fills the line.',
  ),
  whenChanged(
    'windowPackets',
    [stays('transferMs'), is('gateway', 'bridge')],
    'A bridge only passes the local protocol’s packets on, so it has no window of its own.',
  ),
  whenSet(
    'onReset',
    'fail',
    [falls('duplicateExecutions')],
    'The gateway cannot know whether the server has executed the call, so it reports an error instead of repeating it.',
  ),
  whenSet(
    'onReset',
    'retry',
    [breaks('at-most-once-end-to-end')],
    'The rebooted gateway sends the call as a new request, so S sees no duplicate, and executes it again.',
  ),
]
