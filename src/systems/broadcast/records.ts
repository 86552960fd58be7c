/** Record kinds of systems/broadcast. */
import { entity, number, oneOf, point, text } from '../../simulation/trace/declaration.ts'

const LEAVE_REASONS = ['noMajority', 'diverged', 'tooFarBehind', 'unstable'] as const
export type LeaveReason = (typeof LEAVE_REASONS)[number]

export const records = {
  // Ordered groups
  broadcast: point(200, 'message', 'exchange: a message for the group', {
    bytes: number(),
    message: text('its contents'),
  }),
  numbered: point(201, 'message', 'exchange', {
    sequencer: entity('the process that assigned the number'),
    sequence: number(),
  }),
  gapSeen: point(202, 'message', 'process', {
    first: number('first missing sequence number'),
    last: number('last missing sequence number'),
  }),
  suspected: point(203, 'message', 'process', { suspect: entity() }),
  installed: point(204, 'message', 'process', {
    view: number(),
    members: number('size of the view'),
  }),
  held: point(206, 'message', 'process', { sequence: number(), message: text() }),
  // A token that is passed on
  tokenPassed: point(228, 'message', 'process', {
    successor: entity(),
    timestamp: number('of the acknowledgement'),
  }),
  tokenAccepted: point(229, 'message', 'process', {
    timestamp: number('up to which it has the token'),
    list: number('its token list'),
  }),
  listBegins: point(230, 'message', 'process', {
    list: number(),
    timestamp: number('the last of the history that the list begins with'),
  }),
  historyCut: point(231, 'message', 'process', {
    timestamp: number('the last one retained'),
    discarded: number('number of messages'),
  }),
  memberStopped: point(1200, 'message', 'process', { reason: oneOf(LEAVE_REASONS) }),
}

export const datagrams = {
  UNORDERED: 40,
  REQUEST: 41,
  ORDERED: 42,
  BROADCAST: 43,
  TENTATIVE: 44,
  ACCEPT: 45,
  ACK: 46,
  RETRANS: 47,
  SYNC: 48,
  STATUS: 49,
  STABLE: 50,
  INVITE: 51,
  VOTE: 52,
  RESULT: 53,
  TOKEN_ACK: 60,
  CONFIRM: 61,
  LETTER_NACK: 62,
  REPAIR: 63,
  REFORM: 64,
  JOIN: 65,
  NEW_LIST: 66,
} as const

/** The argument that identifies a process's group. */
export const BY_GROUP = { 'ordered-member': 'group', 'token-site': 'group' } as const
