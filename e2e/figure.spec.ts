// A lecturer takes a scenario's figure away: as a file, on slides and on a handout.
import { readFileSync } from 'node:fs'
import { unzipSync } from 'fflate'
import { expect, test } from './page.ts'

test.use({ reducedMotion: 'reduce', colorScheme: 'dark' })

const textsOf = (svg: string) => svg.match(/<text .*?<\/text>/g)

test('Share saves the README’s figure, and the slides and the handout have both runs', async ({
  app,
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const saved = async (name: string) => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(name).press('Enter')])
    return readFileSync(await file.path())
  }
  await page.goto('./')
  await page
    .getByLabel('Open a scenario file')
    .setInputFiles('src/scenario/examples/lost-reply.txt')
  await expect(app.picture).toContainText('Run 2')
  await button('Share').click()
  const svg = String(await saved('Save as SVG'))
  expect(textsOf(svg)).toEqual(textsOf(readFileSync('docs/lost-reply.svg', 'utf8')))
  expect(await app.findings()).toEqual([])
  const [width, height] = /viewBox="0 0 (\S+) (\S+)"/.exec(svg).slice(1).map(Number)
  await page.getByLabel('With the machines').check()
  const png = await saved('Save as PNG')
  expect(png.readUInt32BE(16)).toBeGreaterThanOrEqual(2 * width)
  expect(png.readUInt32BE(20)).toBeGreaterThan(2 * height)

  await app.exports()
  const slides = Object.entries(unzipSync(await saved('Save PowerPoint slides')))
    .filter(([path]) => /^ppt\/slides\/slide\d+\.xml$/.test(path))
    .map(([, bytes]) => Buffer.from(bytes).toString())
  expect(slides.at(-1)).toMatch(/descr="[^"]*Duplicate filter: off[^"]*Duplicate filter: on disk/)
  await page.evaluate(() => {
    window.print = () => undefined
  })
  await button('Print a handout').click()
  await expect(page.locator('.handout section > svg').last()).toContainText(
    /Duplicate filter: off.*Duplicate filter: on disk/,
  )
  // The page's style sheet must not darken the words on a dark box.
  const execute = page.locator('.handout text', { hasText: /^execute$/ }).first()
  await expect(execute).toHaveCSS('fill', 'rgb(255, 255, 255)')
})
