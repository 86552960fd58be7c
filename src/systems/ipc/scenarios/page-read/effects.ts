import {
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  measured,
  repairs,
  rises,
  stays,
  whenChanged,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, atMost, is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'segments',
    'off',
    [rises('framesPerPage'), atMost('pageBytes', 1024)],
    'The page needs a transfer of its own, which adds a round trip to the request and its reply.',
  ),
  whenSet(
    'segments',
    'off',
    [measured('framesPerPage'), atLeast('pageBytes', 1025)],
    'A page of more than 1 KB needs a transfer of its own either way, so no round trip is added. That transfer now carries the first kilobyte too.',
  ),
  whenSet(
    'segments',
    'on',
    [falls('framesPerPage')],
    'Up to 1 KB of the page travels with the request or the reply. If that is all of it, a round trip is saved.',
  ),
  whenSet(
    'direction',
    'write',
    [
      measured('framesPerPage'),
      differs('pageWriteMs'),
      stays('framesPerPage'),
      is('segments', 'on'),
    ],
    'The page now travels with the request instead of the reply. The same number of packets carries the same data, so a write costs as much as a read.',
  ),
  whenSet(
    'direction',
    'read',
    [differs('pageReadMs'), stays('framesPerPage'), is('segments', 'on')],
    'The page now travels with the reply instead of the request. The same number of packets carries the same data, so a read costs as much as a write.',
  ),
  whenChanged(
    'direction',
    [differs('pageReadMs'), stays('framesPerPage'), is('segments', 'off')],
    'The page needs a transfer of its own in either direction, so a read and a write both take two round trips.',
  ),
  whenRaised(
    'pageBytes',
    [rises('framesPerPage')],
    'A packet carries at most 1,024 bytes of data, so the page needs further packets. Every byte is also copied at both ends.',
  ),
  whenChanged(
    'pageBytes',
    [follows('penaltyMs')],
    'Every byte is copied at both ends and crosses the network, whereas the cost of the request itself is fixed.',
  ),
  whenSet(
    'grantCheck',
    'off',
    [breaks('segment-bounds')],
    'F’s kernel no longer compares a transfer with what W has granted, so the server’s faulty transfer reaches W’s memory.',
  ),
  whenSet(
    'grantCheck',
    'on',
    [rises('movesRefused')],
    'F’s kernel compares every transfer with what W has granted, and denies the faulty one before it sends anything.',
  ),
  whenSet(
    'trespass',
    'after-reply',
    [rises('movesRefused')],
    'The Reply ends F’s access to the segment, so its kernel denies the late transfer.',
  ),
  whenSet(
    'trespass',
    'outside',
    [rises('movesRefused')],
    'The address lies beyond the segment that W has granted, so F’s kernel denies the transfer.',
  ),
  whenSet(
    'trespass',
    ['after-reply', 'outside'],
    [breaks('segment-bounds'), is('grantCheck', 'off')],
    'The access check is off, so nothing stops the server’s faulty transfer from reaching W’s memory.',
  ),
  whenSet(
    'trespass',
    'none',
    [falls('movesRefused')],
    'F stays within what W has granted, so its kernel has nothing to deny.',
  ),
  whenSet(
    'trespass',
    'none',
    [repairs('segment-bounds')],
    'The server no longer makes the faulty transfer, so the missing check does no harm.',
  ),
]
