import { expect, test } from './page.ts'
import { encodeLink, libraryDocument, USUAL_VIEW } from './product.ts'

test('a long benchmark shows progress and can be cancelled', async ({ app, page }) => {
  const { id: scenario, revision } = libraryDocument('andrew-or-nfs')
  const link = (parameters) =>
    encodeLink({
      inputs: { scenario, revision, parameters, seed: 1, interventions: [] },
      cursor: { time: 0, ordinal: -1 },
      selection: null,
      view: USUAL_VIEW,
    }).replace(/^(#?s=)?/, 's=')
  const long = link({ design: 'nfs', loadUnits: 20, files: 70 })
  const progress = page.getByRole('region', { name: 'Simulation progress' })
  const cancel = progress.getByRole('button', { name: 'Cancel' })

  await app.open(long)
  await expect(progress).toContainText('simulated')
  await cancel.press('Enter')
  await expect(page.getByRole('button', { name: 'Run again' })).toBeVisible()
  await expect(progress).toBeHidden()

  await page.evaluate((hash) => location.assign(`#${hash}`), link({}))
  await expect(page.locator('svg[data-highlights]')).toBeVisible()
  await page.evaluate((hash) => location.assign(`#${hash}`), long)
  await cancel.press('Enter')
  await expect(page.getByText('The previous settings are restored.')).toBeVisible()
  await app.settled()
  await expect(page).not.toHaveURL(/loadUnits/)
})
