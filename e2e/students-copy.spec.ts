// A marked word stands in every private field of a lecture, and none of the real outputs may hold one.
import { readFileSync } from 'node:fs'
import { linkOf } from './address.ts'
import { exportDeck, partsOf, tick } from './decks/powerpoint.ts'
import { expect, test } from './page.ts'
import { decodeLink, encodeLink, marksIn, NOTES, PRIVATE_LECTURE } from './product.ts'
import { code, codeText } from './protocol-page.ts'

test.use({ reducedMotion: 'reduce' })

test('on a borrowed computer, every way out gives the students’ copy, and a reload the teacher’s', async ({
  app,
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const field = (label: string) => page.getByLabel(label, { exact: true }).inputValue()
  async function saved(name: string): Promise<string> {
    const download = page.waitForEvent('download')
    await page.getByRole('dialog').getByRole('button', { name }).click()
    return readFileSync(await (await download).path(), 'utf8')
  }
  async function handout(): Promise<string> {
    await tick(page, { lecture: true, answers: true, notes: true })
    await button('Print a handout').click()
    await expect(page.getByText('The handout is ready')).toBeVisible()
    return page.locator('.handout').innerHTML()
  }
  const deck = async (of) => Object.values(partsOf(await exportDeck(page, of))).join('\n')

  const { state } = decodeLink(PRIVATE_LECTURE.lessons[2].link.join(''))
  const own = encodeLink({ ...state, step: 'step-2', lecture: { ...PRIVATE_LECTURE, index: 2 } })
  await app.openLink(own)
  await expect.poll(async () => marksIn(await linkOf(page))).toEqual([])
  await page.reload()
  await app.settled()
  expect(marksIn(await linkOf(page))).toEqual([])
  expect(await page.evaluate('localStorage.getItem("one-machine.lectures")')).toBeNull()

  await page.evaluate('window.print = () => {}')
  await button('Share').click()
  await app.exports()
  const outputs = {
    link: await field('The link'),
    embed: await field('The embed code'),
    picture: await saved('Save as SVG'),
    scenario: await saved('Save the scenario as a file'),
    lessonDeck: await deck('this lesson'),
    lectureDeck: await deck('the whole lecture'),
    handout: await handout(),
  }
  for (const [name, output] of Object.entries(outputs)) expect(marksIn(output), name).toEqual([])
  expect(outputs.lectureDeck).toContain('After the crash')
  expect(outputs.handout).toContain('After the crash')
  expect(await app.findings()).toEqual([])

  await page.getByLabel('Give students your notes').check()
  for (const output of [await field('The link'), await handout()])
    expect(marksIn(output)).toEqual(NOTES)
  await page.getByText('Your own copy, not for students').click()
  for (const output of [await field('Your own link'), await saved('Save your own copy')])
    expect(marksIn(output)).toEqual(marksIn(own))

  await page.keyboard.press('Escape')
  await button('More').click()
  await button('Open in the editor').click()
  await page.getByRole('link', { name: /^Back to/ }).click()
  await app.settled()
  expect(marksIn(await linkOf(page))).toEqual([])
  expect(marksIn(await page.evaluate('history.state.teachersLink'))).toEqual(marksIn(own))
})

test('no key changes the code of a challenge for credit', async ({ app, page }) => {
  await app.openLesson('leader-election')
  await app.more('Make a challenge')
  await page.getByLabel('Goal, as students read it').fill('Silence them.')
  await page.getByLabel('Value', { exact: true }).fill('77')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await app.receive(await page.getByLabel('The link', { exact: true }).inputValue())
  await page.getByRole('button', { name: 'Code', exact: true }).click()
  await expect(page.getByText('its code cannot be changed')).toBeVisible()
  const before = await codeText(page)
  await code(page).click()
  for (const key of ['x', 'Enter', 'Backspace', 'ControlOrMeta+a', 'y', '(', 'Tab'])
    await page.keyboard.press(key)
  expect(await codeText(page)).toBe(before)
  await expect(page.getByRole('button', { name: /^(Check|Set as exercise)$/ })).toHaveCount(0)
})
