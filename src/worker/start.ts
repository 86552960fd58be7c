/** Starts simulation workers. They run from a blob, which also works in a sandboxed frame and from file://. */
import { cached } from '../base/cached.ts'
import { lessonWorkerUrls } from './client-lesson.ts'
import simulationUrl from './simulation.worker.ts?worker&url'
import textUrl from './text.worker.ts?worker&url'
import whatIfUrl from './what-if.worker.ts?worker&url'

const WORKER_URLS = { simulation: simulationUrl, 'what-if': whatIfUrl, text: textUrl }
export type WorkerName = keyof typeof WORKER_URLS | 'lesson' | 'lesson-what-if'

export const SERVICE_WORKER_URL = './sw.js'

const rules = {
  createScriptURL(url: string): string {
    if (url.startsWith('blob:') || url === SERVICE_WORKER_URL) return url
    throw new TypeError('Only this page’s own workers may be started.')
  },
}
const policy = globalThis.window?.trustedTypes?.createPolicy('one-machine', rules) ?? rules

/** The content security policy accepts a worker's address only from here. */
export function trustedScriptUrl(url: string): string {
  return policy.createScriptURL(url) as string
}

/** The single HTML file carries the code itself. */
const wholePart = (name: keyof typeof WORKER_URLS): string | Promise<Blob> =>
  document.getElementById(`${name}-worker`)?.textContent ?? loadFile(WORKER_URLS[name])

/** The files of the map and of the text have only what they add to a simulator. */
const PARTS: Readonly<Record<WorkerName, () => (string | Promise<Blob>)[]>> = {
  simulation: () => [wholePart('simulation')],
  'what-if': () => [codeOf('simulation'), wholePart('what-if')],
  text: () => [codeOf('simulation'), wholePart('text')],
  lesson: () => lessonWorkerUrls('simulator').map(loadFile),
  'lesson-what-if': () => [codeOf('lesson'), ...lessonWorkerUrls('map').map(loadFile)],
}

async function loadFile(url: string): Promise<Blob> {
  const response = await fetch(url)
  // Some hosts answer a request for a missing file with index.html.
  if (!response.ok || response.headers.get('content-type')?.includes('html'))
    throw new Error('its code is missing on the server')
  return response.blob()
}

const codes: Partial<Record<WorkerName, Promise<Blob>>> = {}

function codeOf(name: WorkerName): Promise<Blob> {
  codes[name] ??= Promise.all(PARTS[name]()).then(
    (parts) => new Blob(parts, { type: 'text/javascript' }),
    (cause: unknown) => {
      delete codes[name]
      throw new Error(
        'its code did not load. The connection may be down, or the site may have been updated. Reload the page',
        { cause },
      )
    },
  )
  return codes[name]
}

const urlOf = cached((code: Blob) => URL.createObjectURL(code))

const spares: Record<WorkerName, Promise<Worker | null>[]> = {
  simulation: [],
  lesson: [],
  'what-if': [],
  text: [],
  'lesson-what-if': [],
}

/** Starts workers before they are needed, as while the page is still loading or the user is choosing a lesson. It never rejects. */
export function preloadWorker(name: WorkerName = 'simulation', count = 1): Promise<unknown> {
  while (spares[name].length < count) spares[name].push(createWorker(name).catch(() => null))
  return Promise.all(spares[name])
}

export async function startWorker(name: WorkerName = 'simulation'): Promise<Worker> {
  return (await spares[name].shift()) ?? createWorker(name)
}

async function createWorker(name: WorkerName): Promise<Worker> {
  return new Worker(trustedScriptUrl(urlOf(await codeOf(name))))
}
