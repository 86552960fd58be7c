import {
  breaks,
  type Effect,
  falls,
  follows,
  rises,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'resolution',
    'recursive',
    [rises('root_queries')],
    'Only the final answer comes back, so the resolver learns no referrals. Every name that it has not cached goes to the root again.',
  ),
  whenSet(
    'resolution',
    'iterative',
    [falls('root_queries')],
    'The resolver caches each referral, so later lookups start lower in the tree.',
  ),
  whenChanged(
    'ttl',
    [follows('stale_answers')],
    'The server cannot invalidate a cache, so the resolver uses the old address until it expires. A shorter time to live gives fewer stale answers, but costs more queries.',
  ),
  whenSet(
    'expiry',
    'off',
    [breaks('staleness_bounded')],
    'Nothing else removes a cache entry, so the resolver gives out the old address for ever.',
  ),
  whenSet(
    'expiry',
    'on',
    [falls('stale_answers')],
    'The entry expires after its time to live, so the resolver asks again, and learns the new address.',
  ),
]
