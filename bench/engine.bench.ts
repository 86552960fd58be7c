/**
 * The engine against a bare event heap and SimPy (if installed), V exchanges with and without recording, and reading a
 * trace. Compared workloads alternate, so that a busy machine slows both.
 */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { defaultInputs, runScenario } from '../src/scenario/runner/run.ts'
import { Field } from '../src/simulation/trace/fields.ts'
import type { Chunk } from '../src/simulation/trace/record.ts'
import { Trace } from '../src/simulation/trace/trace.ts'
import { TraceWriter } from '../src/simulation/trace/writer.ts'
import { exchange } from '../src/testing/runs/trial.ts'
import { type Outcome, phold, pholdBare } from './models/phold.ts'
import { ring, ringBare } from './models/ring.ts'
import { Workload } from './models/workload.ts'
import { detail, median, quantile, row, time } from './statistics.ts'

const ROUNDS = 7
const SIMPY_ROUNDS = 5
const ENTITIES = 1024
const EVENTS = 1_000_000
const PROCESSES = 100
const HOPS = 2_000_000
const EXCHANGES = 11_000

const whole = (figure: number): string => Math.round(figure).toLocaleString('en')

/** Operations per second in each round after the warm-up round. */
function speeds<Name extends string>(
  count: number,
  works: Readonly<Record<Name, () => void>>,
): Record<Name, number[]> {
  const names = Object.keys(works) as Name[]
  const done = Object.fromEntries(names.map((name) => [name, []])) as unknown as Record<
    Name,
    number[]
  >
  for (let round = 0; round <= ROUNDS; round++) {
    for (const name of names) {
      const speed = (count / time(works[name])) * 1000
      if (round > 0) done[name].push(speed)
    }
  }
  return done
}

/** The median ratio of rounds that ran next to each other. */
function against(speed: readonly number[], other: readonly number[]): number {
  return median(speed.map((each, round) => each / (other[round] as number)))
}

export default function bench(): void {
  const workload = new Workload(ENTITIES)
  pholds(workload)
  rings()
  simpy(workload)
  exchanges()
}

function pholds(workload: Workload): void {
  const outcomes = new Set<string>()
  const seen = ({ events, checksum }: Outcome): void => void outcomes.add(`${events} ${checksum}`)
  const { bare, recorded, unrecorded } = speeds(EVENTS, {
    bare: () => seen(pholdBare(workload, ENTITIES, EVENTS)),
    recorded: () => seen(phold(workload, ENTITIES, EVENTS, new TraceWriter(() => {}))),
    unrecorded: () => seen(phold(workload, ENTITIES, EVENTS, null)),
  })
  if (outcomes.size > 1) throw new Error('PHOLD came out differently on the bare heap.')
  row('PHOLD, 1,024 entities, bare heap: events/s', whole(median(bare)))
  row('PHOLD as programs, recorded: events/s', whole(median(recorded)))
  detail(
    'PHOLD as programs, recorded: speed against the bare heap',
    `${against(recorded, bare).toFixed(2)}×`,
  )
  row('PHOLD as programs, not recorded: events/s', whole(median(unrecorded)))
}

function rings(): void {
  const { bare, programs } = speeds(HOPS, {
    bare: () => void ringBare(PROCESSES, HOPS),
    programs: () => void ring(PROCESSES, HOPS),
  })
  detail('Ring of 100 processes: hops/s', whole(median(programs)))
  detail('Ring: speed against a bare heap with one event', `${against(programs, bare).toFixed(3)}×`)
}

/** The same models in SimPy, alternating with ours. */
function simpy(workload: Workload): void {
  const model = join(process.cwd(), 'bench/models/simpy_models.py')
  const sizes = [ENTITIES, EVENTS / 5, PROCESSES, HOPS / 10].map(String)
  let version = ''
  const theirs = { phold: [] as number[], ring: [] as number[] }
  const ours = { phold: [] as number[], ring: [] as number[] }
  for (let round = 0; round < SIMPY_ROUNDS; round++) {
    const recorded = () => void phold(workload, ENTITIES, EVENTS, new TraceWriter(() => {}))
    ours.phold.push((EVENTS / time(recorded)) * 1000)
    const { status, stdout } = spawnSync('python3', [model, ...sizes], { encoding: 'utf8' })
    if (status !== 0) return row('SimPy', 'not installed')
    ours.ring.push((HOPS / time(() => void ring(PROCESSES, HOPS))) * 1000)
    const [word, events, hops] = stdout.split(' ')
    version = word as string
    theirs.phold.push(Number(events))
    theirs.ring.push(Number(hops))
  }
  detail(`PHOLD in SimPy ${version}: events/s`, whole(median(theirs.phold)))
  row('PHOLD, recorded: speed against SimPy', `${against(ours.phold, theirs.phold).toFixed(1)}×`)
  detail(`Ring in SimPy ${version}: hops/s`, whole(median(theirs.ring)))
  detail('Ring: speed against SimPy', `${against(ours.ring, theirs.ring).toFixed(1)}×`)
}

function exchanges(): void {
  const document = exchange(EXCHANGES)
  let chunks: Chunk[] = []
  let records = 0
  const { unrecorded, recorded } = speeds(EXCHANGES, {
    unrecorded: () => void runScenario(document, defaultInputs(document), { level: 'nothing' }),
    recorded: () => {
      chunks = []
      const sink = { chunk: (chunk: Chunk) => void chunks.push(chunk) }
      const inputs = defaultInputs(document)
      records = runScenario(document, inputs, { level: 'everything' }, sink).records
    },
  })
  row('V exchanges, not recorded: exchanges/s', whole(median(unrecorded)))
  row('V exchanges, recorded: exchanges/s', whole(median(recorded)))
  detail('V exchanges: slowdown from recording', `${against(unrecorded, recorded).toFixed(2)}×`)
  row('V exchanges: records per exchange', (records / EXCHANGES).toFixed(1))
  detail('V exchanges: records/s', whole((median(recorded) * records) / EXCHANGES))
  arrival(chunks)
}

function arrival(chunks: readonly Chunk[]): void {
  const trace = new Trace()
  const gaps = chunks.map((chunk) => time(() => trace.append(chunk)))
  detail('Appending a chunk to the trace: median', `${median(gaps).toFixed(2)} ms`)
  detail('Appending a chunk to the trace: longest', `${quantile(gaps, 1).toFixed(2)} ms`)
  const client = trace.find('A.client')
  const seeks: number[] = []
  for (let i = 0; i < 2000; i++) {
    const at = (trace.simulatedNs * i) / 2000
    seeks.push(
      time(() => void trace.value(client, Field.state, trace.prefix({ time: at, ordinal: -1 }))),
    )
  }
  row('Reading a state at any instant: 95th percentile', `${quantile(seeks, 0.95).toFixed(4)} ms`)
}
