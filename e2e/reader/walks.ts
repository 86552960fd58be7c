// What `npm run test:reader` does with the keyboard, and what Orca must say. The expected words are read from the screen.
import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { type Browser, chromium, type Locator, type Page } from '@playwright/test'
import { BROWSER_FLAGS, SANDBOX } from '../../scripts/lib/browser-flags.mjs'
import { libraryDocument } from '../../src/scenario/registry/catalogue.ts'
import { linkTo, linkToPractice, linkToSandbox } from '../../src/ui/store/links/plain-links.ts'
import { Orca, until } from './orca.ts'

interface Listener {
  readonly page: Page
  readonly orca: Orca
}

const TRANSCRIPT = 'test-results/speech.txt'
const BUILD_MS = 300_000
const MOST_PRESSES = 80
/** Such as `A.client/send1`. */
const INTERNAL_NAME = /\b[A-Z]\w*\.[a-z]\w+/

const settled = (page: Page): Promise<void> => page.locator('[data-settled=true]').waitFor()
const textsOf = (page: Page, selector: string): Promise<string[]> =>
  page.locator(selector).allTextContents()

/** Presses Tab until the control has the focus, and Orca has named it. */
async function tabTo({ page, orca }: Listener, control: Locator, name: string): Promise<void> {
  for (let presses = 0; presses < MOST_PRESSES; presses++) {
    const before = await page.evaluateHandle(() => document.activeElement)
    const isAhead = await control.evaluate(
      (each) =>
        !(each.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING),
    )
    orca.press(isAhead ? 'Tab' : 'shift+Tab')
    await until('the focus to move', () => before.evaluate((its) => its !== document.activeElement))
    if (await control.evaluate((each) => each === document.activeElement))
      return until(`“${name}”`, () => orca.timesSaid(name) > 0)
  }
  throw new Error(`Tab does not reach “${name}”.`)
}

/** Next is held for a moment at a question, against a double press. */
async function pressNext({ page, orca }: Listener): Promise<void> {
  await page.locator('.next[aria-disabled=false]').waitFor()
  const before = await page.locator('.step-text').textContent()
  orca.press('Return')
  await until(
    'the next page',
    async () => (await page.locator('.step-text').textContent()) !== before,
  )
  await settled(page)
}

async function answerQuestion(listener: Listener): Promise<void> {
  const { page, orca } = listener
  const choice = page.locator('.choice').first()
  const chosen = await choice.locator('span').innerText()
  await tabTo(listener, choice, chosen)
  orca.press('Return')
  await orca.saysOnce(`You chose: ${chosen}`)
  await tabTo(listener, page.locator('.next'), 'Reveal')
  await pressNext(listener)
  const right = await page.locator('.choice.right > span').first().innerText()
  await orca.saysOnce(
    `${right === chosen ? 'Right' : 'Wrong'}. The answer is: ${right}`,
    ...(await textsOf(page, '.because .told, .feedback .told')),
  )
}

async function takeLesson(listener: Listener): Promise<void> {
  const { page, orca } = listener
  await tabTo(listener, page.locator('.next'), 'Next')
  const opening = await page.locator('.step-text > .told').first().innerText()
  let questions = 0
  while ((await page.locator('[data-activity=takeaway]').count()) === 0) {
    await pressNext(listener)
    const [title] = await textsOf(page, '.step-text h2')
    const caption = await textsOf(page, '.step-text > .told:not(:has(a))')
    const question = await page.locator('.predict > h3').allInnerTexts()
    await orca.saysOnce(`${title} ${caption[0]}`, ...caption, ...question)
    assert.doesNotMatch(orca.said(), INTERNAL_NAME)
    assert.equal(orca.timesSaid(opening), 0, 'An earlier page is read again.')
    if (question.length === 0) continue
    await answerQuestion(listener)
    questions++
  }
  await orca.saysOnce('The end of the lesson')
  assert.ok(questions > 0, 'The lesson has asked no question.')
}

/** The open words change with each page, and Orca drops an announcement among too many changes. */
async function takeRound(listener: Listener): Promise<void> {
  const { page, orca } = listener
  await page.getByRole('button', { name: 'The picture in words' }).press('Enter')
  while ((await page.locator('[data-activity=takeaway]').count()) === 0) {
    await answerQuestion(listener)
    await pressNext(listener)
    await orca.saysOnce(...(await page.locator('.predict > h3').allInnerTexts()))
  }
  await orca.saysOnce('of 5 correctly')
}

async function readPicture({ page, orca }: Listener): Promise<void> {
  // In browse mode, H goes to the next heading, and Down reads on.
  orca.press('h')
  await orca.saysOnce('The picture in words', 'heading level 2')
  orca.press('Return')
  const lines = page.getByRole('region', { name: 'The picture in words' }).locator('li')
  await lines.first().waitFor()
  const unread = await lines.allTextContents()
  for (let presses = 0; unread.length > 0; presses++) {
    assert.ok(presses < MOST_PRESSES, `Down does not reach “${unread[0]}”.`)
    orca.press('Down')
    await until('the next line', () => orca.said() !== '')
    // Orca may announce a list before it reads the first item.
    await until(
      'a whole line',
      () => !/(list with \d+ items?|leaving \w+)\.?\n$/i.test(orca.said()),
    )
    if (orca.timesSaid(unread[0]) > 0) unread.shift()
  }
}

async function runBuild(listener: Listener): Promise<void> {
  const { page, orca } = listener
  await tabTo(
    listener,
    page.getByRole('button', { name: 'Run the build' }).first(),
    'Run the build',
  )
  // On a busy machine, the build would play for minutes at its usual speed.
  for (const faster of ']]') await page.keyboard.press(faster)
  orca.press('Return')
  await page.locator('.command-caption', { hasText: 'has finished' }).waitFor({ timeout: BUILD_MS })
  await orca.saysOnce('“make -B” succeeds')
  await settled(page)
  const output = await textsOf(page, '[aria-label="Terminal on W1"] [role=log] span')
  const commands = output.filter((line) => line.includes('cc -'))
  assert.ok(commands.length > 1, 'The build has printed no commands.')
  // The narration quotes a command too, but the terminal does not.
  const unquoted = orca.said().replace(/“.*?”/g, '')
  for (const line of commands) assert.equal(unquoted.split(line.trim()).length - 1, 1, line)
  assert.match(orca.said(), /run “make -B” for W1, as one process group/)
}

const WALKS = [
  {
    name: 'a lesson and its questions',
    link: linkTo(libraryDocument('lost-reply')),
    motion: 'reduce',
    take: takeLesson,
  },
  {
    name: 'a round of practice',
    link: linkToPractice(libraryDocument('raft-election')),
    motion: 'reduce',
    take: takeRound,
  },
  {
    name: 'a picture in words',
    link: linkTo(libraryDocument('lost-reply')),
    motion: 'reduce',
    take: readPicture,
  },
  {
    name: 'a build',
    link: linkToSandbox(libraryDocument('whole-system')),
    motion: 'no-preference',
    take: runBuild,
  },
] as const

/** Returns the number of walks that failed. */
export async function takeWalks(executablePath: string, site: string): Promise<number> {
  const orca = new Orca()
  let browser: Browser | undefined
  let failed = 0
  try {
    await orca.start()
    browser = await chromium.launch({
      executablePath,
      headless: false,
      args: [...BROWSER_FLAGS, '--force-renderer-accessibility', '--start-maximized'],
      chromiumSandbox: SANDBOX,
    })
    for (const { name, link, motion, take } of WALKS) {
      const page = await browser.newPage({
        viewport: null,
        reducedMotion: motion,
        serviceWorkers: 'block',
      })
      page.setDefaultTimeout(60_000)
      const start = orca.all().length
      try {
        await page.goto(site + link)
        // A new window has the focus in its address bar.
        await page.bringToFront()
        await settled(page)
        await until('Orca to find the page', () => orca.all().includes('One Machine', start))
        await take({ page, orca })
        console.log(`passed: ${name}`)
      } catch (error) {
        failed++
        console.error(`failed: ${name}\n${error}\nSince the last key, Orca said:\n${orca.said()}`)
      }
      await page.close()
    }
  } finally {
    mkdirSync('test-results', { recursive: true })
    writeFileSync(TRANSCRIPT, orca.all())
    console.log(`All that Orca said is in ${TRANSCRIPT}.`)
    orca.stop()
    await browser?.close()
  }
  return failed
}
