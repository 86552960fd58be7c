import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { corpus, FOLDER, RELEASES, withoutRepeats, writtenBy } from './corpus.ts'

const textOf = ({ release, releases, ...entry }) => JSON.stringify(entry)

test('a new release stores an entry only if no release has it yet', () => {
  const [first, second] = corpus('lab').map(textOf)
  const added = '{"link":"#lab?view=new"}'
  const number = String(corpus('lab').length)
  expect(withoutRepeats('lab', [second, added, first, added])).toEqual(['1', added, '0', number])
})

test('a repeated entry is read once, and belongs to each release that wrote it', () => {
  const [entry, ...others] = corpus('readings')
  expect(others.map(textOf)).not.toContain(textOf(entry))
  expect(entry.releases.slice(0, 3)).toEqual(['e867cc22', 'f8b5e868', '3c57b569'])
  expect(writtenBy('3c57b569', 'readings')).toEqual([entry])
})

test('every folder of a release is listed', () => {
  const folders = readdirSync(FOLDER).filter((name) => /^[\da-f]{7,}$/.test(name))
  expect(folders).toEqual(RELEASES.toSorted())
})
