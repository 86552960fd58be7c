// Screenshots of every step of some lessons, as contact sheets, with a list of layout problems.
import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, BrowserContextOptions, Page } from '@playwright/test'
import { openLesson, pictureProblems, walkLesson } from './walk.ts'

const PER_SHEET = 4

export const overflows = (text: Element) =>
  innerWidth > 1023 && text.scrollHeight > text.clientHeight + 1

export async function writeSheets(page: Page, images: Buffer[], folder: string, name = 'sheet') {
  const { width, height } = page.viewportSize()!
  const columns = width > height ? 2 : PER_SHEET
  const sheet = await page.context().newPage()
  await sheet.setViewportSize({
    width: 1600,
    height: Math.ceil(((1600 / columns) * height * PER_SHEET) / width / columns),
  })
  for (let first = 0; first < images.length; first += PER_SHEET) {
    const tags = images
      .slice(first, first + PER_SHEET)
      .map((image) => `<img src="data:image/png;base64,${image.toString('base64')}">`)
    await sheet.setContent(
      `<style>body{margin:0}img{float:left;width:${100 / columns}%;outline:2px solid}</style>${tags.join('')}`,
    )
    await sheet.screenshot({
      path: join(folder, `${name}-${first / PER_SHEET + 1}.png`),
    })
  }
  await sheet.close()
  console.log(`  ${join(folder, `${name}-{1..${Math.ceil(images.length / PER_SHEET)}}.png`)}`)
}

/** Returns the number of problems. Without a folder it only checks. */
export async function shoot(
  browser: Browser,
  lesson: string,
  options: BrowserContextOptions,
  { presenting, hidesText, tab }: { presenting: boolean; hidesText: boolean; tab?: string },
  folder?: string,
) {
  const context = await browser.newContext({ ...options, reducedMotion: 'reduce' })
  const page = await context.newPage()
  let count = 0
  const report = (problem: string) => {
    count++
    console.log(`  ${problem}`)
  }
  page.on('pageerror', (error) => report(`error: ${error.message}`))
  page.on('console', (message) => message.type() === 'error' && report(`error: ${message.text()}`))
  if (folder) {
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder, { recursive: true })
  }
  const mask = hidesText ? [page.locator('.story-panel'), page.locator('h1')] : []
  const images: Buffer[] = []
  try {
    await openLesson(page, lesson, presenting)
    if (tab === 'Wire') await page.keyboard.press('v')
    else if (tab) await page.getByRole('button', { name: tab, exact: true }).click()
    for await (const { stop, title, problems } of walkLesson(page)) {
      const found = tab ? await page.locator('.timeline > svg').evaluate(pictureProblems) : problems
      for (const problem of found) report(`${stop} (${title}): ${problem}`)
      if (await page.locator('.step-text').evaluate(overflows))
        report(`${stop} (${title}): the text does not fit`)
      if (folder)
        images.push(
          await page.screenshot({ path: join(folder, `${stop}.png`), mask, maskColor: '#eef0f3' }),
        )
    }
  } catch (error) {
    report(`stopped: ${(error as Error).message}`)
    if (folder) images.push(await page.screenshot())
  }
  if (folder && images.length > 0) await writeSheets(page, images, folder)
  await context.close()
  return count
}
