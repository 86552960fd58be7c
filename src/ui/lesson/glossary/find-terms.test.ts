import { expect, test } from 'vitest'
import { termFinder } from './find-terms.ts'

const glossary = [
  { term: 'Lease', definition: 'lease', lessons: [] },
  { term: 'Commit', definition: 'commit', lessons: [] },
  { term: 'Commit point', aliases: ['R + W'], definition: 'point', lessons: [] },
  { term: 'Commit', definition: 'local', lessons: ['git'], local: true },
]
const marked = (text, scenario?) =>
  termFinder(
    glossary,
    scenario,
  )(text)
    .map(({ text, entry }) => (entry ? `[${text}|${entry.definition}]` : text))
    .join('')

test.each([
  ['Release the leases, then a lease.', 'Release the [leases|lease], then a lease.'],
  ['The **commit-point** of a COMMIT', 'The [commit-point|point] of a [COMMIT|commit]'],
  ['R + W > N', '[R + W|point] > N'],
])('marks the terms in “%s”', (text, expected) => expect(marked(text)).toBe(expected))

test('a lesson’s own meaning of a word wins', () => {
  expect(marked('commit', 'git')).toBe('[commit|local]')
})

test('without a glossary the text keeps its bold parts', () => {
  expect(termFinder([])('a **b**')).toEqual([
    { text: 'a ', bold: false },
    { text: 'b', bold: true },
  ])
})

test('a plural ends in “es” only where English spells it so', () => {
  const find = termFinder(['Jam', 'Process'].map((term) => ({ term, definition: '', lessons: [] })))
  const terms = find('James jams two processes.').filter(({ entry }) => entry)
  expect(terms.map(({ text }) => text)).toEqual(['jams', 'processes'])
})
