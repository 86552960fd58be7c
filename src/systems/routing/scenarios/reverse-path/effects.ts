import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'algorithm',
    'flood',
    [breaks('once-each')],
    'Each gateway copies the packet to all its other lines, so copies circle every loop until they reach the hop limit.',
  ),
  whenSet(
    'algorithm',
    'basic',
    [falls('transmissions'), before(is('algorithm', 'flood'))],
    'A gateway forwards only the copy that comes from its next hop towards the source. It discards the others, so nothing loops.',
  ),
  whenSet(
    'algorithm',
    'basic',
    [rises('packetsDiscarded'), before(isNot('algorithm', 'flood'))],
    'A gateway forwards on all its other lines, without knowing who needs the packet. Each neighbour accepts only the copy from its own next hop.',
  ),
  whenSet(
    'algorithm',
    'extended',
    [falls('transmissions')],
    'A gateway forwards only to the neighbours that use it as their next hop, so the copies follow a spanning tree.',
  ),
  whenSet(
    'algorithm',
    'separate',
    [differs('transmissions')],
    'The source sends one packet to each destination, so the same data crosses the lines near it several times.',
  ),
  whenSet(
    'updates',
    'on',
    [falls('deliveryErrors')],
    'The gateways learn new routes around the broken line, so each again accepts the copy that can reach it.',
  ),
  whenSet(
    'updates',
    ['one', 'frozen'],
    [breaks('broadcasts-arrive')],
    'A frozen table still points along the broken line. Its gateway discards the copies from all other lines, and the one that it would accept never comes.',
  ),
  whenSet(
    'costs',
    'asymmetric',
    [differs('transmissions'), is('algorithm', 'basic')],
    'G2’s best route to G1 now leads through G3. It discards the copy that comes straight from G1, and forwards only the one from G3.',
  ),
  whenChanged(
    'costs',
    [stays('transmissions'), is('algorithm', 'basic'), metricIs('deliveryErrors', '=', 0)],
    'The costs decide which copy G2 accepts, but each gateway still accepts one and forwards it on all its other lines.',
  ),
]
