/** Judges in one worker, which lives until the signal is aborted. */

import type { Simulator } from '../../../many-runs/marking/assignment.ts'
import { CHECK_RUNS } from '../../../many-runs/search/results/check.ts'
import { checkInWorkers } from '../../../worker/client-pool.ts'
import type { FromSimulator, ToWorker } from '../../../worker/messages.ts'
import { startWorker } from '../../../worker/start.ts'
import { findScenario } from '../../site/loading/library.ts'

/** `failed` reports a worker that cannot start, which is no student's fault. */
export function pageSimulator(signal: AbortSignal, failed: (sentence: string) => void): Simulator {
  let starting: Promise<Worker> | null = null
  let interrupt = (): void => {}
  const stop = (): void => {
    starting?.then((worker) => worker.terminate()).catch(() => undefined)
    starting = null
    interrupt()
  }
  signal.addEventListener('abort', stop)

  async function ask<T>(
    question: ToWorker,
    read: (message: FromSimulator) => T | null,
  ): Promise<T> {
    signal.throwIfAborted()
    starting ??= startWorker()
    const worker = await starting.catch((error: Error) => {
      failed(`The simulator could not be started: ${error.message}.`)
      throw error
    })
    signal.throwIfAborted()
    return new Promise((resolve, reject) => {
      interrupt = () => reject(new Error('The simulator stopped in this run.'))
      worker.onerror = (event) => {
        event.preventDefault()
        stop()
      }
      worker.onmessage = ({ data }: MessageEvent<FromSimulator>) => {
        if (data.type === 'judge-failed') return reject(new Error(data.sentence))
        const answer = read(data)
        if (answer !== null) resolve(answer)
      }
      worker.postMessage(question)
    })
  }

  return {
    findScenario,
    check: (document, { signal, progress }) =>
      checkInWorkers(document, CHECK_RUNS, signal, progress),
    judgeAttempt: (question) =>
      ask({ type: 'judge', ...question }, (answer) =>
        answer.type === 'judged' ? answer.verdict : null,
      ),
  }
}
