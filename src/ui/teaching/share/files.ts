/** The files that Share saves. Each exporter loads when it is first used. */

import { fileStemOf, slugOf } from '../../../scenario/document/file-names.ts'
import { DOCUMENT_BYTES_MAX } from '../../../scenario/document/limits.ts'
import { withSession } from '../../../scenario/document/with-session.ts'
import { type Disclosure, WITHOUT_NOTES } from '../../../sharing/links/students-steps.ts'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import { scenarioFile } from '../../authoring/own-scenario/scenario-file.ts'
import type { AppState, RunView } from '../../store/app-state.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { placeOfValues, workOnScreen } from './omitted-work.ts'
import { studentsScenario } from './students-work.ts'

export function failedToLoad(): never {
  throw new Error(`${loadFailure('The exporter').sentence} Reload the page.`)
}

export function finishedRun({ run, inputs, refused }: AppState): RunView {
  if (run?.summary && run.inputs === inputs) return run
  throw new Error(refused ?? 'The run is still being simulated. Try again when it has finished.')
}

/** Yields to the page now and then, because a long run has many parts. */
async function collect(parts: Iterable<BlobPart>, type: string): Promise<Blob> {
  const all: BlobPart[] = []
  let since = performance.now()
  for (const part of parts) {
    all.push(part)
    if (performance.now() - since < 50) continue
    await new Promise((resume) => setTimeout(resume))
    since = performance.now()
  }
  return new Blob(all, { type })
}

/** With any work of the user's, it is the run on screen. Otherwise it is the whole lesson. */
function savedScenario(state: AppState): AppState['document'] {
  const { document, inputs } = state
  if (!document || !inputs) return document
  if (state.ownScenario) return scenarioFile({ ...state, document }, inputs, state.ownScenario)
  const hasWork =
    placeOfValues(state) === 'on screen' ||
    workOnScreen(state) !== null ||
    inputs.interventions.some(isTyped)
  return hasWork ? withSession(document, inputs) : document
}

export function scenarioText(state: AppState): string {
  const saved = savedScenario(state)
  const indented = JSON.stringify(saved, null, 2)
  // Indentation must not push the file over the loader's limit.
  return indented.length > DOCUMENT_BYTES_MAX / 2 ? JSON.stringify(saved) : indented
}

/** A teacher's steps or challenge become ordinary fields there, so they go as students get them. An author's own file goes whole. */
export const textForEditor = (state: AppState): string =>
  scenarioText(state.annotation ? studentsScenario(state, WITHOUT_NOTES) : state)

export const textFile = (text: string): Blob =>
  new Blob([text.replace(/\n?$/, '\n')], { type: 'text/plain;charset=utf-8' })

/** By file extension. */
export const FILES = {
  async svg(state) {
    const { pictureSvg } = await import('./picture-file.ts').catch(failedToLoad)
    finishedRun(state)
    return pictureSvg(state)
  },
  async png(state) {
    const { pictureSvg, toPng } = await import('./picture-file.ts').catch(failedToLoad)
    finishedRun(state)
    return toPng(pictureSvg(state))
  },
  async pcapng(state) {
    const { trace, setup } = finishedRun(state)
    const { pcapng } = await import('../../../sharing/export/pcapng.ts').catch(failedToLoad)
    return collect(pcapng(trace, setup), 'application/x-pcapng')
  },
  async 'trace.json'(state) {
    const { trace, setup } = finishedRun(state)
    const { traceEvents } = await import('../../../sharing/export/trace-events.ts').catch(
      failedToLoad,
    )
    return collect(traceEvents(trace, setup), 'application/json')
  },
  async json(state, disclosure = WITHOUT_NOTES) {
    return collect([scenarioText(studentsScenario(state, disclosure))], 'application/json')
  },
  async txt({ ownScenario }) {
    return textFile(ownScenario?.resolved?.text ?? '')
  },
} satisfies Record<string, (state: AppState, disclosure: Disclosure) => Promise<Blob>>

export const fileStem = ({ document, ownScenario }: AppState): string =>
  ownScenario || !document ? slugOf(ownScenario?.title ?? '') : fileStemOf(document)
