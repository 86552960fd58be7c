// The links to key moments in each system’s reference, each opened as a reader would.
import { readdirSync, readFileSync } from 'node:fs'
import { clock } from '../src/analysis/numbers.ts'
import { library } from '../src/registry/catalogue.ts'
import { decodeLink } from '../src/share/link.ts'
import { type AppPage, expect, test } from './page.ts'

interface Row {
  readonly title: string
  readonly storyStep: string
  readonly link: string
}

const ROW = /^\| (?<title>[^|]+) \| \[(?<beat>[^\]]+)\]\([^#)]*#(?<link>s=[^)]+)\) \| [^|]+ \|$/gm
const reference = readdirSync('src/systems')
  .map((system) => readFileSync(`src/systems/${system}/REFERENCE.md`, 'utf8'))
  .join('')
const rows = [...reference.matchAll(ROW)].map(({ groups }) => groups as unknown as Row)

test('the list has a row for each scenario', () => {
  expect(rows.map(({ title }) => title).sort()).toEqual(library.map(({ title }) => title).sort())
})

/** Opened one after the other in one window, as from a list of links. */
const AT_A_TIME = 9
for (let first = 0; first < rows.length; first += AT_A_TIME) {
  const some = rows.slice(first, first + AT_A_TIME)
  test(`opened at their instants: ${some.map(({ storyStep }) => storyStep).join(', ')}`, async ({
    app,
  }) => {
    for (const row of some) await test.step(row.title, () => opens(app, row))
  })
}

async function opens(app: AppPage, { title, storyStep, link }: Row): Promise<void> {
  const { page, story } = app
  await app.open(link)
  await expect(page.getByRole('heading', { level: 1, name: title })).toBeVisible()
  await app.settled()
  const decoded = decodeLink(`#${link}`)
  if (!decoded.ok) throw new Error(decoded.sentence)
  if (decoded.state.inputs.interventions.length === 0)
    await expect(story.getByRole('heading', { level: 2, name: storyStep })).toBeVisible()
  await app.details()
  const { figure } = clock(decoded.state.cursor.time)
  await expect(page.getByRole('timer', { name: 'Time' })).toContainText(figure)
}

test('a link names its step among several at one instant', async ({ app }) => {
  const { page, story } = app
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await app.open()
  await app.lesson('computer-room')
  const heading = story.getByRole('heading', { level: 2 })
  while ((await heading.textContent()) !== 'False sharing') {
    await expect(story).toHaveAttribute('data-last', 'false')
    await page.keyboard.press('PageDown')
    await app.settled()
  }
  await expect(page).toHaveURL(/!step=false-sharing/)
  await app.reload()
  await expect(heading).toHaveText('False sharing')
})
