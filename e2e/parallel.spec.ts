import type { Locator, Page } from '@playwright/test'
import { expect, test } from './page.ts'

/** Until the page takes it: a gallery that is just being drawn does not listen yet. */
async function drop(page: Page, name: string, text: string, answer: Locator): Promise<void> {
  await expect(async () => {
    await page.evaluate(
      ([its, what]) => {
        const dataTransfer = new DataTransfer()
        dataTransfer.items.add(new File([what as string], its as string))
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
      },
      [name, text],
    )
    await expect(answer).toBeVisible({ timeout: 3000 })
  }).toPass()
}

test('a makefile that is dropped on the gallery is made; one that cannot be made says why', async ({
  app,
}) => {
  const { page } = app
  const dialog = page.getByRole('dialog', { name: 'Your own makefile' })
  await app.open()
  await drop(page, 'rules.mk', 'prog: src/very/long/directory/main.o\n\tcc -o $@ $^\n', dialog)
  await expect(dialog.getByRole('textbox')).toHaveValue(/^prog: src\//)
  await dialog.getByRole('button', { name: 'Make it' }).click()
  await app.settled()
  await page.keyboard.press('End')
  await app.more('Results and events')
  await page.getByRole('combobox', { name: 'Figure' }).selectOption('Job states')
  await expect(app.picture).toContainText('main.o')
  await app.open()
  const why = dialog.getByRole('alert').filter({ hasText: /^Line 1 of the makefile: .* neither/ })
  await drop(page, 'Makefile', '<script>alert(1)</script>', why)
  await page.keyboard.press('Escape')
  await app.open()
  const notice = page.getByRole('status').filter({ hasText: 'neither a scenario nor' })
  await drop(page, 'picture.png', '\u0089PNG\0\0', notice)
})
