// Neither a key nor Check loses what the user has staged.
import { linkToCalls } from './lesson-links.ts'
import { expect, test } from './page.ts'
import { expectSettled, openFile, PING, result, sampleCheck } from './protocol-page.ts'

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' })

const button = (app, name) => app.page.getByRole('button', { name, exact: true })

test('in Present, keys only move through the Sandbox, which outlasts the Lesson and a reload', async ({
  app,
  page,
}) => {
  const calls = [
    [1, 'P1', 'send P2'],
    [10, 'P2', 'send P3'],
  ]
  await app.openLink(linkToCalls('lamport-clocks', calls))
  await app.press('p')
  const entries = app.story.getByRole('button', { name: 'All 2 actions' })
  const results = app.story.getByRole('table', { name: 'Your actions' })
  // The press after this offer would return to the lesson.
  const toEnd = async (key) => {
    const offer = page.getByText(`Press ${key === 'ArrowLeft' ? 'Back' : 'Next'} again to return`)
    for (let i = 0; i < 8 && !(await offer.isVisible()); i++) await app.press(key)
    await expect(offer).toHaveCount(1)
    await expect(entries).toBeAttached()
  }
  await toEnd('ArrowRight')
  // The older row is folded away.
  await entries.click()
  await expect(results.getByRole('row')).toHaveCount(2)
  await entries.click()
  const text = await results.textContent()
  await toEnd('ArrowLeft')
  await expect(results).not.toBeAttached()
  await toEnd('ArrowRight')
  await expect(results).toHaveText(text)

  await app.place('Lesson').click()
  await app.press('p')
  await expect(page).not.toHaveURL(/call:P1/)
  await page.reload()
  await app.settled()
  await app.place('Sandbox').click()
  await app.settled()
  await button(app, 'Explain').click()
  await expect(page).toHaveURL(/call:P1:send.*call:P2:send.*account=shown/)
  await page.reload()
  await button(app, 'Back to the Sandbox').click()
  await expect(results).toContainText('P3')
})

test('Check finds a bug while the lesson is run by hand, and the staged run can be restored', async ({
  app,
  page,
}) => {
  await app.open(
    linkToCalls('paxos', [[5, 'P1', 'propose **y**']], { quorum: '1' }, { code: true }),
  )
  await expectSettled(page)
  await button(app, 'Check').click()
  await expect(result(page)).toContainText('Violated', {
    timeout: 60_000,
  })
  await button(app, 'Back to your experiment').click()
  await expect(page).toHaveURL(/call:P1:propose/)
  await button(app, 'Skip ahead').click()
  await expect(page.getByRole('table', { name: 'Your actions' })).toContainText('**y**')
})

test('Check shows no tick if no run does any work', async ({ app, page }) => {
  await page.addInitScript(sampleCheck)
  await openFile(app, PING.replace('self.on_retry()', 'pass').replace(/@eventually.*?done\n/s, ''))
  await expectSettled(page)
  await button(app, 'Check').click()
  await expect(result(page)).toContainText('No run did any work')
})
