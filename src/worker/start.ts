/** Starts simulation workers. They run from a blob, which also works in a sandboxed frame and from file://. */
import workerUrl from './simulation.worker.ts?worker&url'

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

async function loadCode(): Promise<Blob | string> {
  // The single HTML file carries the code itself.
  const embedded = document.getElementById('simulator-code')?.textContent
  if (embedded) return embedded
  const response = await fetch(workerUrl)
  // Some hosts answer a request for a missing file with index.html.
  if (!response.ok || response.headers.get('content-type')?.includes('html'))
    throw new Error('its code is missing on the server')
  return response.blob()
}

let codeUrl: Promise<string> | undefined

let spare: Promise<Worker | null> | undefined

/** Starts the first worker while the page is still loading or the user is choosing a lesson. */
export function preloadWorker(): void {
  spare ??= createWorker().catch(() => null)
}

export async function startWorker(): Promise<Worker> {
  const preloaded = spare
  spare = undefined
  return (await preloaded) ?? createWorker()
}

async function createWorker(): Promise<Worker> {
  codeUrl ??= loadCode().then(
    (code) => URL.createObjectURL(new Blob([code], { type: 'text/javascript' })),
    (cause: unknown) => {
      codeUrl = undefined
      throw new Error(
        'its code did not load. The connection may be down, or the site may have been updated. Reload the page',
        { cause },
      )
    },
  )
  const url = await codeUrl
  return new Worker(trustedScriptUrl(url))
}
