/** The enumerations of the core records. Their values are stored in traces. */

export const Action = {
  lose: 1,
  corrupt: 2,
  delay: 3,
  duplicate: 4,
  crash: 5,
  reboot: 6,
  slow: 7,
  pause: 8,
  cut: 9,
  heal: 10,
  destroy: 11,
  pin: 12,
  /** A block of a disk; the whole disk; another in its place; a processor, with the power left on. */
  decay: 20,
  wreck: 21,
  replace: 22,
  halt: 23,
  /** The next write of a disk, silently or by a crash of its machine. */
  tear: 24,
  interrupt: 25,
  /** A line on a workstation's keyboard. */
  type: 30,
  /** Some machines, from all the others. */
  isolate: 31,
  /** The link between two machines, in one direction or both. */
  disconnect: 32,
  reconnect: 33,
  /** A message, for longer than a partition lasts. */
  hold: 34,
  /** The sender of a message, between its decision to send and the sending. */
  stall: 35,
  /** A machine's clock. */
  drift: 36,
  jump: 37,
  /** A machine, for an operation. */
  call: 38,
  /** A timer of a protocol's node. */
  fire: 39,
  /** The sender of a message, which crashes before that message and the rest of its handler's leave. */
  'crash-before': 40,
} as const
export type ActionName = keyof typeof Action
export const EndReason = {
  quiescent: 0,
  time: 1,
  eventsAtOneInstant: 2,
  eventBudget: 3,
  timeBudget: 4,
  assertion: 5,
} as const
/** What a kernel is asked to do with a process. */
export const ControlOp = { suspend: 1, resume: 2, destroy: 3, query: 4 } as const
export const DestroyReason = { exit: 0, destroyed: 1, crash: 2, failure: 3, moved: 4 } as const
/** How a MoveTo or a MoveFrom ended. */
export const MoveResult = {
  done: 0,
  refused: 1,
  noSuchProcess: 2,
  noAnswer: 3,
  notBlocked: 4,
  destroyed: 5,
  crashed: 6,
} as const
export type MoveResultName = keyof typeof MoveResult
/** Why a kernel refuses access to a segment. */
export const MoveRefusal = {
  notBlocked: 1,
  noGrant: 2,
  wrongRight: 3,
  outsideSegment: 4,
  outsideMemory: 5,
  tooLong: 6,
} as const
export type MoveRefusalName = keyof typeof MoveRefusal
/** Which bytes a content record has hashed: of a move or a Reply, and of the first part that went with a Send. */
export const ContentSide = { source: 0, destination: 1, sent: 2, taken: 3 } as const
export const FrameOutcome = { sent: 0, abandoned: 1, powerLost: 2 } as const
export const IgnoreReason = {
  oldSequence: 1,
  nobodyWaits: 2,
  noSuchProcess: 3,
  staleIncarnation: 4,
  checksum: 5,
  notMine: 6,
  outOfOrder: 20,
  /** A multicast that the interface let through for a group without members here. */
  noMember: 7,
} as const
export const LeaveReason = { left: 0, destroyed: 1, crash: 2 } as const
export const JoinRefusal = { anotherUser: 1, noSuchGroup: 2, alreadyMember: 3 } as const
export const DamageReason = {
  collision: 1,
  bitError: 2,
  corrupted: 3,
  cutShort: 4,
  ownTransmission: 5,
} as const
export const LossReason = { intervention: 1, rate: 2, powerOff: 3, cut: 4 } as const
/** How a disk's work on one request ended. */
export const DiskEnd = { done: 0, powerLost: 1, torn: 2, badChecksum: 3, diskLost: 4 } as const
