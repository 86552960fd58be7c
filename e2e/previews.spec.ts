// A lesson's link has its own preview. e2e/offline.spec.ts opens one without a connection.
import { readFileSync } from 'node:fs'
import { linkToLesson } from './lesson-links.ts'
import { expect, test } from './page.ts'
import { libraryDocument } from './product.ts'

const { id, title, asks } = libraryDocument('lost-reply')

test('Share’s link has the lesson’s preview, and opens at the site’s own address', async ({
  app,
  page,
  baseURL,
}) => {
  await app.openLink(linkToLesson(id))
  await page.keyboard.press('s')
  await expect(page.getByLabel('The embed code')).toHaveValue(/one-machine\/\?embed=1#s=/)
  const link = await page.getByLabel('The link', { exact: true }).inputValue()
  await app.receive(link)
  await expect(page.locator('[property="og:title"]')).toHaveAttribute('content', title)
  await expect(page.locator('[property="og:description"]')).toHaveAttribute('content', asks)
  await expect(page).toHaveURL(baseURL + new URL(link).hash)
})

test('it opens on a host that removes .html, and after a mail filter has encoded its #', async ({
  app,
  page,
  baseURL,
}) => {
  await app.receive(`${baseURL}${id}.lesson.html?${linkToLesson(id).replace('#', '%23')}`)
  await expect(page).toHaveURL(new RegExp(`^${baseURL}#s=1p.${id}@`))
  const body = readFileSync(`dist/${id}.lesson.html`)
  await page.route('**/*.lesson', (route) => route.fulfill({ body, contentType: 'text/html' }))
  await app.receive(`${baseURL}${id}.lesson${linkToLesson(id)}`)
  await expect(page).toHaveURL(new RegExp(`^${baseURL}#s=1p.${id}@`))
})
