// Runs the stages of a test command in order, and goes on after a failure.

/** The stages of a group run side by side. Each kind of test fills the cores, and would only starve the other. */
export const GROUPS = [['types', 'lint', 'build'], ['unit'], ['browser']]

/** @type {(name: string) => string} */
const failureOf = (name) => `The stage “${name}” failed.`

/**
 * @param {string[]} planned the names of the command's stages
 * @param {(name: string, isLive: boolean) => Promise<{ passed: boolean, output: Buffer[] }>} runStage
 * @param {(text: string | Buffer) => unknown} print
 * @param {(name: string) => string} describe says what a stage does
 * @returns {Promise<string[]>} a sentence for each stage that did not pass
 */
export async function runStages(planned, runStage, print, describe) {
  /** @type {string[]} */
  const failures = []
  for (const group of GROUPS) {
    const names = group.filter((name) => planned.includes(name))
    if (names.includes('browser') && failures.includes(failureOf('build'))) {
      failures.push('The stage “browser” did not run, because it needs the build.')
      continue
    }
    const started = names.map((name, i) => ({ name, result: runStage(name, i === 0) }))
    for (const { name, result } of started) {
      print(`\n— ${name}: ${describe(name)}\n`)
      const { passed, output } = await result
      print(Buffer.concat(output))
      if (!passed) failures.push(failureOf(name))
    }
  }
  return failures
}
