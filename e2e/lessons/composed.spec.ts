// A lesson whose steps stand over several runs: links, history, questions and own steps.
import { linkToPage } from '../lesson-links.ts'
import { choose, openMenuFromAnywhere } from '../menu.ts'
import { expect, test } from '../page.ts'
import { activeSteps, libraryDocument } from '../product.ts'
import { LAPTOP, PICTURE } from './walk.ts'

test.use({ viewport: LAPTOP, reducedMotion: 'reduce', keepsApp: true })

const lesson = libraryDocument('program-load')
const steps = activeSteps(lesson)
const heading = (app) => app.story.getByRole('heading', { level: 2 })

test('each step has a link to its own run, and the browser’s Back retraces them', async ({
  app,
  page,
}) => {
  await app.open()
  await app.lesson(lesson.id)
  await expect(heading(app)).toHaveText(steps[0].title)
  await app.press('PageDown', 'PageDown')
  await expect(page).toHaveURL(new RegExp(`!page=${steps[2].id}[!.]`))
  const drawn = await page.locator(PICTURE).textContent()
  expect(drawn).toMatch(/Blast.*Stop-and-wait/)
  await app.page.reload()
  await app.settled()
  await expect(page.locator(PICTURE)).toHaveText(drawn)
  await expect(app.question).toBeVisible()
  for (const { title } of [steps[1], steps[0]]) {
    await page.goBack()
    await expect(heading(app)).toHaveText(title)
  }
  await page.goBack()
  await expect(page.locator(`#scn-${lesson.id}`)).toBeVisible()
})

test('an answer waits for the picture', async ({ app, page }) => {
  await app.openLink(linkToPage(lesson.id, steps[2].id))
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const wasEarly = page.evaluate(async () => {
    while (document.querySelector('.playback .play').textContent !== 'Pause')
      await new Promise(requestAnimationFrame)
    // The answer keeps its space while its explanation plays.
    return (
      document.querySelector('.choice.right')?.checkVisibility({ visibilityProperty: true }) ===
      true
    )
  })
  await page.keyboard.press('r')
  expect(await wasEarly).toBe(false)
  await expect(app.story.getByRole('button', { name: /correct$/ })).toBeVisible()
})

test('the notes have the sources and the code', async ({ app }) => {
  await app.openLesson(lesson.id)
  await app.story.getByRole('button', { name: 'Notes' }).click()
  await expect(app.story).toContainText('Not modelled.')
  await app.story
    .getByText(/^Source code/)
    .first()
    .click()
  await expect(app.story.locator('pre').first()).toContainText('yield*')
  expect(await app.findings()).toEqual([])
})

test('a teacher compares two runs without writing JSON', async ({ app, page }) => {
  await app.openLesson(lesson.id)
  await page.getByRole('button', { name: 'Outline', exact: true }).click()
  const addStep = async (heading) => {
    await app.settled()
    await page.getByRole('button', { name: 'Add what is on screen' }).click()
    await expect(page.getByRole('button', { name: 'Correct a fault or value' })).toBeVisible()
    await page.getByLabel('Heading').fill(heading)
    await expect(page.getByRole('button', { name: heading })).toBeVisible()
  }
  await page.getByRole('slider').fill('4')
  await addStep('Nothing has failed')
  await page.getByRole('slider').fill('3')
  await openMenuFromAnywhere(page, 'F')
  await choose(page, 'Crash it')
  await addStep('A machine crashes')
  await page.getByText('Change the picture').click()
  await page.getByLabel('Title of this run').fill('Broken')
  await page.getByLabel('Compare with').selectOption('Run 1')
  await page.getByRole('checkbox', { name: 'Hide the machines' }).check()
  await expect(page.locator(PICTURE)).toContainText(/Broken.*crashed.*Run 1/)
})
