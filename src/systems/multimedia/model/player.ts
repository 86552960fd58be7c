/** Reassembly, decoding and playout, as three threads. Only the decoder competes with batch work. */
import type { Arguments, Pid, PortPacket, Program } from '../../../kernel/api.ts'
import {
  arg,
  Compute,
  CreateSemaphore,
  Delay,
  defineProgram,
  Emit,
  Fork,
  GetTime,
  openPort,
  P,
  SetPriority,
  sleepUntil,
  V,
} from '../../../kernel/api.ts'
import { VIDEO_FRAME_NS } from '../records.ts'
import { isKeyFrame, VIDEO_ARGS } from './camera.ts'
import { VIDEO } from './extension.ts'

const DECODE_NS = 10e6
const SLACK_NS = 2e6
const DRIVER_PRIORITY = 100

/** `buffer` says of each decoded frame whether it is intact. */
function* display(
  args: Arguments<typeof PLAYER_ARGS>,
  buffer: ReadonlyMap<number, boolean>,
): Program {
  yield* SetPriority(DRIVER_PRIORITY + 1)
  const delayNs = Math.round(args.playoutMs) * 1e6
  const waits = args.lateFrames === 'awaited'
  yield* Emit('playoutStarted', { frames: args.frames, dueMs: (VIDEO_FRAME_NS + delayNs) / 1e6 })
  for (let frame = 1; frame <= args.frames; frame++) {
    const due = frame * VIDEO_FRAME_NS + delayNs
    yield* sleepUntil(due)
    while (waits && !buffer.has(frame)) yield* Delay(VIDEO_FRAME_NS)
    const onTime = buffer.has(frame) && (waits || (yield* GetTime()) <= due + SLACK_NS)
    const quality = buffer.get(frame) ? 'played' : 'damaged'
    yield* Emit('videoDue', { frame, outcome: onTime ? quality : 'missed' })
  }
}

function* run(args: Arguments<typeof PLAYER_ARGS>, self: Pid): Program {
  yield* SetPriority(DRIVER_PRIORITY)
  const port = yield* openPort(VIDEO, self, 'frame')
  const buffer = new Map<number, boolean>()
  const queue: number[] = []
  const queued = yield* CreateSemaphore('queued', 0)
  yield* Fork('display', () => display(args, buffer))
  yield* Fork('decoder', function* () {
    yield* SetPriority(args.realTimeClass ? args.priority : 0)
    for (;;) {
      yield* P(queued)
      const frame = queue.shift() as number
      const key = isKeyFrame(args, frame)
      yield* Emit('videoDecoding', { frame })
      yield* Compute(DECODE_NS)
      buffer.set(frame, key || buffer.get(frame - 1) === true)
      yield* Emit('videoDecoded', { frame, isKeyFrame: key })
    }
  })
  const reliable = args.delivery === 'reliable'
  const partial = new Map<number, Set<number>>()
  const complete = new Set<number>()
  for (let next = 1; ; ) {
    const { from, sequence, offset, value } = (yield* port.receive()) as PortPacket
    if (reliable) yield* port.send(from, 'ACK', sequence, { offset })
    if (sequence < next) continue
    const packets = (partial.get(sequence) ?? new Set<number>()).add(offset)
    partial.set(sequence, packets)
    if (packets.size < value) continue
    complete.add(sequence)
    if (!reliable) next = sequence
    for (; complete.delete(next); next++) {
      partial.delete(next)
      queue.push(next)
      yield* Emit('videoDelivered', {
        frame: next,
        latencyUs: Math.round(((yield* GetTime()) - next * VIDEO_FRAME_NS) / 1000),
      })
      yield* V(queued)
    }
  }
}

const PLAYER_ARGS = {
  ...VIDEO_ARGS,
  playoutMs: arg.number('delay from capture to display', 100),
  realTimeClass: arg.flag('whether the decoder preempts batch work', 'on'),
  priority: arg.number('priority of the real-time class', 1),
  lateFrames: arg.oneOf(
    ['skipped', 'awaited'],
    'what the display does when a frame is not ready',
    'skipped',
  ),
}

export const mediaPlayer = defineProgram({ name: 'media-player', create: run, args: PLAYER_ARGS })

export const batchLoad = defineProgram({
  name: 'batch-load',
  args: { frames: arg.number('computes for the duration of this many video frames') },
  *create(args) {
    yield* Compute(args.frames * VIDEO_FRAME_NS)
  },
})
