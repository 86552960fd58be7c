// The gallery as a place in which one finds something.
import { linkToLecture, linkToLesson, linkToPage } from './lesson-links.ts'
import { PHONE } from './lessons/phone.ts'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce' })

test('on a tablet the gallery fits the screen in every theme', async ({ app, page }) => {
  await app.open()
  await expect(page.getByRole('searchbox')).toBeVisible()
  for (const theme of ['dark', 'projector', 'light']) {
    await page.keyboard.press('t')
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme)
    for (const width of [720, 820, 1024, 1101]) {
      await page.setViewportSize({ width, height: 1180 })
      expect(await app.tooWide(), `${theme}, ${width} px`).toBe(0)
    }
  }
})

test('a lecture lists its lessons in order and stays in the address', async ({ app, page }) => {
  await app.open()
  await page.getByRole('button', { name: 'Lectures' }).click()
  await page.getByRole('button', { name: 'Crash recovery' }).click()
  await app.page.reload()
  const own = page.locator('.shelf', { has: page.getByRole('heading', { name: / class$/ }) })
  await expect(own.locator('h3')).toHaveText([/atomicity/, /Stable/, /Intentions/, /caching/])
  await page.getByRole('button', { name: 'Start the lecture' }).click()
  await app.whole()
  await expect(page).toHaveURL(/\?path=recovery#.*half-done-work/)
  await page.goBack()
  await page.getByRole('button', { name: 'Show all lessons' }).click()
  await expect(page).not.toHaveURL(/path=/)
})

test('the short course keeps its order in a shared link, continues after the last finished lesson, and ends', async ({
  app,
  page,
}) => {
  await app.open()
  await page.getByRole('link', { name: 'Start the course' }).click()
  await expect(page.locator('.lecture-place')).toContainText('Lesson 1 of the course')
  await expect(page).toHaveURL(/\?path=short-course#.*whole-system/)

  await app.receive(`./?path=short-course${linkToPage('whole-system')}`)
  // Only turning to the last page finishes a lesson.
  await app.press('PageUp')
  await app.playTo()
  await app.press('PageDown')
  await app.story.getByRole('button', { name: 'Next lesson' }).click()
  await expect(page).toHaveURL(/\?path=short-course#course\/ethernet-collision/)
  await page.reload()
  await expect(page.getByRole('heading', { name: /^CSMA/ })).toBeFocused()
  await page.keyboard.press('PageDown')
  await page.getByRole('link', { name: 'Lesson 2 of the course' }).click()
  await expect(page.getByRole('heading', { name: 'All twelve lessons' })).toBeVisible()

  await app.open()
  await page.getByRole('link', { name: /^You have finished 1 of/ }).click()
  await expect(page.getByRole('img', { name: 'finished' })).toHaveCount(1)
  await page.goBack()
  await page.getByRole('link', { name: /^Continue: CSMA/ }).click()
  await expect(page.getByRole('main')).toContainText('lesson 2 of 12')
  await page.goBack()
  await expect(page.locator('.scn')).toHaveCount(12)

  await app.receive(`./?path=short-course${linkToPage('raft-log')}`)
  await app.story.getByRole('button', { name: 'Review the course' }).click()
  const run = page.getByRole('button', { name: 'Run this' }).last()
  await expect(run).toBeVisible()
  expect(await app.findings()).toEqual([])
  await run.click()
  await expect(app.story).toContainText('note stays locked until W1 is back')
  await page.goBack()
  await expect(run).toBeFocused()
})

test('Present, a teacher’s lecture and an embed do not meet the course’s openings', async ({
  app,
  page,
}) => {
  const ending = linkToPage('lost-reply')
  await app.receive(`./?path=short-course${ending}`)
  const openings = page.locator('a[href^="#course/"]')
  await expect(openings).toHaveCount(1)
  await app.press('p')
  await expect(openings).toHaveCount(0)
  await app.story.getByRole('button', { name: 'Next lesson' }).press('Enter')
  await expect(page).toHaveURL(/#s=.*first-reply@/)

  const lecture = linkToLecture('Week 1', ['lost-reply', 'paxos'])
  await app.receive(`./?path=short-course${lecture}`)
  await app.story.getByRole('button', { name: 'Next lesson' }).click()
  await expect(page.locator('.lecture-place')).toContainText('Lesson 2 of 2 in Week 1')

  await page.goto(`./?embed=1&path=short-course${ending}`)
  await expect(app.story).toHaveAttribute('data-last', 'true')
  await expect(openings).toHaveCount(0)
  await expect(page.getByRole('button', { name: 'Next lesson' })).toHaveCount(0)
})

test('the search and Test yourself lead into a round', async ({ app, page }) => {
  await app.open()
  const rounds = page.getByRole('link', { name: /^Practise: / })
  const filter = page.getByRole('button', { name: 'Test yourself' })
  await expect(filter).toBeVisible()
  await expect(rounds).toHaveCount(0)
  await page.getByRole('searchbox').fill('practise paxos')
  await expect(rounds.first()).toHaveText('Practise: Paxos')
  await page.getByRole('searchbox').clear()
  const lessons = page.locator('.scn')
  const all = await lessons.count()
  await filter.click()
  const headings = page.locator('.shelf h2')
  await expect(headings).toContainText(['Practice', 'Challenges', 'Exercises', /^1\. /])
  expect(await lessons.count()).toBeLessThan(all)
  await rounds.filter({ hasText: 'Two-phase commit' }).click()
  await expect(app.story.getByRole('button', { name: 'Reveal' })).toBeVisible()
  await expect(page).toHaveURL(/two-phase-commit@.*practice=/)
  await page.goBack()
  await expect(filter).toHaveAttribute('aria-pressed', 'true')
})

test('the menus fit a phone, and the keyboard reaches every tool', async ({ app, page }) => {
  await page.setViewportSize({ width: 320, height: 700 })
  await app.open()
  for (const name of ['Lectures', 'Filter', 'Tools']) {
    const button = page.getByRole('button', { name })
    await button.evaluate((its) => its.scrollIntoView({ block: 'center' }))
    await button.press('Enter')
    await expect(page.getByRole('group', { name })).toBeInViewport({ ratio: 1 })
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Escape')
    await expect(button).toBeFocused()
    await expect(button).toHaveAttribute('aria-expanded', 'false')
  }
  // Further down, the open menu would half cover links, which the audit then takes for small targets.
  await page.evaluate(() => scrollTo(0, 0))
  // The browser intercepts the dialog only some time after it is asked to.
  const chooser = page.waitForEvent('filechooser', { timeout: 0 })
  await page.keyboard.press('Enter')
  expect(await app.findings()).toEqual([])
  for (const name of ['Lab', 'Editor', 'New protocol', 'Open a scenario file']) {
    await page.keyboard.press('ArrowDown')
    await expect(page.locator(':focus')).toHaveText(name)
  }
  await page.keyboard.press('Enter')
  await (await chooser).setFiles('e2e/fixtures/teacher.scenario.json')
  await expect(app.story).toBeVisible()
})

test('search and the glossary in Help define a term, and lead to the lesson that teaches it', async ({
  app,
  page,
}) => {
  await app.open()
  await page.getByRole('searchbox').fill('2PC')
  await expect(page.locator('.scn h3').first()).toHaveText('Two-phase commit')
  await expect(page.getByRole('definition').first()).toContainText('coordinator')
  expect(await app.findings()).toEqual([])
  await page.getByRole('searchbox').fill('<zzqq>')
  await expect(page.getByText('No lesson matches “<zzqq>”')).toBeVisible()

  await page.getByRole('button', { name: 'Keys and help' }).click()
  const help = page.getByRole('dialog')
  await help.getByRole('button', { name: 'Legend' }).click()
  await expect(help.locator('svg').first()).toBeVisible()
  await help.getByRole('button', { name: 'Glossary' }).click()
  await help.getByRole('searchbox').fill('at most once')
  expect(await app.findings()).toEqual([])
  await help.getByRole('link', { name: 'RPC failure semantics' }).first().click()
  await app.settled()
  await expect(page).toHaveURL(/lost-reply/)
  await expect(help).toBeHidden()

  // In the story, a term opens its definition by keyboard.
  await app.story.locator('.glossary-term').first().press('Enter')
  const definition = page.locator('.glossary-popover')
  await expect(definition).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('Escape')
  await expect(definition).toBeHidden()
})

test('on a phone the search is legible, and Back leads to the card that was opened, among those that were found', async ({
  app,
}) => {
  const { page } = app
  await page.setViewportSize(PHONE)
  await app.open()
  const field = page.getByRole('searchbox')
  await field.fill('two-phase commit')
  const fits = () => field.evaluate((its) => its.scrollWidth <= its.clientWidth)
  expect(await fits()).toBe(true)
  await page.keyboard.press('Tab')
  expect(await fits()).toBe(true)
  expect(await app.tooWide()).toBe(0)
  await field.clear()

  await page.getByRole('button', { name: 'Filter' }).click()
  await page.getByRole('button', { name: 'With a faulty variant' }).click()
  await page.getByRole('searchbox').fill('crash')
  await page.getByText('Best match first').waitFor()
  const card = page.locator('.scn').nth(4)
  await card.focus()
  const [place, link] = [await card.boundingBox(), await card.getAttribute('href')]
  await page.keyboard.press('Enter')
  await app.whole()
  await page.goBack()
  await expect(card).toBeFocused()
  await expect(card).toHaveAttribute('href', link ?? '')
  await expect(page.getByRole('searchbox')).toHaveValue('crash')
  expect(await card.boundingBox()).toEqual(place)
})

test('on a phone the lectures hold every lesson in compact cards', async ({ app, page }) => {
  await page.setViewportSize(PHONE)
  await app.open()
  const all = await page.getByRole('button', { name: /^All \d+ lessons$/ }).innerText()
  const lessons = Number(all.replace(/\D/g, ''))
  await expect(page.locator('.scn')).toHaveCount(lessons)
  const height = await page.evaluate(() => document.documentElement.scrollHeight)
  expect(height / lessons).toBeLessThan(120.5)
  await page.getByRole('link', { name: 'Open lecture 3' }).press('Enter')
  await expect(page).toHaveURL(/\?path=rpc$/)
  await expect(page.getByRole('heading', { name: 'Remote procedure call' })).toBeFocused()
  await expect(page.getByRole('button', { name: 'Start the lecture' })).toBeInViewport()
})

test('a syllabus topic leads to its lesson, and Back to the topic', async ({ app, page }) => {
  await app.open()
  await page.getByRole('button', { name: 'Lectures' }).click()
  await page.getByRole('link', { name: 'Syllabus topics' }).click()
  await expect(page).toHaveTitle('Syllabus topics · One Machine')
  await app.page.reload()
  await expect(page.getByRole('heading', { name: 'What we do not teach' })).toBeInViewport()
  expect(await app.findings()).toEqual([])
  await page.setViewportSize({ width: 320, height: 700 })
  expect(await app.tooWide()).toBe(0)
  const topic = page.getByRole('row', { name: /^Concurrency control/ })
  await expect(topic).toContainText('In part')
  const lesson = topic.getByRole('link', { name: 'Two-phase commit' })
  await lesson.press('Enter')
  await app.whole()
  await expect(page).toHaveURL(/two-phase-commit/)
  await page.goBack()
  await expect(lesson).toBeFocused()
  await expect(lesson).toBeInViewport()
  await page.getByRole('link', { name: 'One Machine, all lessons' }).click()
  await expect(page.getByRole('link', { name: 'Start the course' })).toBeInViewport()
})

test('the card of lesson 1 plays until it is paused, and not if motion is reduced', async ({
  app,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.clock.install()
  const picture = page.locator('.lead svg')
  const changes = async () => {
    const before = await picture.innerHTML()
    await page.clock.runFor(3000)
    return (await picture.innerHTML()) !== before
  }
  await app.open()
  await expect.poll(changes).toBe(true)
  await page.getByRole('button', { name: 'Pause the preview' }).click()
  expect(await changes()).toBe(false)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.reload()
  await expect(page.getByRole('button', { name: 'Play the preview' })).toBeVisible()
  expect(await changes()).toBe(false)
})

test('a card plays its lesson’s first step, and a reload opens that at rest', async ({
  app,
  page,
}) => {
  await app.open()
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  // Every frame is noted, because the finished step must not flash up first.
  await page.evaluate(() => {
    globalThis.balances = new Set()
    new MutationObserver(() => {
      const disks = document.querySelector('[data-stage]')?.textContent
      if (disks) globalThis.balances.add(/70/.test(disks.replace('StablePut 70', '')) ? 70 : 100)
    }).observe(document.body, { subtree: true, childList: true, characterData: true })
  })
  await page.locator('#scn-stable-storage').click()
  await page.getByRole('button', { name: 'Pause' }).waitFor()
  for (const faster of ']]') await page.keyboard.press(faster)
  await app.settled()
  expect(await page.evaluate(() => [...globalThis.balances])).toEqual([100, 70])
  await page.reload()
  await app.picture.locator('[data-stage]').waitFor()
  await expect(app.picture.getByText('70', { exact: true })).toHaveCount(2, { timeout: 100 })
})

test('a card shows its lesson’s picture, and tasks and related lessons can be found', async ({
  app,
  page,
}) => {
  await app.open()
  await expect(page.getByRole('banner').getByRole('link', { name: 'Teachers' })).toBeVisible()
  const exercises = page.getByRole('link', { name: /^Exercise: / })
  await page.getByRole('searchbox').fill('paxos exercise')
  await expect(exercises.first()).toContainText('Paxos')
  await page.locator('#scn-paxos').scrollIntoViewIfNeeded()
  await expect(page.locator('#scn-paxos .thumb')).toContainText('accepted')
  await page.getByRole('searchbox').fill('')
  await page.getByRole('button', { name: 'Test yourself' }).click()
  await expect(exercises.nth(5)).toBeVisible()
  await page.getByRole('button', { name: /^All \d+ lessons$/ }).click()
  await page.getByRole('button', { name: 'Lectures' }).click()
  await page.getByRole('button', { name: 'Replication and consistency' }).click()
  for (const id of ['primary-backup', 'raft-log', 'eventual-consistency'])
    await expect(
      page.locator('.shelf', { hasText: 'In other lectures' }).locator(`#scn-${id}`),
    ).toBeVisible()
})

for (const start of ['./?path=consensus', './'])
  test(`a link whose # was encoded opens after ${start}`, async ({ app, page }) => {
    await page.goto(start + linkToLesson('paxos').replace('#', '%23'))
    await expect(page).toHaveTitle('Paxos · One Machine')
    await expect(page).toHaveURL(/one-machine\/(\?path=consensus)?#s=/)
    // The host answers a missing path with its 404 page, which the browser logs.
    expect(app.complaints.splice(0)).toEqual(start === './' ? [expect.stringContaining('404')] : [])
  })
