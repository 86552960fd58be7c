/** System calls with which a program says why it acts. They take no time, write no record and change no run. */

import { joinWithAnd } from '../../../base/words.ts'
import { withStandardNames } from '../../engine/host-symbols.ts'
import { type Outcome, SystemCall } from '../../engine/program.ts'
import { EntityType } from '../../trace/entities.ts'
import { DestroyReason } from '../../trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Kernel } from '../kernel.ts'
import type { Pid } from './pid.ts'
import type { Process } from './process.ts'
import type { Answer } from './system-calls.ts'

/** A point of the run on which a later decision can rest. */
export type Ground = RecordIndex
/** A function is called only in a recorded run. */
export type Reason = string | (() => string)
export type Words = readonly [act: string, reason: Reason, rule?: string | undefined]

/** The characters are from Unicode's private area, so ordinary text has none. */
const MACHINES = /\uE000([\d,-]*)\uE001/g

/** In an act or a reason, this stands for the names of these processes' machines. */
export const machineOf = (...pids: readonly Pid[]): string => `\uE000${pids.join()}\uE001`

/** Why a Send has no reply, as far as its sender knows. */
export const whyNoReply = ({ result }: Pick<Answer, 'result'>, to: Pid): string =>
  result === 'noAnswer'
    ? `${machineOf(to)} does not answer`
    : `the process that it called on ${machineOf(to)} is gone`

export class BecauseCall extends SystemCall<
  Ground,
  {
    words?: Words
    grounds: (Ground | undefined)[]
    waitsFor?: readonly Pid[]
    isRefusal?: boolean
    isConclusion?: boolean
    isOnTimer?: boolean
  }
> {
  /** Names what the decision needs besides the program's latest step, such as the other votes. */
  restsOn(...grounds: readonly (Ground | undefined)[]): this {
    this.args.grounds.push(...grounds)
    return this
  }

  /** Names the processes from which the program has heard nothing in time. */
  waitsFor(...pids: readonly Pid[]): BecauseCall {
    return new BecauseCall({ ...this.args, waitsFor: pids })
  }

  /** Says that the decision ends a piece of work, and is no reason for what the program does next. */
  concludes(): BecauseCall {
    return new BecauseCall({ ...this.args, isConclusion: true })
  }

  /** Says that one of the program's own deadlines sets the decision off, and not its latest step. */
  onTimer(): BecauseCall {
    return new BecauseCall({ ...this.args, isOnTimer: true })
  }
}

/**
 * States why the program takes this branch, at its latest record. Decisions under one rule are folded. The rule is the
 * act without its numbers and machines by default.
 */
export const Because = (...words: Words): BecauseCall => new BecauseCall({ words, grounds: [] })

/** The program's latest record, for a later `restsOn`. */
export const Here = (): BecauseCall => new BecauseCall({ grounds: [] })

export class IfLostCall extends SystemCall<
  void,
  { loss: (isCrash: boolean) => Words | false | undefined }
> {}

/** States what is lost if a crash or a kill ends the process. `loss` reads the program's state at that instant. */
export const IfLost = (loss: IfLostCall['args']['loss']): IfLostCall => new IfLostCall({ loss })

function state(
  { sim: { work, entities, hosts }, observer, host }: Kernel,
  process: Process,
  at: RecordIndex,
  [act, reason, rule]: Words,
  { grounds, waitsFor, isRefusal, isConclusion, isOnTimer }: BecauseCall['args'] = { grounds: [] },
): void {
  if (!work || at === NONE) return
  const hostOf = (entity: EntityId = NONE): EntityId =>
    entity === NONE || entities.typeOf(entity) === EntityType.host
      ? entity
      : hostOf(entities.parentOf(entity))
  const nameOf = (entity: EntityId | undefined): string =>
    hostOf(entity) === NONE ? 'another machine' : entities.nameOf(hostOf(entity))
  const named = (text: string): string =>
    hosts.spell(text).replace(MACHINES, (_, pids: string) => {
      const names = new Set(pids.split(',').map((pid) => nameOf(observer.get(Number(pid) as Pid))))
      const standard = [...names].map(hosts.standardNameOf)
      standard.sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
      return hosts.spell(joinWithAnd(standard.map(hosts.symbolOf)))
    })
  work.decisions.push({
    at,
    host,
    process: process.entity,
    act: named(act),
    reason: named(typeof reason === 'string' ? reason : reason()),
    rule: hosts.spell(rule ?? withStandardNames(act).replace(MACHINES, '').replace(/\d+/g, '')),
    restsOn: grounds.filter((each): each is Ground => each !== undefined && each < at),
    ...(waitsFor && { waitsFor: waitsFor.map((pid) => hostOf(observer.get(pid))) }),
    ...(isRefusal && { isRefusal }),
    ...(isConclusion && { isConclusion }),
    ...(isOnTimer && { isOnTimer }),
  })
}

export function because(kernel: Kernel, process: Process, call: BecauseCall['args']): Outcome {
  const { cause } = kernel.sim
  if (call.words) state(kernel, process, cause, call.words, call)
  return { result: cause }
}

export function ifLost(kernel: Kernel, process: Process, { loss }: IfLostCall['args']): Outcome {
  if (kernel.sim.work)
    process.onExit.push((reason, at) => {
      const words = reason !== DestroyReason.exit && loss(reason === DestroyReason.crash)
      if (words) state(kernel, process, at, words)
    })
  return { result: undefined }
}
