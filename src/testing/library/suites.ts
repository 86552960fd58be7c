/** The tests that every scenario of the library gets. Each system's library.test.ts runs them on its own scenarios. */

import { describe } from 'vitest'
import { TURN } from '../../../scripts/lib/turn.mjs'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { LibraryEntry } from '../../scenario/document/library-entry.ts'
import { entries, library } from '../../scenario/registry/catalogue.ts'
import { scenarios } from '../../scenario/registry/generated/scenarios.ts'
import { sampleOfLessons } from '../harness/sweep-size.ts'
import { testBaseline } from '../release/baseline-tests.ts'
import { testHighlights } from '../release/highlight-tests.ts'
import { testPages } from '../release/page-tests.ts'
import { testSuggestions } from '../release/suggestion-tests.ts'
import { testTeacherSteps } from '../release/teacher-step-tests.ts'
import { testByHand } from './by-hand-tests.ts'
import { testCalls } from './call-tests.ts'
import { testCases } from './case-tests.ts'
import { testCauses } from './cause-tests.ts'
import { testChallenges } from './challenge-tests.ts'
import { testEffects } from './effect-tests.ts'
import { testExercises } from './exercise-tests.ts'
import { testExperiments } from './experiment-tests.ts'
import { testExplanations } from './explanation-tests.ts'
import { testFigures } from './figure-tests.ts'
import { testLesson } from './lesson-tests.ts'
import { testMachines } from './machine-tests.ts'
import { testMessages } from './message-tests.ts'
import { testNotes } from './notes-tests.ts'
import { testOutages } from './outage-tests.ts'
import { testPanels } from './panel-tests.ts'
import { testParameters } from './parameter-tests.ts'
import { testPhonePictures } from './phone-tests.ts'
import { testPlaceInCourse } from './place-in-course-tests.ts'
import { testPlayback } from './playback-tests.ts'
import { testPractice } from './practice-tests.ts'
import { testRandomPictures, testRenderer } from './renderer-tests.ts'
import { testRules } from './rule-tests.ts'
import { testSandboxPictures } from './sandbox-picture-tests.ts'
import {
  hasSandbox,
  testFullSandbox,
  testSandbox,
  testSandboxAnswers,
  testSandboxSessions,
} from './sandbox-tests.ts'
import { testSteadySandbox, testSteadySteps } from './steadiness-tests.ts'
import { testStory, testUntouchedPast } from './story-tests.ts'
import { testVerification } from './verification-tests.ts'
import { testWarnings } from './warning-tests.ts'
import { testWords } from './words-tests.ts'

type Suite = (document: ScenarioDocument, entry: LibraryEntry) => void

/**
 * Each declares tests of one scenario, and takes its runs from cached-runs.ts. Suites that need traces come first,
 * because a recorded run also serves those that need only its summary.
 */
const SUITES: readonly Suite[] = [
  testStory,
  testLesson,
  testNotes,
  testWarnings,
  testBaseline,
  testTeacherSteps,
  testHighlights,
  testSuggestions,
  testPages,
  testRenderer,
  testMessages,
  testPanels,
  testRules,
  testCases,
  testPractice,
  testChallenges,
  testCauses,
  testOutages,
  testVerification,
  testParameters,
  testEffects,
  testSandbox,
  testSandboxAnswers,
  testSandboxPictures,
  testExercises,
  testPlaceInCourse,
]

/** The suites take turns, so that each has a sample of the lessons and each lesson has some of them. */
const sampled = (lessons: readonly ScenarioDocument[], suites: readonly Suite[]): Suite[] =>
  suites.map((suite, i) => (document, entry) => {
    if (sampleOfLessons(lessons, TURN + i).includes(document)) suite(document, entry)
  })

const LESSON_WALKS: readonly Suite[] = [
  testExperiments,
  testSteadySteps,
  testPlayback,
  testMachines,
  testRandomPictures,
  testFigures,
  testExplanations,
  testPhonePictures,
  testWords,
  testUntouchedPast,
]

/** These try shared code with further faults, actions and frames, which no other suite needs. */
const WALKS: readonly Suite[] = [
  ...sampled(library, LESSON_WALKS),
  ...sampled(library.filter(hasSandbox), [
    testSandboxSessions,
    testSteadySandbox,
    testFullSandbox,
    testCalls,
    testByHand,
  ]),
]

export function testSystem(name: string): void {
  const ids = scenarios[name].map(({ document }) => document.id)
  for (const entry of entries.filter(({ document }) => ids.includes(document.id)))
    describe(entry.document.id, () => {
      for (const suite of [...SUITES, ...WALKS]) suite(entry.document, entry)
    })
}

/** For a lesson without a Sandbox. It gets every walk, but has neither a baseline nor a place in the course. */
export function testOutsideLibrary(entry: LibraryEntry): void {
  const own = SUITES.filter((suite) => suite !== testBaseline && suite !== testPlaceInCourse)
  describe(entry.document.id, () => {
    for (const suite of [...own, ...LESSON_WALKS]) suite(entry.document, entry)
  })
}
