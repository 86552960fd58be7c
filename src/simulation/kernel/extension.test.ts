import { expect, test } from 'vitest'
import { runPrograms } from '../../testing/runs/programs.ts'
import { exchange, records } from '../../testing/runs/trial.ts'
import { SystemCall } from '../engine/program.ts'
import { Kind, SendResult } from '../trace/kinds.ts'
import { handle } from './extension.ts'
import { sendFrame } from './network/frames.ts'
import { acceptRequest, type Transport } from './network/transport.ts'
import { wake } from './process/run-process.ts'
import { Note } from './process/system-calls.ts'
import { finishSend } from './v/awaiting.ts'
import type { Packet } from './v/packets.ts'

test('a system adds a system call whose state is lost in a crash', () => {
  class CountCall extends SystemCall<number> {}
  const state = () => ({ count: 0 })
  const extensions = [
    { systemCalls: [handle(CountCall, (kernel) => ({ result: ++kernel.volatile(state).count }))] },
  ]
  const programs = {
    *'A.main'() {
      yield* Note(`${yield* new CountCall()} ${yield* new CountCall()}`)
    },
  }
  const interventions = [{ time: 1e9, action: 'reboot', target: 'A' }]
  expect(runPrograms(exchange(1), programs, { extensions, interventions }).notes).toEqual([
    '1 2',
    '1 2',
  ])
  expect(runPrograms(exchange(1), programs).notes[0]).toContain('does not support this system call')
})

type Call = Pick<Packet, 'from' | 'to' | 'message' | 'sequence' | 'exchange'> & { type: string }

/** Three packets per call and no retransmission. */
const threeWay: Transport = {
  dialect: 'three-way',
  options: ['packetBytes'],
  start(kernel, { packetBytes = 64 }) {
    const encoded = { format: 'call', data: Uint8Array.of(7) }
    const send = (packet: Call) =>
      sendFrame(kernel, { protocol: 'three-way', packet, bytes: Number(packetBytes), encoded })
    return {
      request: ({ pid }, { to, message, sequence, exchange }) =>
        send({ type: 'CALL', from: pid, to, message, sequence, exchange }),
      frameArrived(frame) {
        const packet = frame.packet as Call
        const process = kernel.process(packet.to)!
        const back = { ...packet, from: packet.to, to: packet.from }
        if (packet.type === 'DONE') return wake(kernel, process, true)
        if (packet.type === 'GONE') return finishSend(kernel, process, 'serverLost', null)
        if (packet.type === 'RETURN') {
          send({ ...back, type: 'DONE' })
          return finishSend(kernel, process, 'replied', packet.message, packet.from)
        }
        acceptRequest(
          kernel,
          process,
          { ...packet, boot: 1, message: packet.message!, firstPart: null },
          {
            reply({ message }) {
              send({ ...back, type: 'RETURN', message })
              return 'blocked'
            },
            serverEnded: () => send({ ...back, type: 'GONE' }),
          },
        )
      },
    }
  },
}
const extensions = [{ transports: [threeWay], formats: [{ name: 'call', fields: [] }] }]
const document = { ...exchange(2), kernel: { dialect: 'three-way', options: { packetBytes: 100 } } }

test('an unchanged client and server run over a registered transport', () => {
  const { trace, setup } = runPrograms(document, {}, { extensions })
  const frames = records(trace, Kind.frameQueued, /send2/)
  expect(frames.map((i) => trace.localName(trace.entity(i)))).toEqual([
    'CALL.1',
    'RETURN.1',
    'DONE.1',
  ])
  expect(trace.a(frames[0]!)).toBe(100)
  expect(setup.formats[trace.bytes(trace.b(frames[0]!))!.format]!.name).toBe('call')
  expect(records(trace, Kind.sendClose).map((i) => trace.a(i))).toEqual([
    SendResult.replied,
    SendResult.replied,
  ])

  const time = trace.time(records(trace, Kind.queued)[1]!) + 1
  const failed = runPrograms(
    document,
    {},
    { extensions, interventions: [{ time, action: 'destroy', target: 'S.server' }] },
  ).trace
  expect(failed.a(records(failed, Kind.sendClose)[1]!)).toBe(SendResult.serverLost)
})

test('the dialect is chosen per host', () => {
  const hosts = [{ ...document.hosts[0]!, dialect: 'v' }, document.hosts[1]!]
  const { trace, setup } = runPrograms({ ...document, hosts }, {}, { extensions })
  expect(setup.hosts.map(({ dialect }) => dialect)).toEqual([undefined, 'three-way'])
  expect(records(trace, Kind.packetOut, /SEND|REPLY/)).toHaveLength(4)
  expect(() => runPrograms({ ...document, kernel: { dialect: 'x' } }, {})).toThrow(
    'There is no dialect “x”: v',
  )
})
