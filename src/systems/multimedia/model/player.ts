/** Reassembly, decoding and playout, as three threads. Only the decoder competes with batch work. */
import type { Arguments, FramePort, Pid, Program, Step } from '../../../kernel/api.ts'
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

const dueNs = (args: Arguments<typeof PLAYER_ARGS>, frame: number): number =>
  frame * VIDEO_FRAME_NS + Math.round(args.playoutMs) * 1e6

/** `buffer` says of each decoded frame whether it is intact. */
function* display(
  args: Arguments<typeof PLAYER_ARGS>,
  buffer: ReadonlyMap<number, boolean>,
): Program {
  yield* SetPriority(DRIVER_PRIORITY + 1)
  const waits = args.lateFrames === 'awaited'
  yield* Emit('playoutStarted', { frames: args.frames, dueMs: dueNs(args, 1) / 1e6 })
  for (let frame = 1; frame <= args.frames; frame++) {
    const due = dueNs(args, frame)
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
  yield* reassemble(args, port, function* (frame, latencyNs) {
    queue.push(frame)
    queue.sort((x, y) => x - y)
    yield* Emit('videoDelivered', { frame, latencyUs: Math.round(latencyNs / 1000) })
    yield* V(queued)
  })
}

/** Delivers complete frames. A difference frame waits for the frame before it until that one is due. */
function* reassemble(
  args: Arguments<typeof PLAYER_ARGS>,
  port: FramePort,
  deliver: (frame: number, latencyNs: number) => Step,
): Program {
  const reliable = args.delivery === 'reliable'
  const packets = new Map<number, Set<number>>()
  /** The arrival time of each complete frame that waits. */
  const held = new Map<number, number>()
  const delivered = new Set([0])
  const heldUntil = (frame: number): number => {
    if (delivered.has(frame - 1)) return 0
    if (reliable) return Infinity
    return isKeyFrame(args, frame) ? 0 : dueNs(args, frame - 1)
  }
  for (;;) {
    const packet = yield* port.receive(Math.min(...[...held.keys()].map(heldUntil)))
    if (packet) {
      const { from, sequence, offset, value } = packet
      if (reliable) yield* port.send(from, 'ACK', sequence, { offset })
      if (delivered.has(sequence) || held.has(sequence)) continue
      packets.set(sequence, (packets.get(sequence) ?? new Set<number>()).add(offset))
      if (packets.get(sequence)?.size !== value) continue
      packets.delete(sequence)
      held.set(sequence, yield* GetTime())
    }
    for (const [frame, arrival] of [...held].sort(([x], [y]) => x - y)) {
      const now = yield* GetTime()
      if (now < heldUntil(frame)) continue
      held.delete(frame)
      delivered.add(frame)
      yield* deliver(frame, (reliable ? now : arrival) - frame * VIDEO_FRAME_NS)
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
