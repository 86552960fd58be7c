// A link that a release wrote on a page of a lesson opens that page as it is today.

import { isDeepStrictEqual } from 'node:util'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, test } from 'vitest'
import { activeSteps, stepIndex } from '../../document/active-steps.ts'
import { TAKEAWAY } from '../../document/pictures.ts'
import { library, libraryDocument } from '../../registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../share/link.ts'
import TABLE from '../../share/released-pages.json'
import { placeOf } from '../../share/released-pages.ts'
import { linkFingerprint } from '../../share/same-run.ts'
import { signed } from '../../share/signed.ts'
import { StoreContext } from '../../ui/store/context.ts'
import { linkOf, readLink } from '../../ui/store/links/link.ts'
import { answerHere, experimentHere, isAtTakeaway } from '../../ui/store/modes/mode.ts'
import { restingPage } from '../../ui/store/story/pages.ts'
import { progressLabel, Step } from '../../ui/story/step.tsx'
import { command } from '../command.ts'
import { testPage } from '../page.ts'
import { onlyInFull, sweepCases } from '../sweep-size.ts'
import { corpus, RELEASES } from './corpus.ts'
import { recordPages } from './record/pages.ts'

/** Links of later releases name their page, so the table ends here. */
const LAST_IN_TABLE = '34b261e1'

const stateOf = (link) => decodeLink(link).state
const places = new Map()
const placeKey = (link) =>
  places.get(link) ?? places.set(link, JSON.stringify(placeOf(stateOf(link)))).get(link)
const isSamePlace = (one, other) => placeKey(one) === placeKey(other)

test('the table has the pages of the releases up to 1.3.0, and nothing else', () => {
  const releases = RELEASES.slice(0, RELEASES.indexOf(LAST_IN_TABLE) + 1)
  const table = {}
  for (const release of releases) {
    const pages = corpus('pages').filter((page) => page.release === release)
    expect(pages.length, release).toBeGreaterThan(200)
    // Early releases wrote one link for several pages. It leads to the first, and a later release overrules it.
    for (const { link, kind, step = TAKEAWAY, question } of pages.toReversed()) {
      const { run, instant } = placeOf(stateOf(link))
      const page = [step, question, kind === 'answer' && 'answer'].filter(Boolean).join(' ')
      table[run] = { ...table[run], [instant]: page }
    }
  }
  expect(TABLE).toEqual(table)
})

/** The text of the story panel's step, with a line for each heading, paragraph and choice. */
function storyText(store) {
  const value = { ...store, getInitialState: store.getState }
  return renderToStaticMarkup(createElement(StoreContext, { value }, createElement(Step)))
    .replace(/<\/(h2|h3|p|button)>/g, '\n')
    .replace(/<[^>]*>/g, '')
}

const seen = ({ store, state }) => ({
  progress: progressLabel(state()),
  text: storyText(store),
  run: state().run.summary.fingerprint,
  cursor: state().cursor,
})

/** What a user sees on each page when pressing Next from the start. */
async function walk(page, document) {
  await page.open(document)
  const story = activeSteps(document)
  const pages = []
  for (;;) {
    const { pinned } = page.state()
    const [finished, answer] = [isAtTakeaway(page.state()), answerHere(page.state())]
    const step = finished ? null : (answer?.storyStep ?? story[pinned])
    pages.push({ step, isAnswer: answer !== null, link: linkOf(page.state()), seen: seen(page) })
    if (finished) return pages
    await page.act(({ storyStep }) => storyStep(1))
  }
}

/** The index of today's page for a recorded one. A question that is still asked is followed to its step. */
function indexToday(document, pages, { kind, step: id, question }) {
  if (kind === 'takeaway') return pages.length - 1
  const first = [
    ({ step }) => question && step?.ask === question,
    ({ step }) => step?.id === id,
    ({ step }) => step?.aliases?.includes(id),
    // The step may need other parameters by now.
    ({ step }) => step === activeSteps(document)[stepIndex(document, id)],
  ]
    .map((isIt) => pages.findIndex(isIt))
    .find((index) => index >= 0)
  return kind === 'answer' && pages[first + 1]?.isAnswer ? first + 1 : first
}

async function follow(page, link) {
  const { opening, note } = await readLink(link, libraryDocument)
  expect(note, link).toBeNull()
  await page.act(({ openRun }) => openRun(opening))
}

/** The index of the page that a link shows, or -1. Next must lead on from there. */
async function indexOpenedBy(page, pages, link) {
  await follow(page, link)
  const shown = seen(page)
  const index = pages.findIndex((today) => isDeepStrictEqual(today.seen, shown))
  if (index < 0 || index === pages.length - 1) return index
  await page.act(({ storyStep }) => storyStep(1))
  expect(seen(page), `Next after ${link}`).toEqual(pages[index + 1].seen)
  return index
}

describe.for(library.map((document) => [document.id, document]))('%s', ([id, document]) => {
  const recorded = corpus('pages').filter(({ scenario }) => scenario === id)

  test('each page has a link that names it, and every released link opens its page', async () => {
    const page = testPage()
    const pages = await walk(page, document)
    expect(pages.map(({ link }) => link)).toEqual(recordPages(document).map(({ link }) => link))
    for (const { link, step, isAnswer, seen } of pages) {
      expect(link).not.toMatch(/!(t|print|do|seed)=|~/)
      if (step)
        expect(seen.text.split('\n')[0]).toBe(
          isAnswer ? 'The answer' : renderToStaticMarkup(step.title),
        )
      if (step?.ask) expect(/correct\n/.test(seen.text), link).toBe(isAnswer)
    }
    // Links of several releases lead to one opening, which is then followed only once.
    const indexes = new Map()
    for (const each of recorded) {
      const { link, release } = each
      const { opening } = await readLink(link, libraryDocument)
      const key = JSON.stringify([opening.page, opening.selection])
      expect(opening.page, link).toBeDefined()
      if (!indexes.has(key)) indexes.set(key, await indexOpenedBy(page, pages, link))
      // Before 1.2.0, one place could stand for several pages.
      const isAmbiguous = RELEASES.indexOf(release) < RELEASES.indexOf('11773b3a')
      const meant = isAmbiguous ? recorded.filter((its) => isSamePlace(its.link, link)) : [each]
      expect(
        meant.map((its) => indexToday(document, pages, its)),
        link,
      ).toContain(indexes.get(key))
    }
    // In a new tab, none of the lesson's runs is at hand yet.
    for (const today of [pages.at(-2), ...onlyInFull(pages)]) {
      const tab = testPage()
      await follow(tab, today.link)
      expect(seen(tab), today.link).toEqual(today.seen)
    }
  })
})

describe('other links', () => {
  const ofRelease = (release, id) =>
    corpus('pages').filter((each) => each.release === release && each.scenario === id)
  const fingerprintOf = async (link) =>
    JSON.parse((await command('run', '--link', link)).out).fingerprint

  test('the command line keeps the run of a released link, and runs what a named page shows', async () => {
    for (const { link } of ofRelease('11773b3a', 'lost-reply'))
      expect(linkFingerprint(await fingerprintOf(link)), link).toBe(stateOf(link).fingerprint)
    // The answers of these lessons lie in the question's own run, in another, and at a threshold.
    for (const id of ['lost-reply', 'ethernet-collision', 'parallel-make'])
      for (const { link, seen } of await walk(testPage(), libraryDocument(id)))
        expect(await fingerprintOf(link), link).toBe(seen.run)
  })

  test('a link that is made today at a page’s former resting place keeps that instant', async () => {
    const { link } = ofRelease('11773b3a', 'whole-system').find(({ step }) => step === 'make')
    const { cursor } = stateOf(link)
    const [sender, recipient] = [testPage(), testPage()]
    await follow(sender, link)
    expect(sender.state().cursor).not.toEqual(cursor)
    await sender.act(({ seek }) => seek(cursor))
    await follow(recipient, linkOf(sender.state()))
    expect(recipient.state().cursor).toEqual(cursor)
  })

  test.for(sweepCases(library).map(({ id }) => id))(
    'a link of 1.2.0 to another instant of %s keeps it, and the lesson is one press away',
    async (id) => {
      const page = testPage()
      for (const { link, kind } of ofRelease('11773b3a', id)) {
        if (kind !== 'step') continue
        const state = stateOf(link)
        const cursor = { time: state.cursor.time + 1, ordinal: -1 }
        const { opening } = await readLink(encodeLink({ ...state, cursor }), libraryDocument)
        await page.act(({ openRun }) => openRun(opening))
        expect(page.state(), link).toMatchObject({
          cursor,
          inputs: { ...state.inputs, revision: opening.document.revision },
        })
        await page.act((now) => (experimentHere(now) ? now.resume() : now.storyStep(1)))
        expect(restingPage(page.state()), link).not.toBeNull()
      }
    },
  )

  test('a page that the lesson does not have is named in a notice, and refused by the command line', async () => {
    const link = signed('p.lost-reply@2!page=nowhere')
    expect(readLink(link, libraryDocument).ignored).toContain('no step “nowhere”')
    expect(await command('run', '--link', link)).toMatchObject({ status: 2 })
  })
})
