// Every lesson: its key moment, opened by the link in its system's reference, then every step at two sizes.
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from '../page.ts'
import { clock, decodeLink, library } from '../product.ts'
import { LAPTOP, PROJECTOR, walkLesson } from './walk.ts'

test.use({ viewport: LAPTOP, reducedMotion: 'reduce', keepsApp: true })

const ROW = /^\| (?<title>[^|]+) \| \[(?<step>[^\]]+)\]\([^#)]*#(?<link>s=[^)]+)\) \| [^|]+ \|$/gm
const reference = readdirSync('src/systems')
  .map((system) => readFileSync(`src/systems/${system}/REFERENCE.md`, 'utf8'))
  .join('')
const moments = [...reference.matchAll(ROW)].map(({ groups }) => groups)

test('the references have a key moment for each scenario', () => {
  const titles = (list) => list.map(({ title }) => title).sort()
  expect(titles(moments)).toEqual(titles(library))
})

async function openMoment(app, { title, step, link }) {
  const { page, story } = app
  await app.open(link)
  await expect(page.getByRole('heading', { level: 1, name: title })).toBeVisible()
  await app.settled()
  const { inputs, cursor } = decodeLink(`#${link}`).state
  if (inputs.interventions.length === 0)
    await expect(story.getByRole('heading', { level: 2, name: step })).toBeVisible()
  await app.details()
  await expect(page.getByRole('timer', { name: 'Time' })).toContainText(clock(cursor.time).figure)
}

async function stopsOf(page) {
  const stops = []
  for await (const stop of walkLesson(page)) stops.push(stop)
  return stops
}
const faulty = (stops) => stops.filter(({ problems }) => problems.length > 0)

for (const { id, title } of library)
  test(`${id}: its key moment opens, highlights are in view and labels are legible`, async ({
    app,
    page,
  }) => {
    const start = await app.linkTo(id)
    await openMoment(
      app,
      moments.find((each) => each.title === title),
    )

    await app.open(start)
    const onLaptop = await stopsOf(page)
    expect(onLaptop.length).toBeGreaterThan(2)
    expect(faulty(onLaptop), 'on a laptop').toEqual([])

    await page.setViewportSize(PROJECTOR)
    await page.keyboard.press('Home')
    await page.keyboard.press('p')
    await expect(page.getByRole('button', { name: 'Exit' })).toBeVisible()
    const presented = await stopsOf(page)
    expect(presented.map(({ title }) => title)).toEqual(onLaptop.map(({ title }) => title))
    expect(faulty(presented), 'presented').toEqual([])
    await page.keyboard.press('Escape')
    await page.waitForFunction(() => !document.fullscreenElement)
  })
