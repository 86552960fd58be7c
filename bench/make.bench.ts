/** The headless make of ten thousand objects on 256 machines, with a bare heap before and after each run. */

import { defaultInputs, runScenario } from '../src/scenario/runner/run.ts'
import { largeMake } from '../src/testing/samples/large-make.ts'
import { pholdBare } from './models/phold.ts'
import { Workload } from './models/workload.ts'
import { detail, median, quantile, row, time } from './statistics.ts'

const OBJECTS = 10_000
/** With the master’s machine and the file server, 256. */
const PROCESSORS = 254
const ROUNDS = 3
const ENTITIES = 1024
const EVENTS = 1_000_000

export default function bench(): void {
  const document = largeMake(OBJECTS, PROCESSORS)
  const workload = new Workload(ENTITIES)
  const bare = () => time(() => void pholdBare(workload, ENTITIES, EVENTS))
  const took: number[] = []
  const ratios: number[] = []
  let events = 0
  for (let round = 0; round < ROUNDS; round++) {
    const before = bare()
    const ms = time(() => {
      events = runScenario(document, defaultInputs(document), { level: 'everything' }).events
    })
    took.push(ms / 1000)
    ratios.push(events / ms / ((2 * EVENTS) / (before + bare())))
  }
  row('10,000 objects on 256 machines: events', events.toLocaleString('en'))
  row('Time of a run: median', `${median(took).toFixed(1)} s`)
  detail('Time of a run: longest', `${quantile(took, 1).toFixed(1)} s`)
  detail('Events/s against a bare heap', `${median(ratios).toFixed(3)}×`)
}
