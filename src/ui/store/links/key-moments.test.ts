// @slow
// The links of the key moments, as the references print them.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { library } from '../../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { sweepCases } from '../../../testing/harness/sweep-size.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { stepHere } from '../story/steps.ts'
import { linkOf } from './link.ts'

const ROW = /^\| (?<title>[^|]+) \| \[(?<step>[^\]]+)\]\([^#)]*(?<link>#s=[^)]+)\) \| [^|]+ \|$/gm
const reference = readdirSync('src/systems')
  .map((system) => `src/systems/${system}/REFERENCE.md`)
  .filter(existsSync)
  .map((file) => readFileSync(file, 'utf8'))
  .join('')
const moments = [...reference.matchAll(ROW)].map(({ groups }) => groups)

test('the references have a key moment for each scenario', () => {
  const titles = (list) => list.map(({ title }) => title).sort()
  expect(titles(moments)).toEqual(titles(library))
})

for (const { id, title } of sweepCases(sweepCases(library)))
  test(`${id}: its key moment opens`, async () => {
    const { step, link } = moments.find((each) => each.title === title)
    const { state, follow, column } = pageUser()
    await follow(link)
    expect([state().document.title, stepHere(state()).title]).toEqual([title, step])
    expect(column()).toContain(step)
    const { page, cursor } = decodeLink(link).state
    // A link names a page only at its resting place.
    if (page) expect(linkOf(state())).toBe(link)
    else expect(state().cursor.time).toBe(cursor.time)
  })
