// The run for who reads it and does not see it.
import { linkToFixture } from './lesson-links.ts'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

test('every press of an arrow goes on by one event, however fast they come, and a lower layer has more', async ({
  app,
}) => {
  await app.openLink(linkToFixture('message-exchange'))
  await app.page.keyboard.press('e')
  const list = app.page.getByRole('listbox', { name: 'Events' })
  const chosen = list.getByRole('option', { selected: true })
  await expect(list).toContainText('On A, “Send()” begins.')
  // The picture has too few events before the first question.
  await app.page.getByRole('combobox', { name: 'Show' }).selectOption('message')
  await list.getByRole('option').first().dispatchEvent('click')
  await expect(chosen).toHaveCount(1)
  const [, , , fourth = 'none'] = await list.getByRole('option').allTextContents()
  await list.focus()
  for (let press = 0; press < 3; press++) await app.page.keyboard.press('ArrowDown')
  await expect(chosen).toHaveText(fourth)
  expect(await app.findings()).toEqual([])
  const last = list.getByRole('option').last()
  const before = await last.innerText()
  await app.page.getByRole('combobox', { name: 'Show' }).selectOption('signal')
  await expect(last).not.toHaveText(before, { useInnerText: true })
  await list.press('Enter')
  await expect(app.inspector).toBeVisible()
})

test('the buttons go both ways through the same events', async ({ app, page }) => {
  await app.openLink(linkToFixture('message-exchange'))
  const slider = page.getByRole('slider', { name: 'Position in the run' })
  await slider.fill('1')
  for (const [name, positions] of [
    ['Next event', '234'],
    ['Previous event', '321'],
  ])
    for (const position of positions) {
      await page.getByRole('button', { name }).click()
      await expect(slider).toHaveValue(position)
    }
})
