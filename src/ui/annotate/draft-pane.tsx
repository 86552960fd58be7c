/** Where a teacher writes a challenge about the run on screen. */

import type { ReactElement } from 'react'
import { type Annotation, TEXT_LIMITS } from '../../document/schema/annotation-schema.ts'
import { MenuButton } from '../act/menu-button.tsx'
import { Button } from '../controls/button.tsx'
import { TextField } from '../controls/fields.tsx'
import { useApp, useAppStore } from '../store/context.ts'
import { draftOf } from '../store/scenario.ts'
import { finishDraft } from '../store/story/annotating.ts'
import { Done } from '../story/done.tsx'
import { ChallengeForm } from './challenge-form.tsx'

export function DraftPane(): ReactElement | null {
  const store = useAppStore()
  const draft = useApp(draftOf)
  const title = useApp((s) => s.document?.title)
  if (!draft?.challenge) return null
  const { challenge, ...lesson } = draft
  const edit = (changes: Partial<Annotation>): void =>
    store.setState({ annotation: { ...draft, ...changes } })
  /** A draft of an earlier release may also have steps, which `annotation` then opens. */
  const discard = (annotation: Annotation | null): void => {
    const { document, authored, inputs, cursor, openRun, notify } = store.getState()
    if (!document || !inputs) return
    const opening = { document, authored, inputs, cursor }
    openRun({ ...opening, annotation })
    const undo = { label: 'Undo', run: () => openRun({ ...opening, annotation: draft }) }
    notify({ sentence: 'The challenge was discarded.', action: undo })
  }
  return (
    <div className="pane-content form">
      <TextField
        label="Title of your challenge"
        value={draft.title}
        placeholder={title}
        maxLength={TEXT_LIMITS.title}
        onChange={(value) => edit({ title: value })}
      />
      <ChallengeForm challenge={challenge} onChange={(value) => edit({ challenge: value })} />
      <MenuButton look="line" />
      <Done />
      <div className="form-row">
        <Button look="solid" onClick={() => finishDraft(store)}>
          Try it as a student
        </Button>
        <Button look="line" onClick={() => discard(null)}>
          Discard the draft
        </Button>
      </div>
      {lesson.steps.length > 0 ? (
        <Button look="line" onClick={() => discard(lesson)}>
          Open its steps instead
        </Button>
      ) : null}
    </div>
  )
}
