/** Reassembly, decoding and playout, as three threads. Only the decoder competes with batch work. */

import type { Arguments, FramePort, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Compute,
  CreateSemaphore,
  Delay,
  defineProgram,
  Emit,
  Fork,
  GetTime,
  IfLost,
  openPort,
  P,
  SetPriority,
  sleepUntil,
  V,
} from '../../../simulation/kernel/api.ts'
import { VIDEO_FRAME_NS } from '../records.ts'
import { isKeyFrame, VIDEO_ARGS } from './camera.ts'
import { VIDEO } from './extension.ts'

const DECODE_NS = 10e6
const SLACK_NS = 2e6
const DRIVER_PRIORITY = 100

const dueNs = (args: Arguments<typeof PLAYER_ARGS>, frame: number): number =>
  frame * VIDEO_FRAME_NS + Math.round(args.playoutMs) * 1e6

/** How far the frames have come. */
interface Frames {
  /** The packets that have arrived of each incomplete frame. */
  readonly packets: Map<number, Set<number>>
  /** Complete frames that wait for an earlier one, with their times of arrival. */
  readonly held: Map<number, number>
  readonly delivered: Set<number>
  /** Whether each decoded frame is intact. */
  readonly buffer: Map<number, boolean>
}

function whySkipped(
  args: Arguments<typeof PLAYER_ARGS>,
  { packets, held, delivered }: Frames,
  frame: number,
): string {
  const deadline = `by its deadline, ${Math.round(args.playoutMs)} ms after capture`
  if (delivered.has(frame)) return `the decoder has not finished the frame ${deadline}`
  if (held.has(frame)) return 'the frame is held back behind an earlier one that is missing'

  const lack = `${packets.has(frame) ? 'only part' : 'none'} of the frame has arrived`
  return args.delivery === 'reliable'
    ? `${lack} ${deadline}`
    : `real-time delivery neither resends nor waits for a missing ${packets.has(frame) ? 'packet' : 'frame'}`
}

function* display(args: Arguments<typeof PLAYER_ARGS>, frames: Frames): Program {
  const { buffer } = frames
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
    if (!onTime) yield* Because(`skips frame ${frame}`, whySkipped(args, frames, frame))
    else if (quality === 'damaged')
      yield* Because(
        `garbles frame ${frame}`,
        `that frame is built on frame ${frame - 1}, which was missing or damaged`,
      )
    else
      yield* Because(
        `plays frame ${frame}`,
        waits
          ? 'it waits until each frame is decoded'
          : `the frame is decoded within ${Math.round(args.playoutMs)} ms of its capture`,
      )
  }
}

function* run(args: Arguments<typeof PLAYER_ARGS>, self: Pid): Program {
  yield* SetPriority(DRIVER_PRIORITY)
  const port = yield* openPort(VIDEO, self, 'frame')
  const frames: Frames = {
    packets: new Map(),
    held: new Map(),
    delivered: new Set([0]),
    buffer: new Map(),
  }
  const { buffer } = frames
  yield* IfLost(() => ['stops playing', 'its player and the frames in its buffer are gone'])
  const queue: number[] = []
  const queued = yield* CreateSemaphore('queued', 0)
  yield* Fork('display', () => display(args, frames))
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
  yield* reassemble(args, port, frames, function* (frame, latencyNs) {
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
  { packets, held, delivered }: Frames,
  deliver: (frame: number, latencyNs: number) => Step,
): Program {
  const reliable = args.delivery === 'reliable'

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
