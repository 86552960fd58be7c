/** Asks the text's worker, which is loaded with the first request. */
import { startWorker } from './start.ts'
import type {
  FromTextWorker,
  TextAnswer,
  TextArguments,
  TextRequest,
  TextWork,
  ToTextWorker,
} from './text-requests.ts'

const listeners = new Map<number, (message: FromTextWorker) => void>()
let started: Promise<Worker> | null = null
let lastId = 0

/** The next request starts another worker. */
function failAll(failure: string): void {
  started = null
  for (const [id, listener] of listeners) listener({ id, failure })
}

async function start(): Promise<Worker> {
  const worker = await startWorker('text')
  worker.onmessage = ({ data }: MessageEvent<FromTextWorker>) => listeners.get(data.id)?.(data)
  worker.onerror = (event) => {
    event.preventDefault()
    worker.terminate()
    failAll('The simulator has stopped.')
  }
  return worker
}

function post(message: ToTextWorker): void {
  started ??= start()
  started.then(
    (worker) => worker.postMessage(message),
    (error: Error) => failAll(`The simulator cannot start: ${error.message}.`),
  )
}

/** Tests replace `send`. */
export const textWorker = {
  send: (request: TextRequest, signal?: AbortSignal): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const id = ++lastId
      listeners.set(id, (message) => {
        listeners.delete(id)
        if ('failure' in message) reject(new Error(message.failure))
        else resolve(message.answer)
      })
      signal?.addEventListener('abort', () => listeners.has(id) && post({ id }))
      post({ id, request })
    }),
}

/** It rejects with a sentence for the user if the worker fails. After `signal`, the worker simulates nothing more for it. */
export const askText = <Work extends TextWork>(
  work: Work,
  args: TextArguments<Work>,
  signal?: AbortSignal,
): Promise<TextAnswer<Work>> =>
  textWorker.send({ work, args } as unknown as TextRequest, signal) as Promise<TextAnswer<Work>>
