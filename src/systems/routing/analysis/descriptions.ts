import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { hostName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'

export const descriptions = {
  pupSent: ({ trace, host, recipient, bytes }) =>
    `${host} sends ${bytes} bytes for ${hostName(trace, recipient)}.`,
  pupForwarded: ({ trace, gateway, hops }) =>
    `Machine ${hostName(trace, gateway)} **forwards** the packet ${hops > 0 ? `with hop count ${hops}` : 'along its circuit'}.`,
  pupDelivered: ({ trace, recipient, bytes }) =>
    `Machine ${hostName(trace, recipient)} **delivers** ${bytes} bytes.`,
  pupDiscarded: ({ trace, node, reason }) =>
    `Machine ${hostName(trace, node)} **discards** the packet: ${reason}.`,
  routeChanged: ({ host, network, route }) => {
    const [, distance] = route.split('/')
    return `${host} has ${distance ? `a route of distance ${distance}` : '**no route**'} to network ${network}.`
  },
  circuitEntries: ({ host, circuits }) => `${host} holds state for ${count(circuits, 'circuit')}.`,
  circuitCall: ({ host, state }) => `The circuit of ${host} is now in the state **${state}**.`,
  pupMessage: ({ host, message, packets }) =>
    `${host} sends message ${message} in ${count(packets, 'packet')}.`,
} satisfies Descriptions
