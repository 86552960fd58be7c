import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { Deck } from './powerpoint.ts'
import { plainParagraph } from './slide.ts'

const TEXTS = ['C asks P1 & P2 for $1.', 'يرسل "C" الطلب.', 'P1 שולח תשובה.', '协调者等待。']
const LANGUAGES = ['en-US', 'ar-SA', 'he-IL', 'zh-CN']

const deck = new Deck('A deck', () => '000000')
deck.beginSection('A lesson')
const caption = TEXTS.map((text, i) => ({ ...plainParagraph(text), number: i + 1 }))
deck.add({ title: 'A step', caption, notes: TEXTS, url: 'https://example.org/' }, null)
const files = unzipSync(new Uint8Array(await (await deck.write()).arrayBuffer()))

const part = (name: string): string => strFromU8(files[name])
const found = (xml: string, pattern: RegExp): string[] =>
  [...xml.matchAll(pattern)].map(([, value]) => value)

test('the package declares the types and the themes that it has', () => {
  const types = part('[Content_Types].xml')
  expect(found(types, /Extension="(\w+)"/g)).toEqual(['xml', 'rels'])
  const themes = ['slideMaster', 'notesMaster'].flatMap((master) =>
    found(part(`ppt/${master}s/_rels/${master}1.xml.rels`), /(theme\d\.xml)/g),
  )
  expect(themes).toEqual(['theme1.xml', 'theme2.xml'])
  expect(found(types, /(theme\d\.xml)/g)).toEqual(themes)
  expect(part('ppt/theme/theme2.xml')).toContain('<a:theme ')
})

test('the background is the master’s', () => {
  expect(part('ppt/slideMasters/slideMaster1.xml')).toContain('<p:cSld><p:bg><p:bgRef')
  expect(Object.keys(files).filter((name) => part(name).includes('<p:bgPr'))).toEqual([])
})

test.each(['slideMasters/slideMaster1', 'slideLayouts/slideLayout3', 'slides/slide1'])(
  '%s has its title at index 0 and its body at 1',
  (name) => {
    const xml = part(`ppt/${name}.xml`)
    expect(found(xml, /<p:ph idx="(\d+)"\s+type="(?:title|body)"/g)).toEqual(['0', '1'])
    const ids = found(xml, /<p:cNvPr id="(\d+)"/g)
    expect(ids).toEqual([...new Set(ids)])
  },
)

test.each(['slides/slide1', 'notesSlides/notesSlide1'])(
  'each paragraph of %s has its language and its direction',
  (name) => {
    const [body] = found(part(`ppt/${name}.xml`), /type="body"(.*?)<\/p:sp>/gs)
    expect(found(body, /<a:rPr lang="([\w-]+)"/g)).toEqual(LANGUAGES)
    const areRightToLeft = found(body, /<a:p>(.*?)<\/a:p>/gs).map((xml) => xml.includes('rtl="1"'))
    expect(areRightToLeft).toEqual([false, true, true, false])
  },
)

test('a list is numbered at the size of its text', () => {
  expect(part('ppt/slides/slide1.xml')).toContain('<a:buAutoNum')
  expect(part('ppt/slides/slide1.xml')).not.toContain('<a:buSzPct')
})
