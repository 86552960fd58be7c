/** Keeps an object's passive representation on disk, and decides which node may activate it. */

import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  DiskRead,
  DiskWrite,
  Emit,
  message,
  ReceiveWithSegment,
  Reply,
  ReplyWithSegment,
  Result,
} from '../../../simulation/kernel/api.ts'
import type { CHECKSITE_ARGS } from './arguments.ts'
import { Code, MAIL_MAX } from './protocol.ts'

interface Passive {
  readonly version: number
  /** Rises with each activation or move; checkpoints of earlier epochs are refused. */
  readonly epoch: number
  /** A node's number from 1, or 0. */
  readonly holder: number
  readonly mail: readonly number[]
}

const HEADER_BYTES = 16

function encode({ version, epoch, holder, mail }: Passive): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + mail.length)
  const view = new DataView(bytes.buffer)
  for (const [i, word] of [version, epoch, holder, mail.length].entries())
    view.setUint32(4 * i, word)
  bytes.set(mail, HEADER_BYTES)
  return bytes
}

function* recover(): Step<Passive> {
  let newest: Passive = { version: 0, epoch: 0, holder: 0, mail: [] }
  for (const block of [0, 1]) {
    const { bytes } = yield* DiskRead(block)
    if (!bytes) continue
    const word = (i: number): number =>
      new DataView(bytes.buffer, bytes.byteOffset).getUint32(4 * i)
    if (word(0) > newest.version)
      newest = {
        version: word(0),
        epoch: word(1),
        holder: word(2),
        mail: [...bytes.subarray(HEADER_BYTES, HEADER_BYTES + word(3))],
      }
  }
  return newest
}

export function* checksite(args: Arguments<typeof CHECKSITE_ARGS>): Program {
  const nodes = args.nodes
  const buffer = yield* Allocate(MAIL_MAX)
  let state = yield* recover()

  /** Alternates between two blocks, so that a torn write leaves the previous checkpoint. */
  function* store(holder: number, epoch: number, mail: readonly number[]): Step<boolean> {
    const next = { version: state.version + 1, holder, epoch, mail }
    yield* Emit('ejectStoring', { epoch, contents: mail.join() })
    const block = args.omit === 'second-block' ? 0 : next.version % 2
    if ((yield* DiskWrite(block, encode(next))).status !== 'good') return false
    yield* Emit('ejectStored', { epoch, contents: mail.join() })
    if (epoch !== state.epoch)
      yield* Emit('ejectAssigned', { holder: nodes[holder - 1] as Pid, epoch })
    state = next
    return true
  }

  for (;;) {
    const {
      from,
      count,
      message: { code, value: epoch, text, grant },
    } = yield* ReceiveWithSegment(buffer.start, buffer.length)
    const node = nodes.indexOf(from) + 1
    const isCurrent = epoch === state.epoch
    const isHolder = node === state.holder
    if (code === Code.checkpointObject && isCurrent && isHolder) {
      const holder = Number(text)
      // A mailbox only grows, so a shorter checkpoint is a delayed duplicate.
      const saved =
        count >= state.mail.length &&
        (yield* store(holder, holder === node ? epoch : epoch + 1, [
          ...buffer.bytes.subarray(0, count),
        ]))
      yield* Reply(message(saved ? Result.ok : Result.failed), from)
    } else if (
      code === Code.claimObject &&
      grant &&
      (isCurrent || isHolder || (epoch > 0 && args.omit === 'epoch-test'))
    ) {
      buffer.bytes.set(state.mail)
      if (yield* store(node, state.epoch + 1, state.mail))
        yield* ReplyWithSegment(
          message(Result.ok, state.epoch, String(state.mail.length)),
          from,
          grant.start,
          buffer.start,
          state.mail.length,
        )
      else yield* Reply(message(Result.failed), from)
    } else yield* Reply(message(Code.objectElsewhere, state.epoch, String(state.holder)), from)
  }
}
