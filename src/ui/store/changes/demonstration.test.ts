// @slow
// “Show it happen” and “Why is it needed?”, as the page's store plays them.

import { expect, test } from 'vitest'
import { rulesAt } from '../../../analysis/rules/figure.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { needsOf } from '../../../scenario/document/rules/rule-runs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { testPage } from '../../../testing/page/page.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { linkOf, readLink } from '../links/link.ts'
import { demonstrationHere } from '../modes/mode.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { stepHere } from '../story/steps.ts'
import { demonstrate } from './demonstration.ts'
import { experimentStep, isAtResult } from './experiment.ts'

const document = libraryDocument('two-phase-commit')
const [need] = needsOf(document)
const WITHOUT = { rule: need.rule, kind: 'without' }
const { store, state, act, open } = testPage()

const show = (demonstration) => act(() => demonstrate(store, demonstration))
const follow = (link) => act((s) => s.openRun(readLink(link, libraryDocument).opening))
const rulesHere = () =>
  rulesAt(lessonModelOf(state().run), state().run.trace.prefix(state().cursor)).roles.flatMap(
    (role) => role.rules,
  )
const panelsHere = () => sceneOf(pictureRuns(state()), undefined, { width: 1006, height: 630 })
const changed = () => rulesHere().flatMap(({ id, isChanged }) => (isChanged ? id : []))

async function atSecondStep() {
  await open(document, { tab: 'diagram' })
  await act((s) => s.storyStep(1))
  return stepHere(state()).id
}

test('rests on the harm, repeats the faults with the rule, and returns with one Undo', async () => {
  const step = await atSecondStep()
  await show(WITHOUT)
  expect(isAtResult(state())).toBe(true)
  expect(experimentStep(state())).toMatchObject({ title: need.without.title })
  expect(panelsHere().map(({ name }) => name)).toEqual([
    'Affected rules',
    'Machines',
    'Sequence diagram',
  ])
  expect(wordsOfSketch(panelsHere()[0].sketch)).toMatch(
    /^Rule 2: .*Changed: it lacks “force COMMIT/,
  )
  expect(changed()).toContain(need.rule)
  const faults = state().inputs.interventions
  await show({ ...WITHOUT, kind: 'with' })
  expect(experimentStep(state())).toMatchObject({ title: need.with.title, text: need.with.text })
  expect(state().inputs.interventions).toEqual(faults)
  expect(changed()).toEqual([])
  expect(wordsOfSketch(panelsHere()[0].sketch)).toMatch(/^Rule 2: (?!.*Changed)/)
  await act((s) => s.setTab('rules'))
  expect(panelsHere().map(({ name }) => name)).toEqual(['Machines', 'Rules'])
  expect(panelsHere()[1].sketch.highlights.map(({ matches }) => matches)).toEqual([['rule:commit']])
  await act((s) => s.undo())
  expect([state().mode.kind, state().tab]).toEqual(['story', 'diagram'])
  expect(stepHere(state()).id).toBe(step)
})

test('a link opens the same words at the same instant, and leads back to its step', async () => {
  const step = await atSecondStep()
  await show(WITHOUT)
  const [link, { cursor }] = [linkOf(state()), state()]
  await open(libraryDocument('lost-reply'))
  await follow(link)
  expect(state()).toMatchObject({ tab: 'diagram', cursor })
  expect(experimentStep(state()).title).toBe(need.without.title)
  expect(linkOf(state())).toBe(link)
  await act((s) => s.resume())
  expect(stepHere(state()).id).toBe(step)
  expect(changed()).toEqual([])
})

test('the author’s words go when the run is another, by a fault or by a link', async () => {
  await atSecondStep()
  await show(WITHOUT)
  await act((s) => s.intervene({ time: 1e6, action: 'crash', target: 'P3' }))
  expect(demonstrationHere(state())).toBeUndefined()
  const { opening } = readLink(linkOf(state()), libraryDocument)
  await act((s) => s.undo())
  expect(experimentStep(state()).title).toBe(need.without.title)
  await act((s) => s.openRun({ ...opening, demonstration: WITHOUT }))
  expect(demonstrationHere(state())).toBeUndefined()
})

test('the user’s own experiment outlasts it', async () => {
  await atSecondStep()
  await act((s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'P3' }))
  const { interventions } = state().inputs
  await show(WITHOUT)
  await act((s) => s.visit('sandbox'))
  await act((s) => s.visit('lesson'))
  expect(state().inputs.interventions).toEqual(interventions)
})

test('faults in a demonstration with operations leave the user’s Sandbox alone, also after a link', async () => {
  await atSecondStep()
  await act((s) => s.visit('sandbox'))
  await act((s) => s.intervene({ time: s.cursor.time + 1, action: 'crash', target: 'P1' }))
  const { interventions } = state().inputs
  await show({ rule: 'vote-yes', kind: 'without' })
  expect(state().inputs.parameters.byHand).toBe('on')
  for (const target of ['P2', 'C']) {
    await act((s) => s.intervene({ time: 70e6, action: 'crash', target }))
    expect(state().mode.kind).toBe('experiment')
  }
  const link = linkOf(state())
  await act((s) => s.visit('sandbox'))
  expect(state().inputs.interventions).toEqual(interventions)
  await follow(link)
  expect([state().mode.kind, demonstrationHere(state())]).toEqual(['experiment', undefined])
  expect(linkOf(state())).toBe(link)
})

test('a link to an example with another value is not taken for the run of its step', async () => {
  await open(libraryDocument('lost-reply'))
  await show({ rule: rulesHere()[0].id, kind: 'example' })
  await act((s) => s.setParameter('operation', 'idempotent'))
  const [link, { text }] = [linkOf(state()), experimentStep(state())]
  await open(document)
  await follow(link)
  expect([state().named, experimentStep(state()).text]).toEqual([null, text])
})

test('in Present it waits for a prediction, and Next plays the harm and then the run with the rule', async () => {
  await atSecondStep()
  await act((s) => s.present(true))
  await show(WITHOUT)
  expect(isAtResult(state())).toBe(false)
  expect(experimentStep(state()).text).toBe(need.scene)
  expect(panelsHere().flatMap(({ sketch }) => sketch.highlights)).toEqual([])
  expect(changed()).toContain(need.rule)
  await act((s) => s.storyStep(1))
  expect(isAtResult(state())).toBe(true)
  await act((s) => s.storyStep(1))
  expect([isAtResult(state()), experimentStep(state()).title]).toEqual([true, need.with.title])
  await act((s) => s.present(false))
})

test('an example lights its rule, and leaves the Sandbox and the Lesson as they were', async () => {
  const step = await atSecondStep()
  await act((s) => s.visit('sandbox'))
  await act((s) => s.intervene({ time: s.cursor.time + 1, action: 'crash', target: 'P1' }))
  const { inputs } = state()
  await show({ rule: 'vote-no', kind: 'example' })
  const rule = rulesHere().find(({ isLit }) => isLit)
  expect(rule.id).toBe('vote-no')
  expect(experimentStep(state()).title).toBe(`${rule.tags[0]} follows rule ${rule.number}`)
  await act((s) => s.undo())
  expect(state().mode.kind).toBe('operations')
  expect(state().inputs.interventions).toEqual(inputs.interventions)
  await act((s) => s.visit('lesson'))
  expect(stepHere(state())?.id).toBe(step)
})

/** The lesson with other fields in one rule, as a teacher's file may have them. */
function withRule(lesson, id, change) {
  const roles = lesson.rules.roles.map((role) => ({
    ...role,
    rules: role.rules.map((rule) => (rule.id === id ? { ...rule, ...change(rule) } : rule)),
  }))
  return { ...lesson, rules: { ...lesson.rules, roles } }
}

test('the quoted rules of two runs side by side are the same in every frame', async () => {
  await atSecondStep()
  await show(WITHOUT)
  await act((s) => s.compare())
  const shapesOnTheRight = () =>
    panelsHere().find(({ name, x }) => x > 0 && name.endsWith('Affected rules')).sketch.shapes
  const first = [...shapesOnTheRight()]
  expect(shapesOnTheRight()).toEqual(first)
})

/** A need with only its required fields. */
function plainNeed({ need: { scene, harm, otherwise, ...run } }) {
  const plain = ({ title, text, at }) => ({ title, text, at })
  return { need: { ...run, harm: plain(harm), otherwise: plain(otherwise) } }
}

test('an example, and a need without a picture of its own, have the figure of the step with the rules', async () => {
  const names = () => panelsHere().map(({ name }) => name)
  await open(withRule(libraryDocument('lamport-clocks'), 'catch-up', plainNeed), { authored: true })
  await show({ rule: 'send', kind: 'example' })
  expect(names()).toEqual(['Lamport timestamps (not to scale)', 'Rules'])
  await show({ rule: 'catch-up', kind: 'without' })
  expect(names()).toEqual([
    'Affected rules',
    'Lamport timestamps (not to scale)',
    'Sequence diagram',
  ])
})

test('a link to a former need keeps its words and both of its runs', async () => {
  await atSecondStep()
  await show(WITHOUT)
  const { opening } = readLink(linkOf(state()), libraryDocument)
  const rewritten = withRule(document, need.rule, (rule) => ({
    need: { ...rule.need, seed: 7, harm: { ...rule.need.harm, title: 'Another harm' } },
    formerNeeds: [rule.need],
  }))
  await act((s) => s.openRun({ ...opening, document: rewritten, authored: true }))
  expect(experimentStep(state()).title).toBe(need.without.title)
  await act((s) => s.storyStep(1))
  expect(state().inputs).toEqual(need.with.inputs)
  await act((s) => s.resume())
  await show(WITHOUT)
  expect(experimentStep(state()).title).toBe('Another harm')
})

const handwritten = (demonstration, page = { step: 'rules' }) =>
  encodeLink({
    inputs: defaultInputs(document),
    cursor: { time: 0, ordinal: 0 },
    selection: null,
    view: USUAL_VIEW,
    demonstration,
    ...(page && { page }),
  })

test('a link that names only a rule opens its demonstration, and leads back to its page', async () => {
  await open(libraryDocument('lost-reply'))
  for (const page of [null, { step: 'rules' }]) {
    await follow(handwritten(WITHOUT, page))
    expect(experimentStep(state()).title).toBe(need.without.title)
    expect([state().tab, changed()]).toEqual(['diagram', [need.rule]])
    await act((s) => s.undo())
  }
  expect(stepHere(state()).id).toBe('rules')
})

test.each([
  [
    'comit',
    /^This lesson has no rule “comit”; the nearest is commit\. It may need a newer One Machine\.$/,
  ],
  ['prepare', /no run that shows why the rule “prepare” is needed/],
])('a link to the need of “%s” opens its page, and says why', async (rule, sentence) => {
  await follow(handwritten({ ...WITHOUT, rule }))
  expect(stepHere(state()).id).toBe('rules')
  expect(state().notice.sentence).toMatch(sentence)
})

test('a demonstration without a scene lists its faults, and does not put them down to the viewer', async () => {
  await open(withRule(libraryDocument('stable-storage'), 'compare', plainNeed), { authored: true })
  await show({ rule: 'compare', kind: 'without' })
  await act((s) => s.storyStep(-1))
  expect(experimentStep(state()).text).toMatch(/The scenario lets block 1 of .* decay\./)
})
