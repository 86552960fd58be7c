import { choose } from '../menu.ts'
import { expect, test } from '../page.ts'
import { LAPTOP, PICTURE, pictureProblems, waitUntilSettled } from './walk.ts'

test.use({ viewport: LAPTOP, reducedMotion: 'reduce', keepsApp: true })

test.beforeEach(async ({ app, page }) => {
  await app.openLesson('two-phase-commit')
  await page.keyboard.press('End')
  await waitUntilSettled(page)
})

test('the picture can be explored, panned and zoomed', async ({ app, page }) => {
  const picture = page.locator(PICTURE)
  const reset = page.getByRole('button', { name: 'Reset view' })
  expect(await app.findings()).toEqual([])

  const box = (await picture.boundingBox())!
  await page.mouse.move(box.x + 5, box.y + box.height - 30)
  await page.mouse.down()
  await page.mouse.move(box.x + 205, box.y + box.height - 30)
  await page.mouse.up()
  await expect(picture.getByText('later events')).toBeVisible()
  await reset.press('Enter')
  await expect(picture.getByText('later events')).toBeHidden()

  await picture.getByRole('button', { name: /^Coordinator C/ }).press('ArrowRight')
  const participant = picture.locator('[aria-label^="Participant P1"]')
  await expect(participant).toBeFocused()
  await page.keyboard.press('-')
  await expect(picture.getByLabel('Sequence diagram')).toHaveAttribute('transform', /scale\(0\.8\)/)
  await page.keyboard.press('Enter')
  await choose(page, 'Details')
  await expect(participant).toHaveAttribute('aria-current', 'true')
})

test('the picture check finds each kind of problem', async ({ page }) => {
  await page.$eval(PICTURE, (svg) => {
    const [first, second, third] = svg.querySelectorAll('text')
    first.after(first.cloneNode(true))
    second.dataset.truncated = 'a long label'
    third.setAttribute('x', '-500')
    third.dataset.highlight = '["far"]'
    svg.setAttribute('data-highlights', '["absent","far"]')
  })
  const kinds = (await page.$eval(PICTURE, pictureProblems)).map((problem) => problem.split(':')[0])
  expect(kinds.sort()).toEqual([
    'highlight missing',
    'highlight off screen',
    'label off screen',
    'overlap',
    'truncated',
  ])
})
