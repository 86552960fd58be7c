/**
 * System calls for the steps of a migration. The program manager chooses the steps and their order. Guests use Load and
 * Store to access memory by address, which stays valid after a migration.
 */
import { SystemCall } from '../../engine/program.ts'
import type { Pid } from '../process/pid.ts'
import { MoveCall } from '../process/system-calls.ts'

/** A range of memory. */
export interface Run {
  readonly start: number
  readonly count: number
}
/** A handle on captured kernel state, and its size on the wire. Both are 0 if the kernel lacks the aliens for the guest's local Sends. */
export interface TakenState {
  readonly number: number
  readonly bytes: number
}

interface Results {
  /** Starts dirty tracking with every page dirty, and returns the page count. */
  readonly watch: number
  readonly takeDirty: readonly Run[]
  readonly countDirty: number
  /** Returns false if one of the processes is in a state that cannot be captured. */
  readonly freeze: boolean
  readonly thaw: undefined
  readonly takeState: TakenState
  /** Builds a frozen copy from an image in a local process's memory. Returns false if the kernel cannot accept it. */
  readonly adopt: boolean
  /** Deletes the old copy without failing the Sends that wait for it. */
  readonly remove: undefined
  readonly announce: undefined
}
export type GuestOp = keyof Results

export class GuestCall<Op extends GuestOp = GuestOp> extends SystemCall<
  Results[Op],
  { op: Op; guest: Pid; image: Run & { readonly of: Pid }; state: number }
> {}
const NOWHERE = { of: 0 as Pid, start: 0, count: 0 }

export function Guest<Op extends Exclude<GuestOp, 'adopt' | 'takeState'>>(
  op: Op,
  guest: Pid,
): GuestCall<Op> {
  return new GuestCall({ op, guest, image: NOWHERE, state: 0 })
}
/** Captures the kernel state. With `answers` it includes cached replies, so that duplicates are still recognised. */
export function TakeState(guest: Pid, answers: boolean): GuestCall<'takeState'> {
  return new GuestCall({ op: 'takeState', guest, image: NOWHERE, state: answers ? 1 : 0 })
}
export function Adopt(
  guest: Pid,
  image: GuestCall['args']['image'],
  state: number,
): GuestCall<'adopt'> {
  return new GuestCall({ op: 'adopt', guest, image, state })
}
/** A MoveTo whose source is a local guest's memory. */
export function CopyTo(
  guest: Pid,
  to: Pid,
  destination: number,
  source: number,
  count: number,
): MoveCall {
  return new MoveCall({ way: 'to', other: to, destination, source, count, guest })
}

export class LoadCall extends SystemCall<number, { address: number }> {}
export class StoreCall extends SystemCall<boolean, { address: number; value: number }> {}
/** Reads a 32-bit word. An invalid address reads as 0. */
export function Load(address: number): LoadCall {
  return new LoadCall({ address })
}
/** Writes a 32-bit word. Returns false if the address is invalid. */
export function Store(address: number, value: number): StoreCall {
  return new StoreCall({ address, value })
}
