/** Double buffering: the next block is requested when the current one starts to play. */
import type { Arguments, FramePort, PortPacket, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  defineProgram,
  Emit,
  GetTime,
  openPort,
  sleepUntil,
} from '../../../simulation/kernel/api.ts'
import { FILM } from './extension.ts'
import { FILM_ARGS, periodNs } from './film-server.ts'

const ATTEMPTS = 10
const RETRY_NS = 1e9

/** Repeats a request until `accept` is satisfied. Reports starvation if the block is not complete by `due`. */
function* request(
  args: Arguments<typeof VIEWER_ARGS>,
  port: FramePort,
  block: number,
  due: number,
  accept: (packet: PortPacket) => boolean,
): Step<PortPacket | null> {
  let starvesAt = due
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    if (attempt > 0)
      yield* Because(
        'repeats its request',
        `no complete answer has come within ${((periodNs(args) + RETRY_NS) / 1e9).toFixed(2)} s`,
      )
    yield* port.send(args.server, block === 0 ? 'OPEN' : 'READ', block, { value: due })
    const retryAt = args.timeout ? (yield* GetTime()) + periodNs(args) + RETRY_NS : Infinity
    for (;;) {
      const packet = yield* port.receive(Math.min(starvesAt, retryAt))
      if (packet?.sequence === block && accept(packet)) return packet
      if (packet) continue
      if (starvesAt > retryAt) break
      starvesAt = Infinity
      yield* Emit('filmStarved', { block })
    }
  }
  return null
}

function* watch(args: Arguments<typeof VIEWER_ARGS>, port: FramePort): Step<string> {
  const answer = yield* request(args, port, 0, Infinity, () => true)
  if (answer?.type !== 'ADMIT') return answer ? 'refused' : 'failed'
  for (let block = 1; block <= args.blocks; block++) {
    const due = (yield* GetTime()) + periodNs(args)
    const packets = new Set<number>()
    if (
      !(yield* request(
        args,
        port,
        block,
        due,
        ({ offset, value }) => packets.add(offset).size === value,
      ))
    )
      return 'failed'
    yield* Emit('filmBuffered', { block, sizeKB: args.blockKB })
    if (!args.pacing) continue
    yield* sleepUntil(due)
    yield* Emit('filmPlaying', { block })
  }
  yield* Delay(periodNs(args))
  return 'finished'
}

const VIEWER_ARGS = {
  ...FILM_ARGS,
  server: arg.process('the film server'),
  timeout: arg.flag('whether an unanswered request is repeated', 'on'),
  pacing: arg.flag('off fetches the whole film without playing it', 'on'),
}

export const filmViewer = defineProgram({
  name: 'film-viewer',
  args: VIEWER_ARGS,
  *create(args, self) {
    const port = yield* openPort(FILM, self, 'block')
    yield* Delay((1 + args.running('film-viewer').indexOf(self)) * 1e6)
    yield* Emit('filmOpened', { server: args.server, periodUs: Math.round(periodNs(args) / 1000) })
    const outcome = yield* watch(args, port)
    yield* Emit('filmClosed', { outcome })
    if (outcome === 'failed')
      yield* Because('gives up the film', 'none of its repeated requests has been answered in full')
  },
})
