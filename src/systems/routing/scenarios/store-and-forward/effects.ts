import {
  breaks,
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
    'service',
    'circuit',
    [falls('headerOverheadPercent'), metricIs('deliveryErrors', '=', 0)],
    'SETUP first leaves an entry in each gateway. After that round trip, a packet needs only a short label instead of full addresses.',
  ),
  whenSet(
    'service',
    'circuit',
    [falls('bytesDelivered')],
    'A circuit is tied to one path and to the entries in its gateways. When either fails, the circuit is cleared, and nothing more is delivered.',
  ),
  whenSet(
    'service',
    'datagram',
    [rises('bytesDelivered')],
    'Each datagram is routed by itself, and the gateways keep nothing for it, so delivery goes on as soon as there is a route.',
  ),
  whenSet(
    'service',
    'datagram',
    [rises('headerOverheadPercent'), metricIs('deliveryErrors', '=', 0)],
    'No set-up is needed, but every datagram must carry the full addresses of both ends.',
  ),
  whenChanged(
    'messagesPerCall',
    [follows('bytesDelivered'), stays('deliveryMs')],
    'The messages are a second apart, so none queues behind another, and each takes the same time.',
  ),
  whenChanged(
    'packetBytes',
    [follows('deliveryMs')],
    'A gateway forwards a packet only when it has all of it. Smaller packets cross different lines at the same time, but each needs a header.',
  ),
  whenChanged(
    'hops',
    [follows('deliveryMs')],
    'Each gateway waits for the whole packet before it sends it on, so every line adds a full transmission time.',
  ),
  whenSet(
    'routes',
    'loop',
    [breaks('packets-arrive')],
    'G1 sends each packet back to GA, which sends it to G1 again. It circles until its hop count reaches the limit.',
  ),
  whenSet(
    'routes',
    'correct',
    [falls('deliveryErrors')],
    'Each gateway’s next hop is closer to the destination, so no packet circles.',
  ),
]
