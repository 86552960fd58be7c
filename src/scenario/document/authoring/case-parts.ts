/** Short forms for the domains and conditions of written cases. */
import type { CaseCondition, Domain, LaneEventName } from '../schema/case-schema.ts'

type MachineDomain = Extract<Domain, { faults: unknown }>
type LossDomain = Extract<Domain, { lose: unknown }>
type Window = Pick<Domain, 'after' | 'before'>
type Names = string | readonly string[]
type Fate = Pick<Extract<CaseCondition, { every: unknown }>, 'state' | 'result'>

const laneEvent =
  (event: LaneEventName['event']) =>
  (label: string, nth?: number): LaneEventName => ({ event, label, ...(nth && { nth }) })

export const sends = laneEvent('sends')
export const receives = laneEvent('receives')
export const begins = laneEvent('begins')
export const ends = laneEvent('ends')
export const writes = laneEvent('writes')

const machineDomain =
  (...faults: MachineDomain['faults']) =>
  (machines: Names, window?: Window): Domain => ({ faults, machines: [machines].flat(), ...window })

export const crashOf = machineDomain('crash')
export const restartOf = machineDomain('reboot')
export const isolationOf = machineDomain('isolate')
/** A crash or a partition, which the other machines cannot tell apart. */
export const silenceOf = machineDomain('crash', 'isolate')
/** A crash or a restart, both of which erase the machine's memory. */
export const erasureOf = machineDomain('crash', 'reboot')
export const anyFaultOf = machineDomain('crash', 'reboot', 'isolate')

export function lossOf(labels: Names, rest?: Omit<LossDomain, 'lose'>): Domain {
  return { lose: [labels].flat(), ...rest }
}

export const SAME_FATES: CaseCondition = { fates: 'same' }
export const every = (operations: string, fate: Fate): CaseCondition => ({
  every: operations,
  ...fate,
})
export const some = (operations: string, fate: Fate): CaseCondition => ({
  some: operations,
  ...fate,
})
export const decides = (sentence: string): CaseCondition => ({ decides: sentence })
export const neverDecides = (sentence: string): CaseCondition => ({ neverDecides: sentence })
