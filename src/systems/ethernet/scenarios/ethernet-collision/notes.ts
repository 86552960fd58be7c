import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'One cable is a cheap way to connect many computers, but only one of them can use it at a time. A coordinator could give out turns, but then the network would fail with it. Fixed turns would waste the cable, because most stations have nothing to send most of the time. Deciding who may send is called **medium access control**. Ethernet lets each station decide for itself, and recovers when two decide at once.',
  prerequisites:
    'A station is a computer on the cable, and a frame is the packet that it sends. At 10 Mb/s, sending one bit takes 0.1 µs. A signal also takes time to travel along the cable, and this **propagation delay** does not depend on the bit rate.',
  assumptions:
    'Signals travel in both directions at about 230 m per microsecond, and do not weaken. A frame is damaged wherever another signal overlaps it. Every station follows the rules, and draws its random numbers independently of the others. A receiver does not acknowledge a frame. A deferring station sends after the gap even if a new signal has arrived, whereas IEEE 802.3 lets it begin the gap again.',
  history:
    'Ethernet grew out of the ALOHA radio network, which Abramson described in 1970. Metcalfe and Boggs, of Xerox PARC, described Ethernet in 1976, when theirs connected 100 stations along a kilometre of coaxial cable. They made the cable a passive medium with no central control. The senders settle among themselves who transmits, and each receiver picks out the packets that carry its address.',
  questions: [
    {
      question: 'Does this still work if more than two stations collide?',
      answer:
        'Yes, but it usually takes more attempts. With three stations and only two slots to draw from, at least two must draw the same one. The range doubles with each collision, and soon has room for everyone. In the linked run, all three frames get through, and none needs more than four attempts.',
      step: 'news',
      suggestion: { label: 'Add a third station', set: { stations: 3 } },
      facts: [
        metricIs('attemptsMax', '=', 4),
        metricIs('framesAbandoned', '=', 0),
        { occurs: { kind: 'frameDone', where: { outcome: 'sent' }, nth: 3 } },
      ],
    },
    {
      question: 'If a sender detects no collision, has its frame arrived?',
      answer:
        'Not necessarily. Noise may have damaged the frame, or the receiver may be switched off or have no free buffer. Ethernet does not report any of these to the sender. A higher protocol must use acknowledgements and retransmission if it needs reliable delivery.',
    },
    {
      question: 'Why does Wi-Fi not detect collisions in the same way?',
      answer:
        'A radio’s own signal drowns out the others while it is sending. Two senders may also be out of each other’s range, although both reach the receiver. Wi-Fi therefore waits for an acknowledgement of the frame, and backs off if none comes.',
    },
  ],
  readings: [
    cite('metcalfe1976', 'The inventors explain their design.'),
    cite('petersonEthernet', 'It derives the minimum frame size.'),
    cite(
      'petersonWireless',
      'It explains why Wi-Fi must avoid collisions instead of detecting them.',
    ),
  ],
}
