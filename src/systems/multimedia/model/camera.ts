/** A periodic source of video frames, each with its 40 ms of 64 kb/s speech. */
import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import { arg, defineProgram, Emit, GetTime, openPort } from '../../../simulation/kernel/api.ts'
import { VIDEO_FRAME_NS } from '../records.ts'
import { VIDEO } from './extension.ts'

const PACKET_BYTES = 1480
const SPEECH_BYTES = 320
const KEY_FRAME_FACTOR = 3
const RETRANSMIT_NS = 200e6
const ATTEMPTS = 8

export const VIDEO_ARGS = {
  frames: arg.number('video frames in the stream', 30),
  delivery: arg.oneOf(
    ['real-time', 'reliable'],
    'whether packets are retransmitted and frames delivered in order',
    'real-time',
  ),
  compressionRatio: arg.number(
    'raw size over the size of a difference frame; with 1, all frames are key frames',
    1,
  ),
  keyframeEvery: arg.number('frames from one key frame to the next', 10),
}

export function isKeyFrame(args: Arguments<typeof VIDEO_ARGS>, frame: number): boolean {
  return args.compressionRatio <= 1 || (frame - 1) % args.keyframeEvery === 0
}

type Unacknowledged = Readonly<Record<'frame' | 'offset' | 'total' | 'attempt' | 'due', number>>

function* run(args: Arguments<typeof CAMERA_ARGS>, self: Pid): Program {
  const port = yield* openPort(VIDEO, self, 'frame')
  /** Earliest timeout first. */
  const pending = new Map<string, Unacknowledged>()
  function* transmit(frame: number, offset: number, total: number, attempt: number): Step {
    const bytes = Math.min(PACKET_BYTES, total - offset * PACKET_BYTES)
    yield* port.send(args.player, 'DATA', frame, {
      offset,
      bytes,
      value: Math.ceil(total / PACKET_BYTES),
      synchronous: true,
      queueMax: 256,
    })
    pending.delete(`${frame} ${offset}`)
    if (args.delivery === 'reliable' && attempt < ATTEMPTS)
      pending.set(`${frame} ${offset}`, {
        frame,
        offset,
        total,
        attempt,
        due: (yield* GetTime()) + RETRANSMIT_NS,
      })
  }
  for (let frame = 1; frame <= args.frames || pending.size > 0;) {
    const captureAt = frame <= args.frames ? frame * VIDEO_FRAME_NS : Infinity
    const [oldest] = pending.values()
    const ack = yield* port.receive(Math.min(captureAt, oldest?.due ?? Infinity))
    if (ack) pending.delete(`${ack.sequence} ${ack.offset}`)
    else if (oldest && oldest.due <= captureAt) {
      yield* Emit('videoResent', { frame: oldest.frame, packet: oldest.offset })
      yield* transmit(oldest.frame, oldest.offset, oldest.total, oldest.attempt + 1)
    } else {
      const key = isKeyFrame(args, frame)
      const share = Math.min(1, (key ? KEY_FRAME_FACTOR : 1) / args.compressionRatio)
      const total = SPEECH_BYTES + Math.ceil(args.frameKB * 1024 * share)
      yield* Emit('videoCaptured', { frame, isKeyFrame: key })
      for (let offset = 0; offset * PACKET_BYTES < total; offset++)
        yield* transmit(frame, offset, total, 1)
      frame++
    }
  }
}

const CAMERA_ARGS = {
  ...VIDEO_ARGS,
  player: arg.process('the receiver'),
  frameKB: arg.number('size of a raw frame', 4),
}

export const mediaCamera = defineProgram({ name: 'media-camera', create: run, args: CAMERA_ARGS })
