import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { onlyInFull } from '../src/testing/harness/sweep-size.ts'
import { PHONE } from './lessons/phone.ts'
import { type AppPage, expect, test } from './page.ts'
import {
  decodeLink,
  labRows,
  library,
  libraryDocument,
  resultOf,
  rowRequests,
  runRequests,
} from './product.ts'

test.use({ reducedMotion: 'reduce' })

const DESK = { width: 1280, height: 800 }
const done = (page: Page) => page.getByText('All runs are done.')
const plotted = (page: Page) => page.getByRole('dialog')
const askForPlot = (page: Page) => page.getByRole('button', { name: /^Plot: / })
const SWEEP =
  'lab?view=sweep&scenario=lost-reply&switch=lossPercent&values=0..20/10&metric=exchangeMs&seeds=3&set=requests:20'
/** Each of 140 rows is built alike: to look through all of them for findings takes a quarter of a minute. */
const fewRows = (page: Page) => page.getByLabel('Find a figure or a source').fill('64 KB')
/** A teacher’s own scenario, with a plot of so many runs. */
async function openPlotted(
  app: AppPage,
  { values, seeds }: { values: number[]; seeds: number },
): Promise<void> {
  const document = JSON.parse(await readFile('e2e/fixtures/teacher.scenario.json', 'utf8'))
  const x = { switch: 'rounds', values }
  const sweep = { id: 'own', title: 'A plot', x, metrics: ['retransmissions'], seeds }
  const buffer = Buffer.from(JSON.stringify({ ...document, sweeps: [sweep] }))
  await app.open()
  await app.file({ name: 'own.json', mimeType: 'application/json', buffer })
  await app.more('Results and events')
}
/** So many runs that nobody waits for all of them. */
const LONG_SWEEP =
  'lab?view=sweep&scenario=message-exchange&switch=exchanges&values=101..200/1&metric=exchangeMs&seeds=40&set=clients:8'

test('opens on plots with results and no finding in any theme; Back returns to the gallery', async ({
  app,
}) => {
  const { page } = app
  await app.open()
  await page.getByRole('button', { name: 'Tools' }).press('Enter')
  await page.getByRole('link', { name: 'Lab', exact: true }).focus()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1, name: 'Lab' })).toBeVisible()
  expect(new URL(page.url()).hash).toBe('#lab')
  await expect(page.getByRole('group', { name: /^Load time.* 7 points/ })).toBeInViewport()
  await expect(page.getByRole('group', { name: /^Server throughput.* 16 points/ })).toBeVisible()
  await app.inEachTheme(async () => expect(await app.findings()).toEqual([]))
  await page.goBack()
  await expect(page.getByRole('button', { name: 'Tools' })).toBeVisible()
})

test('runs its rows by keyboard, says what the headless lab says, and keeps that while a row’s run is open', async ({
  app,
}) => {
  const { page } = app
  await app.open('lab?view=figures')
  await page.getByLabel('Find a figure or a source').fill('exchange 8 MHz')
  await page.getByRole('button', { name: 'Run these' }).focus()
  await page.keyboard.press('Enter')
  await expect(done(page)).toBeVisible()
  const row = labRows(library).find(({ id }) => id === 'message-exchange/exchangeMs/clock/8')
  if (!row) throw new Error('The lab has no row for the exchange at 8 MHz.')
  const { spread } = resultOf(row, runRequests(rowRequests(row), libraryDocument))
  const line = page.getByRole('row').filter({ hasText: row.source })
  await expect(line.getByRole('cell').nth(1)).toContainText(String(spread?.mean.toFixed(2)))
  await expect(
    page.getByRole('region', { name: 'Measurements used for calibration' }),
  ).toContainText(row.source)
  await expect(line).toContainText('published')
  await expect(line).toContainText('met')
  await app.scenario(/^Open this run/)
  await expect(page.getByText(/^This is the run of .* with seed 1\. Simulated: /)).toBeVisible()
  await page.goBack()
  await expect(page.getByLabel('Find a figure or a source')).toHaveValue('exchange 8 MHz')
  await expect(done(page)).toBeVisible()
})

test('a sweep runs by itself from its link, is saved, and a point opens the end of its run', async ({
  app,
}) => {
  const { page } = app
  await app.open(SWEEP)
  await expect(done(page)).toBeVisible()
  const points = page.getByRole('link', { name: /^Frame loss .*Open this run$/ })
  await expect(points).toHaveCount(3)
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download CSV' }).click()
  const file = await download
  expect(file.suggestedFilename()).toBe('lost-reply-lossPercent-exchangeMs.csv')
  const text = await readFile(await file.path(), 'utf8')
  expect(text).toMatch(/^\uFEFFlossPercent,mean,sd,min,max,runs,note,seed 1,seed 2,seed 3,measure,/)
  expect(text.trim().split('\n')).toHaveLength(4)
  const picture = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save as SVG' }).click()
  const svg = await readFile(await (await picture).path(), 'utf8')
  expect(svg).toMatch(/versus frame loss.*Requests: 20/s)
  expect(svg).not.toContain('var(')
  expect(await app.findings()).toEqual([])
  await points.last().focus()
  await page.keyboard.press('Enter')
  await app.settled()
  expect(page.url()).toMatch(/lossPercent=20.*t=[1-9].*card=lossPercent/)
  await expect(page.getByText(/^This is the plot’s run for Frame loss 20 %/)).toBeVisible()
})

test('a sweep’s form keeps what is typed, loses a fault on request, and outlasts a visit to another view', async ({
  app,
  page,
}) => {
  await app.open(`${SWEEP}&do=5ms:crash:S`)
  await page.getByText('Other parameters', { exact: false }).first().click()
  const requests = page.getByRole('textbox', { name: /^Requests/ })
  await requests.fill('')
  await requests.pressSequentially('3')
  await page.getByRole('textbox', { name: /^Values/ }).fill('12,4,8')
  await page.getByRole('button', { name: 'Remove: At 5 ms, crash S' }).click()
  await page.getByRole('link', { name: 'Reference values' }).click()
  await page.getByRole('button', { name: 'Outside tolerance' }).click()
  await expect(page.getByText(/figures still to be run/)).toBeVisible()
  await expect(page.getByRole('progressbar', { name: 'Runs done' })).toBeVisible()
  await page.getByRole('link', { name: 'Parameter sweep' }).click()
  await expect(page.getByRole('textbox', { name: /^Values/ })).toHaveValue('4, 8, 12')
  await expect(page.getByText(/Requests: 3\).*own faults and operations are kept/)).toBeVisible()
})

const ABSENT = [
  ['a scenario', 'scenario=nothing', /There is no lesson “nothing” here/],
  ['a parameter', 'scenario=lost-reply&switch=colour', /no parameter “colour”/],
  ['a value', 'scenario=lost-reply&switch=lossPercent&values=0..99', /^Frame loss takes 0 to 30/],
  ['a range', 'scenario=lost-reply&switch=lossPercent&values=%00', /is not a range/],
  ['a metric', 'scenario=lost-reply&switch=lossPercent&metric=beauty', /no metric “beauty”/],
  ['seeds', 'scenario=lost-reply&switch=lossPercent&seeds=x', /Seeds must be a whole number/],
] as const
test('a lesson leads to the parameter sweep, whose fields write its link, and that leads back', async ({
  app,
  page,
}) => {
  await app.openLesson('lost-reply')
  await app.tab('Timeline')
  await page.getByRole('button', { name: 'Parameters', exact: true }).click()
  await page.getByRole('button', { name: 'Parameter sweep' }).click()
  const scenario = page.getByRole('combobox', { name: 'Lesson' })
  await expect(scenario).toHaveValue('lost-reply')
  await scenario.selectOption('message-exchange')
  await page.getByRole('combobox', { name: 'Parameter' }).selectOption('clock')
  await page.getByRole('combobox', { name: 'Metric' }).selectOption('exchangeMs')
  await page.getByRole('textbox', { name: 'Seeds' }).fill('1')
  await expect(done(page)).toBeVisible()
  await expect(page.getByRole('link', { name: /^Processor clock 8 MHz: 3.18 ms/ })).toBeVisible()
  await expect(page).toHaveURL(/#lab\?.*scenario=message-exchange&switch=clock.*seeds=1/)
  await page.getByRole('link', { name: 'Back to the lesson' }).click()
  await expect(page.getByRole('button', { name: 'Timeline', pressed: true })).toBeVisible()
})

test('a bad sweep link names the error, and a long sweep is stopped with what was run', async ({
  app,
  page,
}) => {
  for (const [what, query, sentence] of ABSENT) {
    await app.open(`lab?view=sweep&${query}`)
    await expect(page.getByRole('alert'), what).toHaveText(sentence)
  }
  await app.open(LONG_SWEEP)
  await page.getByRole('button', { name: 'Run this sweep' }).click()
  await expect(page.getByRole('progressbar', { name: 'Runs done' })).toBeVisible()
  await expect(page.getByRole('status').filter({ hasText: / of 4,000 runs/ })).toBeVisible()
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('button', { name: 'Run this sweep' })).toBeEnabled()
  await expect(page.getByText(/\d runs remaining\./)).toBeVisible()
})

test('the table has no finding in any theme, and on a phone its rows are cards that fit', async ({
  app,
  page,
}) => {
  await page.setViewportSize(PHONE)
  await app.open('lab?view=figures')
  await expect(page.getByRole('table').first()).toBeVisible()
  await expect(page.getByRole('row').nth(1)).toBeVisible()
  expect(await app.tooWide()).toBe(0)
  await fewRows(page)
  await page.getByRole('button', { name: 'Run these' }).press('Enter')
  await expect(done(page)).toBeVisible()
  expect(await app.findings()).toEqual([])
  await page.setViewportSize(DESK)
  await app.inEachTheme(async () => expect(await app.findings()).toEqual([]))
  await page.getByRole('link', { name: 'Plots' }).click()
  await expect(page.getByRole('group', { name: /^Load time/ })).toBeVisible()
})

test('a scenario’s own plot opens by keyboard, fits a phone, is saved, and each point opens its run', async ({
  app,
  page,
}) => {
  await openPlotted(app, { values: [1, 2, 3], seeds: 3 })
  await askForPlot(page).press('Enter')
  await expect(done(page)).toBeVisible()
  await plotted(page).getByText('Show as a table').click()
  await expect(plotted(page).getByRole('table')).toBeVisible()
  for (const theme of ['dark', ...onlyInFull(['projector']), 'light']) {
    // The theme's key does not work in a dialog.
    await page
      .locator('html')
      .evaluate((root, name) => root.setAttribute('data-theme', name), theme)
    expect(await app.findings(), theme).toEqual([])
  }
  await page.setViewportSize(PHONE)
  await expect
    .poll(() => plotted(page).evaluate((its) => its.scrollWidth - its.clientWidth))
    .toBe(0)
  expect(await app.findings()).toEqual([])
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download CSV' }).click()
  const text = await readFile(await (await download).path(), 'utf8')
  expect(text.trim().split('\n')).toHaveLength(1 + 3)
  const points = plotted(page).getByRole('link', { name: /Open this run$/ })
  await expect(points).toHaveCount(3)
  await points.first().press('Enter')
  await expect(plotted(page)).toHaveCount(0)
  await app.settled()
  await expect.poll(() => decodeLink(page.url()).state.inputs.parameters).toEqual({ rounds: 1 })
})

test('a plot can be cancelled, keeps its results, and Esc leaves it', async ({ app }) => {
  const { page } = app
  await openPlotted(app, { values: Array.from({ length: 20 }, (_, i) => i + 1), seeds: 100 })
  await askForPlot(page).click()
  await expect(plotted(page).getByRole('progressbar', { name: 'Runs done' })).toBeVisible()
  await expect(plotted(page).getByRole('status')).toHaveText(/ of 2,000 runs/)
  await plotted(page).getByRole('button', { name: 'Cancel' }).click()
  await expect(plotted(page).getByText(/\d runs remaining\./)).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(plotted(page)).toHaveCount(0)
  await expect(askForPlot(page)).toBeFocused()
  // The lab knows the library alone.
  await page.getByRole('button', { name: /^Back to/ }).click()
  await page.getByRole('button', { name: 'Parameters', exact: true }).click()
  await expect(page.locator('.parameter').first()).toBeVisible()
  await expect(page.getByRole('button', { name: 'Parameter sweep' })).toHaveCount(0)
})
