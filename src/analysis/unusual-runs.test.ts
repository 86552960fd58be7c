// @slow
// Runs as a teacher may write them and the library has none: what is said of them must be true, too.
import { describe, expect, test } from 'vitest'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { NONE } from '../simulation/trace/record.ts'
import { exchange, records, type Trial, trial } from '../testing/runs/trial.ts'
import { inspect } from './inspector/inspect.ts'
import { askableRecord } from './inspector/why.ts'
import { machineTracks } from './timeline/machine-tracks.ts'

type Steps = NonNullable<ScenarioDocument['processes'][number]['args']>[string]

const ASK = { send: { to: 'server' } }
const ANSWER = [{ receive: true }, { reply: {} }]

/** A script as `A.client` and one as `S.server`; to their ends, or for so many ms. */
function scripts(client: Steps, server: Steps, timeMs?: number): ScenarioDocument {
  return exchange(0, {
    processes: [
      { host: 'S', name: 'server', program: 'script', args: { do: server } },
      { host: 'A', name: 'client', program: 'script', args: { do: client } },
    ],
    ...(timeMs === undefined ? {} : { timeMs }),
  })
}

function factOf(run: Trial, name: string, term: string, time: number): string | undefined {
  const at = { ...run, time, prefix: run.trace.firstAt(time) }
  return inspect(at, name)?.facts.find((fact) => fact.term === term)?.value
}

test('a Send counts every time it asked again, though a reply-pending lets its kernel count anew', () => {
  const run = trial(scripts([ASK], [{ receive: true }, { sleep: { ms: 550 } }, { reply: {} }]))
  const copies = records(run.trace, Kind.packetOut, /SEND/).length
  expect(copies).toBeGreaterThan(4)
  expect(factOf(run, 'A.client/send1', 'retransmitted', 1e9)).toBe(`${copies - 1} times`)
})

test('a variable shows what it holds: words, numbers, fractions, and each after the other', () => {
  // One of the small numbers is the word's own in the trace.
  const inTurn = Array.from({ length: 30 }, (_, i) => ['none', i]).flat()
  const values = [...inTurn, 2.5, 29, 4e9, -4e9, 7]
  const steps = values.flatMap((value) => [
    { set: { variable: 'v', value } },
    { sleep: { ms: 1000 } },
  ])
  const run = trial(scripts(steps, ANSWER, 100_000))
  expect(values.map((_, i) => factOf(run, 'A.client', 'v', (i + 0.9) * 1e9))).toEqual(
    values.map(String),
  )
})

describe('work that never ends', () => {
  const work = [{ compute: { ms: 500 } }]
  const interventions = [{ time: 80e6, action: 'crash', target: 'A' }]
  const { trace, setup } = trial(scripts(work, work, 100), { interventions })
  const endOf = (name: string): number => {
    const host = setup.hosts.find((each) => each.name === name)
    return machineTracks(trace)(host).processors()[0].spans.all.at(-1).end
  }

  test('is on its processor’s row up to a crash', () => expect(trace.time(endOf('A'))).toBe(80e6))
  test('is open there when the run ends', () => expect(endOf('S')).toBe(NONE))
})

describe('why, in a long run', () => {
  const long = exchange(3500)
  const { trace } = trial({
    ...long,
    hosts: [...long.hosts, { name: 'B', metre: 300, role: 'workstation', processor: 'sun10' }],
    processes: [
      ...long.processes,
      { host: 'B', name: 'once', program: 'script', args: { do: [ASK] } },
    ],
  })

  test.each(['B', 'B.once', 'A.client/send1/SEND.1'])(
    'is asked of what %s did last, however long ago',
    (name) => {
      const asked = (prefix: number): number => askableRecord(trace, trace.find(name), prefix)
      expect(asked(trace.length)).toBe(asked(5000))
    },
  )
})
