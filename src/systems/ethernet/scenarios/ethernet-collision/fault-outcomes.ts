/** What a single fault leads to. These are outcomes and not cases, because signals on a cable have no “What if?” map. */
import {
  atMost,
  is,
  metricIs,
  type Outcome,
} from '../../../../scenario/document/authoring/shorthand.ts'

const NO_SECOND_FAULT = { never: { kind: 'intervention', nth: 2 } }
const ONE_FAULT = [NO_SECOND_FAULT, is('stations', 2), is('frames', 1), is('byHand', 'off')]
const NOT_RESENT =
  'Ethernet has no **acknowledgements**, so only a higher protocol could notice the loss and send the data again.'
const lost = (reason: string) => ({ kind: 'lost', where: { reason }, nth: -1 })

export const FAULT_OUTCOMES: readonly Outcome[] = [
  {
    title: 'The cut hides a collision from the sender',
    // Within the standard's limits, nothing else can hide one.
    when: [
      NO_SECOND_FAULT,
      is('byHand', 'off'),
      atMost('cableMetres', 2500),
      is('padding', 'on'),
      is('network', 'eth10'),
      { occurs: { kind: 'cableCut' } },
      metricIs('silentLosses', '>', 0),
    ],
    witness: { kind: 'damaged' },
    text: `The front of the frame has already passed the cut, and collides beyond it. The other signal cannot come back across the cut, so the sender counts its frame as sent. ${NOT_RESENT}`,
  },
  {
    title: 'No frame crosses the cut, and no sender notices',
    when: [...ONE_FAULT, { occurs: { kind: 'cableCut' } }],
    witness: lost('cut'),
    text: `The cut stops every signal that reaches it. A station that hears no collision counts its frame as sent, although the frame does not arrive. ${NOT_RESENT}`,
  },
  {
    title: 'A frame is sent, but the partition keeps it from arriving',
    when: [...ONE_FAULT, { occurs: { kind: 'isolated' } }],
    witness: lost('cut'),
    text: `The stations still hear each other’s signals, but no longer receive each other’s frames. A sender that hears no collision counts its frame as sent. ${NOT_RESENT}`,
  },
  {
    title: 'A frame is sent to a station that has crashed',
    when: [...ONE_FAULT, { occurs: { kind: 'crash' } }],
    witness: lost('powerOff'),
    text: `The cable has no coordinator, so the other station can still send. It hears no collision and counts its frame as sent, but the receiver misses it. ${NOT_RESENT}`,
  },
  {
    title: 'The frame is lost, and its sender does not notice',
    when: ONE_FAULT,
    witness: lost('intervention'),
    text: `A station sends a frame again only if it hears a collision. ${NOT_RESENT}`,
  },
  {
    title: 'The restart erases a frame, and the other gets through',
    when: [
      ...ONE_FAULT,
      { occurs: { kind: 'reboot' } },
      { occurs: { kind: 'frameDone', where: { outcome: 'powerLost' } } },
    ],
    witness: { kind: 'accepted', after: { kind: 'reboot' } },
    text: 'The station’s interface held the only copy of its frame, so that frame is never sent again. The station can receive again at once, because the cable has no coordinator with which it must register.',
  },
]
