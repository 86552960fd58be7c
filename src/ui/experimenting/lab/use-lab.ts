/** Hooks and downloads shared by the lab's views. */
import { useEffect, useState, useSyncExternalStore } from 'react'
import type { RunRequest } from '../../../many-runs/lab/run-request.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { download } from '../../drawing/controls/download.ts'
import { findScenario, labDocumentIds } from '../../site/loading/library.ts'
import { type LabProgress, type LabRuns, labRuns } from './lab-runs.ts'

/** Null while loading; an error message on failure. */
export function useDocuments(): readonly ScenarioDocument[] | string | null {
  const [documents, setDocuments] = useState<readonly ScenarioDocument[] | string | null>(null)
  useEffect(() => {
    let here = true
    Promise.all(labDocumentIds.map((id) => findScenario(id))).then(
      (all) => here && setDocuments(all.filter((each) => each !== undefined)),
      () => here && setDocuments('The lessons could not be loaded. Reload the page to try again.'),
    )
    return () => {
      here = false
    }
  }, [])
  return documents
}

export function useProgress(runs: LabRuns = labRuns): LabProgress {
  return useSyncExternalStore(runs.subscribe, runs.snapshot)
}

export function downloadCsv(name: string, text: string): void {
  // Without the byte order mark, Excel does not read the file as UTF-8.
  download(name, new Blob(['\uFEFF', text], { type: 'text/csv;charset=utf-8' }))
}

/** Starts the runs that a view needs, and cancels them when it closes. */
export function useAutoRun(
  requests: readonly RunRequest[],
  documents: readonly ScenarioDocument[],
  runs: LabRuns = labRuns,
): void {
  useEffect(() => {
    runs.start(requests, documents)
    return () => runs.cancel()
  }, [runs, requests, documents])
}
