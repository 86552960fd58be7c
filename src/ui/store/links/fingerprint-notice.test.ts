// @slow
// The page, a lecture's part and the command line tell of a changed run, and of no other.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { RUN_DIFFERS, RUN_MAY_DIFFER } from '../../../sharing/links/same-run.ts'
import { testPage } from '../../../testing/page/page.ts'
import { command } from '../../../testing/runs/command.ts'
import { compareWithLink } from './fingerprint-notice.ts'
import { linkOf, readLink } from './link.ts'

const document = libraryDocument('stale-cache')

/** The link on screen, as if the first revision had written it. */
function older(state, change) {
  const { inputs, fingerprint, ...rest } = decodeLink(linkOf(state)).state
  const checksum = change(fingerprint)
  return encodeLink({ ...rest, inputs: { ...inputs, revision: 1 }, fingerprint: checksum })
}

async function experiment() {
  const { state, act, open } = testPage()
  await open(document)
  await act(({ intervene }) => intervene({ time: 1e6, action: 'crash', target: 'W1' }))
  return state()
}

const CHECKSUMS = [
  ['the same records', (today) => `0000.${today.split('.')[1]}`, undefined],
  ['other records', () => '0000.0000', RUN_DIFFERS],
  ['no checksum', () => undefined, RUN_MAY_DIFFER],
]

test.each(CHECKSUMS)('a lecture’s part with %s', async (_, change, sentence) => {
  const lessons = [lecturePart('A crash', older(await experiment(), change))]
  const { state, finish } = testPage()
  await finish(state().openLecture({ title: 'Mine', lessons, index: 0 }))
  expect(state().notice?.sentence).toBe(sentence)
})

test.each(CHECKSUMS)('the command line with %s', async (_, change, sentence) => {
  const { err } = await command('run', '--link', older(await experiment(), change))
  expect(err).toBe(sentence ? `${sentence}\n` : '')
})

test.each(CHECKSUMS.slice(0, 2))('an instant of an answer with %s', async (_, change, sentence) => {
  const author = testPage()
  const { id: step, ask: question } = document.story.find(({ ask }) => ask)
  await author.open(document, { page: { step, question, isAnswer: true } })
  await author.act(({ seek, cursor }) => seek({ time: cursor.time - 1, ordinal: -1 }))
  const read = await readLink(older(author.state(), change), libraryDocument)
  expect(read.opening.answer).toBe(true)
  const { store, state, act } = testPage()
  await act(({ openRun }) => {
    openRun(read.opening)
    compareWithLink(store, read)
  })
  expect(state().notice?.sentence).toBe(sentence)
})
