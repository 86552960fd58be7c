/** Finds the parts of a JSON Schema that apply at a position in a document. */
import { fieldOf, type Value } from './outline.ts'

/** The keywords that completion uses. */
export interface JsonSchema {
  readonly $ref?: string
  readonly $defs?: Readonly<Record<string, JsonSchema>>
  readonly definitions?: Readonly<Record<string, JsonSchema>>
  readonly anyOf?: readonly JsonSchema[]
  readonly oneOf?: readonly JsonSchema[]
  readonly allOf?: readonly JsonSchema[]
  readonly if?: JsonSchema
  readonly then?: JsonSchema
  readonly else?: JsonSchema
  readonly type?: string | readonly string[]
  readonly description?: string
  readonly properties?: Readonly<Record<string, JsonSchema>>
  readonly additionalProperties?: JsonSchema | boolean
  readonly required?: readonly string[]
  readonly items?: JsonSchema
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly examples?: readonly unknown[]
}

export const constantsOf = (schema: JsonSchema): readonly unknown[] | undefined =>
  'const' in schema ? [schema.const] : schema.enum

/** The value as written so far, and the key being typed in it, which says nothing yet. */
export interface Written {
  readonly value: Value | undefined
  readonly except?: string | number | undefined
}

const propertyOf = ({ properties = {} }: JsonSchema, key: string): JsonSchema | undefined =>
  Object.hasOwn(properties, key) ? properties[key] : undefined

/** Whether no field written so far rules the schema out. */
function fits(schema: JsonSchema, { value, except }: Written): boolean {
  if (value?.kind !== 'object') return true
  return value.entries.every(({ key, value: field }) => {
    if (key === except) return true
    const property = propertyOf(schema, String(key))
    if (!property) return schema.additionalProperties !== false
    const constants = field?.kind === 'scalar' ? constantsOf(property) : undefined
    return constants?.some((constant) => String(constant) === field?.text) ?? true
  })
}

/** A schema and all that its references, unions and conditions add. */
function expand(root: JsonSchema, schema: JsonSchema, written: Written): readonly JsonSchema[] {
  const name = schema.$ref?.split('/').at(-1) ?? ''
  const target = schema.$ref === '#' ? root : (root.$defs ?? root.definitions)?.[name]
  const holds =
    schema.if &&
    fits(schema.if, written) &&
    (schema.if.required ?? []).every((key) => fieldOf(written.value, key))
  const parts = [
    target,
    holds ? schema.then : schema.else,
    ...(schema.anyOf ?? []),
    ...(schema.oneOf ?? []),
    ...(schema.allOf ?? []),
  ]
  return [schema, ...parts.flatMap((part) => (part ? expand(root, part, written) : []))]
}

/** The alternatives that fit what is written. A misspelt field fits none, and then all remain. */
export function alternatives(
  root: JsonSchema,
  schemas: readonly JsonSchema[],
  written: Written = { value: undefined },
): readonly JsonSchema[] {
  const all = [...new Set(schemas.flatMap((schema) => expand(root, schema, written)))]
  const fitting = all.filter((schema) => fits(schema, written))
  return fitting.some(({ properties }) => properties) ? fitting : all
}

export function childSchemas(
  schemas: readonly JsonSchema[],
  key: string | number,
): readonly JsonSchema[] {
  return schemas.flatMap((schema) => {
    const child =
      typeof key === 'number'
        ? schema.items
        : (propertyOf(schema, key) ?? schema.additionalProperties)
    return typeof child === 'object' ? [child] : []
  })
}
