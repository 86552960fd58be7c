/** An empty remote call that fails over to the caller's next network. */

import type { InterfaceInfo, PortPacket } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  defineProgram,
  Emit,
  GetTime,
  logicalHostOf,
  openPort,
} from '../../../simulation/kernel/api.ts'
import { FORMAT } from './extension.ts'

const ATTEMPTS = 4
const TIMEOUT_NS = 20e6
const bytes = 100 - FORMAT.headerBytes

export const roomCaller = defineProgram({
  name: 'room-caller',
  args: {
    server: arg.process('the room-server to call, unless it is on the same host'),
  },
  *create(args, self) {
    const server = args.server
    if (logicalHostOf(server) === logicalHostOf(self)) return
    const port = yield* openPort(FORMAT, self, 'call')
    for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
      const { number, network } = port.interfaces[
        (attempt - 1) % port.interfaces.length
      ] as InterfaceInfo
      const start = yield* GetTime()
      yield* Emit('pingSent', { attempt, network })
      if (attempt > 1)
        yield* Because(
          port.interfaces.length > 1 ? 'tries another network' : 'calls again',
          'no reply has come in time',
        )
      yield* port.send(server, 'REQUEST', attempt, { on: number, bytes })
      let reply = yield* port.receive(start + TIMEOUT_NS)
      while (reply && reply.sequence !== attempt) reply = yield* port.receive(start + TIMEOUT_NS)
      if (reply)
        return yield* Emit('pingReturned', {
          roundTripUs: Math.round(((yield* GetTime()) - start) / 1000),
          network,
        })
    }
    yield* Emit('pingFailed', {})
    yield* Because(
      'gives up the call',
      `none of its ${ATTEMPTS} attempts has had a reply in time`,
    ).concludes()
  },
})

export const roomServer = defineProgram({
  name: 'room-server',
  args: {},
  *create(_, self) {
    const port = yield* openPort(FORMAT, self, 'call')
    for (;;) {
      const { from, sequence, on } = (yield* port.receive()) as PortPacket
      yield* port.send(from, 'RESPONSE', sequence, { on, bytes, offset: logicalHostOf(from) })
    }
  },
})
