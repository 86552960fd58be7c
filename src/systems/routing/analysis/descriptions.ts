import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'

export const descriptions = {
  pupSent: ({ trace, entity, recipient, bytes }) =>
    `${hostName(trace, entity)} sends ${bytes} bytes for ${hostName(trace, recipient)}.`,
  pupForwarded: ({ trace, gateway, hops }) =>
    `Machine ${hostName(trace, gateway)} **forwards** the packet ${hops > 0 ? `with hop count ${hops}` : 'along its circuit'}.`,
  pupDelivered: ({ trace, recipient, bytes }) =>
    `Machine ${hostName(trace, recipient)} **delivers** ${bytes} bytes.`,
  pupDiscarded: ({ trace, node, reason }) =>
    `Machine ${hostName(trace, node)} **discards** the packet: ${reason}.`,
  routeChanged: ({ trace, entity, network, route }) => {
    const [, distance] = route.split('/')
    return `${hostName(trace, entity)} has ${distance ? `a route of distance ${distance}` : '**no route**'} to network ${network}.`
  },
  circuitEntries: ({ trace, entity, circuits }) =>
    `${hostName(trace, entity)} holds state for ${count(circuits, 'circuit')}.`,
  circuitCall: ({ trace, entity, state }) =>
    `The circuit of ${hostName(trace, entity)} is now in the state **${state}**.`,
  pupMessage: ({ trace, entity, message, packets }) =>
    `${hostName(trace, entity)} sends message ${message} in ${count(packets, 'packet')}.`,
} satisfies Descriptions
