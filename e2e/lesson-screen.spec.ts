// The Lesson view around its picture. The wording is read from the document.

import { onlyInFull } from '../src/testing/harness/sweep-size.ts'
import { linkToLesson, linkToPage } from './lesson-links.ts'
import { hiddenParts, readToEnd, SMALL_PHONE } from './lessons/phone.ts'
import { choose } from './menu.ts'
import { expect, test } from './page.ts'
import { activeSteps, lectures, libraryDocument } from './product.ts'

const lesson = libraryDocument('two-phase-commit')
const steps = activeSteps(lesson)
const heading = (app) => app.story.getByRole('heading', { level: 2 })
const machine = (page, name) =>
  page
    .locator('.picture-place')
    .getByRole('button', { name: new RegExp(`^(\\w+ )?${name}\\b`) })
    .first()

/** In px on the screen. */
const labelSizes = (page) =>
  page
    .locator('.picture-place svg text')
    .evaluateAll((labels) =>
      labels.map((its) => parseFloat(getComputedStyle(its).fontSize) * its.getScreenCTM().a),
    )
const smallestLabel = async (page) => Math.min(...(await labelSizes(page)))

/** In a narrow window, the main button scrolls until the end of the page is above the foot. */
const readUntilInView = (page, last) =>
  expect(async () => {
    await readToEnd(page)
    const [box, buttons] = [
      await last.boundingBox(),
      await page.locator('.step-buttons').boundingBox(),
    ]
    expect(box.y + box.height).toBeLessThanOrEqual(buttons.y)
  }).toPass({ timeout: 45_000 })

test.use({ reducedMotion: 'reduce', keepsApp: true })

const openAt = (app, id) => app.openLink(linkToPage(lesson.id, id))

for (const [mode, width, height] of [
  ['laptop', 1366, 768],
  ['presentation', 1280, 720],
  ['narrow embed', 320, 540],
  ['phone', 390, 664],
  ['turned phone', 750, 342],
  ...onlyInFull([
    ['embed', 960, 540],
    ['embed in a column', 600, 540],
    ['small phone', 360, 640],
  ]),
])
  test(`${mode}: every step, question and answer is in view`, async ({ app, page }) => {
    await page.setViewportSize({ width, height })
    await page.goto(`./${mode.includes('embed') ? '?embed=1' : ''}${linkToLesson(lesson.id)}`)
    await app.settled()
    if (mode === 'presentation') await page.keyboard.press('p')
    const scrolls = width < 800
    const expectInView = async (text) => {
      for (const paragraph of text.split('\n\n'))
        await expect(app.story).toContainText(paragraph.replaceAll('**', '').split('{')[0], {
          useInnerText: true,
        })
      await expect(page.locator('.step-buttons')).toBeInViewport({ ratio: 0.99 })
      if (scrolls) await expect.poll(() => page.evaluate(hiddenParts)).toEqual([])
      else
        for (const part of [heading(app), page.locator('.picture-place')])
          await expect(part).toBeInViewport({ ratio: 0.99 })
      expect(
        await page.locator('.step-text').evaluate((box) => box.scrollHeight - box.clientHeight),
      ).toBe(0)
      expect(await app.tooWide()).toBe(0)
      if (scrolls) await expect.poll(() => smallestLabel(page)).toBeGreaterThanOrEqual(8.4)
    }
    for (const { text, ask, id } of steps) {
      await expectInView(text)
      if (id === 'instant' || id === steps.at(-1).id) expect(await app.findings()).toEqual([])
      if (ask) await readUntilInView(page, page.locator('.choice').last())
      await app.press('PageDown')
      if (!ask) continue
      await expectInView(lesson.predictions.find((each) => each.id === ask).because)
      await expect(app.story.getByRole('button', { name: /correct$/ })).toBeInViewport()
      await app.press('PageDown')
      // A new page starts at its top, and by itself scrolls little more than its header away.
      const scrolled = () => page.locator('.lesson-screen').evaluate((box) => box.scrollTop)
      await expect.poll(scrolled).toBeLessThanOrEqual(52)
    }
    await expectInView(lesson.takeaway.text)
    if (mode.includes('phone'))
      await readUntilInView(page, app.story.getByText('Practise', { exact: true }))
  })

test('no label is larger than the heading, unless the picture is enlarged or presented', async ({
  app,
  page,
}) => {
  const excess = async () => {
    const size = await page.locator('h1').evaluate((its) => getComputedStyle(its).fontSize)
    return Math.max(...(await labelSizes(page))) - parseFloat(size)
  }
  await page.setViewportSize({ width: 1366, height: 768 })
  await app.openLesson('price-of-consistency')
  await expect.poll(excess).toBeCloseTo(0, 1)
  await page.setViewportSize({ width: 2560, height: 1440 })
  await expect.poll(excess).toBeCloseTo(0, 1)
  await page.keyboard.press('z')
  // Twice the heading's size would be the limited type, enlarged.
  await expect.poll(excess).toBeGreaterThan(60)
  await page.getByRole('button', { name: 'Reset view' }).click()
  await page.keyboard.press('p')
  await expect.poll(excess).toBeGreaterThan(10)
  await page.keyboard.press('p')
  await app.openLesson('lost-reply')
  await app.tab('Timeline')
  await page.locator('.timeline text').first().waitFor()
  await expect.poll(excess).toBeCloseTo(0, 1)
})

test('under a high picture, a phone shows the sentence that plays, and then leads to the text', async ({
  app,
  page,
}) => {
  await page.setViewportSize(SMALL_PHONE)
  await openAt(app, steps[0].id)
  await app.tab('Rules')
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.keyboard.press('PageDown')
  const copy = page.locator('.current-sentence')
  await expect(copy).toContainText('forces its update')
  for (const faster of ']]]') await page.keyboard.press(faster)
  await expect(copy).toHaveText(steps[1].title)
  await expect(heading(app)).not.toBeInViewport()
  for (const [type, clientY] of Object.entries({ touchstart: 570, touchmove: 550 }))
    await copy.dispatchEvent(type, { touches: [{ identifier: 0, clientY }] })
  await expect(page.locator('.lesson-screen')).toHaveJSProperty('scrollTop', 20)
  await copy.click()
  await expect(heading(app)).toBeInViewport()
  await expect(copy).toBeHidden()
})

test('a thing to try is reachable when presenting, and its run can be compared and undone', async ({
  app,
}) => {
  await openAt(app, 'instant')
  const before = await heading(app).textContent()
  await app.press('p', 'i')
  const things = app.story.getByRole('group', { name: 'Things to try' })
  await things.getByRole('button', { name: lesson.suggestions[0].label }).click()
  await expect(app.story).toContainText('Your experiment')
  await app.press('p', 'End')
  await app.story.getByRole('button', { name: 'Compare', exact: true }).click()
  await expect(app.story.getByRole('columnheader', { name: 'Run 2' })).toBeVisible()
  expect(await app.findings()).toEqual([])
  await app.story.getByRole('button', { name: 'Undo' }).click()
  await expect(heading(app)).toHaveText(before)
})

test('a message that has already arrived can be explained and dropped', async ({ app, page }) => {
  await openAt(app, 'aborted')
  const vote = app.picture.locator('[data-type="message"]', { hasText: 'sends NO' }).first()
  await vote.press('Enter')
  await choose(page, 'Details')
  await app.inspector.getByRole('button', { name: 'Why?' }).click()
  await expect(app.story.getByRole('list', { name: 'Causes' })).toContainText('P1 votes NO')
  await page.keyboard.press('Escape')
  await expect(app.inspector).toContainText(/NO from P1 to C/)
  await app.inspector.getByRole('button', { name: 'Choose a fault…' }).click()
  await choose(page, 'Drop it')
  await app.settled()
  await expect(app.story).toContainText('Your experiment')
  await expect(app.story).toContainText(/NO from P1 to C is lost/)
})

test('an old link with parameters can be compared, and a remote dismisses its notice', async ({
  app,
  page,
}) => {
  await app.openLink('s=1p.ordered-multicast@1~ordering=off!t=101649986.kych1b')
  await page.getByRole('button', { name: 'Parameters', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Compare', exact: true })).toBeVisible()
  await expect(page.locator('.notice')).toContainText('has been corrected since the link was made')
  await app.press('PageDown')
  await expect(page.locator('.notice')).toBeHidden()
})

test('a large presentation is full screen, stays awake and takes clicks where they land', async ({
  app,
  page,
}) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  // The init script needs a new load.
  await page.goto('/blank')
  await page.addInitScript(() => {
    navigator.wakeLock.request = async () => {
      window.awake = true
      return { release: async () => Object.assign(window, { awake: false }) }
    }
  })
  await openAt(app, 'instant')
  await page.keyboard.press('p')
  const held = () => page.evaluate(() => [document.fullscreenElement !== null, window.awake])
  await expect.poll(held).toEqual([true, true])
  expect(await page.getByRole('main').boundingBox()).toMatchObject({ width: 1920, height: 1080 })
  await machine(page, 'P2').click()
  await choose(page, 'Details')
  await expect(app.inspector.getByRole('heading')).toContainText('P2')
  await page.getByRole('button', { name: 'Close' }).click()
  await page.keyboard.press('Escape')
  await expect.poll(held).toEqual([false, false])
})

test('a remote runs on to the next lesson of a lecture', async ({ app, page }) => {
  const { id, inClass, afterClass } = lectures.find((each) => each.inClass.includes(lesson.id))
  const path = [...inClass, ...afterClass].filter(libraryDocument)
  await page.goto(`./?path=${id}${linkToPage(path[0])}`)
  await expect(app.story).toHaveAttribute('data-last', 'true')
  await app.press('p', 'PageDown')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(libraryDocument(path[1]).title)
  await expect(page.getByRole('main')).toHaveAttribute('data-mode', 'presentation')
})
