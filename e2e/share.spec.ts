import { readFileSync } from 'node:fs'
import { expect, test } from './page.ts'
import { openStep } from './pointing.ts'
import { activeSteps, libraryDocument, namedInputs, pcapng, traceEvents, trial } from './product.ts'

const lesson = libraryDocument('two-phase-commit')
const steps = activeSteps(lesson)
const click = (page, name) => page.getByRole('button', { name }).click()

test.use({ reducedMotion: 'reduce', keepsApp: true })

test.beforeEach(async ({ app, page }) => {
  await openStep(app, lesson.id, steps[3].id)
  await page.keyboard.press('s')
})

test('a public address replaces localhost and is remembered, and a long one gets a QR code that fills the screen', async ({
  app,
  page,
}) => {
  await expect(page.getByRole('button', { name: 'Copy link' })).toBeFocused()
  await page.getByLabel('Public address').fill('my course')
  await expect(page.getByRole('dialog')).toContainText(/not an http.*only on this computer/)
  expect(await app.findings()).toEqual([])
  await page.getByLabel('Public address').fill('example.org/os')
  await expect(page.getByText('only on this computer')).toHaveCount(0)
  await page.keyboard.press('Escape')
  await page.keyboard.press('s')
  await expect(page.getByRole('textbox', { name: 'The link' })).toHaveValue(
    /^https:\/\/example.org\/os\/#s=/,
  )
  await expect(page.getByLabel('The embed code')).toHaveValue(/example.org\/os\/\?embed=1#s=/)

  await page.getByLabel('Public address').fill(`https://example.org/${'course/'.repeat(70)}`)
  const code = page.getByRole('img', { name: 'The link as a QR code' })
  await expect(code).toHaveCount(0)
  await click(page, 'Show a large QR code')
  expect((await code.boundingBox()).height).toBeGreaterThan(0.9 * page.viewportSize().height)
  await page.keyboard.press('Escape')
  await expect(code).toHaveCount(0)
  await expect(page.getByRole('dialog')).toBeVisible()
})

test('the picture and the run are saved as files', async ({ app, page }) => {
  await expect(page.getByRole('img', { name: 'The link as a QR code' })).toBeVisible()
  await expect(page.getByRole('button', { name: /Save|Slides|Print|embed code/ })).toHaveCount(0)
  await app.exports()
  const save = async (name) => {
    const [file] = await Promise.all([page.waitForEvent('download'), click(page, name)])
    return readFileSync(await file.path())
  }
  const svg = String(await save('SVG'))
  expect(svg).toContain('>PREPARE<')
  const [words, drawing] = svg.split('</desc>')
  expect(words).toContain('C sends PREPARE')
  expect(drawing.match(/not to scale/g)).toHaveLength(1)
  expect(svg).not.toMatch(/var\(|(fill|stroke)=""/)
  const png = await save('as PNG')
  const { width, height } = await app.picture.locator('.lesson-drawing svg').boundingBox()
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([2 * width, 2 * height])
  const { trace, setup } = trial(lesson, namedInputs(lesson, steps[3].run))
  await expect(page.getByRole('button', { name: 'Copy embed code' })).toBeVisible()
  expect(await save('pcapng')).toEqual(Buffer.concat([...pcapng(trace, setup)]))
  expect(String(await save('Trace for Perfetto'))).toBe([...traceEvents(trace, setup)].join(''))
  expect(JSON.parse(await save('as a file')).id).toBe(lesson.id)
})

test('a saved picture of two runs has the labels of the screen, and on a phone it names its run', async ({
  app,
  page,
}) => {
  const savedLabels = async () => {
    await page.keyboard.press('s')
    await app.exports()
    const [file] = await Promise.all([page.waitForEvent('download'), click(page, 'Save as SVG')])
    await page.keyboard.press('Escape')
    const svg = readFileSync(await file.path(), 'utf8')
    return [...svg.matchAll(/>([^<]*)<\/text>/g)].map(([, text]) => text)
  }
  const shownLabels = () => app.picture.locator('.lesson-drawing text').allTextContents()
  await page.keyboard.press('Escape')
  await page.setViewportSize({ width: 1366, height: 768 })
  await app.openLink(
    's=1p.two-phase-commit@3~fanOut=parallel~readOnly=1!t=112719320.8!step=forgotten!mainSeed=1!pane=parameters!card=readOnly!print=9cbd.6b38!main=readOnly=1!with=readOnly=1!vs!as=fanOut=parallel.hijb58',
  )
  await expect(app.picture).toContainText('Run 2')
  // A file says in words what the screen's information sign lists.
  const withoutNotes = (labels) => labels.filter((label) => !label.includes('not shown'))
  expect(withoutNotes(await savedLabels())).toEqual(await shownLabels())
  await page.setViewportSize({ width: 390, height: 664 })
  const second = page.getByRole('group', { name: 'Run' }).getByRole('button').last()
  await second.click()
  const saved = withoutNotes(await savedLabels())
  expect(saved).toEqual([...(await shownLabels()), await second.textContent()])
})

test('the handout has the steps, and answers and rules only on request', async ({ app, page }) => {
  await page.evaluate(() => {
    window.printed = 0
    window.print = () => window.printed++
  })
  const handout = page.locator('.handout')
  await app.exports()
  await click(page, 'Print a handout')
  // The last two steps state the rules, which give the answers away.
  const headings = steps.map(({ title }, i) => `${i + 1}. ${title}`)
  await expect(handout.locator('h2')).toHaveText(headings.slice(0, -2))
  await expect(handout.locator('section > svg')).toHaveCount(steps.length - 2)
  await expect(handout).toContainText(`Step ${steps.length} is left out`)
  await expect(handout.locator('ol')).toHaveCount(2)
  await expect(handout).not.toContainText(lesson.takeaway.text)
  await page.getByLabel('Answers', { exact: true }).check()
  await page.getByLabel('Notes', { exact: true }).check()
  await click(page, 'Print a handout')
  await expect(handout.locator('strong')).toHaveCount(2)
  await expect(handout).toContainText(headings.at(-1))
  await expect(handout).toContainText(lesson.notes.assumptions)
  await expect(handout.locator('.handout-map')).toHaveCount(0)
  expect(await page.evaluate(() => window.printed)).toBe(2)
  const [answer] = await handout.locator('strong').allTextContents()
  await page.emulateMedia({ media: 'print' })
  await expect(handout.locator('.qr')).toBeVisible()
  await expect(page.locator('#root')).toBeHidden()
  await page.emulateMedia({ media: 'screen' })
  await click(page, 'Close')
  await expect(handout).toHaveCount(0)
  await expect(app.story.locator('h2')).toHaveText(steps[3].title)
  for (let i = 3; !steps[i - 1].ask; i++) await app.press('PageDown')
  await expect(page.locator('.choice.right')).toContainText(answer.slice('1. '.length))
})

test('the Timeline, the Wire and the map are saved as they are on screen, and the map’s handout prints on white', async ({
  app,
  page,
}) => {
  test.slow()
  const save = async (name) => {
    await page.keyboard.press('s')
    await app.exports()
    const [file] = await Promise.all([page.waitForEvent('download'), click(page, name)])
    await page.keyboard.press('Escape')
    return readFileSync(await file.path())
  }
  const expectSaved = async (drawing) => {
    await expect(drawing.locator('text').first()).toBeAttached()
    const svg = String(await save('Save as SVG'))
    const saved = [...svg.matchAll(/>([^<]*)<\/text>/g)].map(([, text]) => text)
    expect(saved).toEqual(expect.arrayContaining(await drawing.locator('text').allTextContents()))
    expect(svg).not.toMatch(/var\(|(fill|stroke)=""/)
    const png = await save('Save as PNG')
    expect(png.readUInt32BE(16)).toBe(2 * Number(/width="(\d+)"/.exec(svg)[1]))
    return svg
  }
  await page.getByRole('button', { name: 'Copy link' }).press('Escape')
  for (const tab of ['Timeline', 'Wire']) {
    if (tab === 'Wire') await page.getByRole('button', { name: 'More', exact: true }).click()
    await page.getByRole('button', { name: tab, exact: true }).click()
    const svg = await expectSaved(page.locator(`section[aria-label="${tab}"] > svg`))
    expect(svg).toContain('>Coordinator<')
    expect(svg).toMatch(/<desc>Machines\. C: [^<]*(Events over time|Signals on the cable)\./)
  }
  await page.keyboard.press('k')
  await expect(page.locator('.map-window').first()).toBeAttached()
  await expect(page.locator('.map-status progress')).toHaveCount(0)
  const map = await expectSaved(page.locator('.map-drawing > svg'))
  expect(map).toMatch(/What if a machine crashes\?.*>1\. /)
  expect(map).toMatch(/class="map-band"[^>]* fill="rgb/)

  await page.evaluate(() => {
    window.print = () => {}
  })
  await page.keyboard.press('t')
  await page.keyboard.press('s')
  await app.exports()
  await expect(page.getByLabel('“What if?” cases')).toBeChecked()
  await expect(page.getByLabel('Notes', { exact: true })).not.toBeChecked()
  await click(page, 'Print a handout')
  await expect(page.getByText('It has no cases, because')).toBeVisible()
  await expect(page.locator('.handout-map')).toHaveCount(0)
  await page.getByLabel('Answers', { exact: true }).check()
  await click(page, 'Print a handout')
  const handout = page.locator('.handout')
  // The handout first makes a map for each kind of fault.
  await expect(handout.locator('.handout-map .map-band').first()).toBeAttached()
  for (const { situation } of lesson.whatIf.cases) await expect(handout).toContainText(situation)
  await expect(handout).not.toContainText(lesson.notes.assumptions)
  await expect(page.locator('html')).toHaveCSS('color-scheme', /dark/)
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('html')).toHaveCSS('color-scheme', /light/)
  await page.emulateMedia({ media: 'screen' })
})
