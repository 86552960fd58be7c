const QUIET_MS = 3000

/** Returns a function that reports progress on standard error, once the command has been quiet for a while. */
export function progressReporter(): (progress: string) => void {
  let lastMs = Date.now()
  return (progress) => {
    if (Date.now() - lastMs < QUIET_MS) return
    lastMs = Date.now()
    process.stderr.write(`${progress}…\n`)
  }
}
