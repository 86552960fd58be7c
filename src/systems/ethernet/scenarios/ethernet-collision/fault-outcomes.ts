/** What a single fault leads to. These are outcomes and not cases, because signals on a cable have no “What if?” map. */
import { is, type Outcome } from '../../../../document/shorthand.ts'

const ONE_FAULT = [
  { never: { kind: 'intervention', nth: 2 } },
  is('stations', 2),
  is('frames', 1),
  is('byHand', 'off'),
]
const NOT_RESENT =
  'Ethernet has no **acknowledgements**, so only a higher protocol could notice the loss and send the data again.'
const lost = (reason: string) => ({ kind: 'lost', where: { reason }, nth: -1 })

export const FAULT_OUTCOMES: readonly Outcome[] = [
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
