/** The inputs from which a text starts: its Sandbox's values, changed by the `set` and `compare` lines. */
import { nearest } from '../../base/nearest.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { runsShell } from '../../scenario/document/by-hand.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { assignmentsIn } from '../../scenario/text/parse.ts'
import { readAssignment, spelledAs } from '../../sharing/links/assignments.ts'
import { isByHand } from '../../simulation/trace/calls.ts'
import { isOpeningLine, type RunInputs } from '../../simulation/trace/run-inputs.ts'
import { SHELL_PROGRAM } from '../../simulation/trace/terminal.ts'

export type Values = Pick<RunInputs, 'parameters' | 'seed'>

export function sandboxValues(document: ScenarioDocument): Values {
  const common = runsShell(document) ? document.sessionParameters : { byHand: 'on' }
  const { seed } = defaultInputs(document)
  return { parameters: { ...common, ...document.byHand?.values }, seed }
}

/** `text` follows the word `set` or `compare`. A string says what is wrong. */
export function withAssignments(
  document: ScenarioDocument,
  values: Values,
  text: string,
): Values | string {
  let { parameters, seed } = values
  const keys = [
    ...document.switches.map(({ key }) => key),
    ...(document.names === undefined ? [] : ['names']),
    'seed',
  ]
  for (const assignment of assignmentsIn(text)) {
    const read = readAssignment('this line', assignment, document)
    if (typeof read === 'string') return read
    const [key, value] = [spelledAs(read[0], keys), read[1]]
    if (!keys.includes(key))
      return `there is no parameter “${key}”${nearest(key, keys) || `; the parameters are ${keys.join(', ')}`}`
    const parameter = document.switches.find((each) => each.key === key)
    const choices = parameter?.kind === 'choice' ? parameter.values.map((each) => each.value) : []
    const near = typeof value === 'string' && !choices.includes(value) && nearest(value, choices)
    if (near) return `the parameter ${key} has no value “${value}”${near}`
    if (key !== 'seed') parameters = { ...parameters, [key]: value }
    else if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) seed = value
    else return `the seed is a whole number, not “${value}”`
  }
  return { parameters, seed }
}

/** The inputs without any line. A string says why the values are refused. */
export function emptyInputs(
  document: ScenarioDocument,
  values: Values,
  present?: RunInputs,
): RunInputs | string {
  const bind = bindDocument(document, values.parameters)
  if (!bind.ok) return `these values cannot be used: ${bind.sentence}`
  const shell = bind.bound.processes.find(({ program }) => program === SHELL_PROGRAM)
  if (!shell && !isByHand(values.parameters))
    return 'a scenario’s lines replace the lesson’s own work, so byHand stays on'
  // A session that began in the lesson has no opening line, and would have another checksum with one.
  const hasOpening = shell && (present?.interventions.some(isOpeningLine) ?? true)
  return {
    ...defaultInputs(document),
    parameters: values.parameters,
    seed: values.seed,
    interventions: hasOpening ? [{ time: 0, action: 'type', target: shell.host, text: '' }] : [],
  }
}
