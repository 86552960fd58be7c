/** Generates `public/scenario.schema.json` from the loader's schema. It covers shapes, not references between parts. */
import { type JsonSchema, toJsonSchema } from '@valibot/to-json-schema'
import {
  camel,
  identity,
  kebab,
  parameterValue,
} from '../../scenario/document/schema/base-schemas.ts'
import { term, unknownParameter } from '../../scenario/document/schema/parameter-schema.ts'
import { documentSchema } from '../../scenario/document/schema/schema.ts'
import {
  condition,
  fact,
  instant,
  predicate,
  suggestion,
} from '../../scenario/document/schema/story-schema.ts'
import { anyValue, operation, target } from '../../scenario/document/script/script.ts'

/** Recursive or much used. */
const definitions = {
  camelCase: camel,
  kebabCase: kebab,
  identifier: identity,
  constant: parameterValue,
  condition,
  term,
  record: predicate,
  instant,
  fact,
  suggestion,
  operation,
  value: anyValue,
  target,
}

export function scenarioJsonSchema(): JsonSchema {
  const schema = toJsonSchema(documentSchema, {
    definitions,
    typeMode: 'output',
    ignoreActions: ['check', 'transform', 'readonly'],
    overrideSchema({ valibotSchema, jsonSchema }) {
      if (valibotSchema === unknownParameter) return { not: {} }
      if (jsonSchema.anyOf)
        jsonSchema.anyOf = jsonSchema.anyOf.filter((each) => !(each as JsonSchema).not)
      // The converter would inline a definition that is piped into a description.
      const [first, last] = 'pipe' in valibotSchema ? valibotSchema.pipe : []
      const name = Object.entries(definitions).find(([, each]) => each === first)?.[0]
      if (name && last?.type === 'description')
        return { $ref: `#/$defs/${name}`, description: last.description }
      return undefined
    },
  })
  return { title: 'One Machine scenario', ...schema }
}
