import {
  before,
  differs,
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'place',
    'local',
    [falls('exchangeMs')],
    'On one machine, the kernel copies the request and the reply in memory. It builds no packet, and nothing crosses the network.',
  ),
  whenSet(
    'place',
    'remote',
    [rises('exchangeMs')],
    'The programs are the same, but both kernels must now build, copy and receive packets, and each message crosses the network.',
  ),
  whenSet(
    'place',
    'local',
    [
      differs('clientOutcomeState'),
      metricIs('clientOutcomeState', '=', 'executed'),
      before(metricIs('clientOutcomeState', '=', 'maybe-executed')),
    ],
    'The server now runs on A, so the exchange depends on neither the network nor machine S.',
  ),
  whenChanged(
    'exchanges',
    [stays('exchangeMs'), stays('retransmissions')],
    'Send blocks until the reply arrives, so the exchanges never overlap. Each takes the same time, however many there are.',
  ),
  whenChanged(
    'exchanges',
    [follows('retransmissions'), metricIs('clientOutcomeState', '=', 'maybe-executed')],
    'A’s kernel does not remember that S was silent. Every Send goes through all of its retransmissions before it fails.',
  ),
]
