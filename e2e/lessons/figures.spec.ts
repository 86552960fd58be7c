import { linkToDocument } from '../lesson-links.ts'
import { choose, menuIn } from '../menu.ts'
import { expect, test } from '../page.ts'
import { libraryDocument } from '../product.ts'
import { LAPTOP, PICTURE, waitUntilSettled } from './walk.ts'

test.use({ viewport: LAPTOP, reducedMotion: 'reduce', keepsApp: true })

const { predictions, runs, notes, takeaway, ...base } = libraryDocument('pipeline')
const sweep = {
  id: 'small',
  title: 'A small sweep',
  x: { switch: 'bufferRecords', values: [0, 4] },
  metrics: ['throughputPerSecond'],
  seeds: 1,
}
const step = {
  id: 'plot',
  title: 'The plot',
  text: 'A plot.',
  at: { ms: 0 },
  figures: ['plot:small'],
  show: { cards: false },
}
const link = linkToDocument({ ...base, predictions: [], sweeps: [sweep], story: [step] })
const invitation = (page) => page.getByText('You can also select any machine or message')

test('a step that shows a sweep settles when the plot is drawn, and invites no selection', async ({
  app,
  page,
}) => {
  await app.open(link)
  expect((await waitUntilSettled(page)).problems).toEqual([])
  await page.getByRole('button', { name: 'The picture in words' }).press('Enter')
  const words = page.getByRole('region', { name: 'The picture in words' })
  await expect(words.getByRole('heading', { name: sweep.title })).toBeVisible()
  await expect(words).toContainText(/\d at 0\b.*\d at 4/)
  await page.getByRole('button', { name: 'The picture in words' }).press('Enter')
  await expect(page.locator(PICTURE).getByRole('button')).toHaveCount(0)
  await page.keyboard.press('i')
  await expect(page.getByRole('group', { name: 'Things to try' })).toBeVisible()
  await expect(invitation(page)).toBeHidden()
})

test('a figure’s machines and messages open their menus, by mouse and by keyboard', async ({
  app,
  page,
}) => {
  await app.openLesson('byzantine-generals')
  await page.keyboard.press('i')
  await expect(invitation(page)).toBeVisible()
  const picture = page.locator(PICTURE)
  await picture.getByRole('button', { name: /^G1 sends \w+ to G2/ }).focus()
  await page.keyboard.press('Enter')
  await choose(page, 'Details')
  await expect(app.inspector).toContainText('from G1')
  await page.keyboard.press('Escape')
  await picture.getByRole('button', { name: 'G3', exact: true }).click()
  await expect(menuIn(page)).toHaveAccessibleName(/G3/)
  await expect(menuIn(page).getByRole('button', { name: 'Crash it' })).toBeVisible()
})

test('a letter does not move ahead of its circle on the compositor’s thread', async ({
  app,
  page,
  browser,
}) => {
  await app.openLesson('lamport-clocks')
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await browser.startTracing(page, { categories: ['blink.animations'] })
  await page
    .locator('text.moving')
    .first()
    .evaluate(async (letter) => {
      letter.setAttribute('transform', 'translate(200 50)')
      await letter.getAnimations()[0].finished
    })
  expect(String(await browser.stopTracing())).toMatch(/"compositeFailed":[1-9]/)
})
