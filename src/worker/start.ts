/** Starts simulation workers. They run from a blob, which also works in a sandboxed frame and from file://. */
import { lessonWorkerFiles } from './client-lesson.ts'
import simulationUrl from './simulation.worker.ts?worker&url'
import whatIfUrl from './what-if.worker.ts?worker&url'

const WORKER_URLS = { simulation: simulationUrl, 'what-if': whatIfUrl }
export type WorkerName = keyof typeof WORKER_URLS | 'lesson'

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

async function loadCode(name: WorkerName): Promise<BlobPart[]> {
  if (name === 'lesson') return Promise.all(lessonWorkerFiles().map(loadFile))
  // The map's file has only what it adds to the simulator.
  const parts = name === 'what-if' ? (['simulation', name] as const) : [name]
  return Promise.all(
    // The single HTML file carries the code itself.
    parts.map(
      (part) =>
        document.getElementById(`${part}-worker`)?.textContent ?? loadFile(WORKER_URLS[part]),
    ),
  )
}

async function loadFile(url: string): Promise<Blob> {
  const response = await fetch(url)
  // Some hosts answer a request for a missing file with index.html.
  if (!response.ok || response.headers.get('content-type')?.includes('html'))
    throw new Error('its code is missing on the server')
  return response.blob()
}

const codeUrls: Partial<Record<WorkerName, Promise<string>>> = {}

const spares: Record<WorkerName, Promise<Worker | null>[]> = {
  simulation: [],
  lesson: [],
  'what-if': [],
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
  codeUrls[name] ??= loadCode(name).then(
    (code) => URL.createObjectURL(new Blob(code, { type: 'text/javascript' })),
    (cause: unknown) => {
      delete codeUrls[name]
      throw new Error(
        'its code did not load. The connection may be down, or the site may have been updated. Reload the page',
        { cause },
      )
    },
  )
  const url = await codeUrls[name]
  return new Worker(trustedScriptUrl(url))
}
