/** Opens a user's scenario, protocol, lecture or makefile. All are validated as untrusted input. */

import type { StoreApi } from 'zustand/vanilla'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import {
  formatProblem,
  isLecture,
  isMakefile,
  isProtocol,
  packedExerciseIn,
  protocolFile,
} from '../../../scenario/document/loading/input-file.ts'
import { NEWER_VERSION } from '../../../scenario/document/refusal.ts'
import { isSavedScenario, isSavedSession } from '../../../scenario/document/with-session.ts'
import type { FindScenario, Store } from '../../store/app-state.ts'
import { loadFailure, notLoaded } from '../../store/load-failure.ts'
import { ownOpening } from '../../store/own-opening.ts'
import { afterRun } from '../../store/runs/when-ready.ts'
import { editText } from './edit-text.ts'
import { loadOwnDocument } from './parts.ts'
import type { Input } from './read-files.ts'

/** The scenario whose dialog accepts a makefile. */
const MAKE_SCENARIO = 'parallel-make'

export async function openFile(
  store: StoreApi<Store>,
  find: FindScenario,
  input: Input,
): Promise<void> {
  if (/^\s*system\b/im.test(input.text) && (await openAsText(store, input))) return
  const problem = formatProblem(input.name, input.text)
  if (problem) store.getState().notify({ sentence: `${input.name} cannot be opened. ${problem}` })
  else if (isLecture(input.text)) await openLectureFile(store, input)
  else if (isMakefile(input.name, input.text))
    await openMakefile(store, find, input.name, input.text)
  else if (isProtocol(input.name, input.text) && packedExerciseIn(input.text) !== undefined)
    editText(store.getState(), input.name, input.text)
  else await openScenario(store, input.name, input.text)
}

/** Returns false if the file is not a scenario's text after all. */
async function openAsText(store: StoreApi<Store>, input: Input): Promise<boolean> {
  const texts = await import('../../authoring/own-scenario/text-file.ts').catch(() => null)
  if (!texts) store.getState().notify(loadFailure('The scenario reader'))
  return texts?.openTextFile(store, input) ?? true
}

async function openLectureFile(store: StoreApi<Store>, input: Input): Promise<void> {
  const lectures = await import('../../teaching/lecture/adding.ts').catch(() => null)
  if (lectures) await lectures.openLectureFile(store, input)
  else store.getState().notify(loadFailure('The lecture reader'))
}

async function openScenario(store: StoreApi<Store>, name: string, text: string): Promise<void> {
  const { notify, openRun } = store.getState()
  const reader = await loadOwnDocument().catch(() => null)
  if (!reader) return notify(loadFailure('The scenario reader'))
  const { HOST_LIMITS, loadDocument } = reader
  const load = loadDocument(isProtocol(name, text) ? protocolFile(text) : text, {
    hosts: HOST_LIMITS.file,
  })
  // Yield first: parsing a large file and starting its run in one task would freeze the page.
  await new Promise((resolve) => setTimeout(resolve))
  if (!load.ok && load.sentence.includes(NEWER_VERSION))
    return notify({ sentence: `${name} cannot be opened: ${load.sentence}.` })
  if (!load.ok && isProtocol(name, text)) return editText(store.getState(), name, text)
  if (!load.ok)
    return notify({
      sentence: `${name} cannot be opened: ${load.sentence.replace(/\.$/, '')}. Correct the file and open it again.`,
      action: { label: 'Open in the editor', run: () => editText(store.getState(), name, text) },
    })
  const { document, ignored } = load
  const open = (): void => {
    openRun(ownOpening(document))
    const warnings = new Set(ignored?.map(({ says }) => says))
    if (ignored) notify({ sentence: [`${name} is open.`, ...warnings].join(' ') })
    // A line typed at the start would replace the saved ones.
    if (isSavedSession(document)) afterRun(store, () => store.getState().toEnd())
  }
  if (isSavedScenario(document)) {
    const scenarios = await import('../../authoring/own-scenario/opening.ts').catch(() => null)
    if (await scenarios?.openScenarioFile(store, document, text, open)) return
  }
  open()
}

/** Opens the makefile in the dialog of the make scenario, where the user can review it and run it. */
async function openMakefile(
  store: StoreApi<Store>,
  find: FindScenario,
  name: string,
  text: string,
): Promise<void> {
  const { notify, openRun, show } = store.getState()
  if (text.includes('\0'))
    return notify({ sentence: `${name} is neither a scenario nor a makefile.` })
  try {
    const document = await find(MAKE_SCENARIO)
    if (!document) return notify(notLoaded(MAKE_SCENARIO))
    openRun({ document, authored: false, inputs: defaultInputs(document) })
    store.setState({ makefile: text })
    show('makefile')
  } catch {
    notify(notLoaded(MAKE_SCENARIO))
  }
}
