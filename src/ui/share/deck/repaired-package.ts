/** Repairs what PptxGenJS 4.0.1 writes against the file format, and compresses the parts, which it leaves uncompressed. */
import { strFromU8, strToU8, unzipSync, type Zippable, zipSync } from 'fflate'

/** The library declares a slide master for each slide, although the file has only one. */
const withoutMissingMasters = (xml: string): string =>
  xml.replace(/<Override PartName="\/ppt\/slideMasters\/slideMaster(?!1\.)[^>]*>/g, '')

/** The library repeats a paragraph's properties before each piece of its text, although they may stand only before the first. */
const withoutRepeatedProperties = (xml: string): string =>
  xml.replace(/(?<=<\/a:r>)<a:pPr\b.*?<\/a:pPr>/g, '')

/** The library puts all the speaker's notes into one paragraph, with line breaks in its text. */
const withParagraphs = (xml: string): string =>
  xml.replace(/<a:t>[^<]*/g, (text) =>
    text.replaceAll('\r\n', '</a:t></a:r></a:p><a:p><a:r><a:rPr lang="en-US"/><a:t>'),
  )

const REPAIRS: readonly [part: RegExp, repair: (xml: string) => string][] = [
  [/^\[Content_Types\]\.xml$/, withoutMissingMasters],
  [/^ppt\/slides\/slide\d+\.xml$/, withoutRepeatedProperties],
  [/^ppt\/notesSlides\/notesSlide\d+\.xml$/, withParagraphs],
]

export function repairedPackage(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const parts: Zippable = {}
  for (const [name, content] of Object.entries(unzipSync(bytes))) {
    if (name.endsWith('/')) continue
    const repair = REPAIRS.find(([part]) => part.test(name))?.[1]
    const repaired = repair ? strToU8(repair(strFromU8(content))) : content
    // A PNG is compressed already.
    parts[name] = [repaired, { level: name.endsWith('.png') ? 0 : 6 }]
  }
  return zipSync(parts) as Uint8Array<ArrayBuffer>
}
