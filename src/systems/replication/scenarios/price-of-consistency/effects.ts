import {
  breaks,
  type Effect,
  falls,
  follows,
  measured,
  repairs,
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
    'scheme',
    'lazy',
    [measured('staleReads'), breaks('reads-latest')],
    'A write commits at one replica, which passes it on later. Until then, a read at another replica returns the old version.',
  ),
  whenSet(
    'scheme',
    'available-copies',
    [breaks('reads-latest'), is('happens', 'partition')],
    'Each side takes the other’s replicas to be down, and goes on alone. A read on one side misses the writes on the other.',
  ),
  whenSet(
    'scheme',
    'available-copies',
    [falls('framesPerRead'), metricIs('staleReads', '=', 0)],
    'A write goes to every replica that answers, so a read needs only one of them.',
  ),
  whenSet(
    'scheme',
    'available-copies',
    [falls('staleReads'), metricIs('staleReads', '=', 0)],
    'A write goes to every replica that answers, so whichever one a client reads has the latest version.',
  ),
  whenSet(
    'scheme',
    'quorum',
    [falls('staleReads'), metricIs('staleReads', '=', 0)],
    'A read asks R replicas, and a write reaches W. If R + W is greater than N, the two sets always overlap, so the read finds the latest version.',
  ),
  whenSet(
    'scheme',
    'lazy',
    [falls('framesPerWrite')],
    'A write commits at one replica, which passes it on later. That is fast, but until then a read elsewhere is stale.',
  ),
  whenLowered(
    'r',
    [measured('staleReads'), breaks('reads-latest'), isNot('happens', 'comes-back-empty')],
    'R + W is no longer greater than N, so a read quorum can miss every replica that has the latest write.',
  ),
  whenRaised(
    'r',
    [repairs('reads-latest')],
    'R + W is now greater than N, so every read quorum includes a replica with the latest write.',
  ),
  whenChanged(
    'r',
    [follows('framesPerRead')],
    'A read exchanges messages with R replicas, and must wait for the slowest of them.',
  ),
  whenLowered(
    'w',
    [breaks('reads-latest'), isNot('happens', 'comes-back-empty')],
    'R + W is no longer greater than N, so a read quorum can miss every replica that has the latest write.',
  ),
  whenRaised(
    'w',
    [repairs('reads-latest')],
    'R + W is now greater than N, so any R replicas include one that has the latest write.',
  ),
  whenRaised(
    'w',
    [rises('writesRefused')],
    'A write needs W replicas, so the larger W is, the fewer may be out of reach before writes fail.',
  ),
  whenRaised(
    'w',
    [
      stays('staleReads'),
      metricIs('staleReads', '>', 0),
      is('scheme', 'quorum'),
      is('happens', 'nothing'),
      { never: { kind: 'intervention' } },
    ],
    'A writes to the first W replicas, and B reads from the last R. These still have no replica in common, so B still misses the writes.',
  ),
  whenChanged(
    'w',
    [follows('framesPerWrite')],
    'A write must be stored by W replicas, and each of them costs a request and a reply.',
  ),
  whenSet(
    'happens',
    ['one-crashes', 'two-crash', 'comes-back'],
    [rises('writesRefused'), is('scheme', 'quorum')],
    'A write needs W replicas, and too few are running to form that quorum.',
  ),
  whenSet(
    'happens',
    ['one-crashes', 'two-crash', 'comes-back'],
    [
      rises('writeMs'),
      metricIs('writesRefused', '=', 0),
      metricIs('staleReads', '=', 0),
      is('scheme', 'quorum'),
    ],
    'A client waits for a timeout at a crashed replica, and then asks the next. Enough are left to form its quorum.',
  ),
  whenSet(
    'happens',
    'partition',
    [rises('writesRefused'), is('scheme', 'quorum')],
    'An operation needs a whole quorum on its own side of the partition, and fails if too few replicas answer.',
  ),
  whenSet(
    'happens',
    'nothing',
    [falls('unavailableMs')],
    'Every replica is reachable, so each operation finds its quorum.',
  ),
  whenSet(
    'writeBack',
    'on',
    [measured('readInversions'), repairs('linearizable')],
    'Before it returns, a read makes sure that a write quorum has the version that it has found, so no later read can find an older one.',
  ),
  whenSet(
    'writeBack',
    'off',
    [breaks('linearizable')],
    'A read returns a version that only a few replicas have. A later read can miss them all, and return an older one.',
  ),
  whenSet(
    'writeBack',
    'on',
    [rises('framesPerRead')],
    'A read that finds its version at too few replicas first copies it to a write quorum, which takes a second round of messages.',
  ),
  whenSet(
    'fanOut',
    'sequential',
    [rises('writeMs')],
    'The client waits for each replica’s disk write before it calls the next, so these times add up.',
  ),
  whenSet(
    'fanOut',
    'parallel',
    [falls('writeMs')],
    'The client calls a whole quorum at once, so the replicas write to their disks at the same time.',
  ),
]
