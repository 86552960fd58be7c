// @slow
// Released rules keep their ids, teachers' highlights, their demonstrations' links, and their evidence in saved files.
import { expect, test } from 'vitest'
import { withRuleIds, withRuleLabels } from '../../scenario/document/rules/rule-highlights.ts'
import { declaredRules } from '../../scenario/document/rules/rule-runs.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../sharing/links/link.ts'
import { toRaw } from '../../sharing/links/raw.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { sampleOfLessons } from '../harness/sweep-size.ts'
import { testPage } from '../page/page.ts'
import { corpus, filesBehind, findMissing, recordsHash } from './corpus.ts'
import { idsOf } from './names.ts'
import { demonstrationFacts, followedIn } from './rule-facts.ts'
import { pageAt, stateAt } from './screen-facts.ts'
import { openFile } from './sections.ts'
import { storedLink } from './stored-link.ts'

const ofLesson = (name, { id }) => corpus(name).filter(({ scenario }) => scenario === id)
const lessons = library.filter((lesson) => ofLesson('rules', lesson).length > 0)

test.for(lessons)('$id keeps the ids of its released rules', (lesson) => {
  const released = new Set(ofLesson('rules', lesson).flatMap(({ ids }) => ids))
  expect(findMissing([...released], idsOf(declaredRules(lesson)))).toEqual([])
})

const stepsIn = (link) => decodeLink(link).state.annotation.steps
const highlightsIn = (link) => stepsIn(link).map(({ highlight }) => highlight)

test.for(lessons)('a teacher’s lesson or draft on $id names the same rules as before', (lesson) => {
  for (const { ids, parameters, ...links } of ofLesson('rules', lesson))
    for (const link of [links.lesson, links.draft])
      expect(highlightsIn(link), JSON.stringify(parameters)).toEqual(ids.map((id) => `rule:${id}`))
})

test.for(sampleOfLessons(lessons))(
  'each released highlight of a rule of $id is drawn',
  async (lesson) => {
    const [{ ids, lesson: link }] = ofLesson('rules', lesson)
    const { state, act } = await pageAt(link, testPage())
    for (const id of ids) {
      await act(({ storyStep }) => storyStep(1))
      const panels = sceneOf(pictureRuns(state()), undefined, { width: 1200, height: 900 })
      const drawn = panels.flatMap(({ sketch }) =>
        sketch.highlights.flatMap(({ matches }) => matches),
      )
      expect.soft(drawn).toContain(`rule:${id}`)
    }
  },
)

test('a number means the rule in its step’s own run, and stays if the link holds the scenario', () => {
  const { state } = decodeLink(ofLesson('rules', { id: 'leader-election' })[0].lesson)
  const ties = [{ sentence: 0, time: 0, highlight: 'Rule 1' }]
  const step = { ...state.annotation.steps[0], highlight: 'P1, Rule 2', ties }
  const runs = [{ ...state.annotation.run, title: '', switches: { algorithm: 'ring' } }]
  const annotation = { ...state.annotation, runs, steps: [step, { ...step, run: 0 }] }
  expect(stepsIn(storedLink({ ...toRaw(state), annotation }))).toMatchObject([
    { highlight: 'P1, rule:challenge', ties: [{ highlight: 'rule:suspect' }] },
    { highlight: 'P1, rule:pass-on', ties: [{ highlight: 'rule:initiate' }] },
  ])
  const document = lessons.find(({ id }) => id === 'leader-election')
  expect(stepsIn(storedLink({ ...toRaw(state), annotation, document }))).toEqual(annotation.steps)
  // Today's steps are never converted.
  expect(stepsIn(encodeLink({ ...state, annotation }))).toEqual(annotation.steps)
})

test('the form stores a rule’s id, and shows what was typed', () => {
  const rules = [
    { id: 'ask', number: 1 },
    { id: 'ask-peers', number: 12 },
  ]
  const [typed, stored] = [
    'Rule 1,P* , Rule 12 , Rule 13, ',
    'rule:ask,P* , rule:ask-peers , Rule 13, ',
  ]
  expect(withRuleIds(typed, rules)).toBe(stored)
  expect(withRuleLabels(stored, rules)).toBe(typed)
})

test.for(sampleOfLessons(lessons))(
  'a released link opens its demonstration in $id, with the same run',
  async (lesson) => {
    for (const { link, revision, demonstration, fingerprint } of ofLesson(
      'demonstrations',
      lesson,
    )) {
      const today = demonstrationFacts(await stateAt(link))
      expect.soft(today.demonstration, link).toEqual(demonstration)
      if (lesson.revision === revision)
        expect.soft(recordsHash(today.fingerprint), link).toBe(recordsHash(fingerprint))
    }
  },
)

test.for(corpus('followings'))(
  'machines follow the same rules in $scenario as $release saved it, in run %#',
  async (entry) => {
    const { scenario, inputs, followed } = entry
    for (const file of filesBehind(entry, scenario)) {
      expect(await followedIn(openFile(file), inputs)).toEqual(followed)
      const saved = openFile(file)
      const document = { ...saved, protocol: `# Course 101\n${saved.protocol}` }
      expect(await followedIn(openFile({ document }), inputs)).toEqual(followed)
    }
  },
)
