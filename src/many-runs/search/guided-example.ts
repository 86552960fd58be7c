/** Shrinks a run of the guided search, and writes the command that reproduces it. */
import { changedParameters } from '../../scenario/document/parameters.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import type { Schedule, Setting } from './guided-setting.ts'
import { fixesOn } from './random/parameters.ts'
import { fewestFaults, roundFaults, shrink } from './shrink.ts'
import type { Failure, SeedResult } from './swarm.ts'

export interface Example<Outcome extends Failure> {
  readonly setting: Setting
  readonly schedule: Schedule
  /** A violation, or the excuse for one. */
  readonly outcome: Outcome
}

/** Drops faults, work and changes of parameters, and rounds the times, while `find` still finds the outcome. */
export function shrunk<Outcome extends Failure>(
  example: Example<Outcome>,
  find: (result: SeedResult) => Outcome | undefined,
): Example<Outcome> {
  const { setting } = example
  let { schedule, outcome } = example
  const attempt = (change: Partial<Schedule>): boolean => {
    const found = find(setting.run({ ...schedule, ...change }))
    if (found) [schedule, outcome] = [{ ...schedule, ...change }, found]
    return found !== undefined
  }
  fewestFaults(schedule.episodes, (episodes) => attempt({ episodes }), false)
  shrink(schedule.work, (work) => attempt({ work }))
  const { document } = setting
  // A Python protocol's claims were read for the setting's own parameters.
  const keys = document.protocol === undefined ? Object.keys(schedule.parameters) : []
  const base = fixesOn(document)
  for (const key of keys) {
    const { [key]: value, ...rest } = schedule.parameters
    if (value !== base[key]) attempt({ parameters: { ...base, ...rest } })
  }
  roundFaults(schedule.episodes, (episodes) => attempt({ episodes }))
  return { setting, schedule, outcome }
}

export function commandOf({ setting, schedule }: Example<Failure>): string {
  const { seed, parameters, interventions } = setting.inputsOf(schedule)
  return [
    `npm run --silent sim -- run ${setting.document.id} --seed ${seed}`,
    ...Object.entries(changedParameters(setting.document, parameters)).map(
      ([key, value]) => `--set ${key}=${value}`,
    ),
    ...interventions.map(
      (each) => `--at "${formatIntervention(each).replace(/["$`\\]/g, '\\$&')}"`,
    ),
  ].join(' ')
}
