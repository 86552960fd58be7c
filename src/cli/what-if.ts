/** `sim what-if`: the map of one kind of fault, without the page. */
import { count } from '../analysis/wording/numbers.ts'
import { NS_PER_MS } from '../base/time-units.ts'
import { wrongIn } from '../explanation/ending.ts'
import { faultMapOf, tryPoint } from '../many-runs/what-if/fault-map.ts'
import { type FaultOutcome, nextPoints, windowsOf } from '../many-runs/what-if/results/windows.ts'
import { FAULT_KINDS } from '../scenario/document/fault-kinds.ts'
import { either } from '../scenario/document/refusal.ts'
import { formatIntervention, parseTime } from '../sharing/links/interventions.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { parseArguments } from './arguments.ts'
import type { Printed } from './lab.ts'
import { progressReporter } from './progress.ts'
import { SELECTION_OPTIONS, select } from './selection.ts'
import { WHAT_IF_USAGE } from './usage.ts'

const OPTIONS = {
  ...SELECTION_OPTIONS,
  fault: { type: 'string' },
  from: { type: 'string' },
} as const

/** The status is 0 even if a fault leads to a violation, because finding those is the map's purpose. */
export async function whatIf(argv: readonly string[]): Promise<Printed> {
  const parsed = parseArguments(argv, OPTIONS, WHAT_IF_USAGE)
  const { fault, from } = parsed.values
  const { document, inputs } = await select(parsed, WHAT_IF_USAGE)
  const kind = FAULT_KINDS.find((each) => each === fault?.toLowerCase())
  if (!kind) {
    const given = fault === undefined ? '' : `, not “${fault}”`
    throw new BadInput(`--fault needs ${either(FAULT_KINDS)}${given}.`)
  }
  const fromNs = from === undefined ? undefined : parseTime(from)
  if (typeof fromNs === 'string') throw new BadInput(`--from: ${fromNs}.`)
  const report = progressReporter()
  const map = await faultMapOf(document, inputs, kind, () => report('Finding the faults to try'))
  const outcomes = new Map<number, FaultOutcome>()
  const wanted = nextPoints(map.points, fromNs ?? map.round.fromNs)
  for (const index of wanted) {
    report(`Tried ${outcomes.size} of ${count(wanted.length, 'fault')}`)
    outcomes.set(index, await tryPoint(map, index))
  }
  const windows = windowsOf(map.points, outcomes).map(({ point, outcome, ...window }) => ({
    target: point.fault.target,
    fromMs: window.fromNs / NS_PER_MS,
    toMs: window.toNs / NS_PER_MS,
    at: formatIntervention(point.fault),
    reboot: point.reboot ? formatIntervention(point.reboot) : null,
    verdict: outcome.verdict,
    title: outcome.title,
    case: outcome.case,
    result: outcome.result,
  }))
  const complete = outcomes.size === map.points.length
  const wrongWithoutFault = wrongIn(map.baseline) ?? null
  const printed = { runs: outcomes.size, complete, windows, wrongWithoutFault }
  return { text: `${JSON.stringify(printed)}\n`, status: 0 }
}
