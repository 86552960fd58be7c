/** The preview has a store of its own, so that it touches neither the address nor the scenario opened before. */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN, compareCursors } from '../../../analysis/cursors.ts'
import { startOf } from '../../../many-runs/search/results/challenge.ts'
import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { isComposed } from '../../../scenario/document/story/pictures.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { inStory } from '../../store/modes/bookmark.ts'
import { answerHere, isAtTakeaway } from '../../store/modes/mode.ts'
import { endOf, jump } from '../../store/playback/lesson-playback.ts'
import { afterRun, whenReady } from '../../store/runs/when-ready.ts'
import { createAppStore } from '../../store/store.ts'
import { mainInputs, showStep, showTakeaway } from '../../store/story/step-runs.ts'
import { currentStep, hasBegun, storyOf } from '../../store/story/steps.ts'

/** Where the preview is, in terms that outlast an edit. */
interface PreviewPosition {
  readonly step: { readonly id: string; readonly index: number } | null
  /** Where it is between steps. */
  readonly cursor: Cursor | 'end'
  readonly revealed: boolean
  readonly finished: boolean
}

function positionOf(state: AppState): PreviewPosition {
  const home = inStory(state)
  const cursor = home.approach?.to ?? home.cursor
  const index = hasBegun(home) ? currentStep(home) : -1
  const [id, begin] = [storyOf(home)[index]?.id, home.storySteps[index]]
  const isAtStep = id !== undefined && begin && compareCursors(begin, cursor) === 0
  return {
    step: isAtStep ? { id, index } : null,
    cursor: cursor.time > 0 && cursor.time >= endOf(state).time ? 'end' : cursor,
    revealed: answerHere(state) !== null,
    finished: isAtTakeaway(state),
  }
}

function restore(
  store: StoreApi<Store>,
  { step, cursor, revealed, finished }: PreviewPosition,
): void {
  const state = store.getState()
  const named = storyOf(state).findIndex(({ id }) => id === step?.id)
  // The edit may have been to the step's id.
  const index = named < 0 ? (step?.index ?? -1) : named
  const begin = state.storySteps[index]
  const end = endOf(state)
  const isElsewhere = index >= 0 && isComposed(state.document)
  if (begin || isElsewhere) showStep(store, index)
  else jump(store, cursor === 'end' || cursor.time > end.time ? end : cursor)
  if (finished) whenReady(store, () => showTakeaway(store))
  else if ((begin || isElsewhere) && revealed) state.reveal()
}

export class PreviewStore {
  readonly store: StoreApi<Store> = createAppStore(() => undefined, { embed: true })
  /** Set until the latest version has been simulated. */
  private position: PreviewPosition | null = null

  constructor() {
    const { notify } = this.store.getState()
    // What a new version's run has to report is in the editor's list of problems.
    this.store.setState({
      notify: (notice) => {
        if (!this.position || this.store.getState().refused) notify(notice)
      },
    })
  }

  clear(): void {
    this.position = null
    this.store.setState({
      document: null,
      inputs: null,
      run: null,
      challenge: null,
      playing: false,
      waiting: [],
    })
  }

  /** Shows a new version at the same step or challenge and with the same parameters. Injected faults are dropped. */
  show(document: ScenarioDocument, onShown: (state: Store) => void): void {
    const before = this.store.getState()
    const { storySteps, cursor, pinned } = inStory(before)
    const { run } = before
    const inputs = before.document && mainInputs(before, before.document)
    const gainsStory = before.document?.story.length === 0 && document.story.length > 0
    const kept = gainsStory ? null : (this.position ?? (run && positionOf(before)))
    const position = kept ?? firstPosition(document)
    this.position = position
    const challenge = document.challenges?.find(({ id }) => id === before.challenge)
    const keepsParameters =
      inputs && !before.challenge && bindDocument(document, inputs.parameters).ok
    const start = {
      ...defaultInputs(document),
      parameters: keepsParameters ? inputs.parameters : {},
    }
    before.openRun({
      document,
      authored: true,
      inputs: challenge ? startOf(document, challenge) : start,
      challenge: challenge?.id ?? null,
      isEdit: true,
    })
    // The previous text stays until the new run arrives.
    if (run) this.store.setState({ run, storySteps, cursor, pinned, pane: before.pane })
    afterRun(this.store, () => {
      this.position = null
      onShown(this.store.getState())
      whenReady(this.store, () => restore(this.store, position))
    })
  }
}

/** Without a story, the start of the run would be an empty diagram. */
function firstPosition({ story }: ScenarioDocument): PreviewPosition {
  const step = story[0] ? { id: story[0].id, index: 0 } : null
  return { step, cursor: step ? BEGIN : 'end', revealed: false, finished: false }
}
