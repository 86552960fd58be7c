// A link to a page of a lesson opens that page, whichever release wrote it.
import { expect, test } from './page.ts'
import { activeSteps, libraryDocument } from './product.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' })

// Release 1.2.0 wrote these links. Their pages have had other runs or instants since.
const OPENING = '#s=1p.lost-reply@2!t=3254899.10!step=problem!print=ad0d.6a6f.q3431l'
const ANSWER =
  '#s=1p.causal-multicast@1!t=39999000.7!step=concurrent!answer=shown!print=2b21.3914.83rl27'

const steps = activeSteps(libraryDocument('lost-reply'))
const heading = (app) => app.story.getByRole('heading', { level: 2 })

test('a released link opens its step, Next goes on, and the address names each page', async ({
  app,
  page,
}) => {
  await app.open(OPENING.slice(1))
  await expect(heading(app)).toHaveText(steps[0].title)
  await app.settled()
  await expect(page).toHaveURL(new RegExp(`lost-reply@\\d+!page=${steps[0].id}\\.`))
  await page.keyboard.press('PageDown')
  await expect(heading(app)).toHaveText(steps[1].title)
  await expect(page).toHaveURL(new RegExp(`!page=${steps[1].id}[.!]`))
  await page.goBack()
  await expect(heading(app)).toHaveText(steps[0].title)
  await page.keyboard.press('s')
  await expect(page.getByRole('textbox', { name: 'The link' })).toHaveValue(
    page.url().replace('#', 'lost-reply.lesson.html#'),
  )
  await expect(page.getByRole('dialog')).toContainText('The link opens this page of the lesson')
})

test('a released answer survives a reload, which no longer needs the table of released pages', async ({
  app,
  page,
}) => {
  const requests = []
  page.on('request', (request) => requests.push(request.url()))
  const loadsTable = () => requests.some((url) => url.includes('upgrade-link'))
  const correct = app.story.getByRole('button', { name: /correct$/ })
  await app.open(ANSWER.slice(1))
  await expect(correct).toBeVisible()
  expect(loadsTable()).toBe(true)
  await expect(page).toHaveURL(/!page=.*!question=.*!answer=shown/)
  requests.length = 0
  await page.reload()
  await expect(correct).toBeVisible()
  expect(loadsTable()).toBe(false)
})

/** Returns a function that lists the embed's messages, with each step by its id. */
async function embed(page, url) {
  await page.goto('./404.html')
  await page.setContent(
    `<script>window.received = []; addEventListener('message', ({ data }) => received.push(data))</script>
    <iframe width="960" height="540" src="${url}"></iframe>`,
  )
  return () =>
    page.evaluate(() => window.received.map(({ type, id }) => (type === 'step' ? id : type)))
}

test('an embed of a later page reports no step before it', async ({ page, baseURL }) => {
  const link = '#s=1p.whole-system@2!t=3100000000!step=make!print=3399.259c.qsbk1k'
  await expect.poll(await embed(page, `${baseURL}?embed=1${link}`)).toEqual(['ready', 'make'])
})

test('an embed of a released link steps through its lesson', async ({ page, baseURL }) => {
  const received = await embed(page, `${baseURL}?embed=1${OPENING}`)
  await expect.poll(received).toEqual(['ready', steps[0].id])
  await page.evaluate(() =>
    frames[0].postMessage({ namespace: 'one-machine', type: 'next', asKey: true }, '*'),
  )
  await expect.poll(received).toEqual(['ready', steps[0].id, steps[1].id])
})
