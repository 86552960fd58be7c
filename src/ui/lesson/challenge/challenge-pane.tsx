/** A challenge: its goal and budget, and the verdict on the run on screen. */

import { type ReactElement, useEffect, useMemo, useRef } from 'react'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import { directionOf } from '../../../base/text-direction.ts'
import {
  type Attempt,
  budgetWords,
  judge,
  startOf,
  type Verdict,
} from '../../../many-runs/search/results/challenge.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Challenge } from '../../../scenario/document/schema/challenge-schema.ts'
import { isGiven } from '../../../sharing/links/students-challenge.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { bringIntoView } from '../../drawing/controls/keep-in-view.ts'
import { MenuButton } from '../../experimenting/act/menu-button.tsx'
import { OperationBar } from '../../experimenting/act/operations.tsx'
import { CompareButton } from '../../experimenting/experiment/compare-button.tsx'
import { ExperimentPager } from '../../experimenting/experiment/experiment-pane.tsx'
import { ExperimentText } from '../../experimenting/experiment/experiment-text.tsx'
import type { AppState } from '../../store/app-state.ts'
import { awaitsExplanation, explanationHere, isAtResult } from '../../store/changes/experiment.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { hasSuccessor, openSuccessor, successorLabel } from '../../store/modes/left-pages.ts'
import { challengeHere, draftOf, isAuthorsChallenge } from '../../store/scenario.ts'
import { partBeside } from '../../store/story/lecture-part.ts'
import { AnnounceText } from '../story/announce.tsx'
import { Done } from '../story/done.tsx'
import { InvariantList } from '../story/invariant-list.tsx'
import { Prose } from '../story/prose.tsx'
import { Results } from '../story/results.tsx'
import { SeedField } from './seed-field.tsx'
import { ShowMe } from './show-me.tsx'
import './challenge.css'

export interface ChallengeProps {
  readonly document: ScenarioDocument
  readonly challenge: Challenge
}

/** The verdict waits for the picture, but stays when a student goes back in the run to place another fault. */
const withholdsVerdict = (state: AppState): boolean =>
  awaitsExplanation(state) ||
  (explanationHere(state) !== null &&
    !isAtResult(state) &&
    (state.approach !== null || state.presenting))

/** A teacher or an embed's host decides what follows their challenge. */
const isLibraryChallenge = (state: AppState): boolean =>
  !(state.authored || state.annotation || state.embed || draftOf(state))

export function ChallengeGoal(): ReactElement | null {
  const challenge = useApp(challengeHere)
  if (!challenge) return null
  return (
    <div className="challenge-goal">
      <p className="step-count">Challenge</p>
      <h2 dir={directionOf(challenge.goal)}>{challenge.goal}</h2>
      <p className="told">
        <b>Budget:</b> {budgetWords(challenge)}
      </p>
    </div>
  )
}

export function ChallengePane(): ReactElement | null {
  const [document, challenge] = [useApp((s) => s.document), useApp(challengeHere)]
  return document && challenge ? <OpenChallenge document={document} challenge={challenge} /> : null
}

function OpenChallenge({ document, challenge }: ChallengeProps): ReactElement {
  const { getState } = useAppStore()
  const hasNext = useApp((s) => Boolean(s.nextCoursePage ?? partBeside(s, 1)))
  const nextLabel = useApp(successorLabel)
  const isExplained = useApp((s) => explanationHere(s) !== null)
  const isWithheld = useApp(withholdsVerdict)
  const isSolved = useVerdict({ document, challenge })?.met && !isWithheld
  const leadsOn = useApp((s) => isLibraryChallenge(s) && hasSuccessor(s)) && isSolved
  const { change, toStart } = getState()
  const restart = (): void => {
    change(startOf(document, challenge))
    toStart()
  }
  const leave = (): void => {
    const { authored, lecture, openRun } = getState()
    openRun({ document, authored, lecture, inputs: defaultInputs(document) })
  }
  const next = (
    <Button look={leadsOn ? 'solid' : 'line'} onClick={() => openSuccessor(getState())}>
      {nextLabel}
    </Button>
  )
  return (
    <div className="pane-content form">
      <ChallengeGoal />
      <VerdictBox document={document} challenge={challenge} />
      <div className="foot form-row">
        <MenuButton look={leadsOn ? 'line' : 'solid'} />
        <Button look="line" onClick={restart}>
          Start again
        </Button>
        {leadsOn ? next : null}
      </div>
      <OperationBar />
      <Done />
      {isExplained ? (
        <div className="challenge-explanation">
          <p className="step-count">What happens in your run</p>
          <ExperimentPager />
          <ExperimentText hasTable={false} />
          <CompareButton />
        </div>
      ) : null}
      {challenge.hint ? (
        <details className="drawer">
          <summary>Hint</summary>
          <p dir={directionOf(challenge.hint)}>{challenge.hint}</p>
        </details>
      ) : null}
      {challenge.showMe === false ? null : (
        <ShowMe key={challenge.id} document={document} challenge={challenge} />
      )}
      {isWithheld ? null : <InvariantList failedOnly={false} />}
      {isWithheld ? null : <Results />}
      <div className="form-row">
        {/* Without faults, the task is to find a seed. */}
        {challenge.budget.faults === 0 ? <SeedField /> : null}
        {document.story.length > 0 ? (
          <Button look="line" onClick={leave}>
            Back to the lesson
          </Button>
        ) : null}
        {hasNext && !leadsOn ? next : null}
      </div>
    </div>
  )
}

interface VerdictProps extends ChallengeProps {
  /** Tells the author why the goal is not reached. Students see only the author's sentences, since this could be a hint. */
  readonly explain?:
    | ((document: ScenarioDocument, challenge: Challenge, run: Attempt) => string[])
    | undefined
}

const judgedRun = ({ run, inputs }: AppState): AppState['run'] =>
  run?.inputs === inputs ? run : null

function useVerdict({ document, challenge, explain }: VerdictProps): Verdict | null {
  const run = useApp(judgedRun)
  const isDraft = useApp((s) => draftOf(s) !== null)
  return useMemo(() => {
    if (!run?.summary) return null
    const interventions = run.inputs.interventions.filter(
      (what) => !isDraft || !isGiven(challenge.budget, what),
    )
    const inputs = { ...run.inputs, interventions }
    const attempt = { ...run, inputs, summary: run.summary }
    const its = judge(document, challenge, attempt)
    const reasons = explain?.(document, challenge, attempt) ?? []
    return { ...its, problems: [...its.problems, ...reasons] }
  }, [document, challenge, run, isDraft, explain])
}

export function VerdictBox({ document, challenge, explain }: VerdictProps): ReactElement {
  const run = useApp(judgedRun)
  const refused = useApp((s) => s.refused)
  const isWithheld = useApp(withholdsVerdict)
  const isDraft = useApp((s) => draftOf(s) !== null)
  const isAuthor = useApp(isAuthorsChallenge)
  const verdict = useVerdict({ document, challenge, explain })
  const box = useRef<HTMLDivElement>(null)
  const announced = useRef<unknown>(null)
  const playing = useApp((s) => s.playing)
  const settled = verdict && !isWithheld && !playing && !isDraft ? run?.inputs : undefined
  // Once for each attempt, so that the page stays still while the next fault is placed.
  useEffect(() => {
    if (!settled?.interventions.length || announced.current === settled) return undefined
    // The picture takes its new height first.
    const frame = requestAnimationFrame(() => {
      announced.current = settled
      bringIntoView(box.current)
    })
    return () => cancelAnimationFrame(frame)
  }, [settled])
  if (!verdict || isWithheld)
    return (
      <div className="challenge-verdict">
        <AnnounceText text={refused ?? ''} />
        {refused ?? (verdict ? 'The verdict comes with the result.' : 'Simulating…')}
      </div>
    )
  const { met, goalReached, faultsUsed, problems, conditions } = verdict
  const [sign, heading] = met
    ? ['✓', 'Solved']
    : goalReached
      ? ['✕', 'Goal reached, but against the rules']
      : ['○', 'Not solved']
  const remark =
    met && !isDraft && !isAuthor ? ['To hand in your solution, copy this page’s link.'] : problems
  const summary = [`${faultsUsed} of ${count(challenge.budget.faults, 'fault')} used.`, ...remark]
  const unmet = conditions.flatMap(({ met, says }) => (met ? [] : `Not met: ${withoutMarks(says)}`))
  const isTried = met || !!run?.inputs.interventions.length
  return (
    <div className="challenge-verdict" data-met={met} ref={box}>
      <AnnounceText text={isTried ? [`${heading}.`, ...summary, ...unmet].join(' ') : ''} />
      <b>{`${sign} ${heading}`}</b>
      {conditions.length > 0 ? (
        <ul className="challenge-conditions">
          {conditions.map((condition) => (
            <li key={condition.says} data-met={condition.met}>
              <b>{condition.met ? '✓ Met:' : '✕ Not met:'}</b>{' '}
              <bdi dir={directionOf(condition.says)}>
                <Bold text={condition.says} />
              </bdi>
            </li>
          ))}
        </ul>
      ) : null}
      {met && challenge.explanation ? <Prose text={challenge.explanation} /> : null}
      <p>{summary.join(' ')}</p>
    </div>
  )
}
