/** Record kinds of systems/broadcast. */
import { BYTES, ENTITY, type KindTable, NUMBER, named, STRING } from '../../trace/kind-table.ts'

export const LeaveReason = { noMajority: 0, diverged: 1, tooFarBehind: 2, unstable: 3 } as const

export const records = {
  // ordered groups
  broadcast: [200, 'point', 'message', BYTES, STRING], // entity exchange: a message for the group; a bytes; b string: its contents
  numbered: [201, 'point', 'message', ENTITY], // entity exchange; a process that assigned it sequence number b
  gapSeen: [202, 'point', 'message'], // entity process; a first missing sequence number; b last
  suspected: [203, 'point', 'message', ENTITY], // entity process; a process that it suspects
  installed: [204, 'point', 'message'], // entity process; a view’s number; b members that are in it
  held: [206, 'point', 'message', NUMBER, STRING], // entity process; a sequence number; b string: the message
  // a token that is passed on
  tokenPassed: [228, 'point', 'message', ENTITY], // entity process; a process that is next; b timestamp of its acknowledgement
  tokenAccepted: [229, 'point', 'message'], // entity process; a timestamp up to which it has the token; b its list
  listBegins: [230, 'point', 'message'], // entity process; a list; b last timestamp of the history it begins with
  historyCut: [231, 'point', 'message'], // entity process; a last timestamp retained; b messages discarded
  memberStopped: [1200, 'point', 'message', named(LeaveReason)], // entity process; a LeaveReason
} as const satisfies KindTable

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
