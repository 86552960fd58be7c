/**
 * Repairs what PptxGenJS 4.0.1 writes against the file format, and compresses the parts, which it leaves uncompressed.
 * The list of notes masters stays out of the schema's order, because the library's source says that PowerPoint otherwise complains.
 */
import { strFromU8, strToU8, type Unzipped, unzipSync, type Zippable, zipSync } from 'fflate'
import { directionOf } from '../../../../base/text-direction.ts'
import { languageOf } from './language.ts'

/** The library declares a slide master for each slide, although the file has only one. */
const withoutMissingMasters = (xml: string): string =>
  xml.replace(/<Override PartName="\/ppt\/slideMasters\/slideMaster(?!1\.)[^>]*>/g, '')

/** The library repeats a paragraph's properties before each piece of its text, although they may stand only before the first. */
const withoutRepeatedProperties = (xml: string): string =>
  xml.replace(/(?<=<\/a:r>)<a:pPr\b.*?<\/a:pPr>/g, '')

/** The library declares every type of file that it can write, including the unregistered `image/jpg`. */
const withoutUnusedTypes = (xml: string, files: Unzipped): string =>
  xml.replace(/<Default Extension="(\w+)"[^>]*>/g, (declaration, extension) =>
    Object.keys(files).some((name) => name.endsWith(`.${extension}`)) ? declaration : '',
  )

/** The library writes a bullet's size in a form that the schema rejects. It is the default size anyway. */
const withoutBulletSizes = (xml: string): string => xml.replaceAll('<a:buSzPct val="100000"/>', '')

/** Each master needs a theme of its own, so the notes master gets a copy of the slides' theme. */
const withNotesTheme = (text: string): string => text.replace('theme1.xml', 'theme2.xml')

const withBothThemes = (xml: string): string =>
  xml.replace(/<Override PartName="\/ppt\/theme\/[^>]*>/, (first) => first + withNotesTheme(first))

/** The library numbers placeholders from 100. Other programs and designs expect the title at 0 and the body at 1. */
const withUsualIndexes = (xml: string): string =>
  xml.replace(/<p:ph\s+idx="10(\d)"/g, '<p:ph idx="$1"')

/** Without a background, Keynote shows a grey one. The library writes this one for its default layout. */
const withBackground = (xml: string): string =>
  xml.replace('<p:spTree>', '<p:bg><p:bgRef idx="1001"><a:schemeClr val="bg1"/></p:bgRef></p:bg>$&')

/** A layout's title and body inherit from the master's, which the library leaves out. They are copied from the first layout that has them. */
function withPlaceholders(xml: string, files: Unzipped): string {
  const shapes = Object.entries(files)
    .filter(([name]) => name.startsWith('ppt/slideLayouts/slideLayout'))
    .flatMap(([, layout]) => strFromU8(layout).match(/<p:sp>.*?<\/p:sp>/gs) ?? [])
  const copies = ['title', 'body'].map((type) =>
    shapes.find((shape) => shape.includes(`type="${type}"`))?.replace('hasCustomPrompt="1"', ''),
  )
  return xml.replace('</p:grpSpPr>', (end) => end + copies.join(''))
}

function paragraphOfNotes(escaped: string): string {
  const words = escaped.replace(/&\w+;/g, ' ')
  const properties = directionOf(words) === 'rtl' ? '<a:pPr algn="r" rtl="1"/>' : ''
  const language = languageOf(words) ?? 'en-US'
  return `<a:p>${properties}<a:r><a:rPr lang="${language}"/><a:t>${escaped}</a:t></a:r></a:p>`
}

/** The library puts all the speaker's notes into one English paragraph, with line breaks in its text. */
const withParagraphs = (xml: string): string =>
  xml.replace(/<a:p><a:r><a:rPr[^>]*><a:t>([^<]*).*?<\/a:p>/, (_, text: string) =>
    text.split('\r\n').map(paragraphOfNotes).join(''),
  )

type Repair = (xml: string, files: Unzipped) => string

const REPAIRS: readonly [part: RegExp, repairs: readonly Repair[]][] = [
  [/^\[Content_Types\]\.xml$/, [withoutMissingMasters, withoutUnusedTypes, withBothThemes]],
  [/^ppt\/slideMasters\/\w+\.xml$/, [withBackground, withPlaceholders, withUsualIndexes]],
  [/^ppt\/slideLayouts\/\w+\.xml$/, [withUsualIndexes]],
  [/^ppt\/slides\/\w+\.xml$/, [withoutRepeatedProperties, withoutBulletSizes, withUsualIndexes]],
  [/^ppt\/notesMasters\/_rels\//, [withNotesTheme]],
  [/^ppt\/notesSlides\/\w+\.xml$/, [withParagraphs]],
]

const THEME = 'ppt/theme/theme1.xml'

export function repairedPackage(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const files = unzipSync(bytes, { filter: ({ name }) => !name.endsWith('/') })
  if (files[THEME]) files[withNotesTheme(THEME)] = files[THEME]
  const parts: Zippable = {}
  for (const [name, content] of Object.entries(files)) {
    const repairs = REPAIRS.find(([part]) => part.test(name))?.[1]
    const xml = repairs?.reduce((text, repair) => repair(text, files), strFromU8(content))
    const repaired = xml ? strToU8(xml) : content
    // A PNG is compressed already.
    parts[name] = [repaired, { level: name.endsWith('.png') ? 0 : 6 }]
  }
  return zipSync(parts) as Uint8Array<ArrayBuffer>
}
