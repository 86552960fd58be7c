/** Exports lectures, converts each deck to a PDF with LibreOffice, and checks where that has put the text. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Browser } from '@playwright/test'
import { withBrowser } from '../../bench/browser.ts'
import { lectures, libraryDocument } from '../../src/scenario/registry/catalogue.ts'
import { linkTo } from '../../src/ui/store/links/plain-links.ts'
import { decodeEntities, exportDeck, partsOf, slidesOf } from './powerpoint.ts'

export const LECTURE_IDS = lectures.map(({ id }) => id)

const FOLDER = 'shots/decks'
const EMU_PER_POINT = 12_700
/** In points. */
const TOLERANCE = 2

interface Box {
  readonly text: string
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/** The text boxes and the picture of a slide. */
function shapesOf(slide: string): Box[] {
  return [...slide.matchAll(/<p:(sp|pic)>.*?<\/p:\1>/gs)].map(([shape]) => {
    const place = /<a:off x="(\d+)" y="(\d+)"\/>\s*<a:ext cx="(\d+)" cy="(\d+)"/.exec(shape)
    const [left, top, width, height] = place.slice(1).map((each) => Number(each) / EMU_PER_POINT)
    const text = decodeEntities(
      [...shape.matchAll(/<a:t>([^<]*)/g)].map(([, each]) => each).join(''),
    )
    return { text, left, top, right: left + width, bottom: top + height }
  })
}

/** The words of each page. */
function wordsOf(pdf: string): Box[][] {
  const html = execFileSync('pdftotext', ['-bbox', pdf, '-'], { encoding: 'utf8', maxBuffer: 1e9 })
  const word = /<word xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)</g
  return html
    .split('<page ')
    .slice(1)
    .map((page) =>
      [...page.matchAll(word)].map((found) => {
        const [left, top, right, bottom] = found.slice(1, 5).map(Number)
        // The box is as high as the font's most extreme signs, and so higher than a line.
        const spare = (bottom - top) / 10
        return {
          text: decodeEntities(found[5]),
          left,
          top: top + spare,
          right,
          bottom: bottom - spare,
        }
      }),
    )
}

const isInside = (word: Box, shape: Box): boolean =>
  word.left > shape.left - TOLERANCE &&
  word.top > shape.top - TOLERANCE &&
  word.right < shape.right + TOLERANCE &&
  word.bottom < shape.bottom + TOLERANCE

const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

const countLetters = (text: string): number => text.match(/\p{L}/gu)?.length ?? 0

function problemsOf(shapes: readonly Box[], words: readonly Box[]): string[] {
  const problems = words
    .filter((word) => !shapes.some((shape) => shape.text !== '' && isInside(word, shape)))
    .map(({ text }) => `“${text}” is outside its box.`)
  for (const [i, shape] of shapes.entries()) {
    const name = shape.text === '' ? 'The picture' : `“${shape.text.slice(0, 40)}”`
    const shown = words.filter((word) => isInside(word, shape)).map(({ text }) => text)
    if (countLetters(shown.join('')) < countLetters(shape.text))
      problems.push(`${name} is clipped.`)
    if (shapes.slice(i + 1).some((other) => overlap(shape, other)))
      problems.push(`${name} overlaps another shape.`)
  }
  return problems
}

async function exportLecture(browser: Browser, site: string, id: string): Promise<Buffer> {
  const { inClass, afterClass } = lectures.find((lecture) => lecture.id === id)
  const page = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block' })
  page.setDefaultTimeout(120_000)
  await page.goto(`${site}?path=${id}${linkTo(libraryDocument(inClass[0] ?? afterClass[0]))}`)
  await page.waitForSelector('[data-settled="true"]')
  await page.keyboard.press('s')
  await page.getByText('Export or embed').click()
  await page.getByLabel('“What if?” cases').check()
  const deck = await exportDeck(page, 'the whole lecture')
  await page.close()
  return deck
}

/** Writes the deck and its PDF, and returns the problems of its slides. */
function convert(name: string, deck: Buffer): string[] {
  const file = join(FOLDER, name)
  // With a profile of its own, LibreOffice does not hand the file to a copy that is running already.
  const profile = mkdtempSync(join(tmpdir(), 'one-machine-decks-'))
  writeFileSync(`${file}.pptx`, deck)
  rmSync(`${file}.pdf`, { force: true })
  const options = [`-env:UserInstallation=${pathToFileURL(profile)}`, '--headless']
  execFileSync('soffice', [...options, '--convert-to', 'pdf', '--outdir', FOLDER, `${file}.pptx`], {
    stdio: 'pipe',
  })
  rmSync(profile, { recursive: true })
  const [parts, pages, slides] = [partsOf(deck), wordsOf(`${file}.pdf`), slidesOf(deck)]
  console.log(`${file}.pdf: ${slides.length} slides, ${(deck.length / 1e6).toFixed(1)} MB`)
  if (pages.length !== slides.length) return [`The PDF has ${pages.length} pages.`]
  return pages.flatMap((words, i) =>
    problemsOf(shapesOf(parts[`ppt/slides/slide${i + 1}.xml`]), words).map(
      (problem) => `Slide ${i + 1}: ${problem}`,
    ),
  )
}

/** Returns the number of problems. */
export async function checkDecks(ids: readonly string[]): Promise<number> {
  let count = 0
  mkdirSync(FOLDER, { recursive: true })
  await withBrowser(['dist'], async (browser, [site]) => {
    for (const id of ids) {
      const problems = convert(id, await exportLecture(browser, site, id))
      for (const problem of problems) console.error(`  ${problem}`)
      count += problems.length
    }
  })
  return count
}
