import { AppPage, expect, test } from './page.ts'

const output = (page) => page.getByRole('log', { name: 'Terminal output' })
const prompt = (page) => page.getByRole('textbox', { name: /^Command on/ })

async function type(app, line) {
  await prompt(app.page).fill(line)
  await prompt(app.page).press('Enter')
  await expect(output(app.page)).toContainText(`$ ${line}`)
}

test.beforeEach(async ({ app, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.addInitScript(() => {
    window.resumedRuns = 0
    window.Worker = class extends Worker {
      constructor(...args) {
        super(...args)
        this.addEventListener('message', ({ data }) => {
          if (data.type === 'resumed') window.resumedRuns++
        })
      }
    }
  })
  await app.openLesson('whole-system')
})

test('make survives two crashes, and its link replays the session', async ({
  app,
  page,
  browser,
  baseURL,
}) => {
  await type(app, 'make')
  await output(page).getByRole('button').first().click()
  for (const host of ['P', 'F1']) {
    // Back to the first commit, while the other compilers still run.
    await page.getByRole('button', { name: /^PREPARE ×/ }).click()
    await page
      .getByRole('button', { name: host === 'P' ? /P\d.*cc parse/ : /^(file server )?F1\b/i })
      .first()
      .click()
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Crash/ })
      .first()
      .click()
    await app.settled()
  }
  await expect(output(page)).toContainText(/parse.c\s+\(retry\).*'calc' done/s)
  await type(app, 'where calc')
  await expect(output(page)).toContainText('F2 v1, F3 v1, 1 not responding')
  // That line continued the run, which the fresh window below simulates from its start.
  expect(await page.evaluate(() => window.resumedRuns)).toBe(1)
  expect(await app.findings()).toEqual([])
  const text = await output(page).textContent()
  await page.getByRole('button', { name: 'Share' }).click()
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue()
  await page.keyboard.press('Escape')

  const fresh = new AppPage(await browser.newPage(), baseURL)
  await fresh.page.goto(link)
  await expect(output(fresh.page)).toHaveText(text)
  await app.details()
  await fresh.details()
  await expect(fresh.fingerprint).toHaveText(await app.fingerprint.textContent())
  expect(fresh.complaints).toEqual([])
  await fresh.page.close()
})

test('history, completion, a second terminal, Undo and Ctrl-C', async ({ app, page }) => {
  await type(app, 'echo "<b>hi</b>" > greeting')
  await prompt(page).press('ArrowUp')
  await expect(prompt(page)).toHaveValue('echo "<b>hi</b>" > greeting')
  await page
    .getByRole('region', { name: /^Terminal/ })
    .getByRole('button', { name: 'W2' })
    .click()
  await prompt(page).fill('cat gr')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(output(page)).toHaveText('$ cat greeting <b>hi</b>')
  await expect(prompt(page)).toBeFocused()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(output(page)).toHaveText(/^\$ echo/)

  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await type(app, 'sleep 600')
  await page.keyboard.press('Control+c')
  await type(app, 'pwd')
  await expect(output(page)).toContainText('^C $ pwd /src')
})

test('a saved session opens at its end and can be continued', async ({ app, page }, info) => {
  await type(app, 'echo one > a')
  await type(app, 'echo two >> a')
  await page.getByRole('button', { name: 'Share' }).click()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: /Save the session/ }).click()
  const file = info.outputPath('session.json')
  await (await download).saveAs(file)
  await app.open()
  await page.locator('input[type=file]').first().setInputFiles(file)
  await expect(output(page)).toContainText('echo two')
  await type(app, 'cat a')
  await expect(output(page)).toContainText('$ cat a one two')
  await expect(prompt(page)).toHaveAttribute('placeholder', '')
  await page.getByRole('region', { name: 'Story' }).getByRole('heading').first().click()
  await page.keyboard.press('Home')
  await expect(prompt(page)).toHaveAttribute('placeholder', 'goes before your later lines')
})
