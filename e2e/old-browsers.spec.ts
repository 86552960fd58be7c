// Chromium without the features that the oldest supported browsers lack. See "Browsers" in docs/hosting.md.
import { expect, test } from './page.ts'

function removeNewFeatures() {
  for (const name of ['showPopover', 'hidePopover', 'togglePopover'])
    delete HTMLElement.prototype[name]
  delete Navigator.prototype.wakeLock
  delete Element.prototype.requestFullscreen
  // Such a browser also ignores the attribute, which would otherwise hide its element.
  const { setAttribute } = Element.prototype
  Element.prototype.setAttribute = function (name, value) {
    if (name !== 'popover') setAttribute.call(this, name, value)
  }
}

test.beforeEach(async ({ page }) => {
  await page.addInitScript(removeNewFeatures)
  await page.emulateMedia({ reducedMotion: 'reduce' })
})

test('hidden state, sharing and presenting work without popovers, full screen and a wake lock', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 500 })
  await app.openLesson('processor-pool')
  await expect(page.getByText('This browser is too old')).toHaveCount(0)
  await app.more('Results and events')
  await app.picture
    .getByRole('button', { name: /^Show more about/ })
    .first()
    .press('Enter')
  const list = page.getByRole('dialog', { name: /^more about/ })
  await expect(list).toBeInViewport({ ratio: 1 })
  await list.getByRole('button', { name: 'Close' }).click()
  await expect(list).toBeHidden()

  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByRole('img', { name: 'The link as a QR code' })).toHaveCount(1)
  await expect(page.getByRole('button', { name: /QR code/ })).toHaveCount(0)
  await page.keyboard.press('Escape')
  await page.keyboard.press('p')
  await expect(page.locator('main')).toHaveAttribute('data-mode', 'presentation')
})

test('an unsupported browser is told which versions are needed', async ({ app, page }) => {
  await page.addInitScript(() => {
    const { supports } = CSS
    CSS.supports = (...query) => !query[0].includes(':has(') && supports(...query)
  })
  await app.open()
  await expect(page.getByText(/too old.*Firefox 121/)).toBeInViewport()
})
