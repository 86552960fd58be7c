// The one place where browser tests learn how to open the app and what may never happen in it.

import { readFileSync } from 'node:fs'
import { AxeBuilder } from '@axe-core/playwright'
import { expect, type Locator, type Page, type Request, type Route } from '@playwright/test'
import { fixturePath } from '../src/testing/fixtures/scenarios.ts'
import { pressNext } from './lessons/press-next.ts'
import { test as base } from './tab.ts'

const AXE = readFileSync('node_modules/axe-core/axe.min.js', 'utf8')
/** The links of the gallery's cards, read once in each worker. */
let cardLinks: string[] | undefined
const WCAG = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa']

/**
 * Reports failed requests, except those that the browser cancels because their page is being left.
 * A test must leave for `/blank`, because `about:blank` makes no request and so goes unnoticed.
 */
function onLostRequest(page: Page, report: (request: Request) => void): void {
  const needed = new Set<Request>()
  let isLeaving = false
  page.on('request', (request) => {
    if (request.isNavigationRequest() && request.frame() === page.mainFrame()) {
      isLeaving = true
      needed.clear()
    } else if (!isLeaving) needed.add(request)
  })
  page.on('load', () => {
    isLeaving = false
  })
  page.on('requestfailed', (request) => {
    if (needed.has(request) || request.failure()?.errorText !== 'net::ERR_ABORTED') report(request)
  })
}

/** Holds back the matching files. The result lets them pass, or ends them in another way. */
export async function holdBack(
  page: Page,
  pattern: RegExp,
  end = (route: Route): Promise<void> => route.continue(),
): Promise<() => void> {
  let release = (): void => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(pattern, (route) => released.then(() => end(route)))
  return release
}

/** Replaces a scenario's text. `fill` would insert it before CodeMirror has seen the selection. */
export async function replaceLines(page: Page, text: string): Promise<void> {
  await page.getByLabel('The scenario’s lines').press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

/** Chooses an entry of the header's More menu. */
export async function chooseMore(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'More', exact: true }).click()
  await page.getByRole('group', { name: 'More' }).getByRole('button', { name }).click()
}

export class AppPage {
  readonly page: Page
  /** Everything that the chosen tab draws. */
  readonly picture: Locator
  readonly story: Locator
  /** The question that the story asks just now. */
  readonly question: Locator
  readonly inspector: Locator
  /** Errors, console errors (the content policy's violations are among them), lost and foreign requests. */
  readonly complaints: string[] = []

  constructor(page: Page, baseURL: string) {
    this.page = page
    this.picture = page.locator('.picture-place')
    this.story = page.getByRole('region', { name: 'Side column' })
    this.question = this.story.getByText('Predict', { exact: true })
    this.inspector = page.getByRole('region', { name: 'Inspector' })
    const { origin } = new URL(baseURL)
    page.on('pageerror', (error) => this.complaints.push(`error: ${error.message}`))
    page.on('console', (message) => {
      if (message.type() === 'error') this.complaints.push(`console: ${message.text()}`)
    })
    onLostRequest(page, (request) => this.complaints.push(`lost: ${request.url()}`))
    page.on('request', (request) => {
      const url = new URL(request.url())
      if (/^(data|blob):$/.test(url.protocol) || url.origin === origin) return
      this.complaints.push(`foreign: ${request.url()}`)
    })
  }

  /** Opens the app at a link, whose # may be left out. */
  async open(link = ''): Promise<void> {
    await this.page.goto(link === '' ? './' : `./#${link.replace(/^#/, '')}`)
    await expect(this.page.locator('#root > *').first()).toBeAttached()
  }

  /** Opens a link to a scenario, and waits for it. */
  async openLink(link: string): Promise<void> {
    await this.open(link)
    await this.settled()
  }

  /** Opens a whole address as its recipient would: in a new load of the app, with empty storage. */
  async receive(address: string): Promise<void> {
    await this.page.goto('/blank')
    await this.page.evaluate('localStorage.clear(); sessionStorage.clear()')
    await this.page.goto(address)
    await this.settled()
  }

  /** Opens a scenario from its card, with the pointer or with the Enter key, and turns animation off. */
  async scenario(title: RegExp | string, by: 'pointer' | 'key' = 'pointer'): Promise<void> {
    const outsideList = this.page.locator('a:not(.lecture-list a)')
    const card = this.page.getByRole('link', { name: title }).and(outsideList).first()
    await this.page.emulateMedia({ reducedMotion: 'reduce' })
    if (by === 'key') await card.press('Enter')
    else await card.click()
    await this.settled()
  }

  /** Opens a scenario file, and turns animation off. */
  async file(its: Parameters<Locator['setInputFiles']>[0]): Promise<void> {
    await this.page.getByLabel('Open a scenario file').setInputFiles(its)
    await this.page.emulateMedia({ reducedMotion: 'reduce' })
    await this.settled()
  }

  /** Opens a frozen scenario, whose wording a test may rely on. */
  async fixture(id: string): Promise<void> {
    await this.file(fixturePath(id))
  }

  /** What follows the # in the link of a scenario's card. */
  async linkTo(id: string): Promise<string> {
    if (!cardLinks) {
      await this.open()
      const cards = this.page.locator('.scn')
      await cards.first().waitFor()
      cardLinks = await cards.evaluateAll((links) => links.map(({ hash }) => hash.slice(1)))
    }
    return cardLinks.find((link) => link.includes(`.${id}@`))!
  }

  /** Opens a library scenario by its link, without drawing the gallery. */
  async openLesson(id: string): Promise<void> {
    await this.openLink(await this.linkTo(id))
  }

  /** Opens a library scenario from the gallery. */
  async lesson(id: string): Promise<void> {
    await this.page.locator(`a[href*=".${id}@"]`).first().press('Enter')
    await this.settled()
  }

  /** Waits until the lesson has loaded and stopped playing. */
  async settled(): Promise<void> {
    await expect(this.story).toHaveAttribute('data-settled', 'true')
  }

  /** Presses keys, and waits for the lesson after each. */
  async press(...keys: string[]): Promise<void> {
    for (const key of keys) {
      await (key === 'PageDown' ? pressNext(this.page) : this.page.keyboard.press(key))
      await this.settled()
    }
  }

  /** A narrow window folds the tabs and the playback bar away. */
  async openControls(): Promise<void> {
    const toggle = this.page.locator('.controls-toggle[aria-expanded="false"]')
    if (await toggle.isVisible()) await toggle.click()
  }

  /** Goes to a place. In a narrow window, a menu of the header has them. */
  async visit(name: 'Lesson' | 'Sandbox' | 'What if?'): Promise<void> {
    const menu = this.page.locator('.scenario-top .more > .btn', {
      hasText: /^(Lesson|Sandbox|What)/,
    })
    await expect(menu.or(this.place(name))).toBeVisible()
    if (await menu.isVisible()) await menu.click()
    await this.place(name).click()
  }

  /** Chooses a tab, and waits for its picture. */
  async tab(name: string): Promise<void> {
    const tabs = this.page.getByRole('group', { name: 'Picture' })
    await this.openControls()
    await tabs.getByRole('button', { name, exact: true }).click()
    const isTimed = name === 'Timeline' || name === 'Wire'
    const drawing = isTimed ? '.timeline-place :is(svg, canvas)' : '.lesson-drawing svg'
    await expect(this.picture.locator(drawing).first()).toBeAttached()
  }

  more(name: string): Promise<void> {
    return chooseMore(this.page, name)
  }

  /** Unfolds the exports of Share, which must be open. */
  exports(): Promise<void> {
    return this.page.getByText('Export or embed').press('Enter')
  }

  /** A button of the switch between the Lesson, the Sandbox and “What if?”. */
  place(name: 'Lesson' | 'Run' | 'Sandbox' | 'What if?'): Locator {
    return this.page.getByRole('group', { name: 'Place' }).getByRole('button', { name })
  }

  /** Opens the plain account beneath a written case. */
  unfoldAccount(): Promise<void> {
    return this.story.getByRole('button', { name: 'What happens in this run' }).press('Enter')
  }

  /** The checksum of the run, once that has finished. */
  async fingerprint(): Promise<string> {
    await this.more('Results and events')
    await this.whole()
    const text = await this.page.getByLabel('Run checksum').innerText()
    await this.page
      .locator('.pane-buttons, .check-panel')
      .getByRole('button', { name: /^Back/ })
      .click()
    return text
  }

  /** From here on no key is ahead of the run. */
  async whole(): Promise<void> {
    await expect(this.story).toHaveAttribute('aria-busy', 'false')
  }

  /** Answers the question, and has the run answer it. */
  async answer(choice = 1): Promise<void> {
    await this.page.keyboard.press(String(choice))
    await this.page.keyboard.press('r')
    await expect(this.story.getByRole('button', { name: /correct$/ })).toBeVisible()
  }

  /** Steps to a title, or to the last step, answering each question; returns how many there were. */
  async playTo(last?: string): Promise<number> {
    const end = last
      ? this.story.getByRole('heading', { name: last, exact: true })
      : this.story.getByText(/^Step (\d+) of \1$/)
    let asked = 0
    for (let press = 0; press < 30; press++) {
      // An answer takes the place of its step's title.
      if (last && (await end.isVisible())) return asked
      if (await this.question.isVisible()) {
        asked++
        await this.answer()
      }
      if (await end.isVisible()) return asked
      await this.page.keyboard.press('PageDown')
      await this.whole()
    }
    throw new Error(`“${last}” never came.`)
  }

  /** px by which the page is wider than the window. */
  tooWide(): Promise<number> {
    return this.page.evaluate(() => Math.max(0, document.documentElement.scrollWidth - innerWidth))
  }

  /** Every violation of WCAG 2.2 AA that can be told from the page. */
  async findings(): Promise<string[]> {
    const { violations } = await (await this.axe()).withTags(WCAG).analyze()
    return violations.flatMap(({ id, nodes }) =>
      nodes.map((node) => `${id}: ${node.target.join(' ')}`),
    )
  }

  /** Looks at the page in all themes, one after the other, by their key. */
  async inEachTheme(
    look: (theme: string) => Promise<void>,
    themes = ['dark', 'projector', 'light'],
  ): Promise<void> {
    for (const theme of themes) {
      await this.page.keyboard.press('t')
      await expect(this.page.locator('html')).toHaveAttribute('data-theme', theme)
      await look(theme)
    }
  }

  /** The page has no frames, so axe needs no second window to bring their results together: five times as fast. */
  private async axe(): Promise<AxeBuilder> {
    // The builder would load its unminified source twice for every analysis.
    if (await this.page.evaluate('!window.axe')) await this.page.evaluate(`${AXE};0`)
    return new AxeBuilder({ page: this.page, axeSource: '0' })
      .options({ resultTypes: ['violations'] })
      .setLegacyMode(true)
  }

  /** Accessibility violations that keep someone from using the page. */
  async barriers(): Promise<string[]> {
    const { violations } = await (await this.axe()).analyze()
    return violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.target.join(' ')}`))
  }
}

/** `test` with the app's page; a test fails when the page complained while it ran. */
export const test = base.extend<{ app: AppPage }>({
  app: async ({ page, baseURL }, use) => {
    const app = new AppPage(page, baseURL ?? '')
    await use(app)
    expect(app.complaints).toEqual([])
  },
})

export { expect }
