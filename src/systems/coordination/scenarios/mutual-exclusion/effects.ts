import {
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  measured,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'algorithm',
    'central',
    [measured('cost'), rises('handover')],
    'An entry costs three messages: REQUEST, GRANT and RELEASE. A handover goes through the server, so it takes two message delays: one for RELEASE, and then one for GRANT.',
  ),
  whenSet(
    'algorithm',
    'ring',
    [differs('cost')],
    'Only the holder of the token may enter, so nobody asks for permission. But the token keeps circling even when nobody wants it.',
  ),
  whenSet(
    'algorithm',
    'ricart-agrawala',
    [differs('cost')],
    'A process asks each of the others and needs a reply from each, so an entry costs 2(N − 1) messages.',
  ),
  whenChanged(
    'n',
    [follows('cost'), metricIs('overlaps', '=', 0), is('algorithm', 'ricart-agrawala')],
    'An entry needs a request to each other process and a reply from each, so every further process adds two messages to it.',
  ),
  whenChanged(
    'n',
    [
      stays('cost'),
      follows('messagesSent'),
      metricIs('overlaps', '=', 0),
      is('algorithm', 'central'),
    ],
    'An entry costs REQUEST, GRANT and RELEASE, however many processes there are. More processes only make more entries.',
  ),
  whenChanged(
    'n',
    [follows('entered'), is('algorithm', 'ring')],
    'The token visits each process in turn, and each enters equally often, so every further process adds its own entries.',
  ),
  whenChanged(
    'entries',
    [follows('entered'), stays('cost'), metricIs('overlaps', '=', 0), isNot('algorithm', 'ring')],
    'Every entry needs permission anew, so each costs the same number of messages.',
  ),
  whenChanged(
    'entries',
    [follows('entered'), is('algorithm', 'ring')],
    'The token admits a process once in each round, so further entries take further rounds.',
  ),
  whenSet(
    'bug',
    'no-deferral',
    [breaks('exclusion')],
    'Every process replies at once, even when it is inside or has priority. Several therefore get all their replies, and are in the critical section together.',
  ),
  whenSet(
    'bug',
    'no-tie-break',
    [breaks('exclusion')],
    'Two requests have the same time, so neither has priority. Each process replies to the other, and both enter.',
  ),
  whenSet(
    'bug',
    'always-grant',
    [breaks('exclusion')],
    'S grants every request at once, without waiting for the holder’s RELEASE.',
  ),
  whenSet(
    'bug',
    'no-clock',
    [breaks('exclusion')],
    'A process ignores the stamps that it has seen, so its request can get a lower stamp than one that it has already answered. Both then enter.',
  ),
  whenSet(
    'bug',
    'no-queue',
    [breaks('served')],
    'S forgets a request that arrives while the lock is held, so that process never gets its GRANT.',
  ),
  whenSet(
    'bug',
    'early-pass',
    [breaks('exclusion')],
    'A process passes the token on as it enters, so the next one enters while it is still inside.',
  ),
  whenSet(
    'bug',
    'none',
    [falls('overlaps'), is('algorithm', 'central')],
    'S queues a request while the lock is held, and sends the next GRANT only after a RELEASE.',
  ),
]
