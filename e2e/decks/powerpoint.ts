/** Exports a PowerPoint deck as a user does, and reads its slides. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'

export interface ReadSlide {
  readonly title: string
  readonly caption: string[]
  readonly notes: string[]
  readonly link: string | undefined
  readonly picture: { readonly description: string; readonly png: Buffer } | undefined
}

/** Presses a button of Share, which must be open, and returns the file. It fails with the page's message if there is none. */
const TICKS = { lecture: 'The whole lecture', answers: 'Answers', notes: 'Notes' }

/** Sets the ticks that slides and handouts share. One that Share does not offer is passed over. */
export async function tick(
  page: Page,
  wanted: Partial<Record<keyof typeof TICKS, boolean>>,
): Promise<void> {
  const row = page.getByRole('group', { name: 'Slides and handout' })
  await row.waitFor()
  for (const [name, isOn] of Object.entries(wanted))
    for (const box of await row.getByLabel(TICKS[name], { exact: true }).all())
      await box.setChecked(isOn)
}

export async function exportDeck(
  page: Page,
  of: 'this lesson' | 'the whole lecture',
  answers = true,
): Promise<Buffer> {
  const download = page.waitForEvent('download', { timeout: 0 })
  // Closing the page after a failure ends this wait too.
  download.catch(() => undefined)
  await tick(page, { lecture: of === 'the whole lecture', answers, notes: true })
  await page.getByRole('button', { name: 'Save PowerPoint slides' }).click()
  const result = page.getByText(/\.pptx, with|^Not exported/)
  await result.waitFor({ timeout: 0 })
  const message = await result.innerText()
  if (message.startsWith('Not exported')) throw new Error(message)
  return readFileSync(await (await download).path())
}

/** The XML parts of a deck, by name. */
export function partsOf(deck: Buffer): Record<string, string> {
  const parts = unzipSync(deck, { filter: ({ name }) => !name.endsWith('.png') })
  return Object.fromEntries(Object.entries(parts).map(([name, bytes]) => [name, strFromU8(bytes)]))
}

const ENTITIES = { lt: '<', gt: '>', quot: '"', apos: "'", amp: '&' }
export const decodeEntities = (xml: string): string =>
  xml.replace(/&(\w+);/g, (_, name) => ENTITIES[name])

/** The paragraphs of the placeholder of a type. */
function paragraphsIn(xml: string, type: string): string[] {
  const shape = xml.split('<p:sp>').find((each) => each.includes(`type="${type}"`)) ?? ''
  return [...shape.matchAll(/<a:p>.*?<\/a:p>/gs)]
    .map(([paragraph]) => decodeEntities(paragraph.replace(/<[^>]*>/g, '')))
    .filter(Boolean)
}

export function slidesOf(deck: Buffer): ReadSlide[] {
  const [parts, files] = [partsOf(deck), unzipSync(deck)]
  const { length } = parts['ppt/presentation.xml'].match(/<p:sldId /g)
  return Array.from({ length }, (_, i) => {
    const slide = parts[`ppt/slides/slide${i + 1}.xml`]
    const relations = parts[`ppt/slides/_rels/slide${i + 1}.xml.rels`]
    const link = /Target="([^"]*)" TargetMode="External"/.exec(relations)?.[1]
    const image = /Target="\.\.\/(media\/[^"]*)"/.exec(relations)?.[1]
    return {
      title: paragraphsIn(slide, 'title').join(' '),
      caption: paragraphsIn(slide, 'body'),
      notes: paragraphsIn(parts[`ppt/notesSlides/notesSlide${i + 1}.xml`], 'body'),
      link: link && decodeEntities(link),
      picture: image && {
        description: decodeEntities(/descr="([^"]*)"/.exec(slide)[1]),
        png: Buffer.from(files[`ppt/${image}`]),
      },
    }
  })
}
