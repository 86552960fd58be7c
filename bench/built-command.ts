import { execFileSync } from 'node:child_process'

const COMMAND = 'dist-cli/one-machine.mjs'

/** Builds the command as it is installed, and returns its path. */
export function builtCommand(): string {
  const build = `import('./scripts/lib/command.mjs').then((m) => m.buildCommand('${COMMAND}'))`
  execFileSync(process.execPath, ['-e', build])
  return COMMAND
}
