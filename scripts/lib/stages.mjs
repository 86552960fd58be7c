// Runs the stages of a test command in order, and goes on after a failure.

/** The stages of a group run side by side. Each kind of test fills the cores, and would only starve the other. */
export const GROUPS = [['types', 'lint', 'build'], ['unit'], ['browser']]

/**
 * @param {string[]} planned the names of the command's stages
 * @param {import('./journal.mjs').Journal} journal the stages that have passed before, which are left out
 * @param {(name: string, isLive: boolean) => Promise<{ passed: boolean, output: Buffer[] }>} runStage
 * @param {(text: string | Buffer) => unknown} print
 * @returns {Promise<string[]>} a sentence for each stage that did not pass
 */
export async function runStages(planned, journal, runStage, print) {
  /** @type {(name: string) => boolean} */
  const isLeft = (name) => planned.includes(name) && !journal.has(name)
  // The browser must see whatever has been repaired since the last build.
  if (isLeft('browser')) journal.remove(['build'])
  /** @type {string[]} */
  const failures = []
  for (const group of GROUPS) {
    const names = group.filter(isLeft)
    if (names.includes('browser') && isLeft('build')) {
      failures.push('The stage “browser” did not run, because it needs the build.')
      continue
    }
    const started = names.map((name, i) => ({ name, result: runStage(name, i === 0) }))
    for (const { name, result } of started) {
      print(`\n— ${name}\n`)
      const { passed, output } = await result
      print(Buffer.concat(output))
      if (passed) journal.add(name)
      else failures.push(`The stage “${name}” failed.`)
    }
  }
  return failures
}
