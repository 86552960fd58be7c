// @slow
import { expect, test, vi } from 'vitest'
import { BEGIN } from '../../analysis/cursors.ts'
import { annotatedRun } from '../../scenario/document/annotation/annotated-runs.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { changedParameters } from '../../scenario/document/parameters.ts'
import { activeSteps, stepIndex } from '../../scenario/document/story/active-steps.ts'
import { isComposed, namedInputs, runOfStep } from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../sharing/links/link.ts'
import { pageKeysOf } from '../../sharing/upgrade/released-pages.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { Runs } from '../../ui/store/runs/runs.ts'
import { createAppStore } from '../../ui/store/store.ts'
import { corpus, isDraftOfSteps } from './corpus.ts'

globalThis.requestAnimationFrame ??= () => 0

/** A link to the start of a library lesson and nothing else. */
const isPlain = ({ inputs, cursor, view, ...state }, document) =>
  cursor.time === 0 &&
  inputs.seed === defaultInputs(document).seed &&
  inputs.interventions.length === 0 &&
  Object.keys(changedParameters(document, inputs.parameters)).length === 0 &&
  !(state.step || state.selection || state.challenge || state.annotation) &&
  !(view.compare || view.tab)

test('every released link to an instant opens on its run and instant, and a plain one on the first picture or on what replaced its step', async () => {
  const start = vi.spyOn(Runs.prototype, 'start').mockImplementation(() => undefined)
  const startOther = vi.spyOn(Runs.prototype, 'startOther').mockImplementation(() => undefined)
  const links = corpus('links')
  expect(links.length).toBeGreaterThan(100)
  const placeKey = (state) => JSON.stringify(pageKeysOf(state))
  const pageLinks = new Set(corpus('pages').map(({ link }) => placeKey(decodeLink(link).state)))
  for (const { link, state } of links) {
    const { opening } = await readLink(link, libraryDocument)
    if (isDraftOfSteps(state)) {
      // A draft of steps opens as its lesson, which has the link's run as its own.
      const { run, runs = [], steps } = opening.annotation
      const linked = annotatedRun(opening.base.document, state.inputs)
      expect([run, ...runs], link).toContainEqual(expect.objectContaining(linked))
      const drafted = decodeLink(link).state.annotation.steps
      expect(steps.slice(0, drafted.length), link).toMatchObject(drafted)
      continue
    }
    // page-tests.ts follows the links that were made on a page.
    if (opening.page) {
      expect(pageLinks.has(placeKey(state)), link).toBe(true)
      continue
    }
    const { document } = opening
    const store = createAppStore(libraryDocument)
    store.getState().openRun(opening)
    // The step with the alias may need other parameters, and then the nearest one stands for it.
    const isAlias = document.story.some(({ aliases }) => aliases?.includes(state.step))
    const replacement = isAlias && activeSteps(document)[stepIndex(document, state.step)]
    const place = replacement ? { ...state, step: undefined } : state
    const showsFirst = isComposed(document) && isPlain(place, document)
    const first = showsFirst ? runOfStep(document, replacement || activeSteps(document)[0]) : null
    const linked = { ...state.inputs, revision: document.revision }
    const expected = first === null ? linked : namedInputs(document, first)
    if (replacement) expect(activeSteps(document)[store.getState().pinned], link).toBe(replacement)
    const { inputs, cursor, waiting } = store.getState()
    expect([inputs, start.mock.lastCall[0]], link).toEqual([expected, expected])
    // A waiting move would leave the instant when the run arrives.
    expect([cursor, waiting.length > 0], link).toEqual([
      showsFirst ? BEGIN : state.cursor,
      showsFirst,
    ])
    if (state.view.compare)
      expect(startOther.mock.lastCall[0], link).toEqual({ ...linked, ...state.view.compare })
  }
  vi.restoreAllMocks()
})
