// @slow
import { readFileSync } from 'node:fs'
import { Ajv } from 'ajv'
import { expect, test } from 'vitest'
import { TEMPLATES } from '../../../testing/fixtures/templates.ts'
import { library } from '../../registry/catalogue.ts'
import { loadDocument } from '../loading/load.ts'

const file = new URL('../../../../public/scenario.schema.json', import.meta.url)
const validate = new Ajv({ inlineRefs: false, code: { optimize: false } }).compile(
  JSON.parse(readFileSync(file, 'utf8')),
)
const errorsOf = (document: unknown) => (validate(document) ? null : validate.errors)

test('accepts every library scenario and template', () => {
  const documents = [
    ...library.map((document) => JSON.stringify(document)),
    ...TEMPLATES.map(({ text }) => text),
  ].map((text) => JSON.parse(text))
  for (const document of documents) expect(errorsOf(document), document.title).toBeNull()
})

const minimal = { hosts: [{ name: 'A' }], processes: [] }
const running = (...operations: unknown[]) => ({
  processes: [{ name: 'p', host: 'A', args: { do: operations } }],
})

test.each<[string, object]>([
  ['no hosts', { hosts: undefined }],
  ['an unknown field', { colour: 'red' }],
  ['a number out of range', { hosts: [{ name: 'A', metre: -1 }] }],
  ['a bad name', { id: 'Not Kebab' }],
  ['an incomplete parameter', { switches: [{ key: 'n', label: 'N', kind: 'number' }] }],
  ['a bad nested term', { until: { timeMs: { sum: [1, { product: ['2'] }] } } }],
  ['an unknown operation', running({ sned: {} })],
  ['a bad nested operation', running({ repeat: { times: 2, do: [{ sleep: { s: 1 } }] } })],
])('rejects %s, as the loader does', (_, change) => {
  expect(errorsOf({ ...minimal, ...running({ exit: true }) })).toBeNull()
  const document = JSON.parse(JSON.stringify({ ...minimal, ...change }))
  expect(errorsOf(document)).not.toBeNull()
  expect(loadDocument(document, { hosts: 8 }).ok).toBe(false)
})
