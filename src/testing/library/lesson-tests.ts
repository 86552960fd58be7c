/** Questions, suggestions and outcomes of a lesson. library.test.ts runs these, so that they share its runs. */
import { expect, test } from 'vitest'
import { isTrue } from '../../analysis/facts.ts'
import { stepCursors } from '../../analysis/story-steps.ts'
import { bindDocument } from '../../document/bind.ts'
import { valuesOf } from '../../document/parameters.ts'
import { toldStory } from '../../document/told.ts'
import { library } from '../../registry/catalogue.ts'
import { cachedTrial } from './cached-runs.ts'

/** The defaults, then each free parameter in turn: every choice, or a number's minimum and next higher value. */
function variations(document, fixed) {
  const changes = document.switches
    .filter(({ key }) => !(key in fixed))
    .flatMap((parameter) => {
      const { kind, values, min, max, step, key } = parameter
      const higher = process.env.ALL_PREMISES ? max : Math.min(max, parameter.default + step)
      const all = kind === 'choice' ? values.map(({ value }) => value) : [min, higher]
      return all.filter((value) => value !== parameter.default).map((value) => ({ [key]: value }))
    })
  return [{}, ...changes].filter((change) => bindDocument(document, change).ok)
}

function finishedRun(document, parameters, interventions = [], level = 'everything') {
  const { trace, summary } = cachedTrial(document, { parameters, interventions }, level)
  return { trace, ...summary, parameters: valuesOf(document, parameters) }
}

export function testLesson(document) {
  const { predictions, outcomes = [], takeaway } = document

  test('is a complete lesson', () => {
    expect(Object.keys(takeaway ?? {})).toEqual(expect.arrayContaining(['text', 'today', 'omits']))
    expect(document.suggestions?.length).toBeGreaterThan(0)
    expect(outcomes.length).toBeGreaterThan(0)
    expect(predictions.filter(({ premise }) => !premise).map(({ id }) => id)).toEqual([])
    for (const id of [takeaway.next, ...outcomes.map(({ lesson }) => lesson)].filter(Boolean))
      expect(library.map((each) => each.id)).toContain(id)
  })

  test.each(predictions.filter(({ premise }) => premise))(
    'the premise of $id holds whatever the parameters',
    (question) => {
      const { overrides = {}, interventions, premise, untilMs } = question
      const asked = untilMs === undefined ? document : { ...document, until: { timeMs: untilMs } }
      const level = premise.some((fact) => fact.occurs || fact.never) ? 'everything' : 'nothing'
      const needsRun = interventions || premise.some((fact) => !fact.switch)
      for (const change of variations(document, overrides)) {
        if (!toldStory(document, change).some(({ ask }) => ask === question.id)) continue
        const parameters = { ...change, ...overrides }
        const where = `with ${JSON.stringify(change)}`
        expect(bindDocument(document, parameters).sentence, where).toBeUndefined()
        const run = needsRun
          ? finishedRun(asked, parameters, interventions, level)
          : { parameters: valuesOf(document, parameters) }
        expect
          .soft(
            premise.filter((fact) => !isTrue(fact, run)),
            where,
          )
          .toEqual([])
        if (interventions) expect.soft(run.didNotApply, where).toEqual([])
      }
    },
  )

  test.each(predictions.filter(({ reveal }) => reveal))(
    'the reveal of $id lies in the answering run',
    (question) => {
      const { trace } = finishedRun(document, question.overrides ?? {}, question.interventions)
      const { from = { ms: 0 }, to } = question.reveal
      const cursors = stepCursors(trace, [{ at: from }, { at: to }])
      expect(cursors).not.toContain(null)
      expect(cursors[0].time).toBeLessThanOrEqual(cursors[1].time)
    },
  )

  test('each suggested fault takes effect and has an outcome', () => {
    const story = toldStory(document)
    const usual = finishedRun(document, {})
    const middle = { at: story[story.length >> 1].at, suggestions: document.suggestions }
    const offered = [middle, ...story].flatMap(({ at, suggestions = [] }) =>
      suggestions.map((each) => ({ at, ...each })),
    )
    for (const { label, when = [], set, at, restartMs, ...fault } of offered) {
      if (!when.every((condition) => isTrue(condition, usual))) continue
      expect(bindDocument(document, set).sentence, label).toBeUndefined()
      if (set) continue
      const [cursor] = stepCursors(usual.trace, [{ at }])
      expect(cursor, label).not.toBeNull()
      const faults = [{ ...fault, time: cursor.time }]
      if (restartMs !== undefined)
        faults.push({ time: cursor.time + restartMs * 1e6, action: 'reboot', target: fault.target })
      const run = finishedRun(document, {}, faults)
      expect(run.didNotApply, label).toEqual([])
      expect(
        outcomes.some((outcome) => outcome.when.every((fact) => isTrue(fact, run))),
        label,
      ).toBe(true)
    }
  })
}
