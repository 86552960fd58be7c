/** Everything that a program needs from the machine it runs on. Only kernel extensions import more. */

export { fromMs, NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
export { count, joinWithAnd } from '../../base/words.ts'
export { BadInput } from '../engine/assert.ts'
export { contentHash } from '../engine/content-hash.ts'
export { bytesToMarks, markToByte, withStandardNames } from '../engine/host-symbols.ts'
export { exponential } from '../engine/logarithm.ts'
export type { Program, Step } from '../engine/program.ts'
export { hashText } from '../engine/random.ts'
export type { DiskAnswer } from '../hardware/disk/disk.ts'
export { DISK_PRESETS, type DiskPreset } from '../hardware/disk/disk-presets.ts'
export { type Call, type Offer, offer, optional } from '../trace/calls.ts'
export { done, type Fate, failed, type Operation } from '../trace/work.ts'
export { SEGMENT_BYTES_MAX } from './costs/costs.ts'
export {
  DiskRead,
  DiskWrite,
  DiskWriteAll,
  NameBlock,
  NameContent,
} from './disk/disk-system-calls.ts'
export {
  COMMON_REQUESTS,
  codesOf,
  type Grant,
  type Message,
  message,
  type Protocol,
  Request,
  Result,
  type Rights,
} from './message.ts'
export {
  ClearEnvironment,
  type GuestProcess,
  MakeEnvironment,
} from './migration/environment-calls.ts'
export {
  Adopt,
  CopyTo,
  Guest,
  Load,
  type Run,
  Store,
  TakeState,
} from './migration/migration-calls.ts'
export {
  type InterfaceInfo,
  Interfaces,
  Listen,
  type ReceivedFrame,
  ReceiveFrame,
  RelayFrame,
  SendFrame,
} from './network/frame-calls.ts'
export {
  awaitTime,
  type FramePort,
  openPort,
  type PortPacket,
  sleepUntil,
} from './network/frame-port.ts'
export { packetFormat } from './network/packet-format.ts'
export * as arg from './process/argument-specs.ts'
export {
  type ControlCall,
  DestroyAll,
  QueryProcess,
  Resume,
  Suspend,
} from './process/control-calls.ts'
export { FAN_OUT, type FanOut, inParallel } from './process/fan-out.ts'
export { ReadKeyboard, type TypedLine } from './process/keyboard.ts'
export { FIRST_ADDRESS, PAGE_BYTES, type Segment } from './process/memory.ts'
export { Emit, OpenSpan, type Shown } from './process/observer-calls.ts'
export { groupOf, logicalHostOf, NO_PROCESS, type Pid, STATIC_GROUPS } from './process/pid.ts'
export {
  type Arguments,
  defineProgram,
  type ProcessLookup,
  type ProgramDefinition,
} from './process/program-definition.ts'
export {
  Because,
  type Ground,
  Here,
  IfLost,
  machineOf,
  type Reason,
  type Words,
  whyNoReply,
} from './process/reason-calls.ts'
export { recordRefusal } from './process/refusal.ts'
export type { Semaphore } from './process/semaphores.ts'
export {
  Allocate,
  type Answer,
  Compute,
  CreateGroup,
  Delay,
  Destroy,
  Executed,
  Forward,
  GetPid,
  GetReply,
  GetTime,
  JoinGroup,
  type LateReply,
  LeaveGroup,
  MoveFrom,
  MoveTo,
  Note,
  QueryGroup,
  Random,
  Receive,
  type Received,
  ReceiveWithin,
  ReceiveWithSegment,
  Reply,
  ReplyWithSegment,
  Send,
  SetPid,
  Show,
} from './process/system-calls.ts'
export {
  CreateSemaphore,
  Fork,
  Join,
  P,
  ReplaceProcess,
  SetAffinity,
  SetPriority,
  StartProcess,
  TimesStarted,
  V,
} from './process/thread-calls.ts'
export { NEVER, Timers } from './process/timers.ts'
export { State, type TracedObject } from './process/traced-objects.ts'
export { computeInTurns, LONG_TURN_NS, TURN_NS } from './process/turns.ts'
export {
  IsSuspended,
  type Operations,
  Refuse,
  Settle,
  SharedMemory,
  StableMemory,
  type Turn,
} from './process/user-calls.ts'
export { Log, ReceiveDatagram, Transmit } from './v/datagram-calls.ts'
export type { Datagram, Delivered } from './v/datagrams.ts'
export type { About } from './v/exchange-names.ts'
