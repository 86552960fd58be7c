import { expect, test } from './page.ts'
import { encodeLink, libraryDocument, USUAL_VIEW } from './product.ts'

const revision = libraryDocument('message-exchange')?.revision ?? 1
const LINK = encodeLink({
  inputs: { scenario: 'message-exchange', revision, parameters: {}, seed: 1, interventions: [] },
  cursor: { time: 1_000_000, ordinal: -1 },
  selection: null,
  view: USUAL_VIEW,
}).replace(/^#?s=/, '')

/** The worker's code, as the page fetches it, replaced by one that ends or hangs. */
const FATES = [
  ['falls silent', 'postMessage({ type: "ready" }); self.onmessage = () => { for (;;) {} }'],
  [
    'dies',
    'postMessage({ type: "ready" }); self.onmessage = () => { setTimeout(() => { throw new Error("gone") }, 0) }',
  ],
] as const

for (const [fate, body] of FATES) {
  test(`a worker that ${fate}: the page stays alive and says what happened`, async ({ app }) => {
    const { page } = app
    await page.route(/simulation\.worker.*\.js/, (route) =>
      route.fulfill({ contentType: 'text/javascript', body }),
    )
    // The page waits ten seconds by this clock for a silent worker.
    await page.addInitScript(() => {
      const now = performance.now.bind(performance)
      performance.now = () => now() * 10
    })
    await app.open()
    await page.getByRole('link', { name: /Send, Receive, Reply/ }).click()
    await expect(
      page
        .getByRole('status')
        .filter({ hasText: /simulator|worker|run/i })
        .first(),
    ).toBeVisible({ timeout: 20_000 })
    await page
      .getByRole('link', { name: /One Machine/ })
      .first()
      .click()
    await expect(page.getByRole('heading', { name: 'Many machines, one computer.' })).toBeVisible()
  })
}

test('embedded in a sandboxed frame without an origin, it still runs', async ({ app, baseURL }) => {
  const { page } = app
  const shared = (baseURL ?? '').replace('/one-machine/', '/shared/')
  // A page of somebody else's, so that our own content policy is not asked.
  await page.route('**/course.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<link rel="icon" href="data:,"><iframe sandbox="allow-scripts" width="1200" height="700" src="${shared}?embed=1#s=${LINK}"></iframe>`,
    }),
  )
  await page.goto('./course.html')
  const inside = page.frameLocator('iframe')
  await expect(inside.getByRole('region', { name: 'Side column' })).toHaveAttribute(
    'data-settled',
    'true',
  )
  await expect(inside.getByRole('button', { name: 'Play' })).toBeVisible()
})

test('a lesson whose card is in view is simulated before the click, and not again', async ({
  app,
  page,
}) => {
  await page.addInitScript(() => {
    window.requested = []
    const { postMessage } = Worker.prototype
    Worker.prototype.postMessage = function (message) {
      if (message.inputs?.scenario === 'slow-or-dead')
        window.requested.push(JSON.stringify(message.inputs))
      postMessage.call(this, message)
    }
  })
  await app.open()
  const card = page.locator('#scn-slow-or-dead')
  await card.scrollIntoViewIfNeeded()
  await page.waitForFunction(() => window.requested.length > 0)
  await card.click()
  await expect(app.story).toHaveAttribute('data-settled', 'true')
  const [early, ...later] = await page.evaluate(() => window.requested)
  expect(later).not.toContain(early)
})
