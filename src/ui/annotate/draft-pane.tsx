/** Where a teacher writes a lesson or a challenge about the run on screen. */

import { type ReactElement, useRef } from 'react'
import { flushSync } from 'react-dom'
import { withoutMarks } from '../../analysis/wording/marks.ts'
import { moment } from '../../analysis/wording/numbers.ts'
import { keepRun, runId, withSteps } from '../../document/annotation/annotated-runs.ts'
import { LIMITS } from '../../document/limits.ts'
import {
  type AnnotatedStep,
  type Annotation,
  TEXT_LIMITS,
} from '../../document/schema/annotation-schema.ts'
import { MenuButton } from '../act/menu-button.tsx'
import { Button } from '../controls/button.tsx'
import { SelectField, TextField } from '../controls/fields.tsx'
import { MoveButtons, PickList } from '../controls/ordered-list.tsx'
import { LookInsideButton } from '../inside/look-inside-button.tsx'
import { useApp, useAppStore } from '../store/context.ts'
import { shownLevel } from '../store/inside/level-here.ts'
import { pictureOfNewStep } from '../store/pictures/chart.ts'
import { drawnTimeline } from '../store/pictures/timeline-zoom.ts'
import { draftOf } from '../store/scenario.ts'
import { Done } from '../story/done.tsx'
import { ChallengeForm, newChallenge } from './challenge-form.tsx'
import { showDraftStep } from './draft-runs.ts'
import { useMetrics } from './metrics.ts'
import { StepForm } from './step-form.tsx'

interface Props {
  readonly draft: Annotation
  readonly edit: (changes: Partial<Annotation>) => void
}

export function DraftPane(): ReactElement | null {
  const store = useAppStore()
  const draft = useApp(draftOf)
  const title = useApp((s) => s.document?.title)
  const metrics = useMetrics()
  const lastChallenge = useRef(draft?.challenge)
  if (!draft) return null
  const edit: Props['edit'] = (changes) => store.setState({ annotation: { ...draft, ...changes } })
  const { challenge, ...lesson } = draft
  const parameterKind = (): void => {
    if (!challenge) {
      store.getState().notify(null)
      return edit({ challenge: lastChallenge.current ?? newChallenge(metrics, store.getState()) })
    }
    lastChallenge.current = challenge
    const undo = (): void => {
      const now = draftOf(store.getState())
      if (now) store.setState({ annotation: { ...now, challenge }, notice: null })
    }
    const notice = { sentence: 'The challenge was removed.', action: { label: 'Undo', run: undo } }
    store.setState({ annotation: lesson, notice })
  }
  const discard = (): void => {
    const { document, authored, inputs, cursor, openRun, notify } = store.getState()
    if (!document || !inputs) return
    const opening = { document, authored, inputs, cursor }
    openRun(opening)
    const undo = { label: 'Undo', run: () => openRun({ ...opening, annotation: draft }) }
    notify({ sentence: 'The draft was discarded.', action: undo })
  }
  return (
    <div className="pane-content form">
      <TextField
        label={challenge ? 'Title of your challenge' : 'Title of your lesson'}
        value={draft.title}
        placeholder={title}
        maxLength={TEXT_LIMITS.title}
        onChange={(value) => edit({ title: value })}
      />
      {challenge ? (
        <>
          <ChallengeForm challenge={challenge} onChange={(value) => edit({ challenge: value })} />
          <MenuButton look="line" />
        </>
      ) : (
        <Steps draft={draft} edit={edit} />
      )}
      <Done />
      <div className="form-row">
        <Button look="line" onClick={parameterKind}>
          {challenge ? 'Make it a lesson' : 'Make it a challenge'}
        </Button>
        <Button look="line" onClick={discard}>
          Discard the draft
        </Button>
      </div>
    </div>
  )
}

function Steps({ draft, edit }: Props): ReactElement {
  const store = useAppStore()
  const { steps } = draft
  const index = useApp((s) => Math.min(s.pinned, steps.length - 1))
  const step = steps[index]
  const caption = useRef<HTMLTextAreaElement>(null)
  const addButton = useRef<HTMLDivElement>(null)
  const arrange = (list: readonly AnnotatedStep[], selected?: number): void => {
    const annotation = withSteps(draft, list)
    store.setState({ annotation })
    if (selected !== undefined) showDraftStep(store, annotation, selected)
  }
  const add = (): void => {
    const { cursor, notify } = store.getState()
    if (steps.length >= LIMITS.storySteps)
      return notify({ sentence: `A lesson has at most ${LIMITS.storySteps} steps.` })
    const time = Math.round(cursor.time)
    const level = shownLevel(store.getState())
    const before = steps.findLastIndex((each) => each.run !== undefined || each.time <= time)
    // A level ends before the one around it, but is taught after it.
    const at = (level ? Math.max(index, before) : before) + 1
    const picture = pictureOfNewStep(store.getState(), drawnTimeline.get(store)?.range)
    const more = steps.toSpliced(at, 0, { time, title: '', text: '', ...picture })
    flushSync(() => arrange(more, at))
    store.setState({ rulePart: null })
    caption.current?.focus()
  }
  const remove = (): void => {
    addButton.current?.querySelector('button')?.focus()
    arrange(steps.toSpliced(index, 1))
    const undo = (): void => {
      const now = draftOf(store.getState())
      if (!now || !step) return
      const restored = withSteps(now, now.steps.toSpliced(index, 0, step))
      const wasLastPicture = draft.takeawayStep === index
      const annotation = wasLastPicture ? { ...restored, takeawayStep: index } : restored
      store.setState({ annotation, notice: null })
    }
    store
      .getState()
      .notify({ sentence: `Step ${index + 1} was removed.`, action: { label: 'Undo', run: undo } })
  }
  return (
    <>
      <div className="form-row" ref={addButton}>
        <Button look="solid" onClick={add}>
          Add a step here
        </Button>
        <MenuButton look="line" />
      </div>
      <LookInsideButton />
      <PickList
        label="Steps"
        titles={steps.map(
          ({ time, title, text }) =>
            `${title || withoutMarks(text) || 'No caption'} (${moment(time)})`,
        )}
        selected={index}
        onSelect={(i) => showDraftStep(store, draft, i)}
      />
      {step ? (
        <fieldset className="form">
          <legend>Step {index + 1}</legend>
          <StepForm
            step={step}
            captionRef={caption}
            onChange={(changed) => edit({ steps: steps.with(index, changed) })}
          />
          <MoveButtons items={steps} index={index} onMove={arrange} onRemove={remove} />
        </fieldset>
      ) : (
        <p className="told">
          Set the parameters and inject faults. Then move to an instant with the bar under the
          picture, and add a step.
        </p>
      )}
      <Runs draft={draft} edit={edit} />
      <Takeaway draft={draft} edit={edit} />
    </>
  )
}

function Runs({ draft, edit }: Props): ReactElement | null {
  const store = useAppStore()
  const { runs = [], steps } = draft
  const startAnother = (): void => {
    const { document, inputs, notify } = store.getState()
    if (!document || !inputs) return
    edit(keepRun(document, draft, inputs))
    notify({
      sentence: 'The steps so far keep this run. Change the parameters or faults, then add steps.',
    })
  }
  return (
    <>
      {runs.map((run, i) => (
        <TextField
          key={runId(i)}
          label={`Title of run ${i + 1}`}
          value={run.title}
          maxLength={TEXT_LIMITS.title}
          onChange={(title) => edit({ runs: runs.with(i, { ...run, title }) })}
        />
      ))}
      {steps.some(({ run }) => run === undefined) ? (
        <Button look="line" onClick={startAnother}>
          Start another run
        </Button>
      ) : null}
    </>
  )
}

function Takeaway({ draft: { takeaway, takeawayStep, steps }, edit }: Props): ReactElement {
  return (
    <>
      <TextField
        label="Takeaway (optional)"
        rows={2}
        value={takeaway}
        maxLength={TEXT_LIMITS.prose}
        onChange={(value) => edit({ takeaway: value })}
      />
      {takeaway === '' || steps.length < 2 ? null : (
        <SelectField
          label="Last picture"
          value={`${Math.min(takeawayStep ?? steps.length, steps.length - 1)}`}
          options={steps.map((_, i) => [`${i}`, `That of step ${i + 1}`])}
          onChange={(value) => edit({ takeawayStep: Number(value) })}
        />
      )}
    </>
  )
}
