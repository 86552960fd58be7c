/** The outcomes that both Ethernet lessons share. */
import { type Outcome, outcome } from '../../../document/shorthand.ts'

export const OTHER_OUTCOMES: readonly Outcome[] = [
  outcome('Frames between the sides are lost', {
    when: [{ occurs: { kind: 'isolated' } }],
    text: 'The stations still share the cable, but no frame passes between the two sides. Ethernet has no acknowledgements, so such a frame counts as sent although it never arrives.',
    lesson: 'lost-reply',
  }),
  outcome('The cut splits the collision domain', {
    when: [{ occurs: { kind: 'cableCut' } }],
    text: 'While the cable is cut, stations on opposite sides neither hear nor collide with each other. Ethernet has no acknowledgements, so a frame for the other side counts as sent although it never arrives.',
    lesson: 'lost-reply',
  }),
  outcome('No station is essential', {
    when: [{ occurs: { kind: 'crash' } }],
    text: 'A crashed station stops competing and loses any frames that it had queued. There is no token or arbiter to recover, so the others carry on.',
  }),
  ...[{ kind: 'lost' }, { kind: 'damaged' }].map((occurs) =>
    outcome('Ethernet does not recover a lost frame', {
      when: [{ occurs }],
      text: 'A station retries only after a collision that it detects. Any other loss is left to a higher protocol.',
      lesson: 'lost-reply',
    }),
  ),
  outcome('Contention continues as usual', {
    when: [],
    text: 'No frame needs more than **{metric:attemptsMax}** attempts, and {metric:framesAbandoned} are dropped after 16 collisions.',
  }),
]
