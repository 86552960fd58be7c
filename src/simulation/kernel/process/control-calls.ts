/**
 * Suspend, Resume, Destroy and QueryProcess are requests to the kernel servers. The target is one process, or every
 * member of a group except the caller. As with Send, the call returns the first reply and GetReply returns the rest.
 */
import { SystemCall } from '../../engine/program.ts'
import type { ControlOp as Ops } from '../../trace/kinds.ts'
import type { Pid } from './pid.ts'
import type { Answer } from './system-calls.ts'

export type ControlOp = keyof typeof Ops

export class ControlCall extends SystemCall<Answer, { op: ControlOp; to: Pid }> {}

/**
 * Suspends a process or a group's members. A process stays suspended even if the event that it awaits occurs, and
 * suspending it again has no effect. The reply's value is the number of processes that the replying kernel found. The
 * result is `noSuchProcess` if the process has ended, and `noAnswer` if no kernel replied.
 */
export function Suspend(to: Pid): ControlCall {
  return new ControlCall({ op: 'suspend', to })
}
/** Resumes a suspended process or group. The result is as for Suspend. */
export function Resume(to: Pid): ControlCall {
  return new ControlCall({ op: 'resume', to })
}
/** Tests whether a process or group exists. The result is as for Suspend. */
export function QueryProcess(to: Pid): ControlCall {
  return new ControlCall({ op: 'query', to })
}
/** Destroy with a result as for Suspend: each kernel replies with the number of processes that it destroyed. */
export function DestroyAll(to: Pid): ControlCall {
  return new ControlCall({ op: 'destroy', to })
}
