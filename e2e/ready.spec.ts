// The Sandbox takes an exercise's own data and instants.
import { choose, openMenu } from './menu.ts'
import { expect, test } from './page.ts'
import { begin, button, laneOf, menuOf, textOf } from './pointing.ts'
import { defaultInputs, encodeLink, libraryDocument, USUAL_VIEW } from './product.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', keepsApp: true })

test('a bank takes an opening balance, forgets a refusal, and names its client as the picture does', async ({
  app,
  page,
}) => {
  await begin(app, 'intentions-list')
  await button(app.story, /^Parameters/).click()
  await page.getByLabel('Opening balance of B').fill('237')
  await page.keyboard.press('Enter')
  await app.settled()
  await expect(app.picture).toContainText('237')
  await expect(page.getByText('Crash, after the commit begins')).toHaveCount(0)
  await button(app.story, 'Back to the Sandbox').click()
  const field = (await openMenu(page, 'Client')).getByRole('textbox').first()
  const { width } = await field.boundingBox()
  await field.fill('123456789')
  expect((await field.boundingBox()).width).toBe(width)
  await field.press('Enter')
  const refusal = page.getByText(/must be a whole number/).first()
  await expect(refusal).toBeVisible()
  await field.fill('8')
  await field.press('Enter')
  await expect(app.story.getByRole('rowheader')).toHaveText([/^Client: Write/])
  await app.settled()
  await expect(page).toHaveURL(/do=1.2s:call:A:write/)
  await expect(refusal).toBeHidden()
  await button(app.picture, 'Act on F').click()
  await choose(page, 'More faults…')
  await expect(menuOf(app).getByRole('checkbox', { name: 'Client' })).toBeVisible()
})

test('a click in a quiet stretch means just after the event on its left', async ({ app, page }) => {
  // Wide enough for the history to begin before the quiet stretch.
  await page.setViewportSize({ width: 1500, height: 768 })
  const inputs = {
    ...defaultInputs(libraryDocument('paxos')),
    parameters: { byHand: 'on' },
    interventions: [
      { time: 0, action: 'call', target: 'P1', text: 'propose X' },
      ...['A2', 'A3'].map((to) => ({ time: 4e6, action: 'lose', target: `P1/accept.1@${to}` })),
    ],
  }
  const cursor = { time: 60e6, ordinal: -1 }
  await app.open(
    encodeLink({ inputs, cursor, showsAccount: false, selection: null, view: USUAL_VIEW }).replace(
      '#',
      '',
    ),
  )
  await app.settled()
  const [reply, retry] = [await textOf(app, /^ACCEPTED/, 0), await textOf(app, /^PREPARE/)]
  await page.mouse.click((reply.x + retry.x) / 2, (await laneOf(app, 'P2')).y)
  await expect(menuOf(app).getByLabel('Time', { exact: true })).toHaveValue('8.193ms')
})
