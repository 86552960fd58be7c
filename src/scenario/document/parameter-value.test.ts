import { expect, test } from 'vitest'
import { objectOf } from './schema/base-schemas.ts'
import { parseWithSchema } from './schema/parse-with-schema.ts'
import { anyValue } from './script/script.ts'

test.each([[null], [[1]]])('the refusal of %j names every type that a value may have', (value) => {
  expect(() => parseWithSchema(objectOf({ value: anyValue }), { value })).toThrow(
    'value must be a number, true, false, or text in quotes',
  )
})
