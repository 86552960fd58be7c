// Every step and question of a lesson with the browser's own fonts. These are sweeps, because
// src/testing/library/lesson-tests.ts checks the labels and highlights of every lesson's slides.
import { sampleOfLessons, sampleOfSample } from '../../src/testing/harness/sweep-size.ts'
import { linkToLesson } from '../lesson-links.ts'
import { expect, test } from '../page.ts'
import { activeSteps, library, libraryDocument } from '../product.ts'
import { expectQuestionsInView } from './questions.ts'
import { LAPTOP, PROJECTOR, walkLesson } from './walk.ts'

test.use({ viewport: LAPTOP, reducedMotion: 'reduce', keepsApp: true })

async function stopsOf(page) {
  const stops = []
  for await (const stop of walkLesson(page)) stops.push(stop)
  return stops
}
const faulty = (stops) => stops.filter(({ problems }) => problems.length > 0)

const walked = sampleOfLessons(library)
const presentedToo = sampleOfSample(walked)

for (const lesson of walked)
  test(`${lesson.id}: labels are legible, highlights and choices are in view, and the timeline opens`, async ({
    app,
    page,
  }) => {
    await app.open(linkToLesson(lesson.id))
    await expect(page).toHaveTitle(`${lesson.title} · One Machine`)
    const onLaptop = await stopsOf(page)
    expect(onLaptop.length).toBeGreaterThan(2)
    expect(faulty(onLaptop), 'on a laptop').toEqual([])
    await app.tab('Timeline')
    await page.keyboard.press('l')
    await page.setViewportSize(PROJECTOR)
    const asked = activeSteps(lesson).filter(({ ask }) => ask)
    expect(await expectQuestionsInView(app, lesson)).toBe(asked.length)
    if (!presentedToo.includes(lesson)) return

    await app.open(linkToLesson(lesson.id))
    await expect(app.story.locator('h2')).toHaveText(onLaptop[0].title)
    await page.keyboard.press('p')
    await expect(page.getByRole('button', { name: 'Exit' })).toBeVisible()
    const presented = await stopsOf(page)
    expect(presented.map(({ title }) => title)).toEqual(onLaptop.map(({ title }) => title))
    expect(faulty(presented), 'presented').toEqual([])
  })

// This lesson is always tried, because it has a terminal and a question with four choices.
test('one-machine-image: every choice is in view beside a terminal', async ({ app, page }) => {
  await page.setViewportSize(PROJECTOR)
  expect(await expectQuestionsInView(app, libraryDocument('one-machine-image'))).toBeGreaterThan(0)
})
