import type { Descriptions } from '../../../analysis/wording/descriptions.ts'

export const descriptions = {
  generalStarted: ({ who, loyalty }) =>
    `${who} starts as ${loyalty === 'traitor' ? 'a traitor' : 'a loyal general'}.`,
  orderRound: ({ who, round }) => `${who} begins round ${round}.`,
  orderSent: ({ who, recipient }) => `${who} sends an order to general ${recipient}.`,
  orderAccepted: ({ who, order, path }) =>
    `${who} accepts ${order.toUpperCase()}, by way of generals ${path}.`,
  orderRejected: ({ who, sender }) => `${who} rejects an order from general ${sender}.`,
  generalDecided: ({ who, order }) => `${who} decides to **${order}**.`,
} satisfies Descriptions
