/** The safety and liveness properties beside the picture, each after its verdict at the cursor. */

import type { ReactElement } from 'react'
import {
  type ComparedInvariant,
  compareInvariants,
  hasFailed,
  type InvariantState,
  type InvariantStatus,
  invariantsAt,
  isNotJudged,
  withoutClaim,
} from '../../../analysis/invariants.ts'
import { inPictureWords } from '../../../analysis/lesson/picture-words.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { listedInvariants } from '../../../explanation/listed-invariants.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import {
  namedInputs,
  type Picture,
  runKey,
  stepPicture,
} from '../../../scenario/document/story/pictures.ts'
import { isByHand } from '../../../simulation/trace/calls.ts'
import { NOT_EVALUABLE } from '../../../simulation/trace/script.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore, useSettledCursor } from '../../store/context.ts'
import { answerHere, experimentHere } from '../../store/modes/mode.ts'
import { showWhy } from '../../store/pictures/experiment-focus.ts'
import { cursorIn } from '../../store/pictures/other-cursor.ts'
import { runsOnScreen } from '../../store/runs/on-screen.ts'
import { challengeHere } from '../../store/scenario.ts'
import { questionHere } from '../../store/story/questions.ts'
import { pictureHere } from '../../store/story/steps.ts'
import { endHere, voiceHere } from '../../store/story/voice.ts'
import { withViolationTime } from './failures.ts'
import { type ComposedRun, useComposedRuns } from './use-composed-runs.ts'

const SIGNS: Partial<Record<InvariantState, string>> = {
  holds: '✓',
  pending: '…',
  'met so far': '✓',
  'not judged': '?',
  violated: '✕',
  'assumption failed': '!',
}

/** Waiting breaks no rule, so a liveness goal is never called violated. */
function stateWords(status: InvariantStatus | null): string {
  if (status?.limit === NOT_EVALUABLE) return 'cannot be evaluated'
  if (status?.state === 'violated' && status.kind === 'liveness') return 'goal not met'
  // Many properties begin with “No”, which would make a double negative.
  if (status?.state === 'not violated so far' && status.kind !== 'liveness') return 'true so far'
  return status?.state ?? 'not checked'
}

/** The worse state, with the title of its run unless both are in it. */
function composedWords(
  runs: readonly ComposedRun[],
  statuses: readonly (InvariantStatus | null)[],
  worse: InvariantStatus | null,
): string {
  const words = stateWords(worse)
  if (statuses.every((each) => stateWords(each) === words))
    return hasFailed(worse) && runs[0]?.trace !== runs[1]?.trace ? `${words} in both runs` : words
  return `${words} in “${runs[statuses.indexOf(worse)]?.title}”`
}

/** In an experiment, the picture of the step at which the change was made. */
function pictureOf(state: AppState): Picture | null {
  const { document } = state
  const experiment = experimentHere(state)
  if (!document || !experiment) return pictureHere(state)
  const step = document.story.find(({ id }) => id === experiment.page)
  return step ? stepPicture(document, step) : null
}

/** Undefined while the run on screen is the picture's own. */
function failedAnyway(state: AppState, picture: Picture | null): InvariantStatus[] | undefined {
  const { document, run, prepared } = state
  const experiment = experimentHere(state)
  if (!document || !run) return undefined
  const named = picture?.run ? namedInputs(document, picture.run) : defaultInputs(document)
  const key = runKey(document, experiment?.baseline ?? named)
  if (key === runKey(document, run.inputs)) return undefined
  // A run by hand has other work than the lesson's, so no failure of it was there before.
  const own = isByHand(run.inputs.parameters) ? undefined : prepared.get(key)
  return own ? invariantsAt(own, own.trace.length).filter(hasFailed) : []
}

const assumptionOf = ({ statuses }: ComparedInvariant): string | null | undefined =>
  statuses.find((each) => each?.state === 'assumption failed')?.sentence

function Invariant({
  invariant: { label, says, statuses: verdicts },
  composed,
  failsAnyway,
  isRepeat,
}: {
  readonly invariant: ComparedInvariant
  readonly composed: readonly ComposedRun[] | null
  /** Whether it fails in the same way without the user's change. */
  readonly failsAnyway: boolean
  /** Whether a property above it has failed with the same sentence. */
  readonly isRepeat: boolean
}): ReactElement {
  const store = useAppStore()
  const other = useApp((s) => s.other)
  const isProtocol = useApp((s) => s.document?.protocol !== undefined)
  const statuses = isProtocol ? verdicts.map(withoutClaim) : verdicts
  const status =
    statuses.find(hasFailed) ??
    statuses.find((_, i) => verdicts[i]?.state !== 'holds') ??
    statuses[0]
  const failure = hasFailed(statuses[0] ?? null) ? statuses[0]?.record : null
  const states = composed
    ? composedWords(composed, statuses, status ?? null)
    : statuses.map((each, i) => `${stateWords(each)}${other ? ` in run ${i + 1}` : ''}`).join(', ')
  const model = lessonModelOf(useApp((s) => s.run))
  // In a Sandbox, the user may since have repaired what the sentence describes.
  const isPast = useApp(
    ({ run, cursor }) =>
      !!run &&
      isByHand(run.inputs.parameters) &&
      typeof failure === 'number' &&
      failure < run.trace.prefix(cursor),
  )
  const told = (isPast && status && model ? withViolationTime(status, model.trace) : status)
    ?.sentence
  const sentence = told && model ? inPictureWords(model, told) : told
  // Alone, the name of a guarantee would read as a claim that it holds.
  const happened =
    status?.state === 'assumption failed' &&
    status.limit !== NOT_EVALUABLE &&
    !composed &&
    !other &&
    !isRepeat
      ? sentence
      : undefined
  return (
    <details data-state={status?.state ?? 'not checked'}>
      <summary>
        <i aria-hidden="true">{(status && SIGNS[status.state]) ?? '○'}</i>
        {happened ? (
          <span>{happened}</span>
        ) : (
          <span>
            {capital(states)}
            {!other && !composed && hasFailed(status ?? null) && failsAnyway ? ', as before' : ''}
            {': '}
            {capital(label)}
          </span>
        )}
      </summary>
      <p>
        {says} {happened ? `An assumption of “${capital(label)}” has failed.` : sentence}
      </p>
      {typeof failure === 'number' ? (
        <p>
          <Button look="line" onClick={() => showWhy(store, failure)}>
            Show where and why
          </Button>
        </p>
      ) : null}
    </details>
  )
}

/** The simulator checks itself in every run on machines. That matters to a reader only if a check fails. */
const isRoutine = (
  { protocol, checks = [], invariants = [] }: ScenarioDocument,
  { id, statuses }: ComparedInvariant,
): boolean =>
  protocol === undefined && ![...checks, ...invariants].includes(id) && !statuses.some(hasFailed)

function Rows({
  rows,
  folded,
  composed,
  failsAnyway,
}: {
  readonly rows: readonly ComparedInvariant[]
  readonly folded: readonly ComparedInvariant[]
  readonly composed: readonly ComposedRun[] | null
  readonly failsAnyway: (invariant: ComparedInvariant) => boolean
}): ReactElement {
  const listOf = (invariants: readonly ComparedInvariant[]): ReactElement[] =>
    invariants.map((each, i) => (
      <Invariant
        key={each.id}
        invariant={each}
        composed={composed}
        failsAnyway={failsAnyway(each)}
        isRepeat={invariants
          .slice(0, i)
          .some((above) => assumptionOf(above) === assumptionOf(each))}
      />
    ))
  return (
    <>
      {listOf(rows.filter((each) => !folded.includes(each)))}
      {folded.length > 0 ? (
        <details className="drawer">
          <summary>
            The simulator’s own checks<small>{folded.length}</small>
          </summary>
          {listOf(folded)}
        </details>
      ) : null}
    </>
  )
}

export function InvariantList({
  failedOnly,
  listsAll = false,
}: {
  readonly failedOnly: boolean
  readonly listsAll?: boolean
}): ReactElement | null {
  const document = useApp((s) => s.document)
  const run = useApp((s) => s.run)
  const other = useApp((s) => s.other)
  const cursor = useSettledCursor()
  const state = useAppStore().getState()
  const challenge = useApp(challengeHere)
  const isAsking = useApp((s) => Boolean(questionHere(s)) && !answerHere(s) && !experimentHere(s))
  const reported = useApp((s) => experimentHere(s)?.explanation?.failed)
  // A picture is a new object each time, so only what matters of it is watched.
  useApp((s) => `${pictureOf(s)?.invariants} ${pictureOf(s)?.run} ${s.prepared.size}`)
  const isBrief = useApp((s) => s.presenting) || failedOnly
  const tiedEnd = useApp((s) => (voiceHere(s)?.ties && !s.other ? endHere(s) : null))
  const composed = useComposedRuns()
  const runs =
    composed ??
    runsOnScreen({ run, other }).map((each) => ({
      ...each,
      // A challenge's verdict is about the whole run.
      prefix: challenge ? each.trace.length : each.trace.prefix(cursorIn(state, each, cursor)),
    }))
  if (!document) return null
  const picture = pictureOf(state)
  const [answer, experiment] = [answerHere(state), experimentHere(state)]
  // An experiment stops at its witness, but only the end of the run decides a liveness goal.
  const atEnd = compareInvariants(runs.map((each) => ({ ...each, prefix: each.trace.length })))
  const all = compareInvariants(runs).map((each, i) =>
    reported?.includes(each.id) || (experiment && atEnd[i]?.statuses.some(isNotJudged))
      ? (atEnd[i] ?? each)
      : each,
  )
  const usual = failedAnyway(state, picture)
  const listed = listsAll
    ? all
    : listedInvariants(all, {
        ...{ document, picture, isAsking, isBrief },
        named: challenge?.violates,
        failedAnyway: usual?.map(({ id }) => id),
      })
  const failsAnyway = (each: ComparedInvariant): boolean =>
    !answer && !!usual?.some(({ id, state }) => id === each.id && state === each.statuses[0]?.state)
  // An experiment lists what is decided or cannot be, except a failure that the baseline has too.
  const isNews = (each: ComparedInvariant): boolean =>
    !failsAnyway(each) &&
    each.statuses.some(
      (status) => status?.state === 'holds' || hasFailed(status) || isNotJudged(status),
    )
  const shown = listed.filter((each) => listsAll || challenge || !experiment || isNews(each))
  // A list that appears during a tied step has its space from the start, or the caption would shrink for it.
  const awaited =
    shown.length === 0 && run && tiedEnd && cursor.time < tiedEnd.time
      ? listedInvariants(compareInvariants([{ ...run, prefix: run.trace.prefix(tiedEnd) }]), {
          document,
          picture,
          isAsking,
          isBrief,
        })
      : []
  if (shown.length + awaited.length === 0) return null
  return (
    <div className="invariant-list" data-awaited={awaited.length > 0}>
      <h3>Properties{challenge ? ' at the end of the run' : ''}</h3>
      <Rows
        rows={[...shown, ...awaited]}
        folded={listsAll ? all.filter((each) => isRoutine(document, each)) : []}
        composed={composed}
        failsAnyway={failsAnyway}
      />
    </div>
  )
}
