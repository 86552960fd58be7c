// @slow
// The order in which the gallery's pictures are drawn, and when they are drawn again.
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { TAKEAWAY } from '../../src/scenario/document/story/pictures.ts'
import { entries } from '../../src/scenario/registry/catalogue.ts'
import { Films } from './films.ts'

const IDS = ['lost-reply', 'page-read', 'rpc-stubs', 'first-reply']
const chosen = entries.filter(({ document }) => IDS.includes(document.id))
const library = {
  documents: chosen.map(({ document }) => document),
  lessons: chosen.map(({ document, moment }) => ({ id: document.id, moment })),
  lectures: [{ inClass: IDS, afterClass: [] }],
  examples: [],
}

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'one-machine-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

test('a picture that is asked for is drawn first, and the others follow in the gallery’s order', async () => {
  const folder = newFolder()
  const films = new Films(library, { folder })
  expect(films.ids).toEqual(IDS)
  expect((await films.get('rpc-stubs')).shapes.length).toBeGreaterThan(0)
  expect(readdirSync(folder)).toEqual(['rpc-stubs.json'])
  await expect.poll(() => readdirSync(folder), { timeout: 60_000 }).toContain('first-reply.json')
  expect(readdirSync(folder)).toHaveLength(IDS.length)
})

test('only a changed lesson is drawn again, and one that fails spoils no other', async () => {
  const folder = newFolder()
  const first = new Films(library, { folder })
  const drawn = await Promise.all(IDS.map((id) => first.get(id)))
  const writtenAt = (): number => statSync(join(folder, 'page-read.json')).mtimeMs
  const before = writtenAt()
  const steps = { 'lost-reply': 'nowhere', 'rpc-stubs': TAKEAWAY }
  const lessons = library.lessons.map(({ id, moment }) => ({
    id,
    moment: steps[id] ? { step: steps[id] } : moment,
  }))
  const second = new Films({ ...library, lessons }, { folder })
  await expect(second.get('lost-reply')).rejects.toThrow('lost-reply has no step “nowhere”')
  expect(await second.get('rpc-stubs')).not.toEqual(drawn[2])
  expect(await second.get('page-read')).toEqual(drawn[1])
  expect(writtenAt()).toBe(before)
})

test('after a stop, only the pictures that were asked for are drawn', async () => {
  const folder = newFolder()
  const films = new Films(library, { folder })
  const asked = films.get('page-read')
  films.stop()
  await asked
  await expect(films.get('first-reply')).rejects.toThrow('The drawing was stopped.')
  expect(readdirSync(folder)).toEqual(['page-read.json'])
})
