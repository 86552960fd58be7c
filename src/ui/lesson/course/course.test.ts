// @slow
import { expect, test } from 'vitest'
import { fault } from '../../../scenario/document/authoring/shorthand.ts'
import { rulesStep } from '../../../scenario/document/rules/rule-runs.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { sceneInputs, scenesOf } from '../../../scenario/document/story/scenes.ts'
import { libraryDocument, practices } from '../../../scenario/registry/catalogue.ts'
import { SHORT_COURSE } from '../../../scenario/registry/lectures.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { terminalRecords, terminalState } from '../../../systems/shell/analysis/screen.ts'
import { pageUser, textOf, userOf } from '../../../testing/page/page-user.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { placeToContinue } from '../../site/gallery/course-places.ts'
import { linkTo, linkToPractice, linkToStep } from '../../store/links/plain-links.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { loadEnding } from './ending.tsx'
import { CONCLUSION, OPENINGS, THINGS_TO_TRY } from './thread.ts'

const lessons = SHORT_COURSE.lessons.map(libraryDocument)
const [system] = lessons
const wordsIn = (texts) => texts.join(' ').split(/\s+/).length

test('each lesson after the first has an opening of at most a hundred words', () => {
  expect(Object.keys(OPENINGS)).toEqual(SHORT_COURSE.lessons.slice(1))
  for (const [id, opening] of Object.entries(OPENINGS))
    expect(wordsIn(Object.values(opening)), id).toBeLessThanOrEqual(100)
})

test('the stated time allows 100 words a minute, ten seconds a picture and a minute a question', () => {
  const questions = lessons.flatMap(({ predictions }) => predictions)
  const captions = [
    ...lessons.flatMap((each) => [...activeSteps(each), each.takeaway]).map(({ text }) => text),
    ...questions.map(({ because }) => because),
  ]
  const thread = [...Object.values(OPENINGS).flatMap(Object.values), ...CONCLUSION]
  const minutes = wordsIn([...captions, ...thread]) / 100 + captions.length / 6 + questions.length
  expect(Math.abs(minutes - SHORT_COURSE.hours * 60)).toBeLessThan(15)
})

test('the ending has every takeaway, practice and challenge, and refers to no picture', async () => {
  const markup = pageUser().markup(await loadEnding())
  for (const lesson of lessons) {
    expect(textOf(markup)).toContain(textOf(lesson.takeaway.text.replaceAll('**', '')))
    expect(lesson.takeaway.text).not.toMatch(/[{}]|picture|chart/)
    expect(markup.includes(linkToPractice(lesson)), lesson.id).toBe(lesson.id in practices)
    for (const each of lesson.challenges ?? []) expect(markup).toContain(linkTo(lesson, each))
  }
})

function terminalAfter(thing, host, later = []) {
  const scene = scenesOf(system).find(({ label }) => label === thing.scene)
  const interventions = [...scene.scene, ...later]
  const { trace } = trial(system, { ...sceneInputs(system, scene), interventions })
  const { lines } = terminalState(terminalRecords(trace), host)
  return lines.map(({ text }) => text).join('\n')
}

test('the three things to try end as their answers say', () => {
  const [stale, quorum, blocked] = THINGS_TO_TRY
  const typed = (ms, text) => ({ ...fault(ms, 'type', 'W2'), text })
  expect(stale.answer).toMatch(/^W2 gets the new version/)
  expect(terminalAfter(stale, 'W2')).toMatch(/cat note\nnew/)

  expect(quorum.answer).toMatch(/^No, the write is refused/)
  expect(terminalAfter(quorum, 'W1')).toMatch(/echo two > note\n.*No quorum/)
  const repaired = [fault(30_000, 'reboot', 'F1'), typed(40_000, 'cat note')]
  expect(terminalAfter(quorum, 'W2', repaired)).toMatch(/cat note\none/)

  expect(blocked.answer).toMatch(/^No, the note stays locked until W1 returns/)
  const again = typed(40_000, 'cat note')
  const reads = (later) => terminalAfter(blocked, 'W2', later).split('cat note\n').slice(1)
  const locked = expect.stringContaining('Locked')
  expect(reads([again])).toEqual([locked, locked])
  expect(reads([fault(30_000, 'reboot', 'W1'), again])).toEqual([
    locked,
    expect.stringContaining('No such file'),
  ])
})

test('the first thing to try ends on the replies that answer its question', async () => {
  const scene = scenesOf(system).find(({ label }) => label === THINGS_TO_TRY[0].scene)
  const user = await userOf(system.id, { inputs: sceneInputs(system, scene) })
  await user.act((s) => s.applySuggestion(scene))
  for (const label of ['>READ note<', '>v1<', '>v2<']) expect(user.picture()).toContain(label)
})

test.each([430, 950])('at %i px, the third keeps its bars while W2 retries', async (width) => {
  const scene = scenesOf(system).find(({ label }) => label === THINGS_TO_TRY[2].scene)
  const user = await userOf(system.id, { inputs: sceneInputs(system, scene) })
  await user.act((s) => s.applySuggestion(scene))
  for (let ms = 600; ms < 7000; ms += 350) {
    const runs = pictureRuns({ ...user.state(), cursor: { time: ms * 1e6, ordinal: -1 } })
    const { shapes } = sceneOf(runs, undefined, { width, height: 520 }).at(-1).sketch
    for (const bar of ['crashed', 'in doubt', 'blocked'])
      expect(shapes.flatMap(({ text }) => text ?? []).join(), `${ms} ms`).toContain(bar)
  }
})

test('skipping the rules passes over no other step', () => {
  const withRules = lessons.filter(rulesStep)
  expect(withRules).toHaveLength(11)
  for (const lesson of withRules)
    for (const { figures } of lesson.story.slice(lesson.story.indexOf(rulesStep(lesson))))
      expect(figures, lesson.id).toContain(RULES_FIGURE)
})

const finished = (lesson) => ({ lesson, isFinished: true })
test.each([
  ['nothing', [{ lesson: 'slow-or-dead', step: 'a' }], linkTo(system)],
  [
    'half of a later lesson',
    [{ lesson: 'paxos', step: 'duel' }, finished('whole-system')],
    linkToStep(libraryDocument('paxos'), 'duel'),
  ],
  ['a later lesson', [finished('paxos')], '#course/raft-election'],
  ['the last lesson', ['raft-log', 'whole-system'].map(finished), '#course/ethernet-collision'],
  ['every lesson', SHORT_COURSE.lessons.map(finished), '#course/end'],
])('a student who has read %s continues in the right place', (_, progress, link) => {
  expect(placeToContinue(progress).link).toBe(link)
})
