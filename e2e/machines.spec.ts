import { choose } from './menu.ts'
import { expect, test } from './page.ts'
import { decodeLink, encodeLink, libraryDocument, USUAL_VIEW } from './product.ts'

test.use({ reducedMotion: 'reduce', keepsApp: true })

function link(scenario, time, interventions = []) {
  const { revision } = libraryDocument(scenario)
  return encodeLink({
    inputs: { scenario, revision, parameters: {}, seed: 1, interventions },
    cursor: { time, ordinal: -1 },
    selection: null,
    view: USUAL_VIEW,
  }).replace(/^(#?s=)?/, 's=')
}

test('Enter on a partition heals it', async ({ app, page }) => {
  await app.open(
    link('ordered-multicast', 5e6, [{ time: 0, action: 'cut', target: 'cable', amount: 115 }]),
  )
  await app.settled()
  await page
    .getByRole('button', { name: /^Heal the partition between R1, R2 on one side and R3/ })
    .press('Enter')
  await expect
    .poll(() => decodeLink(new URL(page.url()).hash).state?.inputs.interventions)
    .toMatchObject([{ action: 'cut' }, { action: 'heal' }])
})

test('hidden state opens from the keyboard, and a machine in it can be selected', async ({
  app,
  page,
}) => {
  // This is too small for the state of twenty machines.
  await page.setViewportSize({ width: 1024, height: 500 })
  await app.openLesson('processor-pool')
  await app.more('Results and events')
  const marker = app.picture.getByRole('button', { name: /^Show more about/ }).first()
  await marker.press('Enter')
  const list = page.getByRole('dialog', { name: /^more about/ })
  await expect(list).toBeFocused()
  expect(await app.findings()).toEqual([])
  await page.keyboard.press('Escape')
  await expect(list).toBeHidden()
  await expect(marker).toBeFocused()
  await page.keyboard.press('Enter')
  await list.getByRole('button', { name: / P3,/ }).press('Enter')
  await choose(page, 'Details')
  await expect(app.inspector.getByRole('heading', { name: /P3/ })).toBeVisible()
})
