// What the tests of hosting and of offline use share.
import { cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test as base, expect } from '@playwright/test'
import { preview } from 'vite'
import { linkToLesson } from './lesson-links.ts'

export const README_PICTURES = readFileSync('README.md', 'utf8').match(/!\[/g).length

/** Gives every asset a new name and index.html a new revision, as a changed build does. */
export function redeploy(folder) {
  const assets = readdirSync(join(folder, 'assets'))
  const known = new Set(assets)
  const renamed = (text) =>
    text.replace(/(?<=[/"'`])[\w.-]+\.(?:js|css)\b/g, (name) =>
      known.has(name) ? `v2-${name}` : name,
    )
  for (const file of ['index.html', 'sw.js', ...assets.map((name) => `assets/${name}`)]) {
    const text = renamed(readFileSync(join(folder, file), 'utf8'))
    writeFileSync(
      join(folder, file),
      file === 'sw.js' ? text.replaceAll('revision:"', '$&v2') : text,
    )
    renameSync(join(folder, file), join(folder, renamed(file)))
  }
}

/** `site` is a private copy of dist/ on its own server, without CORS headers. */
export const test = base.extend({
  site: async ({ browserName }, use, info) => {
    const folder = info.outputPath(browserName)
    cpSync('dist', folder, { recursive: true })
    const server = await preview({
      configFile: false,
      appType: 'mpa',
      base: '/course/',
      build: { outDir: folder },
      preview: { host: '127.0.0.1', port: 0, cors: false },
    })
    await use({ folder, url: server.resolvedUrls.local[0], stop: () => server.close() })
    await server.close()
  },
})

export const LINK = linkToLesson('lost-reply')

export const expectRunFinished = (page) =>
  expect(page.getByRole('region', { name: 'Side column' })).toHaveAttribute('aria-busy', 'false')
export const home = (page) => page.getByRole('link', { name: /One Machine/ }).click()
export const entryScript = (page) => page.locator('script[type=module]').first()

export async function openLesson(page, id = 'lost-reply') {
  await page.locator(`#scn-${id}`).click()
  await expectRunFinished(page)
  await expect(page.getByRole('alert')).toHaveCount(0)
}

/** The grid shows that the window has its style sheet. */
export async function expectPresenterWindow(page) {
  await page.keyboard.press('p')
  const opened = page.waitForEvent('popup')
  await page.keyboard.press('n')
  const presenter = await opened
  await expect(presenter.getByRole('main')).toHaveCSS('display', 'grid')
  await presenter.close()
  await page.keyboard.press('p')
}
