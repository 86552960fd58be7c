/** What a typed session is compared with. */
import { struckName } from '../simulation/trace/actions.ts'
import {
  type Intervention,
  isFromTerminal,
  isTyped,
  type RunInputs,
} from '../simulation/trace/run-inputs.ts'

/** The faults since the system was last whole, with their repairs. */
function latestOutage(interventions: readonly Intervention[]): Intervention[] {
  const broken = new Set<string>()
  let outage: Intervention[] = []
  for (const fault of interventions.filter((each) => !isTyped(each))) {
    const { action, target } = fault
    outage = broken.size === 0 ? [fault] : [...outage, fault]
    if (action === 'crash' || action === 'halt' || action === 'crash-before')
      broken.add(struckName(fault))
    else if (action === 'isolate' || action === 'cut') broken.add('cable')
    else if (action === 'reboot' || action === 'heal')
      broken.delete(action === 'heal' ? 'cable' : target)
  }
  return outage
}

/** The session without its latest outage or, if it has no fault, without its last line. */
export function sessionBaseline(inputs: RunInputs): RunInputs {
  const { interventions } = inputs
  const outage = latestOutage(interventions)
  return withoutEntries(inputs, outage.length > 0 ? outage : interventions.slice(-1))
}

export function withoutEntries(inputs: RunInputs, omitted: readonly Intervention[]): RunInputs {
  const { interventions } = inputs
  const first = interventions.find(isFromTerminal)
  return {
    ...inputs,
    interventions: interventions.flatMap((each) => {
      if (!omitted.includes(each)) return each
      // The first line ends the lesson's own script, so an empty one takes its place.
      const { time, target, typedOn = target } = each
      return each === first ? { time, action: 'type', target: typedOn, text: '' } : []
    }),
  }
}
