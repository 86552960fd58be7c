// What a link shows and requests while its files are on their way.
import { readdirSync, readFileSync } from 'node:fs'
import { linkToCalls, linkToDocument, linkToLesson } from './lesson-links.ts'
import { expect, holdBack, test } from './page.ts'
import { defaultInputs, library, libraryDocument } from './product.ts'

for (const file of ['runtime', 'scenario'])
  test(`the opening frame stays and names the lesson while the ${file} script is late`, async ({
    app,
    page,
  }) => {
    const release = await holdBack(page, new RegExp(`/${file}-[\\w-]{8}\\.js$`))
    await page.goto(`./${linkToLesson('two-phase-commit')}`, { waitUntil: 'commit' })
    // The runtime sets the title when it has opened the link.
    if (file === 'scenario') await expect(page).toHaveTitle(/^Two-phase commit/)
    await expect(page.getByText('Loading “Two-phase commit”…')).toBeInViewport()
    await expect(page.getByRole('banner')).toHaveText('One Machine')
    release()
    await app.settled()
    await expect(page.locator('.opening')).toHaveCount(0)
  })

test('the first picture does not wait for the menu, which opens when it has arrived', async ({
  app,
  page,
}) => {
  const release = await holdBack(page, /\/popups-[\w-]{8}\.js$/)
  await page.goto(`./${linkToLesson('two-phase-commit')}`, { waitUntil: 'commit' })
  await expect(app.picture.locator('svg text').first()).toBeVisible()
  await page.keyboard.press('x')
  release()
  await expect(page.locator('.action-menu')).toBeVisible()
})

test('a Sandbox’s picture does not wait for its panel, which opens when it has arrived', async ({
  app,
  page,
}) => {
  const release = await holdBack(page, /\/action-panel-[\w-]{8}\.js$/)
  await page.goto(`./${linkToCalls('two-phase-commit', [])}`, { waitUntil: 'commit' })
  await expect(app.picture.locator('svg text').first()).toBeVisible()
  await expect(app.story.locator('.sandbox-text')).toHaveCount(0)
  release()
  await expect(app.story.locator('.sandbox-text')).toBeVisible()
})

test('no description imports a file that loads after the first picture', () => {
  const descriptions = readdirSync('dist/assets').filter((name) => name.includes('diagram-'))
  const importsLater = (name) =>
    /from"\.\/(explaining|popups|action-panel)-/.test(readFileSync(`dist/assets/${name}`, 'utf8'))
  expect(descriptions).not.toEqual([])
  expect(descriptions.filter(importsLater)).toEqual([])
})

test('a caption is drawn without the glossary, and does not move when its terms are marked', async ({
  app,
  page,
}) => {
  const release = await holdBack(page, /\/glossary-[\w-]{8}\.js$/)
  await page.goto(`./${linkToLesson('two-phase-commit')}`, { waitUntil: 'commit' })
  await app.whole()
  const boxes = () =>
    app.story
      .locator('p')
      .evaluateAll((all) => all.map(({ offsetTop, offsetHeight }) => [offsetTop, offsetHeight]))
  const before = await boxes()
  await expect(page.locator('.glossary-term')).toHaveCount(0)
  release()
  await expect(page.locator('.glossary-term').first()).toBeVisible()
  expect(await boxes()).toEqual(before)
})

/** The names of the files that the page requests from now on. */
function requestedFiles(page) {
  const names = []
  page.on('request', (request) => names.push(request.url().split('/').at(-1)))
  return names
}
const isWhole = (name) => name.startsWith('simulation.worker')
const isWholeMap = (name) => name.startsWith('what-if.worker')

async function openMap(page) {
  await page.getByRole('button', { name: 'What if?' }).click()
  await expect(page.locator('.map-window').first()).toBeAttached()
}

for (const id of ['two-phase-commit', 'paxos', 'whole-system'])
  test(`a link to ${id} opens, and draws its map, without the whole simulator`, async ({
    app,
    page,
  }) => {
    const requested = requestedFiles(page)
    await app.openLink(linkToLesson(id))
    await app.whole()
    await expect(app.picture.locator('svg text').first()).toBeVisible()
    await openMap(page)
    expect(requested.filter(isWhole)).toEqual([])
    expect(requested.filter(isWholeMap)).toEqual([])
  })

test('a link requests its simulator, screen and description without waiting for the runtime', async ({
  app,
  page,
}) => {
  const release = await holdBack(page, /\/runtime-[\w-]{8}\.js$/)
  const requested = requestedFiles(page)
  await page.goto(`./${linkToLesson('two-phase-commit')}`, { waitUntil: 'commit' })
  for (const start of ['two-phase-commit', 'simulator', 'scenario', 'diagram'])
    await expect.poll(() => requested).toContainEqual(expect.stringMatching(`^${start}-`))
  release()
  await app.settled()
})

test('a document that arrives after the runtime still gets its own simulator', async ({
  app,
  page,
}) => {
  const release = await holdBack(page, /\/lost-reply-[\w-]{8}\.js$/)
  const requested = requestedFiles(page)
  await page.goto(`./${linkToLesson('lost-reply')}`, { waitUntil: 'commit' })
  // Only the runtime brings the region for announcements.
  await page.locator('[aria-live]').first().waitFor({ state: 'attached' })
  release()
  await app.settled()
  expect(requested.filter(isWhole)).toEqual([])
})

test('after a link, a teacher’s copy that uses another system gets the whole simulator', async ({
  app,
  page,
}) => {
  const requested = requestedFiles(page)
  await app.openLink(linkToLesson('lost-reply'))
  expect(requested.filter(isWhole)).toEqual([])
  const lesson = libraryDocument('lost-reply')
  const [foreign] = libraryDocument('two-phase-commit').checks.filter(
    (id) => !lesson.checks.includes(id),
  )
  const mixed = { ...lesson, title: 'Two systems', checks: [...lesson.checks, foreign] }
  await page.evaluate((link) => location.assign(link), linkToDocument(mixed))
  await expect(page).toHaveTitle(/^Two systems/)
  await app.settled()
  await expect(app.picture.locator('[data-machine]').first()).toBeVisible()
  await openMap(page)
  expect(requested.filter(isWhole)).toHaveLength(1)
  expect(requested.filter(isWholeMap)).toHaveLength(1)
})

/** Runs in the page. Returns each request's setup and summary, or its map, from a worker that is joined from `files`. */
async function runsIn([files, requests]) {
  const parts = await Promise.all(files.map(async (file) => (await fetch(file)).blob()))
  const worker = new Worker(URL.createObjectURL(new Blob(parts, { type: 'text/javascript' })))
  const runs = []
  for (const request of requests)
    await new Promise((resolve, reject) => {
      worker.onerror = ({ message }) => reject(new Error(message))
      worker.onmessage = ({ data }) => {
        if (data.type.endsWith('failed')) reject(new Error(data.sentence))
        if (/^(setup|done|map-points|map-outcome)$/.test(data.type)) runs.push(JSON.stringify(data))
        if (data.type.endsWith('done')) resolve()
      }
      worker.postMessage(request)
    })
  worker.terminate()
  return runs
}

const lessonFiles = () =>
  JSON.parse(/id="lesson-workers">(.*?)</.exec(readFileSync('dist/index.html', 'utf8'))[1])
const addresses = (names) => names.map((name) => `/one-machine/assets/${name}`)

for (const id of ['two-phase-commit', 'first-reply', 'lamport-clocks'])
  test(`the own simulator of ${id} gives the same map as the whole one`, async ({ page }) => {
    const document = libraryDocument(id)
    const inputs = defaultInputs(document)
    const job = { document, inputs, kind: 'crash', baseline: inputs, showsCode: false }
    const requests = [{ job, fromNs: 0, tried: [], slice: 0, slices: 8 }]
    const assets = readdirSync('dist/assets')
    const whole = [assets.find(isWhole), assets.find(isWholeMap)]
    const { simulator, map } = lessonFiles()[id]
    await page.goto('/blank')
    const expected = await page.evaluate(runsIn, [addresses(whole), requests])
    expect(expected.length).toBeGreaterThan(1)
    const own = await page.evaluate(runsIn, [addresses([...simulator, ...map]), requests])
    expect(own).toEqual(expected)
  })

test('the maps’ files hold each chunk once', () => {
  const files = new Set(Object.values(lessonFiles()).flatMap(({ map }) => map))
  const chunks = [...files].flatMap((file) =>
    readFileSync(`dist/assets/${file}`, 'utf8').match(/__chunks\['[^']+'\]=/g),
  )
  expect(chunks.length).toBeGreaterThan(files.size)
  expect(chunks).toEqual([...new Set(chunks)])
})

test('every lesson’s own simulator gives the same run as the whole one', async ({ page }) => {
  test.slow()
  const listed = lessonFiles()
  const requests = library.map((document) => {
    return { type: 'run', runId: 1, document, inputs: defaultInputs(document), level: 'summaries' }
  })
  await page.goto('/blank')
  const whole = addresses(readdirSync('dist/assets').filter(isWhole))
  const expected = await page.evaluate(runsIn, [whole, requests])
  expect(expected).toHaveLength(2 * library.length)
  for (const [i, { id }] of library.entries()) {
    const own = await page.evaluate(runsIn, [addresses(listed[id].simulator), [requests[i]]])
    expect(own, id).toEqual(expected.slice(2 * i, 2 * i + 2))
  }
})
