/** The helper processes that run the migration service's pre-copy protocol for one program. */

import type { GuestProcess, Pid, Program } from '../../../../simulation/kernel/api.ts'
import {
  Allocate,
  Emit,
  GetPid,
  message,
  NS_PER_MS,
  Receive,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { taker } from '../../../migration/model/hand-over.ts'
import { type Moving, moveTo, room } from '../../../migration/model/mover.ts'
import { Request } from '../protocol.ts'
import { BUFFER_BYTES, replyOk } from '../rpc.ts'
import { LOCAL_MANAGER, type Placement } from './launch.ts'
import type { TaskInfo } from './manager.ts'

export interface MoveRequest {
  readonly task: TaskInfo
  readonly command: number
  /** The first helper on the destination, once it exists. */
  readonly receiver?: Pid
  readonly destination?: Placement
}

/** A program's address space is its message buffer. */
const KILOBYTES = BUFFER_BYTES / 1024

export const guestProcess = (name: string, create: GuestProcess['create']): GuestProcess => ({
  name,
  program: `sh-${name}`,
  user: 0,
  create,
})

export function receiverProcesses(isKilled: () => boolean): GuestProcess[] {
  return [
    guestProcess('receiver', () => room(20 * NS_PER_MS)),
    guestProcess('adopter', (_self, first) =>
      taker({ room: first, kilobytes: KILOBYTES, announces: true, isKilled }),
    ),
  ]
}

export function senderProcesses(guest: Pid, receiver: Pid, command: number): GuestProcess[] {
  const moving: Moving = {
    room: receiver,
    taker: (receiver + 1) as Pid,
    kilobytes: KILOBYTES,
    method: 'pre-copy',
    roundsMax: 3,
    pauseNs: 10 * NS_PER_MS,
    oldCopy: 'deleted',
    // Destroying a program whose hand-over is in doubt lets its command end with an error.
    inDoubt: 'gives-up',
    impatient: 'timeout',
    rest: true,
    answers: true,
    stateNs: 14 * NS_PER_MS,
    eachNs: 9 * NS_PER_MS,
  }
  function* sender(): Program {
    const state = yield* Allocate(BUFFER_BYTES)
    const request = yield* Receive()
    yield* Emit('commandJoined', { command })
    const end = yield* moveTo(moving, guest, state.start)
    yield* Send(yield* GetPid(LOCAL_MANAGER, 'local'), message(Request.exited))
    yield* replyOk(request, end)
  }
  return [guestProcess('mover', sender)]
}
