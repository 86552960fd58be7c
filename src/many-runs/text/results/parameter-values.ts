import { valueWords } from '../../../analysis/wording/numbers.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Values } from '../../../scenario/document/parameters.ts'

/** Such as “Participants: 5”. */
export function describeValues(document: ScenarioDocument, values: Values): string {
  return document.switches
    .filter(({ key }) => key in values)
    .map((parameter) => {
      const value = values[parameter.key]
      const words =
        parameter.kind === 'choice'
          ? (parameter.values.find((each) => each.value === String(value))?.label ?? value)
          : valueWords(Number(value), parameter.unit)
      return `${parameter.label}: ${words}`
    })
    .join(', ')
}
