import { signLink } from '../src/sharing/links/signed.ts'
import { linkToPage } from './lesson-links.ts'
import { choose } from './menu.ts'
import { expect, test } from './page.ts'
import { openSandbox } from './pointing.ts'

const terminal = (page, host) => page.getByRole('region', { name: `Terminal on ${host}` })
const output = (page, host = 'W1') => terminal(page, host).getByRole('log')
const prompt = (page, host = 'W1') => terminal(page, host).getByRole('textbox')
const picture = (page) => page.locator('.picture-place')

async function type(app, line, host = 'W1') {
  await prompt(app.page, host).fill(line)
  await prompt(app.page, host).press('Enter')
  await expect(output(app.page, host)).toContainText(`$ ${line}`)
}

test.use({ reducedMotion: 'reduce' })

test('a build plays as packets, a group and votes, and survives a typed crash', async ({
  app,
  page,
}) => {
  // The Sandbox offers the Diagram only if a link opens it.
  await app.openLink(
    signLink('p.whole-system@2~fanOut=parallel!do=0ns:type:W1:!t=39000000').slice(1),
  )
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  // Pauses on the frame that shows the votes, however slow this computer is.
  await page.evaluate(() => {
    window.seen = { places: new Set(), hasVotes: false }
    const watch = () => {
      const machines = document.querySelector('g[aria-label="Machines"]')
      for (const text of machines?.querySelectorAll('text') ?? [])
        if (/READ|WRITE|PREPARE/.test(text.textContent))
          window.seen.places.add(text.getBoundingClientRect().x)
      window.seen.hasVotes = /YES/.test(
        document.querySelector('g[aria-label="Sequence diagram"]')?.textContent,
      )
      if (window.seen.hasVotes) document.querySelector('.playback .play').click()
      else requestAnimationFrame(watch)
    }
    watch()
  })
  // Unless a figure is chosen, a build shows its activity.
  await page.getByRole('button', { name: 'Diagram' }).click()
  await type(app, 'make')
  await page.waitForFunction(() => window.seen.hasVotes)
  expect(await page.evaluate(() => window.seen.places.size)).toBeGreaterThan(3)
  await expect(picture(page)).toContainText(/job “make” on W1/)
  await expect(picture(page)).toContainText(/T\d on P\d: \w+\.o/)
  await expect(output(page)).not.toContainText('done')

  await type(app, 'crash F1', 'W2')
  await expect(picture(page)).toContainText('crashed')
  await prompt(page).press('Enter')
  await expect(output(page)).toContainText("'calc' done")
  await page.getByRole('button', { name: 'Files', exact: true }).click()
  await expect(picture(page)).toContainText('missing')
})

test('a line that is typed during the lesson’s build runs at once, and the tour’s crash does not happen', async ({
  app,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await app.openLink(linkToPage('whole-system', 'start'))
  await expect(output(page)).toContainText('$ make -j4')
  await type(app, 'cat note')
  await expect(output(page)).toContainText("'calc' done")
  await expect(picture(page)).not.toContainText('crashed')
})

test('a full terminal shows why it refuses a line', async ({ app, page }) => {
  await openSandbox(app, 'whole-system')
  await type(app, 'make')
  await expect(output(page)).toContainText("'calc' done")
  await prompt(page).fill('crash F2; make')
  await prompt(page).press('Enter')
  const note = await terminal(page, 'W1').getByText('Not sent').boundingBox()
  expect(note.y + note.height).toBeLessThanOrEqual((await prompt(page).boundingBox()).y + 1)
})

test('typed faults are marked and move no control, and the stage stays above the Timeline', async ({
  app,
  page,
}) => {
  await openSandbox(app, 'whole-system')
  const stage = page.locator('[data-stage]')
  await page.getByRole('button', { name: 'Timeline' }).click()
  await expect(stage).toBeVisible()
  await type(app, 'echo hi > a')
  await expect(stage).toBeVisible()
  await expect(stage).toContainText(/\$ echo hi.*F1a = hi/)

  await type(app, 'sleep 600 &')
  const undo = page.getByRole('button', { name: 'Undo' })
  const place = await undo.boundingBox()
  await type(app, 'crash F1', 'W2')
  await type(app, 'crash F2', 'W2')
  await expect(page.locator('.fault-marks i')).toHaveCount(2)
  expect(await undo.boundingBox()).toEqual(place)
  await page.getByRole('button', { name: 'Explain the fault' }).click()
  await page.getByRole('button', { name: 'Back to the Sandbox' }).click()

  const height = async () => (await terminal(page, 'W1').boundingBox()).height
  const small = await height()
  await page.getByRole('button', { name: 'Enlarge the terminals' }).click()
  expect(await height()).toBeGreaterThan(2 * small)
  await expect(output(page)).not.toContainText('Done')
  await prompt(page).press('Enter')
  await expect(output(page)).toContainText(/Done +sleep 600/)
})

test('make survives two crashes, and its link replays the session', async ({ app, page }) => {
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
  await openSandbox(app, 'whole-system')
  await type(app, 'make')
  await page.getByRole('button', { name: /^Look inside/ }).click()
  for (const host of ['P', 'F1']) {
    // Back to the first commit, while the other compilers still run.
    await app.story
      .getByRole('button', { name: /^W1 begins to collect/ })
      .first()
      .click()
    await page
      .getByRole('button', {
        name: host === 'P' ? /^Processor P\d.*parse/ : /^(file server )?F1\b/i,
      })
      .first()
      .click()
    await choose(page, /^Crash/)
    await app.settled()
  }
  await page.getByRole('button', { name: 'Back to the Sandbox' }).click()
  await page.getByRole('button', { name: 'Skip ahead' }).click()
  await expect(output(page)).toContainText(/parse.c\s+\(retry\).*'calc' done/s)
  await type(app, 'where calc')
  await expect(output(page)).toContainText('F2 v1, F3 v1, 1 not responding')
  // That line continued the run, which the link's recipient simulates from its start.
  expect(await page.evaluate(() => window.resumedRuns)).toBe(1)
  expect(await app.findings()).toEqual([])
  const text = await output(page).textContent()
  await page.getByRole('button', { name: 'Share' }).click()
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue()
  await page.keyboard.press('Escape')
  const fingerprint = await app.fingerprint()
  await app.receive(link)
  await expect(output(page)).toHaveText(text)
  expect(await app.fingerprint()).toBe(fingerprint)
})

test('history, completion, a second terminal, Undo, an input method, and Ctrl-C on any layout', async ({
  app,
  page,
}) => {
  await openSandbox(app, 'whole-system')
  await type(app, 'echo "<b>hi</b>" > greeting')
  await prompt(page).press('ArrowUp')
  await expect(prompt(page)).toHaveValue('echo "<b>hi</b>" > greeting')
  await prompt(page).fill('')
  await prompt(page, 'W2').fill('cat gr')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(output(page, 'W2')).toHaveText('$ cat greeting <b>hi</b>')
  await expect(prompt(page, 'W2')).toBeFocused()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(output(page, 'W2')).toBeEmpty()
  await expect(output(page)).toHaveText(/^\$ echo/)

  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await type(app, 'sleep 600')
  await page.keyboard.press('Control+c')
  await type(app, 'pwd')
  await expect(output(page)).toContainText('^C $ pwd /src')

  await page.emulateMedia({ reducedMotion: 'reduce' })
  // The Enter that confirms an input method's text sends nothing.
  await prompt(page).fill('pwd')
  await prompt(page).dispatchEvent('keydown', { key: 'Enter', keyCode: 229 })
  await expect(prompt(page)).toHaveValue('pwd')
  // Cyrillic, Greek and Caps Lock; on Dvorak, C is on another key.
  const presses = [
    ['с', 'KeyC'],
    ['ψ', 'KeyC'],
    ['C', 'KeyC'],
    ['c', 'KeyI'],
  ]
  for (const [i, [key, code]] of presses.entries()) {
    await prompt(page).dispatchEvent('keydown', { key, code, ctrlKey: true })
    await expect(output(page)).toContainText(new RegExp(`(\\^C[^^]*){${i + 2}}`))
  }
})

test('a saved session opens at its end and can be continued', async ({ app, page }, info) => {
  await openSandbox(app, 'whole-system')
  await type(app, 'echo one > a')
  await type(app, 'echo two >> a')
  await page.getByRole('button', { name: 'Share' }).click()
  await app.exports()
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
  await page.getByRole('region', { name: 'Side column' }).focus()
  await page.keyboard.press('Home')
  await expect(prompt(page)).toHaveAttribute('placeholder', 'type to insert a line here')
})
