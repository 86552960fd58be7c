/** The marking page's inputs and results. They outlive the screen, but are never stored: they name students. */
import { create } from 'zustand'
import { sentenceOf } from '../../../many-runs/marking/assignment.ts'
import type { AttemptPolicy } from '../../../many-runs/marking/attempts.ts'
import { type ClassList, readClassList } from '../../../many-runs/marking/class-list.ts'
import type { ColumnChoice } from '../../../many-runs/marking/intake/columns.ts'
import type { Encoding } from '../../../many-runs/marking/intake/encodings.ts'
import type { Layout } from '../../../many-runs/marking/intake/layout.ts'
import {
  FILE_BYTES_MAX,
  FILES_MAX,
  TOO_LARGE,
  TOO_MANY_FILES,
} from '../../../many-runs/marking/intake/limits.ts'
import type { ListFile } from '../../../many-runs/marking/intake/zip.ts'
import { type Mark, markClass, openAssignment } from '../../../many-runs/marking/mark.ts'
import { readPreference } from '../../store/memory.ts'
import { pageAddress, parseBase } from '../share/addresses.ts'
import { pageSimulator } from './simulator.ts'

export interface Results {
  /** The teacher's link, against which the class was marked. */
  readonly link: string
  readonly title: string
  readonly marks: readonly Mark[]
  /** More than `marks` has, if marking was cancelled. */
  readonly rows: number
  readonly isExercise: boolean
  readonly site: string
}

interface Session {
  readonly link: string
  readonly pasted: string
  /** Kept out of the text field, which would be slow with megabytes in it. */
  readonly files: readonly ListFile[] | null
  readonly columns: ColumnChoice
  readonly layout?: Layout | undefined
  readonly encoding?: Encoding | undefined
  readonly attempt: AttemptPolicy
  /** Known before the marks are, so that a wrong column can be corrected at once. */
  readonly list: ClassList | null
  readonly progress: { readonly done: number; readonly all: number } | null
  readonly results: Results | null
  readonly problem: string
}

export const useSession = create<Session>(() => ({
  link: '',
  pasted: '',
  files: null,
  columns: {},
  attempt: 'last',
  list: null,
  progress: null,
  results: null,
  problem: '',
}))

/** Marks are shown only beside the link that they belong to. They return with it, because marking can take minutes. */
export const resultsOfLink = ({ link, results }: Session): Results | null =>
  results?.link === link ? results : null

export function setLink(link: string): void {
  if (link !== useSession.getState().link) useSession.setState({ link, problem: '' })
}

let running: AbortController | null = null
let lastOpened: readonly File[] | null = null

export function cancel(): void {
  running?.abort()
}

export async function mark(): Promise<void> {
  cancel()
  const controller = new AbortController()
  running = controller
  const set = (change: Partial<Session>): void => {
    if (running === controller) useSession.setState(change)
  }
  const { signal } = controller
  const { link, pasted, files, columns, layout, encoding, attempt } = useSession.getState()
  const simulator = pageSimulator(signal, (problem) => {
    set({ problem })
    controller.abort()
  })
  set({ problem: '', results: null, progress: { done: 0, all: 0 } })
  try {
    if (link.trim() === '') throw new Error('Paste your own link to the challenge, and press Mark.')
    const assignment = await openAssignment(link, simulator)
    const list = await readClassList(files ?? pasted, { task: link, columns, layout, encoding })
    const rows = list.submissions.length
    const progress = (done: number): void => set({ progress: { done, all: rows } })
    set({ list })
    const site = pageAddress(location.href, parseBase(readPreference('public-address') ?? ''))
    progress(0)
    const options = { simulator, site, signal, progress, attempt }
    const marks = await markClass(assignment, list.submissions, options)
    const isExercise = assignment.teacher.state.challenge === undefined
    set({ results: { link, title: assignment.title, marks, rows, site, isExercise } })
  } catch (error) {
    set({ problem: sentenceOf(error) })
  }
  set({ progress: null })
  controller.abort()
}

/** What was chosen belongs to the list before. */
export function setList(change: Pick<Session, 'files'> & Partial<Pick<Session, 'pasted'>>): void {
  useSession.setState({
    ...change,
    columns: {},
    layout: undefined,
    encoding: undefined,
    list: null,
  })
}

export async function openFiles(chosen: readonly File[]): Promise<void> {
  lastOpened = chosen
  try {
    if (chosen.length > FILES_MAX) throw new Error(TOO_MANY_FILES)
    if (chosen.reduce((sum, { size }) => sum + size, 0) > FILE_BYTES_MAX) throw new Error(TOO_LARGE)
    const files: ListFile[] = []
    for (const file of chosen) {
      const content = await file.arrayBuffer().catch(() => {
        throw new Error(`${file.name} cannot be read. If it is a folder, use Open a folder.`)
      })
      files.push({
        path: file.webkitRelativePath || file.name,
        read: () => new Uint8Array(content),
      })
    }
    // A file on a slow drive must not replace a later one.
    if (chosen !== lastOpened) return
    setList({ files })
    await mark()
  } catch (error) {
    if (chosen !== lastOpened) return
    cancel()
    running = null
    setList({ files: null })
    useSession.setState({ problem: sentenceOf(error), results: null, progress: null })
  }
}
