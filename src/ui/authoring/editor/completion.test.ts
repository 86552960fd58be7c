import { schema, vocabulary } from 'virtual:completion'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Completions, completionsAt } from './completion.ts'

/** `|` is the cursor. */
function complete(source: string): Completions | null {
  return completionsAt(source.replace('|', ''), source.indexOf('|'), schema, vocabulary)
}
const labels = (source: string): string[] =>
  complete(source)?.options.map(({ label }) => label) ?? []

function accept(source: string, label: string): string {
  const text = source.replace('|', '')
  const { from, to, options } = complete(source) as Completions
  const [{ insert, cursor = insert.length }] = options.filter((option) => option.label === label)
  return `${text.slice(0, from)}${insert.slice(0, cursor)}|${insert.slice(cursor)}${text.slice(to)}`
}

const HOSTS = '"hosts": [{ "name": "A" }, { "name": "B" }]'
const script = (operations: string): string => `{ ${HOSTS}, "processes": [
  { "name": "other", "host": "B", "args": { "do": [{ "receive": { "as": "foreign" } }] } },
  { "name": "own", "host": "A", "args": { "do": [${operations}] } }] }`

test('fields come from the schema, without those already present', () => {
  const options = complete(`{ "|", ${HOSTS} }`)?.options ?? []
  expect(options.find(({ label }) => label === 'processes')).toMatchObject({
    detail: 'required',
    info: expect.stringMatching(/\w/),
  })
  expect(options.find(({ label }) => label === 'story')).not.toHaveProperty('detail')
  expect(options.map(({ label }) => label)).not.toContain('hosts')
})

test('the fields already written select among alternatives', () => {
  const fields = labels('{ "switches": [{ | "kind": "number" }] }')
  expect(fields).toContain('min')
  expect(fields).not.toContain('values')
  expect(labels(script('{ | }'))).toEqual(expect.arrayContaining(['send', 'sleep', 'repeat']))
  expect(labels(script('{ "send": {}, | }'))).not.toContain('sleep')
  expect(labels(script('{ "repeat": { "do": [{ "send": { | } }] } }'))).toContain('message')
})

test('values come from the schema', () => {
  expect(labels('{ "interventions": [{ "action": "|" }] }')).toContain('crash')
  expect(accept('{ "processes": [{ "restarts": t| }] }', 'true')).toContain('"restarts": true| }')
})

test('programs, their arguments, checks, metrics and record kinds come from the build', () => {
  expect(labels('{ "processes": [{ "program": "|" }] }')).toContain('server')
  expect(labels('{ "processes": [{ "args": { | }, "program": "server" }] }')).toEqual(
    Object.keys(vocabulary.programs.server),
  )
  expect(labels('{ "checks": ["|"] }')).toContain('executed-at-most-once')
  expect(labels('{ "metrics": [{ "name": "|" }] }')).toContain('retransmissions')
  expect(labels('{ "story": [{ "at": { "kind": "|" } }] }')).toContain('sendOpen')
  expect(labels('{ "switches": [{ "kind": "|" }] }')).toEqual(['choice', 'number'])
})

test('names come from the draft, even from below the cursor', () => {
  expect(labels(`{ "processes": [{ "host": "|" }], ${HOSTS} }`)).toEqual(['A', 'B'])
  expect(labels(script('{ "send": { "to": | } }'))).toEqual(
    expect.arrayContaining(['other', 'own']),
  )
  expect(labels(script('').replace(/}$/, ', "story": [{ "look": ["|"] }] }'))).toContain('A.own')
  expect(labels('{ "switches": [{ "key": "n" }], "hosts": [{ "count": { "switch": "|')).toEqual([
    'n',
  ])
})

test('variables are those of the enclosing process', () => {
  expect(labels(script('{ "let": "a = 1; b = a == 2" }, { "show": { "rows": ["|"] } }'))).toEqual([
    'a',
    'b',
  ])
  expect(labels(script('{ "receive": { "as": "mine" } }, { "add": { "variable": "|" } }'))).toEqual(
    ['mine'],
  )
})

test.each([
  ['{ "hos|" }', 'hosts', '{ "hosts": [|] }'],
  ['{ hos| }', 'hosts', '{ "hosts": [|] }'],
  ['{ "hos|\n  "title": "T" }', 'hosts', '{ "hosts": [|],\n  "title": "T" }'],
  ['{ "hos|, "title": "T" }', 'hosts', '{ "hosts": [|], "title": "T" }'],
  ['{ "ho|tss": [] }', 'hosts', '{ "hosts"|: [] }'],
  ['{ | }', 'title', '{ "title": "|" }'],
  ['{ | }', 'seed', '{ "seed": | }'],
])('accepting in %j leaves well-formed text', (source, label, result) => {
  expect(accept(source, label)).toBe(result)
})

test('nothing is offered in prose, after a value or outside the document', () => {
  for (const source of ['{ "title": "a|" }', '{ "title": "a"| }', '|', '{} |', '{ "x": { | } }'])
    expect(complete(source)).toBeNull()
})

test('any unfinished text gives a range around the cursor, or nothing', async () => {
  const text = script('{ "send": { "to": "other", "message": "a\\"b" } }')
  const offset = fc.nat(text.length)
  await fc.assert(
    fc.property(offset, offset, (a, b) => {
      const pos = Math.min(a, b)
      const found = completionsAt(
        text.slice(0, pos) + text.slice(Math.max(a, b)),
        pos,
        schema,
        vocabulary,
      )
      return !found || (found.from <= found.typedFrom && found.typedFrom <= pos && pos <= found.to)
    }),
    { seed: 1, numRuns: 500 },
  )
})
