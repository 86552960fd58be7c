/** The server's callback table. A break that cannot be delivered is retried until the callback expires. */

import type { FanOut, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  Emit,
  Fork,
  GetTime,
  inParallel,
  machineOf,
  message,
  Send,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'
import type { Vnode } from './volume.ts'

const RETRY_NS = 10e9

interface Callback {
  readonly client: Pid
  readonly version: number
  readonly expires: number
  isDelayed: boolean
}

export class Callbacks {
  private readonly byFile = new Map<number, Map<Pid, Callback>>()
  private readonly lifetimeNs: number
  private readonly retries: boolean
  private readonly fanOut: FanOut

  constructor(lifetimeNs: number, retries: boolean, fanOut: FanOut) {
    this.fanOut = fanOut
    this.lifetimeNs = lifetimeNs
    this.retries = retries
  }

  *grant(client: Pid, { fid, version, path }: Vnode): Step {
    const holders = this.byFile.get(fid) ?? new Map()
    this.byFile.set(
      fid,
      holders.set(client, {
        client,
        version,
        expires: (yield* GetTime()) + this.lifetimeNs,
        isDelayed: false,
      }),
    )
    yield* Emit('callbackGranted', { client, path: path || '/' })
  }

  /** An entry stays until its break is acknowledged, so that a concurrent store waits for it too. */
  *breakOthers(writer: Pid | null, vnode: Vnode): Step {
    const others = [...(this.byFile.get(vnode.fid)?.values() ?? [])].filter(
      ({ client, version }) => client !== writer && version < vnode.version,
    )
    if (this.fanOut === 'parallel') yield* inParallel(others, (each) => this.breakOne(each, vnode))
    else for (const each of others) yield* this.breakOne(each, vnode)
  }

  private *breakOne(callback: Callback, vnode: Vnode): Step {
    if ((yield* this.deliver(callback, vnode)) || callback.isDelayed) return
    callback.isDelayed = true
    yield* Emit('callbackDelayed', { client: callback.client, path: vnode.path || '/' })
    yield* Because(`cannot warn ${machineOf(callback.client)}`, 'its callback break gets no answer')
    if (this.retries) yield* Fork('retry', () => this.retry(callback, vnode))
  }

  private *retry(callback: Callback, vnode: Vnode): Program {
    do yield* Delay(RETRY_NS)
    while (!(yield* this.deliver(callback, vnode)))
  }

  /** True once nothing is left to do. */
  private *deliver(callback: Callback, { fid, version, path }: Vnode): Step<boolean> {
    const { client } = callback
    const isReplaced = (): boolean => this.byFile.get(fid)?.get(client) !== callback
    if (isReplaced()) return true
    const isExpired = (yield* GetTime()) >= callback.expires
    if (!isExpired) {
      const { result } = yield* Send(client, message(Request.callbackBreak, fid, String(version)))
      if (isReplaced()) return true
      if (result !== 'replied' && result !== 'noSuchProcess') return false
    }
    this.byFile.get(fid)?.delete(client)
    yield* Emit(isExpired ? 'callbackExpired' : 'callbackBroken', { client, path: path || '/' })
    if (!isExpired)
      yield* Because(
        `breaks ${machineOf(client)}’s callback`,
        `it promised to report any change of ${path || '/'}`,
      )
    return true
  }
}
