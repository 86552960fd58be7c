/** Checks that a run can have the record that a document waits for. */
import { fieldOrColumn } from '../../../simulation/trace/columns.ts'
import { Field, fieldInfo } from '../../../simulation/trace/fields.ts'
import { fieldsOf } from '../../../simulation/trace/kinds.ts'
import { kindNumber } from '../../../simulation/trace/named-record.ts'
import type { FieldCondition, RecordPredicate } from '../../../simulation/trace/predicate.ts'
import type { ScenarioDocument } from '../document.ts'
import { either, quoteValue, Refusal } from '../refusal.ts'
import { identityProblem } from './identities.ts'
import { subjectProblem } from './record-subject.ts'

/** Records that are about a check, a fault or the run, and so about no machine. */
const OF_NO_MACHINE = ['violation', 'limit', 'exercised', 'intervention', 'runStart', 'runEnd']

/** Refuses an unknown entity, an unknown field, and a value that the field never has. */
export function checkRecord(
  document: ScenarioDocument,
  { kind, entity, where = {}, after }: RecordPredicate,
  place: string,
): void {
  if (after) checkRecord(document, after, `${place}: after`)
  const problem =
    entity === undefined || OF_NO_MACHINE.includes(kind)
      ? null
      : (identityProblem(document, entity) ?? subjectProblem(kind, entity))
  if (problem !== null) throw new Refusal(place, problem)
  for (const [key, value] of Object.entries(where)) {
    const wrong = fieldProblem(document, kind, key, value)
    if (wrong !== null) throw new Refusal(`${place}: where`, wrong)
  }
}

function fieldProblem(
  document: ScenarioDocument,
  kind: string,
  key: string,
  value: FieldCondition,
): string | null {
  const field = fieldOrColumn(kindNumber(kind) ?? 0, key)
  if (!field) {
    const names = fieldsOf(kindNumber(kind) ?? 0).map(({ name }) => name)
    return `there is no field ${quoteValue(key)}; ${kind} has ${names.join(' and ') || 'none'}`
  }
  const refusal = (expected: string): string =>
    `${key} of ${kind} is ${expected}, not ${typeof value === 'string' ? quoteValue(value) : value}`
  const words = field.words.filter((word) => word !== '')
  if (typeof value === 'boolean')
    return field.type === 'flag' ? null : `${key} of ${kind} is not true or false`
  if (typeof value === 'number') return field.type === 'text' ? refusal('a string') : null
  if (value.includes('*') || field.type === 'text' || words.includes(value)) return null
  if (field.type === 'entity') return value === '' ? null : identityProblem(document, value)
  if (/^-?\d+$/.test(value)) return null
  if (field.type === 'enum') return refusal(either(words)) + otherField(value)
  return refusal(field.type === 'flag' ? 'true or false' : 'a number')
}

/** Some state words that the page shows belong to a field other than the obvious one. */
function otherField(word: string): string {
  const name = Object.entries(Field).find(([, id]) => fieldInfo(id)?.words?.includes(word))?.[0]
  return name === undefined ? '' : `; change:${name} has it`
}
