/** Lays slides out, and writes them as a PowerPoint file. Lengths are in points. */

import PptxGenJS from 'pptxgenjs'
import { directionOf } from '../../../../base/text-direction.ts'
import { forXml } from '../../../../base/xml-text.ts'
import { decodeLink } from '../../../../sharing/links/link.ts'
import type { Size } from '../../../drawing/picture/scene.ts'
import { fitText } from '../../../drawing/picture/text.ts'
import {
  dividedText,
  fittedSize,
  hasGapAfter,
  LIST_INDENT,
  PARAGRAPH_GAP,
  sizeOf,
} from './fitted-text.ts'
import { languageOf } from './language.ts'
import { repairedPackage } from './repaired-package.ts'
import { type Paragraph, plainParagraph, type Slide, type SlidePicture, textOf } from './slide.ts'

interface Box extends Size {
  readonly x: number
  readonly y: number
}

interface TextBox extends Box {
  /** The type size of a short text. */
  readonly size: number
}

interface Layout {
  readonly name: string
  readonly title: TextBox
  readonly caption: TextBox
}

/** A slide is 960 × 540. */
const PAGE: Layout = {
  name: 'Picture and caption',
  title: { x: 24, y: 12, width: 912, height: 42, size: 28 },
  caption: { x: 660, y: 64, width: 280, height: 444, size: 20 },
}
const TITLE: Layout = {
  name: 'Title',
  title: { x: 80, y: 60, width: 800, height: 150, size: 40 },
  caption: { x: 80, y: 230, width: 800, height: 270, size: 24 },
}
const PICTURE: Box = { x: 16, y: 58, width: 630, height: 450 }
const LINK: TextBox = { x: 24, y: 514, width: 270, height: 18, size: 11 }
const SECTION: TextBox = { x: 300, y: 514, width: 580, height: 18, size: 11 }
const NUMBER: TextBox = { x: 890, y: 514, width: 50, height: 18, size: 11 }

/** Users of other libraries report that PowerPoint takes a file with a much longer link for a damaged one. */
const LINK_LENGTH_MAX = 2000

type LinkPlace = 'slide' | 'notes' | 'nowhere'

function placeOfLink(url: string): LinkPlace {
  if (url.length <= LINK_LENGTH_MAX) return 'slide'
  return decodeLink(new URL(url).hash).ok ? 'notes' : 'nowhere'
}

/** The caption's widths are measured for this font. */
const FONT = 'Arial'
const TERMINAL_FONT = 'Courier New'

const inInches = ({ x, y, width, height }: Box): PptxGenJS.PositionProps => ({
  x: x / 72,
  y: y / 72,
  w: width / 72,
  h: height / 72,
})

const textOptions = (box: TextBox): PptxGenJS.TextPropsOptions => ({
  ...inInches(box),
  fontSize: box.size,
  color: 'tx1',
  margin: 0,
})

/** Titles and captions are placeholders, so that they appear in the outline and follow another design. */
function masterOf({ name, title, caption }: Layout): PptxGenJS.SlideMasterProps {
  const placeholder = (type: 'title' | 'body', prompt: string, box: TextBox, more: object) => ({
    placeholder: { options: { ...textOptions(box), ...more, name: type, type }, text: prompt },
  })
  return {
    title: name,
    objects: [
      placeholder('title', 'Title', title, { bold: true, align: 'left', valign: 'bottom' }),
      placeholder('body', 'Caption', caption, { valign: 'top' }),
    ] as NonNullable<PptxGenJS.SlideMasterProps['objects']>,
    slideNumber: { ...textOptions(NUMBER), align: 'right' },
  }
}

export class Deck {
  private readonly file = new PptxGenJS()
  private readonly colourOf: (token: string) => string
  private section = { title: '', name: '' }
  private readonly sectionTitles = new Set<string>()
  slides = 0
  readonly linkPlaces = new Set<LinkPlace>()

  /** `colourOf` gives the six hexadecimal digits of a colour of the theme. */
  constructor(title: string, colourOf: (token: string) => string) {
    this.colourOf = colourOf
    Object.assign(this.file, { title: forXml(title), subject: '', author: '', company: '' })
    this.file.layout = 'LAYOUT_WIDE'
    this.file.theme = { headFontFace: FONT, bodyFontFace: FONT }
    for (const layout of [TITLE, PAGE]) this.file.defineSlideMaster(masterOf(layout))
  }

  /** The following slides form a section, whose name stands at their foot. */
  beginSection(name: string): void {
    // The library finds a section by its title, and a lecture may have the same lesson twice.
    let title = forXml(name)
    for (let n = 2; this.sectionTitles.has(title); n++) title = `${forXml(name)} (${n})`
    this.sectionTitles.add(title)
    this.section = { title, name: forXml(name) }
    this.file.addSection({ title })
  }

  add(slide: Slide, picture: SlidePicture | null): void {
    const layout = slide.isTitle ? TITLE : PAGE
    for (const [i, caption] of dividedText(slide.caption, layout.caption).entries()) {
      const title = i === 0 ? slide.title : `${slide.title} (continued)`
      const page = this.file.addSlide({ masterName: layout.name, sectionTitle: this.section.title })
      page.addText(this.textIn(layout.title, [plainParagraph(title)]), { placeholder: 'title' })
      page.addText(this.textIn(layout.caption, caption), { placeholder: 'body' })
      if (picture) addPicture(page, picture)
      this.addFoot(page, slide)
      this.slides++
    }
  }

  async write(): Promise<Blob> {
    const bytes = (await this.file.write({ outputType: 'uint8array' })) as Uint8Array
    return new Blob([repairedPackage(bytes)], {
      type: 'application/vnd.openxmlformats-officedocument.presentationml.presentation',
    })
  }

  private addFoot(page: PptxGenJS.Slide, { url, notes, isTitle }: Slide): void {
    const place = placeOfLink(url)
    this.linkPlaces.add(place)
    const link =
      place === 'slide'
        ? { text: 'Open this page in One Machine', options: { hyperlink: { url } } }
        : { text: 'The link to the live page is in the speaker’s notes.' }
    if (place !== 'nowhere') page.addText([link], { ...textOptions(LINK), objectName: 'Link' })
    if (!isTitle)
      page.addText(fitText(this.section.name, SECTION.size, SECTION.width).text, {
        ...textOptions(SECTION),
        align: 'right',
        objectName: 'Lesson',
      })
    const paragraphs = place === 'notes' ? [...notes, `The live page: ${url}`] : notes
    page.addNotes(paragraphs.map(forXml).join('\n'))
  }

  private textIn(box: TextBox, paragraphs: readonly Paragraph[]): PptxGenJS.TextProps[] {
    const size = fittedSize(paragraphs, box, box.size)
    let firstNumber: number | undefined
    return paragraphs.flatMap((paragraph, i) => {
      const { pieces, number, isTerminal } = paragraph
      // The items of a list all name the number of its first.
      if (number === undefined || paragraphs[i - 1]?.number !== number - 1) firstNumber = number
      const numbering: PptxGenJS.TextPropsOptions | null = firstNumber
        ? { bullet: { type: 'number', numberStartAt: firstNumber, indent: LIST_INDENT * size } }
        : null
      const lang = isTerminal ? undefined : languageOf(textOf(paragraph))
      const shared: PptxGenJS.TextPropsOptions = {
        fontSize: sizeOf(paragraph, size),
        paraSpaceAfter: hasGapAfter(paragraph, paragraphs[i + 1]) ? PARAGRAPH_GAP * size : 0,
        ...(lang && { lang }),
        ...(isTerminal && { fontFace: TERMINAL_FONT }),
        ...(!isTerminal &&
          directionOf(textOf(paragraph)) === 'rtl' && { rtlMode: true, align: 'right' }),
      }
      return pieces.map(({ text, bold, ink }, place) => ({
        text: forXml(text),
        options: {
          // The library would begin a new paragraph at each piece that has a number.
          ...(place === 0 && numbering),
          ...shared,
          bold: bold || ink !== undefined,
          ...(ink && { color: this.colourOf(ink) }),
          breakLine: place === pieces.length - 1,
        },
      }))
    })
  }
}

function addPicture(page: PptxGenJS.Slide, { png, aspect, description }: SlidePicture): void {
  const width = Math.min(PICTURE.width, PICTURE.height * aspect)
  const x = PICTURE.x + (PICTURE.width - width) / 2
  page.addImage({
    ...inInches({ x, y: PICTURE.y, width, height: width / aspect }),
    data: png,
    altText: forXml(description),
    objectName: 'Picture',
  })
}
