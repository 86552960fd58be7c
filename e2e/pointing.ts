// Helpers for tests that open a step or a Sandbox, and act on its picture.
import { linkToSandbox, linkToStep } from '../src/ui/store/links/plain-links.ts'
import { menuIn, openMenuFromAnywhere } from './menu.ts'
import { expect } from './page.ts'
import { activeSteps, libraryDocument } from './product.ts'

export const events = (app) => app.story.getByRole('region', { name: 'Events' })
export const resultOf = (app, name) =>
  app.story.getByRole('row', { name }).last().getByRole('cell').first()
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

/** Opens the step with this id or title by its link. */
export async function openStep(app, lesson, step) {
  const document = libraryDocument(lesson)
  const { id, title } = activeSteps(document).find((each) => [each.id, each.title].includes(step))
  await app.open(linkToStep(document, id).slice(1))
  await expect(app.story.getByRole('heading', { name: title, exact: true })).toBeVisible()
  await app.settled()
}

export async function openSandbox(app, lesson) {
  const document = libraryDocument(lesson)
  await app.open(linkToSandbox(document).slice(1))
  await expect(app.page).toHaveTitle(`${document.title} · One Machine`)
  await expect(app.story.locator('.sandbox-buttons')).toBeAttached()
  await app.settled()
}

/** Opens a Sandbox whose motion plays at the highest speed. */
export async function begin(app, lesson) {
  await openSandbox(app, lesson)
  for (const faster of ']]]') await app.page.keyboard.press(faster)
}

/** Presses one of the Sandbox's buttons. */
export async function press(app, name) {
  await button(bar(app), name).click()
  await app.settled()
}

/** Asks a machine for an operation in its menu. `words` has a value for some of the arguments. */
export async function ask(app, machine, name, words = {}) {
  const menu = await openMenuFromAnywhere(app.page, machine)
  const form = menu.getByRole('form', { name })
  for (const [label, word] of Object.entries(words)) {
    const field = form.getByLabel(label, { exact: true })
    const isChoice = await field.evaluate((each) => each.tagName === 'SELECT')
    await (isChoice ? field.selectOption(word) : field.fill(word))
  }
  await button(menu.locator('.operations'), name).click()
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
