/** A replica. Its courier process makes all remote calls, so the replica never blocks on another machine. */
import type { Pid, Program, Step, Words } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  message,
  Note,
  Receive,
  Reply,
  Result,
  Send,
  Show,
  State,
} from '../../../../simulation/kernel/api.ts'
import { COPY_STATES, type CopyState, Field } from '../../../../simulation/trace/fields.ts'
import { Request } from '../protocol.ts'
import { COPY, type Copy, inMessage, reply } from './copy.ts'
import { CopyStore } from './copy-store.ts'

export interface ReplicaOptions {
  readonly courier: Pid
  /** When to catch up after a start: always if it can be read alone, otherwise only after losing data. */
  readonly catchUp: 'never' | 'where-it-forgot' | 'always'
  /** Whether it propagates new versions lazily. */
  readonly passesOn: boolean
  /** What it takes in: newer versions alone, or, as the mutant, whatever comes. */
  readonly accepts: 'newer' | 'any'
}

/** What a courier is sent for. */
export const ERRAND = { catchUp: 'catch up', passOn: 'pass on' } as const

export function* replica(options: ReplicaOptions): Program {
  const store = yield* CopyStore.open()
  if (!store) return yield* Note('There is no disk for the copy.')
  yield* new Replica(options, store).run()
}

class Replica {
  private readonly options: ReplicaOptions
  private readonly store: CopyStore
  private isCurrent: boolean
  private isCourierOut = false
  /** The last version handed to the courier. */
  private carried = 0
  /** With available copies: the newest version that its disk refused, which may have committed elsewhere. */
  private missed = 0

  constructor(options: ReplicaOptions, store: CopyStore) {
    this.options = options
    this.store = store
    const { catchUp } = options
    this.isCurrent = catchUp === 'never' || (catchUp === 'where-it-forgot' && store.isWhole)
  }

  *run(): Program {
    yield* this.showState(this.isCurrent ? 'serving' : 'catching-up')
    yield* Because(...this.recovery)
    for (;;) {
      yield* this.sendCourier()
      const { from, message: request } = yield* Receive()
      const { code } = request
      if (code === Request.readCopy || code === Request.whichVersion) yield* this.answer(from)
      else if (code === Request.storeCopy || code === Request.passOnCopy)
        yield* this.take(from, inMessage(request))
      else if (code === Request.fetchCopy) yield* reply(from, Result.ok, this.store.copy)
      else if (code === Request.errandDone) {
        this.isCourierOut = false
        yield* reply(from, Result.ok)
        if (request.text === ERRAND.catchUp) yield* this.caughtUp()
      } else yield* reply(from, Result.refused)
    }
  }

  private get recovery(): Words {
    const serves = `serves v${this.store.copy.version} at once`
    if (this.options.catchUp === 'never')
      return [serves, 'this variant does not catch up after a start']
    if (this.isCurrent)
      return [serves, 'a reader takes the newest version of a whole quorum anyway']
    return [
      'catches up first',
      this.store.isWhole
        ? 'it may have missed writes while it was down'
        : 'its disk may have lost a version that it had acknowledged',
    ]
  }

  /** The courier has one task at a time. */
  private *sendCourier(): Step {
    const { courier, passesOn } = this.options
    const { version } = this.store.copy
    const isNewer = passesOn && version > this.carried
    if (this.isCourierOut || (this.isCurrent && !isNewer)) return
    this.isCourierOut = true
    if (this.isCurrent) this.carried = version
    const errand = this.isCurrent ? ERRAND.passOn : ERRAND.catchUp
    yield* Send(courier, message(Request.errand, version, errand))
  }

  private get serves(): boolean {
    return this.isCurrent && this.store.copy.version >= this.missed
  }

  private *answer(from: Pid): Step {
    if (!this.serves) {
      yield* Emit('copyHeldBack', { client: from }, COPY)
      return yield* reply(from, Request.notCurrent)
    }
    yield* Emit('copyServed', { client: from, version: this.store.copy.version }, COPY)
    yield* reply(from, Result.ok, this.store.copy)
  }

  /** An old or duplicate version is acknowledged without a disk write. */
  private *take(from: Pid, copy: Copy): Step {
    const isNewer = copy.version > this.store.copy.version || this.options.accepts === 'any'
    const served = this.serves
    const isThere = isNewer ? yield* this.store.put(copy) : true
    if (!isThere && this.options.catchUp === 'always' && !this.options.passesOn)
      this.missed = Math.max(this.missed, copy.version)
    if (this.serves !== served) yield* this.showState(served ? 'catching-up' : 'serving')
    yield* Reply(message(isThere ? Result.ok : Result.refused, this.store.copy.version), from)
  }

  private *caughtUp(): Step {
    if (this.isCurrent) return
    this.isCurrent = true
    yield* Emit('copyCaughtUp', { version: this.store.copy.version }, COPY)
    if (this.serves) yield* this.showState('serving')
  }

  private *showState(state: CopyState): Step {
    yield* State(COPY, Field.copyState, COPY_STATES.indexOf(state), COPY_STATES.indexOf('away'))
    yield* Show('copy', state === 'serving' ? 'serves' : 'catches up')
  }
}
