import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  rises,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'scheme',
    'modulo',
    [breaks('monotone')],
    'A key’s server is its hash mod n. When n changes, so does that remainder for most keys, which then move between the old servers.',
  ),
  whenSet(
    'scheme',
    'ring',
    [falls('keys_moved')],
    'A key belongs to the next server on the ring, so a new server takes keys only from its successor. No other key moves.',
  ),
  whenSet(
    'scheme',
    'ring',
    [rises('largest_share'), before(is('scheme', 'virtual'))],
    'Each server has only one point on the ring, so its share depends on the length of a single arc.',
  ),
  whenSet(
    'scheme',
    'virtual',
    [falls('keys_moved')],
    'A new server takes only the keys on the arcs before its own points. No key moves between the old servers.',
  ),
  whenSet(
    'scheme',
    'virtual',
    [falls('largest_share')],
    'Each server has several points on the ring, so its long and short arcs average out.',
  ),
  whenSet(
    'scheme',
    'chord',
    [falls('keys_moved')],
    'Chord’s ring has ten servers, so a new one takes over only a short arc, and only from its successor.',
  ),
  whenSet(
    'scheme',
    ['ring', 'virtual'],
    [rises('keys_moved'), before(is('scheme', 'chord'))],
    'This ring has three servers instead of ten, so a new one takes a larger share. No key moves between the old servers.',
  ),
  whenChanged(
    'key',
    [differs('lookup_hops'), is('fingers', 'off')],
    'Each server knows only its successor, so the lookup takes one hop for every server between N8 and the key.',
  ),
  whenChanged(
    'key',
    [differs('lookup_hops'), is('fingers', 'on')],
    'Each hop goes to the farthest finger before the key, and at least halves the distance to the key’s predecessor, so even a distant key takes few hops.',
  ),
  whenSet(
    'fingers',
    'off',
    [breaks('few_hops')],
    'A server knows only its successor, so the lookup walks round the ring, one server at a time.',
  ),
  whenSet(
    'fingers',
    'on',
    [falls('lookup_hops')],
    'Each server forwards the lookup to its farthest finger before the key, which at least halves the distance to the key’s predecessor.',
  ),
]
