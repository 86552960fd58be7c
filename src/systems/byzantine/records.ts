/** Record kinds of systems/byzantine. */
import { number, oneOf, point, text } from '../../simulation/trace/declaration.ts'

/** In the order of their values in a packet. */
export const ORDERS = ['retreat', 'attack'] as const
export type OrderValue = (typeof ORDERS)[number]

export const records = {
  generalStarted: point(2300, 'transaction', 'process', {
    general: number('its number, 1 for the commander'),
    loyalty: oneOf(['loyal', 'traitor']),
  }),
  orderRound: point(2301, 'transaction', 'process', {
    round: number('the round that it begins, counted from 1'),
  }),
  orderSent: point(2302, 'message', 'process', {
    recipient: number("the general's number"),
    path: text('the generals that the order has passed'),
  }),
  orderAccepted: point(2303, 'message', 'process', {
    order: oneOf(ORDERS),
    path: text('the generals that the order has passed'),
  }),
  orderRejected: point(2304, 'message', 'process', {
    sender: number("the general's number"),
    reason: text(),
  }),
  generalDecided: point(2305, 'transaction', 'process', { order: oneOf(ORDERS) }),
}

export const datagrams = { COMMAND: 160 } as const
