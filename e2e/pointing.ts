// Helpers for tests that act on the picture.
import { menuIn } from './menu.ts'
import { expect } from './page.ts'

export const heading = (app) => app.story.getByRole('heading', { level: 2 })
export const menuOf = (app) => menuIn(app.page)
export const button = (root, name) => root.getByRole('button', { name })
export const bar = (app) => app.page.getByRole('group', { name: 'Ask now' })
export const middle = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 })
export const laneOf = async (app, name) =>
  middle(await button(app.picture, `Act on ${name}`).boundingBox())
export const textOf = async (app, text, index = -1) =>
  middle(await app.picture.locator('svg text').filter({ hasText: text }).nth(index).boundingBox())

/** The entries of the address, without their times. */
export const entries = ({ page }) =>
  [...page.url().matchAll(/do=[^:]*:([^!]*)/g)].map(([, entry]) => entry.replaceAll('$20', ' '))
export const expectEntries = (app, ...all) => expect.poll(() => entries(app)).toEqual(all)

export async function begin(app, lesson) {
  await app.openLesson(lesson)
  for (const faster of ']]]') await app.page.keyboard.press(faster)
  await app.place('Sandbox').click()
  await expect(bar(app)).toBeVisible()
  await app.settled()
}

export async function ask(app, name, choices = {}) {
  const form = bar(app)
    .getByRole('form')
    .filter({ has: button(app.page, name) })
  for (const [label, word] of Object.entries(choices))
    await form.getByLabel(label, { exact: true }).selectOption(word)
  await button(form, name).click()
  await app.settled()
}

export async function drag(app, from, to, preview) {
  const { mouse } = app.page
  await mouse.move(from.x, from.y)
  await mouse.down()
  await mouse.move(to.x, to.y, { steps: 4 })
  await expect(app.picture.locator('.place-preview')).toContainText(preview)
  await mouse.up()
  await app.settled()
}
