/** The flush daemon. A server blocked in Receive cannot watch the clock, so this process prompts it. */
import type { Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Delay,
  message,
  NO_PROCESS,
  Note,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import type { CachedBlocks } from './cached-blocks.ts'

/** The server's side. */
export class Updates {
  private readonly blocks: CachedBlocks
  private updater: Pid = NO_PROCESS
  private asleep = true

  constructor(blocks: CachedBlocks) {
    this.blocks = blocks
  }

  /** Flushes, and replies with the time to the next flush in µs, or 0 if no block is dirty. */
  *answer(updater: Pid): Step<void> {
    const next = yield* this.blocks.writeDue()
    this.updater = updater
    this.asleep = next === null
    yield* Reply(message(Result.ok, next === null ? 0 : Math.ceil(next / 1000)), updater)
  }

  /** Wakes the daemon when a block becomes dirty. */
  *written(): Step<void> {
    const next = yield* this.blocks.writeDue()
    if (next === null || !this.asleep || this.updater === NO_PROCESS) return
    this.asleep = false
    yield* Send(this.updater, message(Request.writeDue))
  }
}

export function* update(server: Pid): Program {
  for (;;) {
    const { message: answer, result } = yield* Send(server, message(Request.writeDue))
    if (!answer) return yield* Note(`The flush request failed: ${result}`)
    if (answer.value > 0) yield* Delay(answer.value * 1000)
    else yield* Reply(message(Result.ok), (yield* Receive()).from)
  }
}
