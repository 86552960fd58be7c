// Two protocols, and the controls of the protocol screen.
import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import { type AppPage, expect } from './page.ts'

export const PAXOS = readFileSync('src/testing/fixtures/paxos.py', 'utf8')
export const PING = `
class Client(Node):
    def start(self):
        self.done = False
        self.on_retry()
    def on_retry(self):
        self.send(nodes(Server), "ping")
        self.set_timer("retry", 10)
    def on_pong(self, sender):
        self.done = True
        self.cancel_timer("retry")
class Server(Node):
    def on_ping(self, sender):
        self.send(sender, "pong")
@eventually
def answered():
    return states(Client)[0].done
faults(loss=True)
run_for(60)
`

export const code = (page: Page): Locator => page.getByRole('textbox', { name: 'Protocol code' })
/** The editor draws only the lines near those in view, and it scrolls to the handler that runs. */
export const codeText = (page: Page): Promise<string> =>
  code(page).evaluate((content) => content.cmTile.root.view.state.doc.toString())
export const result = (page: Page): Locator => page.getByRole('status', { name: 'Result' })
export const executedLines = (page: Page): Locator =>
  page.getByRole('status', { name: 'Executed lines' })
export const panel = (page: Page): Locator => page.getByRole('region', { name: 'Check' })
export const steps = (page: Page): Locator =>
  page.getByRole('list', { name: 'Causes' }).getByRole('listitem')
export const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true })
export const expectSettled = (page: Page): Promise<void> =>
  expect(panel(page)).toHaveAttribute('data-settled', 'true')

/** Runs in the page. Check's workers then make one run in 25, while the page counts all of them. */
export function sampleCheck(): void {
  const post = Worker.prototype.postMessage
  Worker.prototype.postMessage = function (message, ...rest) {
    const isCheck = message.type === 'check'
    post.call(this, isCheck ? { ...message, slices: 25 * message.slices } : message, ...rest)
  }
}

export async function openFile(app: AppPage, text: string): Promise<void> {
  await app.open()
  const file = { name: 'paxos.py', mimeType: 'text/x-python', buffer: Buffer.from(text) }
  await app.page.getByLabel('Open a scenario file').setInputFiles(file)
}

export async function replace(page: Page, from: string, to: string): Promise<void> {
  await button(page, 'Find').click()
  for (const [name, text] of [
    ['Find', from],
    ['Replace', to],
  ]) {
    await page.getByRole('textbox', { name }).fill(text)
    await page.keyboard.press('End')
  }
  await button(page, 'replace all').click()
  await button(page, 'close').click()
  await expectSettled(page)
}

/** The link that Share offers after an action. */
export async function linkAfter(page: Page, act: () => Promise<void>): Promise<string> {
  await act()
  await button(page, 'Share').click()
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue()
  await page.keyboard.press('Escape')
  return link
}
