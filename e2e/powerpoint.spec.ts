// The PowerPoint decks of Share. `npm run test:decks` checks how they look.
import { readFileSync } from 'node:fs'
import { exportDeck, partsOf, slidesOf } from './decks/powerpoint.ts'
import { expect, test } from './page.ts'
import { activeSteps, defaultInputs, encodeLink, libraryDocument, USUAL_VIEW } from './product.ts'

const lesson = libraryDocument('two-phase-commit')
const SITE = 'https://example.org/os/?course=1&term=2'

test.use({ reducedMotion: 'reduce' })
test.slow()

/** The parts that the browser's XML parser rejects, or that the package names but lacks. */
async function brokenParts(page, deck: Buffer): Promise<string[]> {
  const parts = partsOf(deck)
  // The app's content policy forbids a parser.
  const blank = await page.context().newPage()
  const malformed = await blank.evaluate(
    (all) =>
      Object.keys(all).filter((name) =>
        new DOMParser().parseFromString(all[name], 'text/xml').querySelector('parsererror'),
      ),
    parts,
  )
  await blank.close()
  const declared = [...parts['[Content_Types].xml'].matchAll(/PartName="\/([^"]*)"/g)]
  const missing = declared.map(([, name]) => name).filter((name) => !(name in parts))
  const repeating = Object.keys(parts).filter((name) => parts[name].includes('</a:r><a:pPr'))
  return [...malformed, ...missing, ...repeating]
}

test('a deck has a slide for each page, whose link opens that page', async ({ app, page }) => {
  await page.emulateMedia({ colorScheme: 'dark', forcedColors: 'active' })
  await app.openLesson(lesson.id)
  await page.keyboard.press('s')
  await app.exports()
  const warning = page.getByText('Their links need a public address.')
  await expect(warning).toBeVisible()
  await page.getByLabel('Public address').fill(SITE)
  await expect(warning).toHaveCount(0)
  const deck = await exportDeck(page, 'this lesson')
  expect(await brokenParts(page, deck)).toEqual([])
  expect(partsOf(deck)['ppt/presentation.xml']).toContain('<p:sldSz cx="12192000" cy="6858000"/>')

  const keywords = partsOf(deck)['ppt/slides/slide3.xml'].match(/srgbClr val="\w+"/g)
  expect(new Set(keywords).size).toBeGreaterThan(1)
  expect(keywords.join()).not.toMatch(/ffffff/i)

  const [opening, ...slides] = slidesOf(deck)
  const steps = activeSteps(lesson)
  expect(opening.title).toBe(lesson.title)
  expect(slides.map(({ title }) => title)).toEqual([
    ...steps.flatMap(({ title, ask }) => (ask ? [title, `The answer: ${title}`] : [title])),
    lesson.takeaway.title,
  ])
  for (const { caption, notes, link, picture } of slides) {
    expect([...caption, ...notes].join(' ')).not.toMatch(/\*\*|\{\w+:/)
    expect(link.startsWith(`${SITE}#s=`)).toBe(true)
    expect(picture.description).toContain('P1')
    expect(picture.png.readUInt32BE(16)).toBe(1680)
  }
  expect(new Set(slides.map(({ link }) => link)).size).toBe(slides.length)
  const noted = steps.find(({ note }) => note)
  expect(slides.find(({ title }) => title === noted.title).notes.join(' ')).toContain(
    noted.note.replaceAll('**', '').slice(0, 20),
  )

  const asking = steps.findIndex(({ ask }) => ask)
  const { choices } = lesson.predictions.find(({ id }) => id === steps[asking].ask)
  const [question, answer] = slides.slice(asking)
  expect(question.caption.slice(-choices.length)).toEqual(choices.map(({ text }) => text))
  await page.keyboard.press('Escape')
  await app.open(answer.link.split('#')[1])
  await expect(page.locator('.choice.right')).toContainText(answer.caption[1])

  const corner = await page.evaluate(
    async (bytes) => {
      const context = new OffscreenCanvas(1, 1).getContext('2d')
      context.drawImage(await createImageBitmap(new Blob([new Uint8Array(bytes)])), 0, 0)
      return [...context.getImageData(0, 0, 1, 1).data]
    },
    [...slides[0].picture.png],
  )
  expect(corner).toEqual([255, 255, 255, 255])
})

test('a teacher’s text stays text', async ({ app, page }) => {
  const text = '</a:t><b> & "x" $& &amp;'
  const own = JSON.parse(readFileSync('e2e/fixtures/teacher.scenario.json', 'utf8'))
  own.title = text
  Object.assign(own.story[0], { title: text, text, note: `${text}\n\nA second paragraph.` })
  const buffer = Buffer.from(JSON.stringify(own))
  await app.open()
  await app.file({ name: 'own.json', mimeType: 'application/json', buffer })
  await page.keyboard.press('s')
  await app.exports()
  await page.getByLabel('Public address').fill(`https://example.org/${'course/'.repeat(300)}`)
  const deck = await exportDeck(page, 'this lesson')
  await expect(page.getByRole('dialog')).toContainText('are in the speaker’s notes')
  expect(await brokenParts(page, deck)).toEqual([])
  const [opening, step] = slidesOf(deck)
  expect([opening.title, step.title, step.caption[0]]).toEqual([text, text, text])
  expect(step.link).toBeUndefined()
  expect(step.notes).toEqual(
    expect.arrayContaining([text, 'A second paragraph.', expect.stringContaining('course/#s=')]),
  )
})

test('a teacher’s lecture is exported with its cases, after a cancelled attempt', async ({
  app,
  page,
}) => {
  const inputs = defaultInputs(lesson)
  const start = { inputs, cursor: { time: 0, ordinal: 0 }, selection: null, view: USUAL_VIEW }
  const crash = { time: 1_000_000, action: 'crash', target: 'P2' }
  const links = [
    { ...start, inputs: { ...inputs, interventions: [crash] } },
    { ...start, challenge: lesson.challenges[0].id },
    { ...start, inputs: defaultInputs(libraryDocument('lost-reply')) },
  ].map(encodeLink)
  const lessons = links.map((link, i) => ({ title: `Part ${i + 1}`, link: [link] }))
  await app.open(encodeLink({ ...start, lecture: { title: 'Week 7', lessons, index: 0 } }).slice(1))
  await app.settled()
  await page.keyboard.press('s')
  await app.exports()
  const button = page.getByRole('button', { name: 'Save PowerPoint slides' })
  await button.press('Enter')
  await expect(page.getByRole('progressbar', { name: 'Slides made' })).toBeVisible()
  const saving = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save the scenario as a file' }).press('Enter')
  await saving
  await expect(page.getByText(/^The unfinished export was cancelled\. .*\.json/)).toBeVisible()
  let downloads = 0
  const countDownload = () => downloads++
  page.on('download', countDownload)
  await button.press('Enter')
  await expect(page.getByRole('progressbar', { name: 'Slides made' })).toBeVisible()
  await page.getByRole('button', { name: 'Cancel' }).press('Enter')
  await expect(page.getByText('The export was cancelled.')).toBeVisible()
  await expect(button).toBeFocused()

  await page.getByLabel('“What if?” cases').check()
  const [contents, experiment, challenge, next, ...later] = slidesOf(
    await exportDeck(page, 'the whole lecture'),
  )
  page.off('download', countDownload)
  expect(downloads).toBe(1)
  await expect(page.getByRole('dialog')).toContainText('will not open on another computer')
  expect([contents.title, ...contents.caption]).toEqual(['Week 7', 'Part 1', 'Part 2', 'Part 3'])
  expect(experiment.caption.join(' ')).toContain('P2 crashes')
  expect(challenge.caption).toEqual([
    lesson.challenges[0].goal,
    expect.stringMatching(/^Budget: \d+ faults?\. You may /),
  ])
  expect(next.title).toBe(libraryDocument('lost-reply').title)

  const written = later.findLast(({ title }) => /^\d+\. /.test(title))
  const crashes = later.filter(({ caption }) => caption[0] === 'What if a machine crashes?')
  expect(crashes.length).toBeGreaterThan(0)
  for (const { picture } of crashes) expect(picture.description).toContain('crashed')
  expect(written.picture.description).not.toContain('with these windows')
  await page.keyboard.press('Escape')
  await app.open(written.link.split('#')[1])
  await expect(page.locator('.map-list [aria-current="true"]')).toContainText(written.caption[1])
})
