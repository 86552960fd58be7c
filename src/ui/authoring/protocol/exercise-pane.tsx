/** A repair exercise: its task, and whether the code on screen solves it. */
import { type ReactElement, useEffect, useMemo } from 'react'
import { joinWithAnd } from '../../../analysis/wording/describe-intervention.ts'
import type { Exercise, ScenarioDocument } from '../../../scenario/document/document.ts'
import { taskOf } from '../../../sharing/upgrade/current-exercise.ts'
import {
  isOwnCheck,
  isStarter,
  lockProblem,
  requiredBy,
  shortfallOf,
} from '../../../simulation/protocol/exercise.ts'
import { outageText } from '../../../simulation/protocol/long-outage.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { linkTo } from '../../store/links/plain-links.ts'
import { listDrafts } from '../editor/drafts.ts'
import { replaceCode, useCode } from './session.ts'
import { type CheckState, checkOnce, hasVerdict, useCheck } from './use-check.ts'
import '../../lesson/challenge/challenge.css'

export function ExercisePane(): ReactElement | null {
  const document = useApp((s) => s.document)
  return document?.exercise ? <Task document={document} exercise={document.exercise} /> : null
}

type Standing = readonly [verdict: string, explanation: string]

export const SOLVED = '✓ Solved.'
const NOT_SOLVED = '○ Not solved.'
const NOT_CHECKED = '○ Not checked yet.'
const TOO_SLOW = '○ Not marked: too slow.'

function lockedSentence({ locked = [] }: Exercise): string {
  const classes = locked.map((name) => `class ${name}`)
  return `The ${joinWithAnd(['invariants', 'goals', 'faults', 'machines', ...classes])} are locked.`
}

const unsolved = (exercise: Exercise): Standing => [
  NOT_SOLVED,
  `Change the code until it passes Check. ${lockedSentence(exercise)}`,
]

/** `code` keeps the locks, and `check` is of that code. Only the starter is known to be wrong without a Check. */
export function standingOf(exercise: Exercise, code: string, check: CheckState | null): Standing {
  if (!check || !hasVerdict(check)) {
    if (code === exercise.starter) return unsolved(exercise)
    const advice = check?.status === 'running' ? 'Check is running.' : 'Press Check.'
    return [NOT_CHECKED, `${advice} ${lockedSentence(exercise)}`]
  }
  if (check.parameters !== '{}')
    return [NOT_CHECKED, 'The code must pass Check with the parameters at their defaults.']
  if (check.status === 'too slow')
    return [TOO_SLOW, 'Make the code do less work or wait less, and press Check again.']
  const { violation, error } = check.found ?? {}
  const failed = violation?.check ?? error?.where
  if (failed !== undefined && isOwnCheck(exercise, code, failed))
    return [
      '○ Not decided.',
      `Check stopped at your own function ${failed}, which does not count for the mark. Correct or remove it, and press Check again.`,
    ]
  if (check.status !== 'clean') return unsolved(exercise)
  const shortfall = shortfallOf(exercise, check.done, check.sometimes, check.actsOnTrueTime)
  if (shortfall) return [shortfall.isTooSlow ? TOO_SLOW : NOT_SOLVED, shortfall.sentence]
  return isStarter(exercise, code)
    ? [NOT_SOLVED, 'This is the starter, unchanged. Tell your teacher that it passes Check.']
    : [SOLVED, 'To hand in your answer, copy this page’s link.']
}

/** The screen may still be scrolled from the lesson or exercise before. */
function scrollToTop(task: HTMLElement | null): void {
  for (const part of ['.code-panel', '.lesson-screen']) task?.closest(part)?.scrollTo({ top: 0 })
}

function Task({
  document,
  exercise,
}: {
  readonly document: ScenarioDocument
  readonly exercise: Exercise
}): ReactElement {
  const { protocol = '' } = document
  const store = useAppStore()
  const text = useCode((s) => s.text)
  const check = useCheck()
  const problem = useMemo(() => lockProblem(exercise, protocol), [exercise, protocol])
  const [verdict, explanation] = problem
    ? ['✕ Against the rules.', problem]
    : standingOf(exercise, text, text === protocol ? check : null)
  const isUntouched = text === exercise.starter
  const answer = useMemo(
    () => (isUntouched ? storedAnswer(exercise) : undefined),
    [exercise, isUntouched],
  )
  const isEdited = useCode((s) => s.isEdited)
  const isOpenedAnswer = !isEdited && !isUntouched && !problem && text === protocol
  // A link carries no verdict, because anyone could forge one.
  useEffect(() => {
    if (isOpenedAnswer) checkOnce(store, document)
  }, [isOpenedAnswer, store, document])
  const isSolved = verdict === SOLVED
  useEffect(() => {
    const state = store.getState()
    if (isSolved && state.embed)
      void import('../../teaching/embed/embed.ts').then(({ reportSolvedExercise }) =>
        reportSolvedExercise(state),
      )
  }, [isSolved, store])
  return (
    <section
      key={exercise.goal}
      ref={scrollToTop}
      className="challenge-verdict exercise"
      aria-label="Exercise"
      data-met={isSolved}
    >
      <h2>{exercise.goal}</h2>
      <p role="status">
        <b>{verdict}</b> {explanation}
      </p>
      <div>
        {exercise.hint ? (
          <details>
            <summary>Hint</summary>
            <p>{exercise.hint}</p>
          </details>
        ) : null}
        {exercise.marking ? <Marking exercise={exercise} /> : null}
        {exercise.longOutageMs ? <TimeLimits ms={exercise.longOutageMs} /> : null}
        <Button
          look={answer === undefined ? 'quiet' : 'line'}
          disabled={isUntouched && answer === undefined}
          onClick={() => replaceCode(store, answer ?? exercise.starter)}
        >
          {answer === undefined ? 'Start again' : 'Open your earlier answer'}
        </Button>
      </div>
      {exercise.successor ? (
        <p>
          Teachers: this version can accept a wrong answer. For a new class, hand out{' '}
          <a href={linkTo({ id: exercise.successor, revision: 1 })}>its successor</a>.
        </p>
      ) : null}
    </section>
  )
}

/** The latest code that this browser keeps for the same task. */
const storedAnswer = (exercise: Exercise): string | undefined =>
  listDrafts().find(
    ({ text, protocol }) =>
      text !== exercise.starter && taskOf(protocol?.exercise) === taskOf(exercise),
  )?.text

function TimeLimits({ ms }: { readonly ms: number }): ReactElement {
  return (
    <details>
      <summary>Time limits</summary>
      <p>
        An outage may last {outageText(ms)}, so never give up. An answer that misses the deadline of
        a goal in the code is not marked.
      </p>
    </details>
  )
}

function Marking({ exercise }: { readonly exercise: Exercise }): ReactElement {
  const { invariants, goals } = requiredBy(exercise)
  const labels = [
    ...invariants.flatMap(({ marking, label }) => (marking ? label : [])),
    ...goals.flatMap(({ marking, label }) => (marking ? `In some run: ${label}` : [])),
  ]
  return (
    <details>
      <summary>Also required</summary>
      {labels.map((label) => (
        <p key={label}>{label}.</p>
      ))}
    </details>
  )
}
