/** The names that this build defines and the JSON Schema leaves open, as schemas. */
import type { Vocabulary } from '../../../scenario/runner/vocabulary.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { fieldOf, type Value } from './outline.ts'
import type { JsonSchema } from './schema-walk.ts'

function argumentsOf(specs: Vocabulary['programs'][string]): JsonSchema {
  const all = Object.entries(specs)
  return {
    type: 'object',
    properties: Object.fromEntries(
      all.map(([name, { says, words }]) => [
        name,
        { description: says, ...(words ? { enum: words } : {}) },
      ]),
    ),
  }
}

/** Further schemas for the field `key` of `parent`. `declared` are the field's own alternatives. */
export function builtInSchemas(
  { known, programs, checks }: Vocabulary,
  declared: readonly JsonSchema[],
  parent: Value,
  key: string | number,
  /** The key of the field or list that holds `parent`. */
  within: string | undefined,
): readonly JsonSchema[] {
  if (key === 'program') return [{ enum: Object.keys(programs) }]
  if (key === 'args') {
    const program = fieldOf(parent, 'program')?.text ?? ''
    return Object.hasOwn(programs, program) ? [argumentsOf(programs[program] ?? {})] : []
  }
  if (key === 'metric' || (key === 'name' && within === 'metrics'))
    return [{ enum: known.metrics ?? [] }]
  if (
    key === 'check' ||
    (typeof key === 'number' && (within === 'checks' || within === 'invariants'))
  )
    return Object.entries(checks).map(([id, description]) => ({ const: id, description }))
  // Parameters and metrics have a `kind` too, whose values the schema lists.
  if (key === 'kind' && declared.length > 0 && !declared.some((each) => each.enum ?? each.const))
    return [{ enum: Object.keys(Kind) }]
  return []
}
