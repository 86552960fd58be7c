/** The system calls that every kernel has, and the handlers too small for their own file. */

import type { Outcome } from '../../engine/program.ts'
import { EntityType } from '../../trace/entities.ts'
import { Field } from '../../trace/fields.ts'
import { DestroyReason, Kind } from '../../trace/kinds.ts'
import { diskAccess, diskWriteAll, nameBlock, nameContent } from '../disk/disk-calls.ts'
import { handle, type SystemCallEntry } from '../extension.ts'
import { getReply } from '../groups/get-reply.ts'
import { createGroup, joinGroup, leaveGroup, queryGroup } from '../groups/membership.ts'
import type { Kernel } from '../kernel.ts'
import { ClearEnvironmentCall, MakeEnvironmentCall } from '../migration/environment-calls.ts'
import { clearEnvironment, makeEnvironment } from '../migration/environments.ts'
import { guestCall } from '../migration/migration.ts'
import { GuestCall, LoadCall, StoreCall } from '../migration/migration-calls.ts'
import { FRAME_CALLS } from '../network/sockets.ts'
import { LogCall, ReceiveDatagramCall, TransmitCall } from '../v/datagram-calls.ts'
import { log, receiveDatagram, transmitDatagram } from '../v/datagrams.ts'
import { forward } from '../v/forward.ts'
import { move } from '../v/moves.ts'
import { getPid, setPid } from '../v/naming.ts'
import { receive, receiveWithin } from '../v/receive.ts'
import { reply } from '../v/reply.ts'
import { trapSend } from '../v/send.ts'
import { control, destroyGroup } from './control.ts'
import { ControlCall } from './control-calls.ts'
import { destroyProcess } from './destroy.ts'
import { destroyRemote } from './destroy-remote.ts'
import { ReadKeyboardCall, readKeyboard } from './keyboard.ts'
import { EmitCall, emit, OpenSpanCall, openSpan } from './observer-calls.ts'
import { isGroup, NO_PROCESS } from './pid.ts'
import type { Process } from './process.ts'
import { BecauseCall, because, IfLostCall, ifLost } from './reason-calls.ts'
import { fail, finishCompute, note, sleep } from './run-process.ts'
import { SEMAPHORE_CALLS } from './semaphores.ts'
import {
  AllocateCall,
  ComputeCall,
  CreateGroupCall,
  DelayCall,
  DestroyCall,
  DiskReadCall,
  DiskWriteAllCall,
  DiskWriteCall,
  ExecutedCall,
  ForwardCall,
  GetPidCall,
  GetReplyCall,
  GetTimeCall,
  JoinGroupCall,
  LeaveGroupCall,
  MoveCall,
  NameBlockCall,
  NameContentCall,
  NoteCall,
  QueryGroupCall,
  RandomCall,
  ReceiveCall,
  ReceiveWithinCall,
  ReceiveWithSegmentCall,
  ReplyCall,
  ReplyWithSegmentCall,
  SendCall,
  SetPidCall,
  ShowCall,
} from './system-calls.ts'
import { THREAD_CALLS } from './threads.ts'
import { StateCall, state } from './traced-objects.ts'
import {
  IsSuspendedCall,
  NextRequestCall,
  nextRequest,
  SharedMemoryCall,
  StableMemoryCall,
} from './user-calls.ts'

export const CORE_CALLS: readonly SystemCallEntry[] = [
  handle(SendCall, trapSend),
  handle(ReceiveCall, (kernel, process) => receive(kernel, process)),
  handle(ReceiveWithinCall, receiveWithin),
  handle(ReceiveWithSegmentCall, receive),
  handle(ReplyCall, reply),
  handle(ReplyWithSegmentCall, reply),
  handle(MoveCall, move),
  handle(ForwardCall, forward),
  handle(AllocateCall, allocate),
  handle(ComputeCall, compute),
  handle(DelayCall, delay),
  handle(GetReplyCall, getReply),
  handle(JoinGroupCall, joinGroup),
  handle(LeaveGroupCall, leaveGroup),
  handle(CreateGroupCall, createGroup),
  handle(QueryGroupCall, queryGroup),
  handle(GetPidCall, getPid),
  handle(SetPidCall, setPid),
  handle(RandomCall, draw),
  handle(GetTimeCall, (kernel) => ({ result: kernel.sim.now })),
  handle(ShowCall, show),
  handle(EmitCall, emit),
  handle(BecauseCall, because),
  handle(IfLostCall, ifLost),
  handle(OpenSpanCall, openSpan),
  handle(NoteCall, (kernel, process, call) => note(kernel, process, call.text)),
  handle(ExecutedCall, executed),
  handle(DiskReadCall, diskAccess),
  handle(DiskWriteCall, diskAccess),
  handle(ControlCall, control),
  handle(DiskWriteAllCall, diskWriteAll),
  handle(NameBlockCall, (kernel, _process, call) => nameBlock(kernel, call)),
  handle(NameContentCall, (kernel, _process, call) => nameContent(kernel, call)),
  handle(DestroyCall, destroy),
  handle(TransmitCall, transmitDatagram),
  handle(ReceiveDatagramCall, receiveDatagram),
  handle(LogCall, log),
  handle(StateCall, (kernel, _process, call) => state(kernel, call)),
  handle(MakeEnvironmentCall, makeEnvironment),
  handle(ClearEnvironmentCall, clearEnvironment),
  handle<GuestCall>(GuestCall, guestCall),
  handle(SharedMemoryCall, (kernel, _, { create }) => ({ result: kernel.volatile(create) })),
  handle(StableMemoryCall, (kernel, _, { create }) => ({ result: kernel.stable(create) })),
  handle(IsSuspendedCall, (kernel, _, { pid }) => ({ result: !!kernel.process(pid)?.suspended })),
  handle(NextRequestCall, nextRequest),
  handle(ReadKeyboardCall, readKeyboard),
  handle(LoadCall, (_kernel, process, call) => ({ result: process.memory.load(call.address) })),
  handle(StoreCall, (_kernel, process, call) => ({
    result: process.memory.store(call.address, call.value),
  })),
  ...THREAD_CALLS,
  ...SEMAPHORE_CALLS,
  ...FRAME_CALLS,
]

function allocate(kernel: Kernel, process: Process, call: AllocateCall['args']): Outcome {
  const segment = process.memory.allocate(call.bytes)
  if (segment) return { result: segment }
  return fail(kernel, process, 'Out of memory.')
}

function compute(kernel: Kernel, process: Process, call: ComputeCall['args']): Outcome {
  if (call.nanos <= 0) return { result: true }
  process.become('ready')
  process.computing = true
  kernel.cpu.user(process.entity, call.nanos, 'compute', finishCompute, { kernel, process })
  return undefined
}

function delay(kernel: Kernel, process: Process, call: DelayCall['args']): Outcome {
  process.become('delaying')
  sleep(kernel, process, call.nanos)
  return undefined
}

/** One draw has 32 bits; rejection sampling would never end above this. */
const RANDOM_MAX = 0x100000000

function draw(kernel: Kernel, process: Process, { limit }: RandomCall['args']): Outcome {
  const stream = kernel.sim.random(`program/${kernel.sim.entities.nameOf(process.entity)}`)
  return { result: stream.below(Math.min(RANDOM_MAX, Math.max(1, Math.round(limit)))) }
}

function destroy(kernel: Kernel, process: Process, call: DestroyCall['args']): Outcome {
  if (isGroup(call.pid)) return destroyGroup(kernel, process, call.pid)
  if (!kernel.isLocal(call.pid) && call.pid !== NO_PROCESS)
    return destroyRemote(kernel, process, call)
  const victim = kernel.process(call.pid)
  if (!victim) return { result: false }
  // Treated as remote, because it may migrate before it can be destroyed.
  if (victim.frozen) return destroyRemote(kernel, process, call)
  // A running generator cannot be forced to return, so destroying itself counts as an exit.
  destroyProcess(kernel, victim, victim === process ? DestroyReason.exit : DestroyReason.destroyed)
  return { result: true }
}

// Trace output ---------------------------------------------------------------------------------------
function show(kernel: Kernel, process: Process, call: ShowCall['args']): Outcome {
  const { sim } = kernel
  // A record holds 32-bit integers, so any other value is stored as text.
  const fits = call.value === (Number(call.value) | 0)
  const field = fits ? Field.value : Field.text
  const value = fits ? Number(call.value) : sim.string(String(call.value))
  const was = process.variables.get(call.variable)
  const entity = was?.entity ?? sim.entity(EntityType.variable, process.entity, call.variable)
  const before = was?.values.get(field) ?? value
  // Switching from text back to the previous number changes the variable but no field, so it needs its own record.
  if (before === value && was?.field !== field) sim.begin(entity, field, value)
  else sim.change(entity, field, before, value)
  const variable = was ?? { entity, field, values: new Map() }
  variable.field = field
  variable.values.set(field, value)
  process.variables.set(call.variable, variable)
  return { result: undefined }
}

function executed(kernel: Kernel, process: Process, call: ExecutedCall['args']): Outcome {
  const pending = process.received.get(call.from)
  if (pending) {
    pending.exchange.executions++
    kernel.sim.emit(
      Kind.executed,
      pending.exchange.entity,
      process.entity,
      pending.exchange.executions,
    )
  }
  return { result: undefined }
}
