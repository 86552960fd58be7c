/**
 * System calls with which a program manager creates and clears guest environments. In V they are requests to the kernel
 * server, which accepts them only from program managers.
 */
import { type Program, SystemCall } from '../../engine/program.ts'
import type { Pid } from '../process/pid.ts'

/** One process of a guest program. All processes of an environment share its address space. */
export interface GuestProcess {
  readonly name: string
  /** The program's name in the trace. */
  readonly program: string
  readonly user: number
  /** `first` is the environment's first process, so that the others can send to it. */
  readonly create: (self: Pid, first: Pid) => Program
}

export class MakeEnvironmentCall extends SystemCall<Pid, { processes: readonly GuestProcess[] }> {}
export class ClearEnvironmentCall extends SystemCall<number, { of: Pid }> {}

/** Creates a logical host and starts the processes in it. Returns the first one's identifier. */
export function MakeEnvironment(processes: readonly GuestProcess[]): MakeEnvironmentCall {
  return new MakeEnvironmentCall({ processes })
}
/** Destroys a guest's environment and frees its memory. Returns the number of processes that were still alive. */
export function ClearEnvironment(of: Pid): ClearEnvironmentCall {
  return new ClearEnvironmentCall({ of })
}
