/** Booking clerks. A page counts the seats sold on one flight. */

import type { Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  Emit,
  GetTime,
  IfLost,
  machineOf,
  Random,
} from '../../../simulation/kernel/api.ts'
import { attempt, FileError } from '../../files/model/file-client.ts'
import { type ATTEMPT_ENDS, FAN_OUT } from '../records.ts'
import { call, Request } from './protocol.ts'

export const WORKLOADS = [
  'alternating',
  'random',
  'same-page',
  'write-skew',
  'remove',
  'every-pair',
] as const

export interface ClerkOptions {
  readonly server: Pid
  readonly place: number
  readonly clerks: number
  readonly pages: number
  readonly touched: number
  readonly rounds: number
  readonly workload: 'random' | 'remove' | 'alternating' | 'same-page' | 'write-skew' | 'every-pair'
  /** Extra time that the last clerk keeps each transaction open. */
  readonly slowNs: number
  readonly retries: boolean
  readonly byHand: boolean
}

interface Plan {
  readonly reads: readonly number[]
  readonly increments: readonly number[]
  readonly removes?: boolean
}

/** Pairs in the order 0–1, 0–2, 1–2, 0–3, …, starting again after the last. */
function nthPair(n: number, pages: number): number[] {
  let low = n % ((pages * (pages - 1)) / 2)
  let high = 1
  while (low >= high) low -= high++
  return [low, high]
}

function* planOf(
  { workload, place, clerks, pages, touched }: ClerkOptions,
  round: number,
): Step<Plan> {
  if (workload === 'write-skew') return { reads: [0, 1], increments: [place % 2] }
  if (workload === 'remove' && place === 0) return { reads: [], increments: [], removes: true }
  if (workload === 'every-pair') {
    const pair = nthPair(place * (round - 1), pages)
    return { reads: pair, increments: pair }
  }
  const isApart = workload === 'alternating' && round % 2 === 1
  const first = isApart ? Math.floor((place * pages) / clerks) : 0
  const chosen = new Set<number>()
  while (chosen.size < touched)
    chosen.add(workload === 'random' ? yield* Random(pages) : (first + chosen.size) % pages)
  return { reads: [...chosen], increments: [...chosen] }
}

export function* readPage(server: Pid, version: number, page: number): Step<number> {
  const { value } = yield* call(server, Request.readLeaf, version, String(page))
  yield* Emit('bookingRead', { page, value })
  return value
}

export function* writePage(server: Pid, version: number, page: number, value: number): Step {
  yield* call(server, Request.writeLeaf, version, `${page} ${value}`)
  yield* Emit('bookingWrote', { page, value })
}

/** Returns the uncommitted version. */
function* execute(server: Pid, { reads, increments, removes }: Plan): Step<number> {
  const { value: version } = yield* call(server, Request.beginVersion)
  for (const page of reads) {
    const value = yield* readPage(server, version, page)
    if (increments.includes(page)) yield* writePage(server, version, page, value + 1)
  }
  if (removes) {
    yield* call(server, Request.removeLeaves, version, '0')
    for (let page = 0; page < FAN_OUT; page++) yield* Emit('bookingWrote', { page, value: 0 })
  }
  return version
}

const STAGGER_NS = 40e6

function* transact(
  { server, place, clerks, slowNs }: ClerkOptions,
  plan: Plan,
): Step<(typeof ATTEMPT_ENDS)[number]> {
  const version = yield* attempt(execute(server, plan))
  if (version instanceof FileError) {
    yield* giveUp(server, version)
    return 'failed'
  }
  // The clerks start one after another but commit almost together.
  yield* Delay((clerks - place) * STAGGER_NS + place * 5e6 + (place === clerks - 1 ? slowNs : 0))
  return yield* commit(server, version)
}

export function* commit(server: Pid, version: number): Step<'committed' | 'conflict' | 'unknown'> {
  const result = yield* attempt(call(server, Request.commitTree, version))
  if (!(result instanceof FileError)) return 'committed'
  if (result.code === 'conflict') return 'conflict'
  yield* giveUp(server, result)
  return 'unknown'
}

export function* giveUp(server: Pid, { code }: FileError): Step {
  const name = machineOf(server)
  yield* Because(
    'gives up the transaction',
    code === 'missing'
      ? `${name} no longer has its private version`
      : `its call to ${name} has failed`,
  )
}

function* awaitRound({ clerks, touched, place }: ClerkOptions, round: number): Step {
  const start = 100e6 + (round - 1) * clerks * clerks * touched * 250e6 + place * STAGGER_NS
  yield* Delay(Math.max(1, start - (yield* GetTime())))
}

export function* clerk(options: ClerkOptions): Program {
  if (options.byHand) return
  yield* IfLost(() => ['leaves no lock behind', 'an optimistic transaction takes no locks'])
  for (let round = 1; round <= options.rounds; round++) {
    yield* awaitRound(options, round)
    const plan = yield* planOf(options, round)
    for (let n = 1; ; n++) {
      yield* Emit('bookingBegun', { round, attempt: n })
      const outcome = yield* transact(options, plan)
      yield* Emit('bookingEnded', { outcome, attempt: n })
      if (outcome !== 'conflict' || !options.retries) break
    }
  }
}

/** Reads the final state of every page. */
export function* auditor(options: ClerkOptions): Program {
  if (options.byHand) return
  yield* awaitRound(options, options.rounds + 2)
  yield* Delay(1 + 2 * options.rounds * options.slowNs)
  yield* Emit('bookingBegun', { round: 0, attempt: 1 })
  const result = yield* attempt(
    execute(options.server, {
      reads: Array.from({ length: options.pages }, (_, page) => page),
      increments: [],
    }),
  )
  yield* Emit('bookingEnded', {
    outcome: result instanceof FileError ? 'failed' : 'audited',
    attempt: 1,
  })
}
