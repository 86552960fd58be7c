/** The entry point of the worker that resolves, writes and completes a scenario's text. */
import { answerTo, type FromTextWorker, type ToTextWorker } from './text-requests.ts'

const post = (message: FromTextWorker): void => self.postMessage(message)

const wanted = new Set<number>()

/** Lets the messages that are waiting arrive. A timer would take at least 4 ms. */
const readMessages = (): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = () => resolve(port1.close())
    port2.postMessage(null)
  })

// This replaces the handler of the simulator, whose code comes first in the same script.
self.onmessage = async ({ data: { id, request } }: MessageEvent<ToTextWorker>) => {
  if (!request) return void wanted.delete(id)
  wanted.add(id)
  try {
    const answer = await answerTo(request, async () => {
      await readMessages()
      if (!wanted.has(id)) throw new Error('The request is outdated.')
    })
    post({ id, answer })
  } catch (error) {
    post({ id, failure: error instanceof Error ? error.message : 'The run failed.' })
  }
  wanted.delete(id)
}
