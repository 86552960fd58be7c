/**
 * The system calls, named as in the V papers. A program writes `yield* Send(server, request)`. A call without `yield*`
 * has no effect, so a test rejects it.
 */
import { SystemCall } from '../../engine/program.ts'
import type { MoveResultName, SendResultName } from '../../trace/kinds.ts'
import type { Message } from '../message.ts'
import type { Segment } from './memory.ts'
import type { Pid } from './pid.ts'

export * from '../disk/disk-system-calls.ts'

/** The result of a Send: the reply, or why there is none. */
export interface Answer {
  readonly result: SendResultName
  /** Null unless the result is `replied`. */
  readonly message: Message | null
  /** The process that replied; for a group, the first to do so. */
  readonly from: Pid
}
export interface Received {
  readonly from: Pid
  readonly message: Message
}
export interface ReceivedWithSegment extends Received {
  /** How many bytes of the sender's readable segment came with the message. */
  readonly count: number
}
/** Where a name is visible or is looked up: on this host, on the others, or both. */
export type Scope = 'local' | 'remote' | 'both'

export class SendCall extends SystemCall<Answer, { to: Pid; message: Message }> {}
/** A further reply to a group Send. */
export interface LateReply {
  readonly from: Pid
  readonly message: Message
}
/** The result of a group query. `user` is the only user who may join, or 0 if the group is unrestricted. */
export interface GroupKnown {
  readonly exists: boolean
  readonly user: number
  /** How many frames the query took. */
  readonly frames: number
}
export type JoinResult =
  'joined' | 'anotherUser' | 'noSuchGroup' | 'alreadyMember' | 'noSuchProcess'

export class ReceiveCall extends SystemCall<Received> {}
export class ReceiveWithinCall extends SystemCall<Received | null, { timeoutNs: number }> {}
export class ReplyCall extends SystemCall<boolean, { to: Pid; message: Message }> {}
export class AllocateCall extends SystemCall<Segment, { bytes: number }> {}
export class ReceiveWithSegmentCall extends SystemCall<
  ReceivedWithSegment,
  { start: number; size: number }
> {}
export class ReplyWithSegmentCall extends SystemCall<
  boolean,
  { to: Pid; message: Message; destination: number; source: number; count: number }
> {}
export class MoveCall extends SystemCall<
  MoveResultName,
  {
    way: 'to' | 'from'
    other: Pid
    destination: number
    source: number
    count: number
    /** A local guest whose memory is used instead of the caller's, or 0. */
    guest: Pid
  }
> {}
export class ForwardCall extends SystemCall<boolean, { message: Message; from: Pid; to: Pid }> {}
export class GetPidCall extends SystemCall<Pid, { logicalId: number; scope: Scope }> {}
export class SetPidCall extends SystemCall<void, { logicalId: number; scope: Scope }> {}
export class ComputeCall extends SystemCall<boolean, { nanos: number }> {}
export class DelayCall extends SystemCall<void, { nanos: number }> {}
export class DestroyCall extends SystemCall<boolean, { pid: Pid }> {}
export class GetReplyCall extends SystemCall<LateReply | null, { timeoutNs: number }> {}
export class CreateGroupCall extends SystemCall<
  Pid,
  { restricted: boolean; local: boolean; identifier: Pid | undefined }
> {}
export class JoinGroupCall extends SystemCall<JoinResult, { gid: Pid; member: Pid | undefined }> {}
export class LeaveGroupCall extends SystemCall<boolean, { gid: Pid; member: Pid | undefined }> {}
export class QueryGroupCall extends SystemCall<GroupKnown, { gid: Pid }> {}
/** Shows a variable's value in the trace, at no cost. */
export class ShowCall extends SystemCall<void, { variable: string; value: number | string }> {}
export class RandomCall extends SystemCall<number, { limit: number }> {}
export class GetTimeCall extends SystemCall<number> {}
export class NoteCall extends SystemCall<void, { text: string }> {}
export class ExecutedCall extends SystemCall<void, { from: Pid }> {}

/** Blocks until the receiver has replied, or the kernel has given up (Cheriton and Zwaenepoel 1983). */
export function Send(to: Pid, message: Message): SendCall {
  return new SendCall({ to, message })
}
/** Blocks until a message arrives. Messages are received in order of arrival. */
export function Receive(): ReceiveCall {
  return new ReceiveCall()
}
/** Like Receive, but returns null if no message arrives in time. V has no such call; it serves guests, which cannot start a thread to remind them. */
export function ReceiveWithin(timeoutNs: number): ReceiveWithinCall {
  return new ReceiveWithinCall({ timeoutNs })
}
/** Replies to a process that is blocked on the caller. Returns false if there is none. */
export function Reply(message: Message, to: Pid): ReplyCall {
  return new ReplyCall({ to, message })
}
/** Allocates zeroed memory. It takes no time, because no cost is published. */
export function Allocate(bytes: number): AllocateCall {
  return new AllocateCall({ bytes })
}
/** Like Receive, but also copies up to `size` bytes of the sender's readable segment to `start`. */
export function ReceiveWithSegment(start: number, size: number): ReceiveWithSegmentCall {
  return new ReceiveWithSegmentCall({ start, size })
}
/**
 * Like Reply, but also copies `count` bytes from `source` to `destination` in the sender's writable segment. One packet
 * carries both, so the limit is SEGMENT_BYTES_MAX. Returns false and sends nothing if the sender is not waiting or has
 * not granted the access.
 */
export function ReplyWithSegment(
  message: Message,
  to: Pid,
  destination: number,
  source: number,
  count: number,
): ReplyWithSegmentCall {
  return new ReplyWithSegmentCall({ to, message, destination, source, count })
}
/** Copies bytes into the writable segment of a process that is blocked on the caller, and waits until they arrive. */
export function MoveTo(to: Pid, destination: number, source: number, count: number): MoveCall {
  return new MoveCall({ way: 'to', other: to, destination, source, count, guest: 0 as Pid })
}
/** Copies bytes from the readable segment of a process that is blocked on the caller. */
export function MoveFrom(from: Pid, destination: number, source: number, count: number): MoveCall {
  return new MoveCall({ way: 'from', other: from, destination, source, count, guest: 0 as Pid })
}
/** Passes a received message on as if `from` had sent it to `to`. Returns false if `from` is not waiting. */
export function Forward(message: Message, from: Pid, to: Pid): ForwardCall {
  return new ForwardCall({ message, from, to })
}
/** Looks up a logical id locally and then, if the scope allows, by broadcast. Returns 0 if it is not found. */
export function GetPid(logicalId: number, scope: Scope): GetPidCall {
  return new GetPidCall({ logicalId, scope })
}
export function SetPid(logicalId: number, scope: Scope): SetPidCall {
  return new SetPidCall({ logicalId, scope })
}
/**
 * Returns the next reply to the last group Send, or null if none arrives within `timeoutNs` or the last Send was not to
 * a group.
 */
export function GetReply(timeoutNs: number): GetReplyCall {
  return new GetReplyCall({ timeoutNs })
}
/**
 * Creates a group with the caller as its first member. Its identifier is random, unless the caller asks for one.
 * Returns 0 if every identifier that it tried was taken.
 */
export function CreateGroup(
  options: {
    readonly restricted?: boolean
    readonly local?: boolean
    readonly identifier?: Pid
  } = {},
): CreateGroupCall {
  return new CreateGroupCall({
    restricted: options.restricted ?? false,
    local: options.local ?? false,
    identifier: options.identifier,
  })
}
/** The member is the caller, or another process of its machine. */
export function JoinGroup(gid: Pid, member?: Pid): JoinGroupCall {
  return new JoinGroupCall({ gid, member })
}
/** Returns false if it was not a member. */
export function LeaveGroup(gid: Pid, member?: Pid): LeaveGroupCall {
  return new LeaveGroupCall({ gid, member })
}
export function QueryGroup(gid: Pid): QueryGroupCall {
  return new QueryGroupCall({ gid })
}
/** Uses `nanos` of processor time at full speed. Returns false if the work was aborted as an orphan. */
export function Compute(nanos: number): ComputeCall {
  return new ComputeCall({ nanos })
}
export function Delay(nanos: number): DelayCall {
  return new DelayCall({ nanos })
}
/** Draws an integer in [0, limit) from the process's own random stream. `limit` is from 1 to 2^32. */
export function Random(limit: number): RandomCall {
  return new RandomCall({ limit })
}
/** Returns the time since the run began, in ns. All hosts' clocks agree. */
export function GetTime(): GetTimeCall {
  return new GetTimeCall()
}
/**
 * Destroys a local or remote process. Returns false if it does not exist or its kernel does not answer. For a group,
 * destroys all other members and returns true once one kernel reports any; DestroyAll gives more detail.
 */
export function Destroy(pid: Pid): DestroyCall {
  return new DestroyCall({ pid })
}
export function Show(variable: string, value: number | string): ShowCall {
  return new ShowCall({ variable, value })
}
export function Note(text: string): NoteCall {
  return new NoteCall({ text })
}
/** Records that the request from `from` has been executed. */
export function Executed(from: Pid): ExecutedCall {
  return new ExecutedCall({ from })
}
