/** Where a teacher writes a challenge about the run on screen. */

import { type ReactElement, useEffect } from 'react'
import { applyFinishedParts } from '../../../scenario/document/annotation/unfinished-steps.ts'
import {
  type Annotation,
  TEXT_LIMITS,
} from '../../../scenario/document/schema/annotation-schema.ts'
import { lessonOfDraft } from '../../../sharing/upgrade/draft-steps.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { TextField } from '../../drawing/controls/fields.tsx'
import { MenuButton } from '../../experimenting/act/menu-button.tsx'
import { Done } from '../../lesson/story/done.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { linkOf, readLink } from '../../store/links/link.ts'
import { useKeepingSentence } from '../../store/own-work/sentences.ts'
import { draftOf } from '../../store/scenario.ts'
import { finishDraft } from '../../store/story/annotating.ts'
import { ChallengeForm } from './challenge-form.tsx'
import {
  CHALLENGES,
  deleteChallenge,
  editChallenge,
  storeChangedRuns,
} from './stored-challenges.ts'

/** A draft of steps opens as its lesson, unless that is invalid. Its words can then still be read and copied. */
function RefusedDraft({ draft }: { readonly draft: Annotation }): ReactElement | null {
  const [document, inputs] = [useApp((s) => s.document), useApp((s) => s.inputs)]
  if (!document || !inputs) return null
  const load = applyFinishedParts(document, lessonOfDraft(document, draft, inputs))
  return (
    <div className="pane-content">
      <h2>{draft.title || 'Your draft'}</h2>
      <p>This draft cannot be opened as a lesson{load.ok ? '.' : `: ${load.sentence}`}</p>
      {draft.steps.map(({ title, text }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the steps never change here
        <p key={i}>
          <b>{title || `Step ${i + 1}`}</b> {text}
        </p>
      ))}
      <p>{draft.takeaway}</p>
    </div>
  )
}

export function DraftPane(): ReactElement | null {
  const store = useAppStore()
  const draft = useApp(draftOf)
  const title = useApp((s) => s.document?.title)
  useEffect(() => storeChangedRuns(store), [store])
  const keeping = useKeepingSentence(CHALLENGES)
  const isStored = CHALLENGES.useContents(({ entries }) =>
    entries.some(({ id }) => id === draft?.challenge?.id),
  )
  if (!draft) return null
  if (!draft.challenge) return <RefusedDraft draft={draft} />
  const { challenge, ...lesson } = draft
  const edit = (changes: Partial<Annotation>): void => editChallenge(store, changes)
  /** `annotation` is what remains. It is read from a link, so that a draft's steps open as their lesson. */
  const discard = async (annotation: Annotation | null): Promise<void> => {
    const state = store.getState()
    const { document, authored, inputs, cursor, openRun, notify } = state
    if (!document || !inputs) return
    const opening = { document, authored, inputs, cursor }
    const restore = deleteChallenge(state)
    const link = annotation && linkOf({ ...state, annotation })
    const read = link ? await readLink(link, () => document, 'ourselves') : null
    openRun(read?.ok ? read.opening : { ...opening, annotation })
    const undo = (): void => {
      restore()
      openRun({ ...opening, annotation: draft })
    }
    notify({ sentence: 'The challenge is deleted.', action: { label: 'Undo', run: undo } })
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
          Delete the challenge
        </Button>
      </div>
      {isStored ? <small>{keeping}</small> : null}
      {lesson.steps.length > 0 ? (
        <Button look="line" onClick={() => discard(lesson)}>
          Open its steps instead
        </Button>
      ) : null}
    </div>
  )
}
