// @slow
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { proseBesideCaptions } from '../../../scenario/document/story/lesson-prose.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { linkTo, linkToPractice, linkToStep, opensReading } from '../../store/links/plain-links.ts'
import { simulatedPage } from './simulated-page.tsx'

const document = libraryDocument('two-phase-commit')
const plain = (text) => text.replace(/<[^>]*>|&[^;\s]*;|[^\p{L}\d]/gu, '')

test('a page of text says all that its lesson says, folds the answers, and repeats no picture', async () => {
  const page = testPage(libraryDocument, { plays: false })
  let isOver = false
  const terms = ['Coordinator', 'Alien'].map((term) => ({
    term,
    definition: '',
    lessons: [document.id],
  }))
  const simulated = simulatedPage({ document, terms, titles: {} }).finally(() => {
    isOver = true
  })
  while (!isOver) await page.act(() => {})
  const markup = renderToStaticMarkup(await simulated)
  const words = plain(markup.replace(/<svg.*?<\/svg>/gs, ''))
  const rules = document.rules.roles.flatMap((role) => role.rules).filter(({ when }) => !when)
  const story = activeSteps(document)
  const texts = [
    ...[...story, ...rules].map(({ text }) => text),
    ...proseBesideCaptions({ ...document, story, rules: undefined }),
  ]
  for (const part of texts.flatMap((text) => text.split(/\{[^}]*\}/)))
    expect(words.includes(plain(part)), part).toBe(true)
  expect(words).not.toContain(plain(document.story.find((step) => step.try).try))
  expect(markup.match(/(?<=<dt>)\w+/g)).toEqual(['Coordinator'])

  const unfolded = plain(
    markup
      .replace(/<details class="words".*?<\/details>/gs, '')
      .replace(/<details.*?<\/details>/gs, ''),
  )
  for (const { id, question, because } of document.predictions) {
    const { note } = document.story.find(({ ask }) => ask === id)
    expect([question, because, note].map((text) => unfolded.includes(plain(text)))).toEqual([
      true,
      false,
      false,
    ])
  }

  const inWords = markup.match(/<details class="words".*?<\/details>/gs)
  expect(inWords).toHaveLength(markup.match(/<figure/g).length)
  expect(inWords.join()).toContain('<li>C sends PREPARE to P1, P2, P3, in turn.</li>')
  expect(inWords.join().length).toBeLessThan(markup.length / 11)

  // The takeaway highlights another part of that step's picture.
  const [takeaway] = markup.match(/<h2 id="takeaway">.*?<\/section>/s)
  expect(takeaway).toContain('href="#step-forgotten"')
  expect(takeaway).not.toContain('<svg')

  const [listing] = markup.match(/<h2 id="step-rules">.*?<\/section>/s)
  expect(listing).not.toContain('<svg')
  for (const part of [listing, markup.slice(0, markup.indexOf(listing))])
    expect(part).toContain('<b class="reply-ink">YES</b>')

  const marked = [...markup.matchAll(/href="\.\.\/\.\.\/\?text=([\w-]+)(#[^"]*)"/g)]
  for (const [, anchor] of marked) expect(markup).toContain(` id="${anchor}"`)
  const links = marked.map(([, , hash]) => hash)
  expect(links.filter((hash) => hash.includes('page=end')).map(opensReading)).toEqual([
    false,
    false,
  ])
}, 120_000)

test('only a step’s `try` tells the reader to use the live page', () => {
  const instruction =
    /(^|[.,:?]\s+|\b(you can|then) )(press|click|tap|drag|select|watch|type \*\*)\b|your turn|name marks the last rule/i
  const texts = library.flatMap((each) => [
    ...each.story.map(({ text }) => text),
    ...proseBesideCaptions(each),
  ])
  expect(texts.filter((text) => instruction.test(text))).toEqual([])
})

test('the caption of the rules does not point at their run, which the page does not draw', () => {
  const steps = library.flatMap(({ story }) =>
    story.filter(({ figures }) => figures?.join() === 'protocol-rules'),
  )
  expect(steps.length).toBeGreaterThan(20)
  expect(steps.map(({ text }) => text).filter((text) => /\bHere\b/.test(text))).toEqual([])
})

test('no caption depends on where its picture stands, or on the theme', () => {
  const pointer = /\b(Above|Below)(,| is)|, (above|below),|\((white|black|dark)\)/
  const texts = library.flatMap(({ story }) => story.map(({ text }) => text))
  expect(texts.filter((text) => pointer.test(text))).toEqual([])
})

test('a loading lesson offers its text, but its practice and its challenges do not', () => {
  const links = [
    linkTo(document),
    linkToStep(document, 'yes'),
    linkToPractice(document),
    linkTo(document, document.challenges[0]),
  ]
  expect(links.map(opensReading)).toEqual([true, true, false, false])
})
