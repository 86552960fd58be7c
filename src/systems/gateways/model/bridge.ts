/** A learning bridge between two interfaces, and a source of broadcast storms. */
import type { InterfaceInfo, Pid, Program, ReceivedFrame } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Delay,
  defineProgram,
  Emit,
  GetTime,
  Interfaces,
  Listen,
  ReceiveFrame,
  RelayFrame,
  SendFrame,
} from '../../../simulation/kernel/api.ts'
import { CIRCUIT_FORMAT } from '../../circuits/model/extension.ts'

const QUEUE_MAX = 32

function* bridge(forwards: 'nothing' | 'all' | 'broadcasts'): Program {
  const interfaces = yield* Interfaces()
  const sides = new Map<number, number>()
  const counts = { blocked: 0, forwarded: 0, dropped: 0 }
  yield* Listen({ promiscuous: forwards === 'all' })
  for (;;) {
    const received = (yield* ReceiveFrame()) as ReceivedFrame
    const { frame, protocol } = received
    const on = interfaces[received.interface - 1] as InterfaceInfo
    if (protocol === CIRCUIT_FORMAT.name || frame.to === on.address) continue
    sides.set(frame.from, on.number)
    const isBroadcast = frame.to === on.broadcast
    const passes = isBroadcast
      ? forwards !== 'nothing'
      : forwards === 'all' && sides.get(frame.to) !== on.number
    let outcome: keyof typeof counts = 'blocked'
    for (const { number } of interfaces.filter((each) => passes && each !== on))
      outcome =
        (yield* RelayFrame(number, received, { queueMax: QUEUE_MAX })) === 'queued'
          ? 'forwarded'
          : 'dropped'
    if (isBroadcast) yield* Emit('broadcastFiltered', { count: ++counts[outcome], outcome })
  }
}

function* storm(self: Pid, perSecond: number, lastsMs: number): Program {
  const startNs = yield* GetTime()
  for (let i = 0; i < (perSecond * lastsMs) / 1000; i++) {
    yield* Delay(Math.max(0, Math.round(startNs + (i * 1e9) / perSecond) - (yield* GetTime())))
    yield* SendFrame(1, {
      protocol: 'announcement',
      type: 'BROADCAST',
      bytes: 64,
      payload: null,
      about: { of: self, what: 'broadcast', number: i + 1 },
    })
  }
}

export const siteBridge = defineProgram({
  name: 'learning-bridge',
  args: {
    forwards: arg.oneOf(['all', 'broadcasts', 'nothing'], 'the frames that pass', 'all'),
  },
  create: (args) => bridge(args.forwards),
})

export const broadcastStorm = defineProgram({
  name: 'broadcast-storm',
  args: {
    perSecond: arg.number('broadcasts per second'),
    lastsMs: arg.number('the length of the storm'),
  },
  create: (args, self) => storm(self, args.perSecond, args.lastsMs),
})
