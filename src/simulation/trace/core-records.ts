/** The records of the engine, the hardware and the kernel. */
import {
  bytes,
  close,
  entity,
  flag,
  hash,
  number,
  oneOf,
  open,
  point,
  stored,
  text,
} from './declaration.ts'
import {
  Action,
  ContentSide,
  ControlOp,
  DamageReason,
  DestroyReason,
  DiskEnd,
  EndReason,
  FrameOutcome,
  IgnoreReason,
  JoinRefusal,
  LeaveReason,
  LossReason,
  MoveRefusal,
  MoveResult,
} from './outcomes.ts'
import { PACKET_NAMES } from './packet-types.ts'
import { SendResult } from './send-results.ts'

const ACCESS = oneOf(['read', 'write'])

export const records = {
  // The run
  runStart: point(1, 'transaction', 'run'),
  runEnd: point(2, 'transaction', 'run', { reason: oneOf(EndReason) }),
  violation: point(3, 'transaction', 'check; `because` is the deciding record', {
    explanation: stored(text(), 'b'),
  }),
  intervention: point(4, 'transaction', 'fault or typed line', {
    action: oneOf(Action),
    amount: number('microseconds, a percentage or a position in metres'),
  }),
  exercised: point(5, 'signal', 'check: the run has exercised it'),
  limit: point(6, 'transaction', 'check', {
    limit: text('the name of the known limit'),
    explanation: text('which assumption failed'),
  }),
  // Hosts and networks
  crash: point(10, 'transaction', 'host', {
    incarnation: number('the one that crashed'),
    failure: oneOf(['power', 'processor']),
  }),
  reboot: point(11, 'transaction', 'host', { incarnation: number('the one that begins') }),
  slow: point(12, 'transaction', 'host', { percent: number('of full speed') }),
  cableCut: point(13, 'transaction', 'cable', {
    metre: number('the nearest metre'),
    micrometres: number('beyond that metre'),
  }),
  cableHealed: point(14, 'transaction', 'cable', {
    metre: number('the nearest metre'),
    micrometres: number('beyond that metre'),
  }),
  onNetwork: point(15, 'frame', 'frame', {
    network: entity('recorded unless it is the main network'),
  }),
  tokenCaptured: point(16, 'frame', 'interface', {
    ring: entity(),
    rotationUs: number('the longest rotation while it waited'),
  }),
  frameDropped: point(17, 'message', 'frame', { receiver: entity('a host'), reason: text() }),
  isolated: point(18, 'transaction', 'the main network', {
    machines: text('the names on one side, with commas between them'),
  }),
  isolationEnded: point(19, 'transaction', 'the main network; `because` is the `isolated` record'),
  // Processes
  blockedOn: point(25, 'message', 'process', { awaited: stored(text('what it waits for'), 'b') }),
  processCreated: point(20, 'message', 'process', { user: number('0 for none'), program: text() }),
  processDestroyed: point(21, 'message', 'process', { reason: oneOf(DestroyReason) }),
  note: point(22, 'message', 'process', { line: stored(text('written by its program'), 'b') }),
  executed: point(23, 'message', 'exchange', {
    server: entity('the process that executed the request'),
    executions: number('so far'),
  }),
  registered: point(24, 'message', 'process', { logicalId: number('as given to SetPid') }),
  requestRefused: point(520, 'message', 'process, a server', {
    subject: number('the transaction, file or version concerned'),
    reason: text('what was refused, and why'),
  }),
  // Message exchanges
  sendOpen: open(30, 'transaction', 'exchange', {
    destination: entity('a process, -1 if unknown'),
    contents: bytes('of the message'),
  }),
  sendClose: close(31, 'transaction', 'exchange', {
    result: oneOf(SendResult),
    contents: bytes('of the reply'),
  }),
  queued: point(32, 'packet', 'exchange: the message waits for a Receive', {
    receiver: entity('a process'),
  }),
  received: point(33, 'message', 'exchange', { receiver: entity('a process') }),
  replied: point(34, 'message', 'exchange', {
    replier: entity('a process'),
    contents: bytes('of the reply'),
  }),
  // Timers
  timerSet: open(40, 'message', 'timer', { durationUs: number() }),
  timerEnd: close(41, 'message', 'timer', { outcome: oneOf(['cancelled', 'fired']) }),
  // Packets
  packetOut: point(50, 'packet', 'frame', { packetType: oneOf(PACKET_NAMES), contents: bytes() }),
  frameAddressed: point(2000, 'packet', 'frame not sent by V', {
    sender: entity('a host'),
    receiver: entity('the addressed host on that network, -1 if none'),
  }),
  packetIn: point(51, 'packet', 'frame', {
    receiver: entity('the host whose kernel processes it'),
  }),
  duplicate: point(
    52,
    'packet',
    'frame: the duplicate filter keeps it from being delivered again',
    { receiver: entity('a host') },
  ),
  ignored: point(53, 'packet', 'frame', {
    receiver: entity('a host'),
    reason: oneOf(IgnoreReason),
  }),
  aliensFull: point(54, 'packet', 'frame: no alien descriptor is free', {
    receiver: entity('a host'),
  }),
  // Processors
  burstOpen: open(60, 'packet', 'processor', {
    owner: entity('a process, -1 for the kernel'),
    stage: text(),
  }),
  burstClose: close(61, 'packet', 'processor', {
    outcome: oneOf(['done', 'pre-empted', 'lost'], 'lost in a crash or with its process'),
  }),
  // Frames
  frameQueued: open(70, 'frame', 'frame: its life in the sender’s interface', {
    bytes: number('of payload'),
    contents: bytes(),
  }),
  frameDone: close(71, 'frame', 'frame', { outcome: oneOf(FrameOutcome) }),
  deferOpen: open(72, 'frame', 'frame: it defers to the carrier or the interframe gap'),
  deferClose: close(73, 'frame', 'frame'),
  transmitOpen: open(74, 'frame', 'attempt', { bits: number('planned'), sender: entity('a host') }),
  transmitClose: close(75, 'frame', 'attempt', {
    bits: number('sent'),
    outcome: oneOf(['whole', 'jammed', 'cut off'], 'cut off by a crash'),
  }),
  collision: point(76, 'frame', 'attempt; `because` is the other station’s transmitOpen', {
    attempt: number(),
  }),
  jamOpen: open(77, 'signal', 'attempt'),
  jamClose: close(78, 'signal', 'attempt'),
  backoffOpen: open(79, 'frame', 'frame', {
    slots: number('drawn'),
    window: number('the size of the backoff window'),
  }),
  backoffClose: close(80, 'frame', 'frame'),
  accepted: point(81, 'frame', 'frame', {
    receiver: entity('a host'),
    buffers: number('in use afterwards'),
  }),
  overrun: point(82, 'frame', 'frame; `because` is the frame that took the last buffer', {
    receiver: entity('a host'),
  }),
  damaged: point(83, 'frame', 'frame', { receiver: entity('a host'), reason: oneOf(DamageReason) }),
  lost: point(84, 'frame', 'frame', {
    receiver: entity('the host at whose tap it was lost, -1 on the wire'),
    reason: oneOf(LossReason),
  }),
  tally: point(85, 'signal', 'attempt', {
    taps: number('besides the sender’s'),
    accepted: stored(number(), 'b', 1, 1024),
    filtered: stored(number(), 'b', 1024, 1024),
    other: stored(number(), 'b', 1024 * 1024),
  }),
  handed: point(87, 'signal', 'frame', {
    receiver: entity('the host whose kernel is notified of it'),
  }),
  queueFull: point(88, 'frame', 'interface: a new frame is dropped', { queueLength: number() }),
  frameHeld: point(89, 'frame', 'frame: it waits until the user releases it', {
    receiver: entity('the host that it has yet to reach'),
  }),
  // Moving data
  granted: point(120, 'message', 'exchange', {
    start: number('of the segment'),
    bytes: stored(number(), 'b', 4),
    rights: stored(oneOf(['none', 'read', 'write', 'both']), 'b', 1, 4),
  }),
  moveOpen: open(121, 'message', 'move', {
    peer: entity('the other process, -1 if unknown'),
    bytes: number(),
  }),
  moveClose: close(122, 'message', 'move', { result: oneOf(MoveResult), bytes: number('moved') }),
  moveRefused: point(123, 'message', 'process that asked', {
    reason: oneOf(MoveRefusal),
    peer: entity('the other process, -1 if unknown'),
  }),
  moveRange: point(124, 'packet', 'move, or exchange of a Reply with a segment', {
    start: number('at the sender'),
    bytes: stored(number(), 'b', 2),
    isWrite: stored(flag(), 'b', 1, 2),
  }),
  segmentWritten: point(125, 'packet', 'exchange', {
    start: number(),
    bytes: number('put into the sender’s memory'),
  }),
  segmentRead: point(126, 'packet', 'exchange', {
    start: number(),
    bytes: number('taken from the sender’s memory for a move'),
  }),
  carried: point(127, 'packet', 'frame', {
    bytes: number('of data beside header and message'),
    address: number('at the far end'),
  }),
  content: point(128, 'packet', 'move or exchange', { hash: hash(), side: oneOf(ContentSide) }),
  forwarded: point(129, 'message', 'exchange', {
    forwarder: entity('a process'),
    receiver: entity('the new receiver, -1 if unknown'),
  }),
  heard: point(130, 'signal', 'timer: restarted because the peer is making progress', {
    durationUs: number(),
  }),
  resumed: point(131, 'packet', 'move', {
    firstPacket: number('retransmitted'),
    packets: number(),
  }),
  placed: point(132, 'packet', 'frame: its data is copied directly to the destination', {
    offset: number('in the move'),
    bytes: number(),
  }),
  // Orphans
  orphanEnded: point(140, 'message', 'exchange of a dead client', {
    server: entity('the process that had it, -1 if none'),
  }),
  // Disks
  diskQueued: point(150, 'packet', 'disk', { block: number(), access: ACCESS }),
  diskOpen: open(151, 'message', 'disk: from the controller to the last bit', {
    block: number(),
    access: ACCESS,
  }),
  diskClose: close(152, 'message', 'disk', {
    outcome: oneOf(DiskEnd),
    hash: hash('of the block’s contents'),
  }),
  diskDropped: point(153, 'message', 'disk: the request was still queued at the crash', {
    block: number(),
    access: ACCESS,
  }),
  blockNamed: point(260, 'message', 'block', { block: number(), label: text() }),
  contentNamed: point(261, 'signal', 'process', { hash: hash(), label: text() }),
  blockTorn: point(262, 'message', 'disk', { block: number(), bytes: number('that are new') }),
  blockDecayed: point(263, 'message', 'disk', {
    block: number(),
    hash: hash('of its new contents'),
  }),
  diskLost: point(264, 'transaction', 'disk: it has failed'),
  diskReplaced: point(265, 'transaction', 'disk: a new one, never written'),
  // Groups
  groupCreated: point(180, 'message', 'group', {
    creator: entity('a process'),
    user: number('whom members must share, 0 for any'),
  }),
  joined: point(181, 'message', 'group', {
    member: entity('a process'),
    frames: number('sent in order to join'),
  }),
  left: point(182, 'message', 'group', { member: entity('a process'), reason: oneOf(LeaveReason) }),
  joinRefused: point(183, 'message', 'group', {
    member: entity('a process'),
    reason: oneOf(JoinRefusal),
  }),
  replyQueued: point(184, 'message', 'exchange', {
    replier: entity('a process'),
    rank: number('among the replies'),
  }),
  gotReply: point(185, 'message', 'exchange', {
    replier: entity('a process, -1 after the timeout'),
    rank: number('among the replies'),
  }),
  repliesFlushed: point(186, 'message', 'exchange', {
    replies: number('discarded by the next Send'),
  }),
  duplicateReply: point(187, 'packet', 'frame: the host already has this member’s reply', {
    receiver: entity('a host'),
  }),
  logged: point(188, 'message', 'process', {
    position: number('in its log'),
    message: text('the delivered message'),
  }),
  // Control of processes
  controlAsked: point(248, 'message', 'exchange', {
    target: entity('a process or group, -1 if unknown'),
    operation: oneOf(ControlOp),
  }),
  controlled: point(249, 'message', 'exchange', {
    target: entity('a process'),
    operation: oneOf(ControlOp),
  }),
}
