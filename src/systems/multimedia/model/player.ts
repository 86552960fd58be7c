/** Reassembly, decoding and playout, as three threads. Only the decoder competes with batch work. */
import type { Arguments, Pid, PortPacket, Program, ProgramDefinition } from '../../../kernel/api.ts'
import {
  Compute,
  CreateSemaphore,
  Delay,
  Emit,
  Fork,
  GetTime,
  openPort,
  P,
  SetPriority,
  sleepUntil,
  V,
} from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { VIDEO_FRAME_NS } from '../records.ts'
import { isKeyFrame, VIDEO_ARGS } from './camera.ts'
import { VIDEO } from './extension.ts'

const DECODE_NS = 10e6
const SLACK_NS = 2e6
const DRIVER_PRIORITY = 100

/** `buffer` says of each decoded frame whether it is intact. */
function* display(args: Arguments, buffer: ReadonlyMap<number, boolean>): Program {
  yield* SetPriority(DRIVER_PRIORITY + 1)
  const delayNs = Math.round(args.number('playoutMs')) * 1e6
  const waits = args.word('lateFrames') === 'awaited'
  yield* Emit(Kind.playoutStarted, null, args.number('frames'), (VIDEO_FRAME_NS + delayNs) / 1e6)
  for (let frame = 1; frame <= args.number('frames'); frame++) {
    const due = frame * VIDEO_FRAME_NS + delayNs
    yield* sleepUntil(due)
    while (waits && !buffer.has(frame)) yield* Delay(VIDEO_FRAME_NS)
    const onTime = buffer.has(frame) && (waits || (yield* GetTime()) <= due + SLACK_NS)
    const quality = buffer.get(frame) ? 'played' : 'damaged'
    yield* Emit(Kind.videoDue, null, frame, onTime ? quality : 'missed')
  }
}

function* run(args: Arguments, self: Pid): Program {
  yield* SetPriority(DRIVER_PRIORITY)
  const port = yield* openPort(VIDEO, self, 'frame')
  const buffer = new Map<number, boolean>()
  const queue: number[] = []
  const queued = yield* CreateSemaphore('queued', 0)
  yield* Fork('display', () => display(args, buffer))
  yield* Fork('decoder', function* () {
    yield* SetPriority(args.word('realTimeClass') === 'on' ? args.number('priority') : 0)
    for (;;) {
      yield* P(queued)
      const frame = queue.shift() as number
      const key = isKeyFrame(args, frame)
      yield* Emit(Kind.videoDecoding, null, frame)
      yield* Compute(DECODE_NS)
      buffer.set(frame, key || buffer.get(frame - 1) === true)
      yield* Emit(Kind.videoDecoded, null, frame, Number(key))
    }
  })
  const reliable = args.word('delivery') === 'reliable'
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
      yield* Emit(
        Kind.videoDelivered,
        null,
        next,
        Math.round(((yield* GetTime()) - next * VIDEO_FRAME_NS) / 1000),
      )
      yield* V(queued)
    }
  }
}

export const mediaPlayer: ProgramDefinition = {
  name: 'media-player',
  create: run,
  args: {
    ...VIDEO_ARGS,
    playoutMs: { type: 'number', default: 100, says: 'delay from capture to display' },
    realTimeClass: {
      type: 'word',
      default: 'on',
      words: ['on', 'off'],
      says: 'whether the decoder preempts batch work',
    },
    priority: { type: 'number', default: 1, says: 'priority of the real-time class' },
    lateFrames: {
      type: 'word',
      default: 'skipped',
      words: ['skipped', 'awaited'],
      says: 'what the display does when a frame is not ready',
    },
  },
}

export const batchLoad: ProgramDefinition = {
  name: 'batch-load',
  args: { frames: { type: 'number', says: 'computes for the duration of this many video frames' } },
  *create(args) {
    yield* Compute(args.number('frames') * VIDEO_FRAME_NS)
  },
}
