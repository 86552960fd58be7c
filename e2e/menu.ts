// The ways to the menu of a machine or a message. `page` may also be the frame of an embedded lesson.
import type { FrameLocator, Locator, Page } from '@playwright/test'

export const menuIn = (page: Page | FrameLocator): Locator => page.locator('.action-menu')

/** Opens the list of machines and messages by its key. */
export async function openList(page: Page): Promise<Locator> {
  await page.keyboard.press('x')
  return menuIn(page)
}

/** Goes from the open list to the menu of a machine, by its name, or of the first message that matches. */
export async function chooseInList(list: Locator, subject: string | RegExp): Promise<Locator> {
  const isMachine = typeof subject === 'string'
  await list
    .getByRole('group', { name: isMachine ? 'Machines' : 'Messages' })
    .getByRole('button', { name: isMachine ? new RegExp(`^${subject}\\b`) : subject })
    .first()
    .press('Enter')
  return list
}

export const openMenu = async (page: Page, subject: string | RegExp): Promise<Locator> =>
  chooseInList(await openList(page), subject)

/** Opens it even if a field has the focus, by first moving that to a button. */
export async function openMenuFromAnywhere(
  page: Page | FrameLocator,
  subject: string | RegExp,
): Promise<Locator> {
  await page.getByRole('button', { name: 'More', exact: true }).press('x')
  return chooseInList(menuIn(page), subject)
}

/** Opens it through the button of a challenge or a draft. */
export async function openMenuByButton(
  page: Page | FrameLocator,
  subject: string | RegExp,
): Promise<Locator> {
  await page.getByRole('button', { name: 'Choose a fault…' }).click()
  return chooseInList(menuIn(page), subject)
}

/** Presses an item of the open menu. */
export async function choose(page: Page | FrameLocator, name: string | RegExp): Promise<Locator> {
  await menuIn(page).getByRole('button', { name }).click()
  return menuIn(page)
}
