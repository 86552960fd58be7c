import {
  before,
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
    'protocol',
    'stop-and-wait',
    [rises('loadMs'), metricIs('packetsResent', '=', 0), before(metricIs('packetsResent', '=', 0))],
    'F waits for an ACK after every packet, so only one of F, the network and W works at a time.',
  ),
  whenSet(
    'protocol',
    ['window', 'blast'],
    [
      falls('loadMs'),
      before(is('protocol', 'stop-and-wait')),
      metricIs('packetsResent', '=', 0),
      before(metricIs('packetsResent', '=', 0)),
    ],
    'F sends the next packet without waiting for an ACK, so the two machines copy at the same time.',
  ),
  whenSet(
    'protocol',
    'blast',
    [
      falls('acksSent'),
      metricIs('packetsResent', '=', 0),
      before(metricIs('packetsResent', '=', 0)),
    ],
    'One ACK answers the whole blast. The two machines already copied at the same time, so only the work for the other ACKs is saved.',
  ),
  whenSet(
    'protocol',
    'window',
    [
      rises('acksSent'),
      stays('loadMs'),
      metricIs('packetsResent', '=', 0),
      before(metricIs('packetsResent', '=', 0)),
    ],
    'W now acknowledges every packet, but F sends ahead meanwhile, so the two machines still copy at the same time.',
  ),
  whenSet(
    'protocol',
    ['stop-and-wait', 'window'],
    [rises('loadMs'), before(is('protocol', 'blast')), metricIs('packetsResent', '>', 0)],
    'F now learns of a missing packet only when its timer expires. After a blast, W’s ACK reports the gap at once.',
  ),
  whenSet(
    'protocol',
    ['stop-and-wait', 'window'],
    [falls('packetsResent'), metricIs('packetsResent', '=', 0), before(is('protocol', 'blast'))],
    'F waits for ACKs before it sends more, so it cannot overrun W’s buffers. This is flow control.',
  ),
  whenSet(
    'network',
    'eth3',
    [rises('loadMs'), stays('packetsResent')],
    'Each packet takes longer on the 3 Mb/s network, and the older workstations also take longer to copy it.',
  ),
  whenSet(
    'network',
    'eth10',
    [falls('loadMs'), stays('packetsResent')],
    'Each packet crosses the 10 Mb/s network sooner, and the newer workstations also copy it faster.',
  ),
  whenChanged(
    'transferKB',
    [follows('loadMs'), follows('packetsSent')],
    'Each kilobyte is one more packet to copy and to send, whereas the request that starts the load is paid for only once.',
  ),
  whenRaised(
    'windowPackets',
    [rises('packetsResent'), before(metricIs('packetsResent', '=', 0))],
    'The window now exceeds W’s receive buffers. W drops the packets that do not fit, and F must send them again.',
  ),
  whenLowered(
    'windowPackets',
    [falls('packetsResent'), metricIs('packetsResent', '=', 0)],
    'The window now fits into W’s receive buffers, so F cannot overrun them.',
  ),
  whenChanged(
    'windowPackets',
    [stays('loadMs'), is('protocol', 'window'), metricIs('packetsResent', '=', 0)],
    'Two packets in flight already let both machines copy at the same time, so a larger window gains little here.',
  ),
  whenChanged(
    'windowPackets',
    [stays('loadMs'), isNot('protocol', 'window')],
    'Only the window protocol has a window, and this run uses another protocol.',
  ),
  whenSet(
    'onError',
    'whole',
    [rises('packetsResent')],
    'F sends the whole blast again, including the packets that W already has.',
  ),
  whenSet(
    'onError',
    'selective',
    [falls('packetsResent')],
    'W keeps the packets that follow a gap and lists what it has, so F resends only the missing ones.',
  ),
  whenSet(
    'onError',
    'go-back-n',
    [rises('packetsResent'), before(is('onError', 'selective'))],
    'W discards the packets that follow a gap, so F must resend them along with the missing one.',
  ),
  whenSet(
    'onError',
    'go-back-n',
    [falls('packetsResent'), before(is('onError', 'whole'))],
    'W keeps the packets before the gap, so F resends only from the gap onwards.',
  ),
  whenChanged(
    'nicBuffers',
    [opposes('packetsResent')],
    'F sends faster than W copies, so packets wait in W’s buffers. One that finds them all full is dropped, and must be sent again.',
  ),
]
