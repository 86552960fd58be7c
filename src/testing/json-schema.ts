/** Generates `public/scenario.schema.json` from the loader's schema. It covers shapes, not references between parts. */
import { type JsonSchema, toJsonSchema } from '@valibot/to-json-schema'
import { documentSchema, term, unknownParameter } from '../document/schema.ts'
import { anyValue, operation, target } from '../document/script.ts'
import { condition, fact, instant, predicate, suggestion } from '../document/story-schema.ts'
import { camel, identity, kebab, parameterValue } from '../document/words.ts'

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

/** `describe` gets the entries of an object's schema and one of their keys. */
export function scenarioJsonSchema(
  describe: (entries: unknown, key: string) => string | undefined,
): JsonSchema {
  const schema = toJsonSchema(documentSchema, {
    definitions,
    typeMode: 'output',
    ignoreActions: ['check', 'transform', 'readonly'],
    overrideSchema({ valibotSchema, jsonSchema }) {
      if (valibotSchema === unknownParameter) return { not: {} }
      if (jsonSchema.anyOf)
        jsonSchema.anyOf = jsonSchema.anyOf.filter((each) => !(each as JsonSchema).not)
      if ('entries' in valibotSchema)
        for (const [key, property] of Object.entries(jsonSchema.properties ?? {})) {
          const description = describe(valibotSchema.entries, key)
          if (description) Object.assign(property, { description })
        }
      return undefined
    },
  })
  return { title: 'One Machine scenario', ...schema }
}
