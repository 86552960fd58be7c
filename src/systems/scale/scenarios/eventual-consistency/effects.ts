import {
  breaks,
  differs,
  type Effect,
  falls,
  repairs,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'merge',
    'lww',
    [breaks('adds_survive')],
    'The cart with the later timestamp replaces the other cart whole. The writes were concurrent, so an item that only the earlier cart holds is lost.',
  ),
  whenSet(
    'merge',
    'vectors',
    [breaks('removals_stay')],
    'Concurrent versions stay as siblings, and the application takes their union. Some still hold the milk, so it comes back.',
  ),
  whenSet(
    'merge',
    'vectors',
    [falls('items_lost')],
    'The vectors show that neither write has seen the other, so both versions are kept, and a read takes their union.',
  ),
  whenSet(
    'merge',
    'crdt',
    [repairs('removals_stay')],
    'A merge keeps every addition’s tag and every tombstone, so concurrent additions survive, and a removed item stays removed.',
  ),
  whenSet(
    'merge',
    'crdt',
    [falls('items_lost')],
    'A merge keeps the tag of every addition, so concurrent additions cannot overwrite one another.',
  ),
  whenSet(
    'removal',
    'on',
    [breaks('removals_stay'), isNot('merge', 'crdt')],
    'The other replicas write carts that still hold the milk, and nothing records its removal. Whether such a cart wins or is joined with B’s, the milk comes back.',
  ),
  whenSet(
    'removal',
    'on',
    [differs('final_cart'), is('merge', 'crdt'), is('tombstones', 'on')],
    'B leaves a tombstone for the milk’s tag. Every merge keeps it, so the milk disappears from all carts.',
  ),
  whenSet(
    'removal',
    'off',
    [falls('items_returned')],
    'With only additions, there is no removal for a merge to undo.',
  ),
  whenSet(
    'removal',
    'off',
    [differs('final_cart'), is('merge', 'crdt')],
    'Nobody removes the milk, so there is no tombstone, and the merged cart keeps it.',
  ),
  whenSet(
    'gossip',
    'once',
    [breaks('converged')],
    'Each write is sent only once, so a replica that misses it, as in a partition, never catches up.',
  ),
  whenSet(
    'gossip',
    'once',
    [falls('messagesSent')],
    'A replica sends its cart only after a write. That saves messages, but nothing would repeat one that is lost.',
  ),
  whenSet(
    'gossip',
    'periodic',
    [falls('distinct_states')],
    'The replicas keep exchanging their carts, so whatever one has missed reaches it in a later round.',
  ),
  whenSet(
    'tombstones',
    'off',
    [breaks('removals_stay')],
    'B keeps no record of the removal, so when another replica’s cart brings the milk’s tag, it looks like a new addition.',
  ),
  whenSet(
    'tombstones',
    'on',
    [falls('items_returned')],
    'The tombstone names the tag that was removed, so a merge recognises the old milk, and leaves it out.',
  ),
]
