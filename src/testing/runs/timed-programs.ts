/** Inline programs that act at chosen times and note what happens, and a migration that is made step by step. */

import { parseFault } from '../../many-runs/search/mutants.ts'
import * as calls from '../../simulation/kernel/api.ts'
import { runPrograms } from './programs.ts'
import { room } from './trial.ts'

const { Allocate, Delay, Guest, message, Note, Receive, Reply, Send } = calls
export const MS = 1e6

export function notesOf(programs, faults = [], options = {}) {
  const names = new Set(Object.keys(programs).map((identity) => identity.split('.')[0]))
  const hosts = [...names].map((name, i) => ({ name, metre: 10 + 30 * i }))
  const groups = [{ name: 'team', number: 1 }]
  const base = room({ network: { preset: 'eth10' }, options, hosts, groups, processes: [] })
  return runPrograms(base, programs, { interventions: faults.map(parseFault) }).notes
}

export function* until(ms) {
  const leftNs = ms * MS - (yield* calls.GetTime())
  if (leftNs > 0) yield* Delay(leftNs)
}

export function* ask(to, value = 1) {
  yield* Note(`${value}: ${(yield* Send(to, message(1, value))).result}`)
}

export function* serve() {
  for (;;) {
    const { from, message: request } = yield* Receive()
    yield* Note(`executes ${request.value}`)
    yield* Reply(message(0), from)
  }
}

/** The hosts' managers share this object, in place of the packets that would carry the state. */
export class Migrant {
  pid = 0
  state = 0;

  *start(body = serve) {
    function* create() {
      yield* Allocate(1024)
      yield* body()
    }
    this.pid = yield* calls.MakeEnvironment([{ name: 'guest', program: 'guest', user: 1, create }])
  }

  *freeze(ms) {
    yield* until(ms)
    if (!(yield* Guest('freeze', this.pid))) throw new Error('The guest cannot be frozen.')
    this.state = (yield* calls.TakeState(this.pid, true)).number
  }

  *arrive(manager, ms, resumeMs = ms) {
    const { start } = yield* Allocate(1024)
    yield* until(ms)
    const image = { of: manager, start, count: 1024 }
    if (!(yield* calls.Adopt(this.pid, image, this.state))) throw new Error('It is not adopted.')
    yield* this.at(resumeMs, 'thaw')
    yield* Guest('announce', this.pid)
  }

  *at(ms, step) {
    yield* until(ms)
    yield* Guest(step, this.pid)
  }

  /** The managers of Old and New, for one migration. */
  moves({ freezeMs, adoptMs, resumeMs = adoptMs, removeMs }, body = undefined) {
    const guest = this
    return {
      *'Old.manager'(pidOf) {
        yield* guest.start(body && (() => body(pidOf)))
        yield* guest.freeze(freezeMs)
        yield* guest.at(removeMs, 'remove')
      },
      'New.manager': (pidOf) => guest.arrive(pidOf('New.manager'), adoptMs, resumeMs),
    }
  }
}
