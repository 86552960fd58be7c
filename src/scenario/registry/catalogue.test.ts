// @slow
import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from '../document/loading/load.ts'
import {
  badgeOf,
  gallery,
  glossary,
  lectures,
  library,
  libraryDocument,
  measured,
  searchable,
} from './catalogue.ts'

test('every document of the library loads', () => {
  for (const document of library)
    expect(loadDocument(document, { hosts: HOST_LIMITS.library })).toMatchObject({ ok: true })
})

test('ids are told apart, and the gallery has one card for each', () => {
  const ids = library.map(({ id }) => id)
  expect(new Set(ids).size).toBe(ids.length)
  expect(gallery.map(({ id }) => id)).toEqual(ids)
  expect(searchable.map(({ id }) => id)).toEqual(ids)
  for (const id of ids) expect(libraryDocument(id)?.id).toBe(id)
})

test('the card of a make says which known program is there beside one’s own makefile, and no other card does', () => {
  const making = gallery.filter(({ alsoMakes }) => alsoMakes !== null)
  expect(making.map(({ id, alsoMakes }) => [id, alsoMakes])).toEqual([['parallel-make', 'Lua']])
})

test('a card shows the figure that its document names, else the first that was read', () => {
  const figure = { metric: 'exchangeMs', unit: 'ms', source: 'a paper' }
  const recalled = { ...figure, value: 1, tag: 'M' }
  const read = { ...figure, value: 2, tag: 'F' }
  const ours = { ...figure, value: 3, tag: 'X' }
  const metrics = [{ name: 'exchangeMs', label: 'Latency' }]
  const badge = (...figures) => badgeOf({ figures, metrics }).figure
  expect(badge(ours, recalled, read)).toBe('Latency: 2 ms (published)')
  expect(badge({ ...recalled, headline: true }, read)).toBe('Latency: 1 ms (recalled)')
  expect(badge({ ...read, calibrated: true })).toBe('Latency: 2 ms (published, fitted)')
  expect(badge({ ...read, category: 'illustration' })).toBeNull()
  expect(badge(ours)).toBeNull()
  expect(badge({ ...read, to: 4 })).toMatch(/^Latency: 2\D+4 ms/)
  expect(gallery.find(({ id }) => id === 'message-exchange')?.figure).toContain('2.54')
})

test('every scenario has search terms and belongs to exactly one lecture', () => {
  for (const { id, terms } of searchable) expect(terms.length, id).toBeGreaterThan(2)
  const taught = lectures.flatMap(({ inClass, afterClass }) => [...inClass, ...afterClass])
  expect(taught.sort()).toEqual(library.map(({ id }) => id).sort())
})

test('a lesson comes after those that it asks the student to read first', () => {
  const order = lectures.flatMap(({ inClass, afterClass }) => [...inClass, ...afterClass])
  for (const { id, notes } of library)
    expect(order.slice(0, order.indexOf(id)), id).toEqual(
      expect.arrayContaining(notes.readFirst ?? []),
    )
})

test('glossary entries name existing lessons, and no lesson defines a term twice', () => {
  const seen = new Set()
  for (const { term, lessons } of glossary)
    for (const id of lessons) {
      const key = `${term.toLowerCase()} in ${id}`
      expect(libraryDocument(id), key).toBeDefined()
      expect(seen.has(key), key).toBe(false)
      seen.add(key)
    }
})

test('a document is data: written down and read again it is the same', () => {
  for (const document of library)
    expect(JSON.parse(JSON.stringify(document))).toStrictEqual(document)
})

test('every parameter has a description', () => {
  const undescribed = [...library, ...measured].flatMap(({ id, switches: parameters }) =>
    parameters.filter(({ says = '' }) => !/\S \S.*\.$/.test(says)).map(({ key }) => `${id} ${key}`),
  )
  expect(undescribed).toEqual([])
})
