/** System calls for threads, scheduling and semaphores. */
import { type Program, SystemCall } from '../../engine/program.ts'
import type { Pid } from './pid.ts'
import type { Semaphore } from './semaphores.ts'

export class ForkCall extends SystemCall<Pid, { name: string; body: (self: Pid) => Program }> {}
/** Starts a thread that shares the caller's memory and request queue. It ends with its process at the latest. */
export function Fork(name: string, body: (self: Pid) => Program): ForkCall {
  return new ForkCall({ name, body })
}

export class StartProcessCall extends SystemCall<
  Pid,
  { name: string; body: (self: Pid) => Program }
> {}
/** Starts an independent process for the caller's user. The caller's program must list its name among its `guests`. */
export function StartProcess(name: string, body: (self: Pid) => Program): StartProcessCall {
  return new StartProcessCall({ name, body })
}

export class TimesStartedCall extends SystemCall<number, { name: string }> {}
/** How often `StartProcess` has been given a name on this machine, also before a crash. It serves only to choose names for the picture. */
export function TimesStarted(name: string): TimesStartedCall {
  return new TimesStartedCall({ name })
}

export class ReplaceProcessCall extends SystemCall<
  boolean,
  { name: string; pid: Pid; body: () => Program }
> {}
/** Like `StartProcess`, but under the identifier of a process that the machine started when it booted. False if that identifier is in use. */
export function ReplaceProcess(name: string, pid: Pid, body: () => Program): ReplaceProcessCall {
  return new ReplaceProcessCall({ name, pid, body })
}

export class JoinCall extends SystemCall<void, { thread: Pid }> {}
/** Waits until a thread has ended. */
export function Join(thread: Pid): JoinCall {
  return new JoinCall({ thread })
}

export class SetPriorityCall extends SystemCall<void, { priority: number }> {}
/** Higher runs first and preempts lower; the default is 0. New threads inherit it. */
export function SetPriority(priority: number): SetPriorityCall {
  return new SetPriorityCall({ priority })
}

export class SetAffinityCall extends SystemCall<void, { processor: number }> {}
/** Binds the caller to a processor, numbered from 1. */
export function SetAffinity(processor: number): SetAffinityCall {
  return new SetAffinityCall({ processor })
}

export class CreateSemaphoreCall extends SystemCall<Semaphore, { name: string; count: number }> {}
/** A counting semaphore for the threads of this process. The trace shows its count. */
export function CreateSemaphore(name: string, count: number): CreateSemaphoreCall {
  return new CreateSemaphoreCall({ name, count })
}

export class PCall extends SystemCall<void, { semaphore: Semaphore }> {}
/** Decrements the count, waiting while it is zero. */
export function P(semaphore: Semaphore): PCall {
  return new PCall({ semaphore })
}

export class VCall extends SystemCall<void, { semaphore: Semaphore }> {}
/** Wakes the longest waiter, or else increments the count. */
export function V(semaphore: Semaphore): VCall {
  return new VCall({ semaphore })
}
