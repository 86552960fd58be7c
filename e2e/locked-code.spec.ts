import { linkToLesson } from './lesson-links.ts'
import { expect, test } from './page.ts'
import { code, codeText, expectSettled, steps } from './protocol-page.ts'

test.use({ viewport: { width: 1366, height: 768 } })

test('locked code starts folded, and opens by keyboard and for a step of a counterexample', async ({
  app,
  page,
}) => {
  await app.open('s=1p.repair-at-most-once@1!t=0!pace=broken.ijxs14')
  await expectSettled(page)
  const line = (text) => code(page).locator('.cm-line', { hasText: text })
  await expect(line('class Client')).toContainText('lines folded')
  await expect(line('class Server')).not.toContainText('folded')
  // The starter fails in a handler of Account, but the editor opens at the student's own line.
  const named = code(page).locator('.cm-named')
  await expect(named).toHaveText(/"execute"/)
  await expect(named).toBeInViewport()
  await steps(page).filter({ hasText: 'A records' }).first().getByRole('button').click()
  await expect(named).toHaveText(/record\("executed"/)
  await expect(named).toBeInViewport()
  await expect(line('class Account')).not.toContainText('folded')
  expect(await app.findings()).toEqual([])
  await line('class Client').click({ position: { x: 2, y: 5 } })
  for (const _ of 'class Client(Node):\n') await page.keyboard.press('ArrowRight')
  await expect(line('class Client')).not.toContainText('folded')
})

test('several lines that arrive at once, as in dictation, change no other line', async ({
  app,
  page,
}) => {
  await app.open(linkToLesson('repair-raft-election-2'))
  await expectSettled(page)
  const before = await codeText(page)
  const lines = '\ndef helper():\n    return 1\n'
  await code(page).press('ControlOrMeta+End')
  await page.keyboard.insertText(lines)
  await expect.poll(() => codeText(page)).toBe(before + lines)
})
