/** Record kinds of systems/byzantine. */
import { type KindTable, NUMBER, oneOf, STRING } from '../../trace/kind-table.ts'

const ORDER = oneOf(['retreat', 'attack'])

export const records = {
  generalStarted: [2300, 'point', 'transaction', NUMBER, oneOf(['loyal', 'traitor'])], // entity process; a its number, 1 for the commander; b 0 loyal, 1 traitor
  orderRound: [2301, 'point', 'transaction'], // entity process; a the round that it begins, from 1
  orderSent: [2302, 'point', 'message', NUMBER, STRING], // entity process; a the recipient's number; b string: the generals that the order has passed
  orderAccepted: [2303, 'point', 'message', ORDER, STRING], // entity process; a 0 retreat, 1 attack; b string: the generals that the order has passed
  orderRejected: [2304, 'point', 'message', NUMBER, STRING], // entity process; a the sender's number; b string: why
  generalDecided: [2305, 'point', 'transaction', ORDER], // entity process; a 0 retreat, 1 attack
} as const satisfies KindTable

export const datagrams = { COMMAND: 160 } as const
