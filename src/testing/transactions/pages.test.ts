/** The bars of transactions on the lessons' own pages, in a teacher's steps, and in the whole system. */

import { expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { parseFault } from '../../search/mutants.ts'
import { loadLessonModel } from '../../ui/picture/load-model.ts'
import type { PictureRun } from '../../ui/picture/moment.ts'
import type { Sketch, Target } from '../../ui/picture/sketch.ts'
import { answerHere, isAtTakeaway } from '../../ui/store/modes/mode.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { isAsking } from '../../ui/store/story/questions.ts'
import { timelineScenes } from '../../ui/timeline/scene.ts'
import { highlightProblem } from '../../ui/timeline/unmatched-highlights.ts'
import { slidesOf } from '../library/slides.ts'
import { testPage } from '../page/page.ts'
import { trial } from '../runs/trial.ts'
import { logEntries } from './distributed-attempts.ts'

const OUTCOME = /· (committed|aborted|blocked|undone|ends)/

const sketchesOf = (runs: readonly PictureRun[], width = 1000): Sketch[] =>
  timelineScenes()(
    runs,
    { width, height: 460 },
    { tab: 'timeline', timeRange: null, unfolded: [] },
  ).panels.map(({ sketch }) => sketch)

const stretchesIn = ({ targets }: Sketch): Target[] =>
  targets.filter(({ bar }) => /T\d|Transaction/.test(bar?.owner))

const hasTick = ({ shapes }: Sketch): boolean =>
  shapes.some((shape) => shape.type === 'rect' && shape.fill === 'ink' && shape.box.width === 4)

test.each([
  'two-phase-commit',
  'coordinator-in-doubt',
  'sweep-after-crash',
  'intentions-list',
  'half-done-work',
])('in %s, outcomes and ticks wait for Reveal', async (id) => {
  const { state, act, open } = testPage()
  await open(libraryDocument(id))
  const [asked, answered]: string[][] = [[], []]
  for (let presses = 0; !isAtTakeaway(state()); presses++) {
    expect(presses).toBeLessThan(40)
    const sketches = sketchesOf(pictureRuns(state()))
    const labels = sketches.flatMap(stretchesIn).map(({ label }) => label)
    if (isAsking(state())) {
      asked.push(...labels)
      expect(sketches.some(hasTick)).toBe(false)
    } else if (answerHere(state())) answered.push(...labels)
    await act((now) => (isAsking(now) ? now.reveal() : now.storyStep(1)))
  }
  expect(asked.join()).toMatch(/is down|crashed|after Reveal/)
  expect(asked.join()).not.toMatch(OUTCOME)
  expect(answered.join()).toMatch(OUTCOME)
})

test.each([
  ['two-phase-commit', 'answer to blocking', 'Transaction: T1 at P1, P2, P3 · deciding'],
  ['intentions-list', 'cut', 'T1 · ends in a crash'],
  ['nested-transactions', 'takeaway', '↳ children: * ends in provisional commit'],
])('a stored step of %s finds a bar by its former words', async (id, name, label) => {
  const slides = await slidesOf(libraryDocument(id))
  const [{ model, step }] = slides.find((slide) => slide.name === name).runs
  expect(highlightProblem(model, { ...step, highlight: [label] }, 'timeline')).toBeNull()
  expect(
    highlightProblem(model, { ...step, highlight: ['T1 * inconsistent'] }, 'timeline'),
  ).not.toBeNull()
})

test('the whole system’s bar follows the logs, if its coordinator crashes during or after the write of COMMIT', async () => {
  const document = libraryDocument('whole-system')
  const modelWith = (...faults: string[]) =>
    loadLessonModel(
      trial(document, {
        parameters: document.sessionParameters,
        interventions: [
          { time: 39e6, action: 'type', target: 'W1', text: 'echo a > note' },
          ...faults.map(parseFault),
        ],
      }),
    )
  const { trace: usual } = await modelWith()
  const seen = new Set<string>()
  for (const { index } of logEntries(usual).filter(({ host }) => host === 'W1')) {
    const crash = usual.time(index) + 1000
    const model = await modelWith(`${crash}ns:crash:W1`)
    const isCommitted = logEntries(model.trace).some(
      ({ word, isOnDisk }) => word === 'commit' && isOnDisk,
    )
    const word = isCommitted ? 'committed at W1; F1, F2, F3 in doubt' : 'blocked'
    seen.add(word)
    const to = { time: crash + 60e6, ordinal: -1 }
    for (const width of [1000, 390]) {
      const stretches = sketchesOf([{ model, cursor: to }], width).flatMap(stretchesIn)
      expect(new Set(stretches.map(({ bar }) => bar.first)).size, `crash at ${crash} ns`).toBe(1)
      expect(stretches.at(-1).label).toContain(word)
    }
    const [asked] = sketchesOf([{ model, cursor: to, step: { to, isQuestionOpen: true } }])
    expect(stretchesIn(asked).at(-1).label).toContain('after Reveal')
  }
  expect(seen.size).toBe(2)
})
