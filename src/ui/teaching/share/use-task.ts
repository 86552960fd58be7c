/** Runs one export at a time, and keeps its message. */
import { useEffect, useRef, useState } from 'react'

/** Resolves to the message to show. The signal fires when the user cancels, the dialog closes or another export starts. */
export type Task = (signal: AbortSignal) => Promise<string>

export interface Tasks {
  readonly status: string
  readonly start: (task: Task) => void
  readonly cancel: () => void
}

export function useTask(): Tasks {
  const [status, setStatus] = useState('')
  const current = useRef<AbortController>(null)
  useEffect(() => () => current.current?.abort(), [])
  const isRunning = useRef(false)
  const start = async (task: Task): Promise<void> => {
    const interruption = isRunning.current ? 'The unfinished export was cancelled. ' : ''
    isRunning.current = true
    current.current?.abort()
    current.current = new AbortController()
    const { signal } = current.current
    setStatus(`${interruption}Preparing…`)
    // A sandbox blocks downloads and printing without telling the page.
    const hint =
      parent === window
        ? ''
        : ' If nothing happened, the surrounding page forbids it: open the link in its own tab.'
    const message = await task(signal).then(
      (done) => done + hint,
      (error: Error) => `Not exported. ${error.message}`,
    )
    if (signal.aborted) return
    isRunning.current = false
    setStatus(interruption + message)
  }
  const cancel = (): void => {
    isRunning.current = false
    current.current?.abort()
    setStatus('The export was cancelled.')
  }
  return { status, start, cancel }
}
