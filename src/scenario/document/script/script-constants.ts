/**
 * Finds the constants that an operation cannot carry as they are written. They are warnings and not errors, because stored
 * files have them and must keep their runs: `"value": 2.5` is still sent as 2.
 */
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import type { ScenarioDocument } from '../document.ts'
import { isBinding, outcomes } from '../parameters.ts'
import type { Bound } from '../schema/base-schemas.ts'
import { MESSAGE_BYTES } from './script.ts'
import type { Site } from './script-expressions.ts'
import type { Operation } from './script-operations.ts'
import type { ScriptTypes } from './script-types.ts'

export type Finding = readonly [path: Site['path'], says: string]
type Fields = Readonly<Record<string, unknown>>

/** A grant takes the last 8 bytes of a message's text. */
const TEXT_BESIDE_GRANT = MESSAGE_BYTES - 8
const INTEGER = 'an integer from -2147483648 to 2147483647'
const VERBS = [
  'send',
  'reply',
  'replyWithSegment',
  'forward',
  'write',
  'commit',
  'abort',
  'allocate',
]

/** A constant, or the values that a parameter gives it. One step above its minimum shows whether a parameter has fractions. */
function constantsIn(document: ScenarioDocument, operand: unknown): readonly ParameterValue[] {
  if (!isBinding(operand)) return typeof operand === 'object' ? [] : [operand as ParameterValue]
  const parameter = document.switches.find(({ key }) => key === operand.switch)
  if (!parameter) return []
  const isRange = parameter.kind === 'number' && !operand.map
  const inner = isRange ? [parameter.default, parameter.min + parameter.step] : []
  return [...inner, ...outcomes(document, operand as Bound<ParameterValue>)]
}

function problemOf(key: string, value: ParameterValue, fields: Fields): string | undefined {
  const text = String(value)
  if (key === 'text') {
    const ascii = text.replace(/[\u0080-\uffff]/g, '?')
    return ascii === text
      ? undefined
      : `“${text}” becomes “${ascii}”, because a segment is filled only with ASCII.`
  }
  if (key === 'message')
    return fields.grant && text.length > TEXT_BESIDE_GRANT
      ? `“${text}” is sent as “${text.slice(0, TEXT_BESIDE_GRANT)}”, because a message with a grant holds ${TEXT_BESIDE_GRANT} characters.`
      : undefined
  const number = Number(value)
  if (number === (number | 0)) return undefined
  if (key === 'by') return `A transaction can add only ${INTEGER}, and not ${value}.`
  return Number.isFinite(number)
    ? `${value} is sent as ${number | 0}, because a message holds ${INTEGER}.`
    : `The text “${value}” is not a number, so it is sent as 0.`
}

export function changedConstants(
  { document, types }: { readonly document: ScenarioDocument; readonly types: ScriptTypes },
  { op, path, script }: Operation,
): readonly Finding[] {
  const verb = VERBS.find((each) => each in op)
  if (!verb) return []
  const fields = Reflect.get(op, verb) as Fields
  return ['message', 'text', 'value', 'transaction', 'by'].flatMap((key): Finding[] => {
    const operand = fields[key]
    if (operand === undefined) return []
    const [says] = constantsIn(document, operand).flatMap(
      (value) => problemOf(key, value, fields) ?? [],
    )
    if (!says) return []
    // In `"transaction": "t"` the author means the variable t, but a text is a constant.
    const isName =
      typeof operand === 'string' &&
      ['value', 'transaction'].includes(key) &&
      !Number.isFinite(Number(operand))
    const form = types.stored.has(`${script}.${operand}`) ? 'variable' : 'expr'
    const remedy = isName ? ` Write { "${form}": "${operand}" }.` : ''
    const origin = isBinding(operand) ? ` The parameter ${operand.switch} can give this value.` : ''
    return [[[...path, verb, key], says + remedy + origin]]
  })
}
