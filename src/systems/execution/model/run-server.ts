/** Amoeba's run server: polls every host and places jobs from its load table. */

import type { Ground, Message, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  defineProgram,
  Emit,
  GetTime,
  machineOf,
  message,
  NO_PROCESS,
  NS_PER_MS,
  Random,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'
import {
  encodeReport,
  hostFor,
  type LoadReport,
  type Needs,
  needsOf,
  parseReport,
} from './run-server/load-report.ts'
import {
  countedKB,
  equivalentHosts,
  type Host,
  RUN_SERVER_DEFAULTS,
  suitability,
} from './run-server/suitability.ts'

const NO_ANSWER = -1

/** Sleeps after `restsNs` without a request, so that a run can end; 0 never sleeps. */
export function* runPoller(
  managers: readonly Pid[],
  server: Pid,
  everyNs: number,
  rounds: number,
  restsNs = 0,
): Program {
  for (let round = 0; round < rounds; round++) {
    const isWoken = round > 0 && restsNs > 0 && (yield* rests(server, restsNs))
    if (round > 0 && !isWoken) yield* Delay(everyNs)
    for (const [place, manager] of managers.entries()) {
      const answer = yield* Send(manager, message(Request.status))
      const load = answer.message?.value ?? NO_ANSWER
      const memory = answer.message?.text ?? ''
      yield* Send(server, message(Request.register, place, encodeReport(load, memory)))
    }
  }
}

/** Returns true if it slept until the server woke it. */
function* rests(server: Pid, restsNs: number): Step<boolean> {
  const { message: answer } = yield* Send(
    server,
    message(Request.anyAsked, Math.round(restsNs / NS_PER_MS)),
  )
  if (answer?.code !== Result.retry) return false
  const { from } = yield* Receive()
  return yield* Reply(message(Result.ok), from)
}

/** Chooses at random among the machines within `equivPercent` of the best in its table, by the published formula. */
export function* runServer(
  managers: readonly Pid[],
  equivPercent: number,
  countsPlacements = true,
): Program {
  const table = new Table(managers)
  const quiet = new PollerSleep()
  const silent = new Map<Pid, Ground>()
  let before: Choice = { asGood: 0, suitability: 0 }
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.code === Request.anyAsked) yield* quiet.answer(from, request.value)
    else if (request.code === Request.status)
      // A report between polls names the manager instead of its place in the table.
      yield* table.enter(from, { ...request, value: managers.indexOf(request.value as Pid) })
    else if (request.code === Request.register) {
      const manager = managers[request.value] as Pid
      if (parseReport(request.text).load !== NO_ANSWER) silent.delete(manager)
      else if (!silent.has(manager))
        silent.set(
          manager,
          yield* Because(
            `stops using ${machineOf(manager)}`,
            'that host has not answered its poll',
          ),
        )
      yield* table.enter(from, request)
    } else {
      const needs = needsOf(request.text)
      const chosen = yield* table.choose(needs, equivPercent)
      const neededKB = needs?.neededKB ?? 0
      if (chosen) before = yield* emitChoice(before, chosen, neededKB)
      if (chosen)
        yield* Because(
          `recommends ${machineOf(chosen.manager)}`,
          `that host was among the most suitable in its last poll, ${countsPlacements ? 'counting' : 'ignoring'} the programs placed since`,
        ).restsOn(...silent.values())
      if (chosen && countsPlacements) yield* table.countPlacement(chosen.manager, neededKB)
      yield* Reply(message(Result.ok, chosen?.manager ?? NO_PROCESS), from)
      yield* quiet.asked()
    }
  }
}

/** The last poll of each host, plus the placements since. */
class Table {
  private readonly managers: readonly Pid[]
  private readonly news = new Map<number, LoadReport>()

  constructor(managers: readonly Pid[]) {
    this.managers = managers
  }

  *enter(poller: Pid, { value: place, text }: Message): Step<void> {
    const news = parseReport(text)
    this.news.set(place, news)
    yield* emitReport(this.managers[place] ?? NO_PROCESS, news)
    yield* Reply(message(Result.ok), poller)
  }

  /** As in Amoeba's findbest.c: one more runnable process, and twice its memory in case it grows. */
  *countPlacement(manager: Pid, neededKB: number): Step<void> {
    const index = this.managers.indexOf(manager)
    const { load, memory } = this.news.get(index) as LoadReport
    this.news.set(index, {
      load: load + 1,
      memory: memory && { ...memory, freeKB: Math.max(0, memory.freeKB - 2 * neededKB) },
    })
    yield* Emit('placementCounted', { manager, load: load + 1 })
  }

  /** Undefined where no machine has answered. */
  *choose(needs: Needs | null, equivPercent: number): Step<Chosen | undefined> {
    const up = [...this.news].filter(([, { load }]) => load !== NO_ANSWER)
    const hosts = up.map(([, news]) => hostFor(news, needs?.program ?? 0))
    const weights = hosts.map((host) => suitability(host, needs?.neededKB ?? 0))
    const good = equivalentHosts(weights, equivPercent)
    if (good.length === 0) return undefined
    const at = good[yield* Random(good.length)] as number
    return {
      manager: this.managers[up[at]?.[0] ?? -1] as Pid,
      host: hosts[at] as Host,
      asGood: good.length,
      suitability: Math.round(weights[at] as number),
    }
  }
}

/** Suspends and wakes the poller. */
class PollerSleep {
  /** Time of the last request. */
  private askedNs: number | null = null
  private resting: Pid = NO_PROCESS;

  *answer(poller: Pid, restsMs: number): Step<void> {
    const now = yield* GetTime()
    this.askedNs ??= now
    const isQuiet = now - this.askedNs >= restsMs * NS_PER_MS
    if (isQuiet) this.resting = poller
    yield* Reply(message(isQuiet ? Result.retry : Result.ok), poller)
  }

  *asked(): Step<void> {
    if (this.askedNs !== null) this.askedNs = yield* GetTime()
    if (this.resting !== NO_PROCESS) yield* Send(this.resting, message(Request.anyAsked))
    this.resting = NO_PROCESS
  }
}

interface Choice {
  readonly asGood: number
  readonly suitability: number
}

interface Chosen extends Choice {
  readonly manager: Pid
  readonly host: Host
}

function* emitChoice(before: Choice, chosen: Chosen, neededKB: number): Step<Choice> {
  const { manager, host, asGood, suitability } = chosen
  if (before.asGood !== asGood)
    yield* Emit('change:hostsAsGood', { before: before.asGood, after: asGood })
  if (before.suitability !== suitability)
    yield* Emit('change:suitability', { before: before.suitability, after: suitability })
  yield* Emit('hostNamed', { manager, countedKB: countedKB(host, neededKB) })
  return chosen
}

function* emitReport(process: Pid, { load, memory }: LoadReport): Program {
  yield* Emit('hostNews', { manager: process, load, freeKB: memory?.freeKB ?? 0 })
}

export const runServerProgram = defineProgram({
  name: 'run-server',
  args: {
    managers: arg.processes('all program managers'),
    placements: arg.oneOf(
      ['counted', 'ignored'],
      'whether its own placements update the load table between polls',
      'counted',
    ),
    equivPercent: arg.number(
      'hosts this close to the best score are equivalent, %',
      RUN_SERVER_DEFAULTS.equivPercent,
    ),
  },
  create: (args) => runServer(args.managers, args.equivPercent, args.placements === 'counted'),
})

export const runPollerProgram = defineProgram({
  name: 'run-poller',
  args: {
    managers: arg.processes('all program managers'),
    server: arg.process('the run server'),
    everySeconds: arg.number('time between two polls, s', 5),
    rounds: arg.number('number of polling rounds', 2),
    restsSeconds: arg.number('idle time after which polling is suspended, s; 0: never', 0),
  },
  create: (args) =>
    runPoller(
      args.managers,
      args.server,
      Math.round(args.everySeconds * 1e9),
      args.rounds,
      Math.round(args.restsSeconds * 1e9),
    ),
})
