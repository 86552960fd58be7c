// Every step of a lesson with the browser's own fonts, and its key moment. These are sweeps, because
// src/testing/library/lesson-tests.ts checks the labels and highlights of every lesson's slides.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { sweepCases } from '../../src/testing/sweep-size.ts'
import { expect, test } from '../page.ts'
import { decodeLink, library, shortTime } from '../product.ts'
import { LAPTOP, PROJECTOR, walkLesson } from './walk.ts'

test.use({ viewport: LAPTOP, reducedMotion: 'reduce', keepsApp: true })

const ROW = /^\| (?<title>[^|]+) \| \[(?<step>[^\]]+)\]\([^#)]*#(?<link>s=[^)]+)\) \| [^|]+ \|$/gm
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

async function openMoment(app, { title, step, link }) {
  const { page, story } = app
  await app.open(link)
  await expect(page.getByRole('heading', { level: 1, name: title })).toBeVisible()
  await app.settled()
  await expect(story.getByRole('heading', { level: 2, name: step })).toBeVisible()
  const { page: named, cursor } = decodeLink(`#${link}`).state
  // Share names a page only at its resting place.
  if (named) {
    await page.keyboard.press('s')
    await expect(page.getByRole('textbox', { name: 'The link' })).toHaveValue(
      new RegExp(`#${link}$`),
    )
    await page.keyboard.press('Escape')
  } else await expect(page.getByRole('timer', { name: 'Time' })).toHaveText(shortTime(cursor.time))
}

async function stopsOf(page) {
  const stops = []
  for await (const stop of walkLesson(page)) stops.push(stop)
  return stops
}
const faulty = (stops) => stops.filter(({ problems }) => problems.length > 0)

const walked = sweepCases(library)
const presentedToo = sweepCases(walked)

for (const lesson of walked)
  test(`${lesson.id}: highlights are in view, labels are legible and the timeline opens`, async ({
    app,
    page,
  }) => {
    await app.open(await app.linkTo(lesson.id))
    await expect(page).toHaveTitle(`${lesson.title} · One Machine`)
    const onLaptop = await stopsOf(page)
    expect(onLaptop.length).toBeGreaterThan(2)
    expect(faulty(onLaptop), 'on a laptop').toEqual([])
    await app.tab('Timeline')
    if (!presentedToo.includes(lesson)) return

    await page.keyboard.press('l')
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

for (const { id, title } of presentedToo)
  test(`${id}: its key moment opens`, ({ app }) =>
    openMoment(
      app,
      moments.find((each) => each.title === title),
    ))
