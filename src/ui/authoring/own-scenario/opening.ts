/** Opens a scenario from a file, and opens or deletes one that this browser keeps. */
import type { StoreApi } from 'zustand/vanilla'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { findScenario } from '../../site/loading/library.ts'
import type { Store } from '../../store/app-state.ts'
import { readLink } from '../../store/links/link.ts'
import { newScenario, shownTitle } from '../../store/own-scenario.ts'
import { type SavedScenario, scenarioOfFile } from './scenario-file.ts'
import { openAtEnd } from './showing.ts'
import { linkToStore, SCENARIOS, storedLink, storedScenario } from './stored-scenarios.ts'
import { versions } from './versions.ts'

export async function openStored(store: StoreApi<Store>, id: string): Promise<void> {
  const { notify } = store.getState()
  const stored = SCENARIOS.find(id)
  if (!stored) return notify({ sentence: 'This scenario has been deleted.' })
  const read = await readLink(storedLink(stored), findScenario, 'ourselves')
  if (!read.ok) return notify(read)
  const ownScenario = { ...newScenario(), ...read.opening.ownScenario, id }
  versions.set(ownScenario, { stored })
  openAtEnd(store, { ...read.opening, ownScenario })
  const sentence = `${read.note ?? ''} ${read.ignored}`.trim()
  if (sentence) notify({ sentence })
}

const OTHER_REVISION =
  'This file was saved with another revision of its system, so the run may have changed.'

/** Returns false if the file can only be opened as a saved session, which `openSession` does. */
export async function openScenarioFile(
  store: StoreApi<Store>,
  file: ScenarioDocument,
  json: string,
  openSession: () => void,
): Promise<boolean> {
  const document = await Promise.resolve(findScenario(file.id)).catch(() => undefined)
  const saved = document && scenarioOfFile(file, json, document)
  if (!saved) return false
  await openImported(store, document, saved)
  const action = { label: 'Open the saved run without its text', run: openSession }
  if (file.revision !== document.revision)
    store.getState().notify({ sentence: OTHER_REVISION, action })
  return true
}

/** Keeps a file's scenario as it is written, beside any other version. */
export async function openImported(
  store: StoreApi<Store>,
  document: ScenarioDocument,
  saved: SavedScenario,
): Promise<void> {
  const opening = { document, authored: false, inputs: saved.inputs }
  const { entries: all } = SCENARIOS.latest()
  const link = linkToStore({ ...opening, ownScenario: saved.ownScenario })
  const known = all.find((each) => SCENARIOS.isSame(each, storedScenario(saved.ownScenario, link)))
  if (known?.id) return openStored(store, known.id)
  const ownScenario = { ...newScenario(), ...saved.ownScenario }
  versions.set(ownScenario, { shown: '' })
  openAtEnd(store, { ...opening, ownScenario })
}

export function deleteStored(store: StoreApi<Store>, id: string): void {
  const stored = SCENARIOS.find(id)
  if (!stored) return
  const { notify } = store.getState()
  const restore = SCENARIOS.delete(id)
  notify({
    sentence: `The scenario “${shownTitle(stored)}” is deleted.`,
    action: {
      label: 'Undo',
      run: () => {
        restore()
        notify(null)
      },
    },
  })
}
