// A link that a release wrote on a page of a lesson opens that page as it is today.

import { isDeepStrictEqual } from 'node:util'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { activeSteps, stepIndex } from '../../scenario/document/story/active-steps.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../sharing/links/link.ts'
import { pageKeysOf } from '../../sharing/upgrade/released-pages.ts'
import { progressLabel, Step } from '../../ui/lesson/story/step.tsx'
import { StoreContext } from '../../ui/store/context.ts'
import { linkOf, readLink } from '../../ui/store/links/link.ts'
import { answerHere, isAtTakeaway } from '../../ui/store/modes/mode.ts'
import { onlyInFull } from '../harness/sweep-size.ts'
import { cachedWalk } from '../library/lesson-walk.ts'
import { testPage } from '../page/page.ts'
import { corpus, RELEASES } from './corpus.ts'
import { recordPages } from './record/pages.ts'

export const stateOf = (link) => decodeLink(link).state
const places = new Map()
const placeKey = (link) =>
  places.get(link) ?? places.set(link, JSON.stringify(pageKeysOf(stateOf(link)))).get(link)
const isSamePlace = (one, other) => placeKey(one) === placeKey(other)

/** The text of the story panel's step, with a line for each heading, paragraph and choice. */
function storyText(store, state) {
  const value = { ...store, getState: () => state, getInitialState: () => state }
  return renderToStaticMarkup(createElement(StoreContext, { value }, createElement(Step)))
    .replace(/<\/(h2|h3|p|button)>/g, '\n')
    .replace(/<[^>]*>/g, '')
}

const seen = ({ store }, state = store.getState()) => ({
  progress: progressLabel(state),
  text: storyText(store, state),
  run: state.run.summary.fingerprint,
  cursor: state.cursor,
})

/** What a user sees on each page when pressing Next from the start. */
export async function pagesOf(document) {
  const { page, stops } = await cachedWalk(document)
  const story = activeSteps(document)
  return stops.map(({ state }) => {
    const answer = answerHere(state)
    const step = isAtTakeaway(state) ? null : (answer?.storyStep ?? story[state.pinned])
    return { step, isAnswer: answer !== null, link: linkOf(state), seen: seen(page, state) }
  })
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

export async function follow(page, link, find = libraryDocument) {
  const { opening, note } = await readLink(link, find)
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

/** Call it beside the lesson's other tests, whose runs it shares. */
export function testPages(document: ScenarioDocument): void {
  const recorded = corpus('pages').filter(({ scenario }) => scenario === document.id)

  test('each page has a link that names it, and every released link opens its page', async () => {
    const { page } = await cachedWalk(document)
    const pages = await pagesOf(document)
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
      const { link, releases } = each
      const { opening } = await readLink(link, libraryDocument)
      const key = JSON.stringify([opening.page, opening.selection])
      expect(opening.page, link).toBeDefined()
      if (!indexes.has(key)) indexes.set(key, await indexOpenedBy(page, pages, link))
      // Before 1.2.0, one place could stand for several pages.
      const isAmbiguous = RELEASES.indexOf(releases.at(-1)) < RELEASES.indexOf('11773b3a')
      const meant = isAmbiguous ? recorded.filter((its) => isSamePlace(its.link, link)) : [each]
      expect(
        meant.map((its) => indexToday(document, pages, its)),
        link,
      ).toContain(indexes.get(key))
    }
    // In a new tab, none of the lesson's runs is at hand yet.
    for (const today of [pages.at(-2), ...onlyInFull(pages)]) {
      const tab = testPage()
      await follow(tab, today.link, () => document)
      expect(seen(tab), today.link).toEqual(today.seen)
    }
  })
}
