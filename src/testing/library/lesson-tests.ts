/** Questions, suggestions and outcomes of a lesson. */

import { expect, test } from 'vitest'
import { compareInvariants, hasFailed, invariantsAt } from '../../analysis/invariants.ts'
import { isTrue } from '../../analysis/story/facts.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { listedInvariants } from '../../explanation/listed-invariants.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { hasSandbox } from '../../scenario/document/by-hand.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import { isComposed, runOfStep } from '../../scenario/document/story/pictures.ts'
import { scenesOf } from '../../scenario/document/story/scenes.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'
import { labelProblems } from '../audit/labels.ts'
import { sampleOf } from '../harness/sweep-size.ts'
import { cachedTrial } from './cached-runs.ts'
import { checkFrames } from './frame-levels.ts'
import { placeProblems } from './place-requirements.ts'
import { drawnSlides } from './renderer-tests.ts'
import { askedInputsOf, inputsOf, slideProblems, slidesOf } from './slides.ts'
import { hasVoice, tieProblems } from './tie-requirements.ts'
import { playProblems } from './timeline-play.ts'
import { zoomProblems } from './timeline-zoom.ts'
import { wireLabels } from './wire-labels.ts'

function finishedRun(document, inputs) {
  const { trace, summary } = cachedTrial(document, inputs)
  return { trace, ...summary, parameters: valuesOf(document, inputs.parameters ?? {}) }
}

export function testLesson(document) {
  const { predictions, outcomes = [], takeaway } = document

  test('is a complete lesson', () => {
    expect(Object.keys(takeaway ?? {})).toEqual(expect.arrayContaining(['text', 'today', 'omits']))
    expect(document.suggestions?.length).toBeGreaterThan(0)
    expect(
      outcomes.length + scenesOf(document).filter(({ outcome }) => outcome).length,
    ).toBeGreaterThan(0)
    expect(predictions.filter(({ run }) => !run).map(({ id }) => id)).toEqual([])
    for (const id of outcomes.map(({ lesson }) => lesson).filter(Boolean))
      expect(library.map((each) => each.id)).toContain(id)
  })

  test('leaves the next lesson to the order of the lectures, which cannot lead in a circle', () => {
    expect(takeaway.next).toBeUndefined()
  })

  if (takeaway?.sandbox)
    test('has no Sandbox, and its takeaway names a lesson that has one', () => {
      expect(hasSandbox(document)).toBe(false)
      expect(library.filter(hasSandbox).map(({ id }) => id)).toContain(takeaway.sandbox)
    })

  test.each(predictions.filter(({ reveal }) => reveal))(
    'the reveal of $id lies in the answering run',
    (question) => {
      const { trace } = finishedRun(document, askedInputsOf(document, question))
      const { from = { ms: 0 }, to } = question.reveal
      const cursors = stepCursors(trace, [{ at: from }, { at: to }])
      expect(cursors).not.toContain(null)
      expect(cursors[0].time).toBeLessThanOrEqual(cursors[1].time)
    },
  )

  test.runIf(isComposed(document))(
    'every slide has its own picture, whole and legible',
    async () => {
      expect(takeaway.picture).toBeDefined()
      for (const { id } of document.runs ?? [])
        expect(cachedTrial(document, inputsOf(document, id)).summary.didNotApply, id).toEqual([])
      for (const { name, runs, panels } of await drawnSlides(document))
        expect(slideProblems({ runs }, panels), name).toEqual([])
    },
  )

  test.runIf(isComposed(document))(
    'the timeline of its middle slide has legible events',
    async () => {
      const slides = await slidesOf(document)
      const settings = { tab: 'timeline', timeRange: null, unfolded: [] } as const
      const { panels } = timelineScenes()(
        slides[slides.length >> 1].runs,
        { width: 995, height: 440 },
        settings,
      )
      expect(panels.flatMap(labelProblems)).toEqual([])
      expect(panels.flatMap(({ sketch }) => sketch.targets)).not.toEqual([])
    },
  )

  test('on the Wire of its middle slide, each label stands at its sender', async () => {
    const slides = await slidesOf(document)
    expect(
      wireLabels(slides[slides.length >> 1].runs).filter(({ row, sender }) => row !== sender),
    ).toEqual([])
  })

  test('its frames open as levels that agree with the trace', async () => {
    checkFrames(await loadLessonModel(cachedTrial(document, {})))
  })

  test('cards and rows keep their places, no wait squeezes the events, and two runs fit', async () => {
    expect(placeProblems(await slidesOf(document))).toEqual([])
  })

  // All lessons share the Timeline's playback and zoom, so a sample of each lesson's slides is enough.
  test('between steps, nothing in the timeline moves and no round is partial', async () => {
    for (const { name, runs } of sampleOf(await slidesOf(document)))
      expect(playProblems(runs[0]), name).toEqual([])
  })

  test('a zoom of a tenth keeps the event under the pointer', async () => {
    for (const { name, runs } of sampleOf(await slidesOf(document)))
      expect(zoomProblems(runs), name).toEqual([])
  })

  test.runIf(isComposed(document))(
    'every slide lists only invariants that agree with it',
    async () => {
      for (const { name, picture, runs } of await slidesOf(document)) {
        const isAsking = document.story.some(({ id, ask }) => id === name && ask)
        const all = compareInvariants(
          runs.map(({ model, cursor }) => ({ ...model, prefix: model.trace.prefix(cursor) })),
        )
        const listed = listedInvariants(all, { document, picture, isAsking })
        const ids = listed.map(({ id }) => id)
        if (isAsking) expect(ids, name).toEqual([])
        if (picture.invariants) expect(ids.toSorted(), name).toEqual(picture.invariants.toSorted())
        for (const { id, kind, statuses } of listed)
          runs.forEach(({ model }, i) => {
            const last = invariantsAt(model, model.trace.length).find((each) => each.id === id)
            // A slide does not vouch for a safety property that its own run violates.
            if (kind === 'safety' && last?.state === 'violated' && !statuses.some(hasFailed))
              expect(statuses[i].state, `${name}: ${id}`).toBe('violated')
          })
      }
    },
  )

  test.runIf(hasVoice(document))(
    'every tied event lies in its step, and every keyword names a thing',
    async () => {
      expect(await tieProblems(document)).toEqual([])
    },
  )

  test('each suggested fault takes effect', () => {
    const story = activeSteps(document)
    const middle = story[story.length >> 1]
    // A question does not offer the document's suggestions, so they are tried at a step that does.
    const offering =
      (middle.ask && story.findLast((step) => !step.suggestions && !step.ask)) || middle
    const offered = [{ ...offering, suggestions: document.suggestions }, ...story].flatMap((step) =>
      (step.suggestions ?? []).map((each) => ({
        at: step.at,
        ...each,
        run: runOfStep(document, step),
      })),
    )
    for (const {
      label,
      when = [],
      set,
      scene,
      needs,
      at,
      restartMs,
      run: named,
      ...fault
    } of offered) {
      const inputs = inputsOf(document, named)
      const usual = finishedRun(document, inputs)
      if (!when.every((condition) => isTrue(condition, usual))) continue
      expect(
        bindDocument(document, { ...inputs.parameters, ...set }).sentence,
        label,
      ).toBeUndefined()
      if (scene)
        expect(finishedRun(document, { interventions: scene }).didNotApply, label).toEqual([])
      if (set || scene) continue
      const [cursor] = stepCursors(usual.trace, [{ at }])
      expect(cursor, label).not.toBeNull()
      const faults = [{ ...fault, time: cursor.time }]
      if (restartMs !== undefined)
        faults.push({ time: cursor.time + restartMs * 1e6, action: 'reboot', target: fault.target })
      const run = finishedRun(document, {
        ...inputs,
        parameters: { ...inputs.parameters, ...needs },
        interventions: [...(inputs.interventions ?? []), ...faults].sort((a, b) => a.time - b.time),
      })
      expect(run.didNotApply, label).toEqual([])
    }
  })
}
