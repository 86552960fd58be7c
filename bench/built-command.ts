import { execFileSync, spawnSync } from 'node:child_process'

const COMMAND = 'dist-cli/one-machine.mjs'

/** Builds the command as it is installed, and returns its path. */
export function builtCommand(): string {
  const build = `import('./scripts/lib/command.mjs').then((m) => m.buildCommand('${COMMAND}'))`
  execFileSync(process.execPath, ['-e', build])
  return COMMAND
}

const REPORT = `data:text/javascript,process.on('exit',()=>process.getBuiltinModule('fs').writeSync(3,JSON.stringify(process.cpuUsage())))`

/** The processor time of Node with these arguments, from its start, ms. */
export function nodeCpuMs(args: readonly string[]): number {
  // Node reads these certificates at every start, which would flatter the ratios.
  const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env
  const { status, stderr, output } = spawnSync(process.execPath, ['--import', REPORT, ...args], {
    env,
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  })
  if (status !== 0) throw new Error(`${args.join(' ')} failed: ${stderr}`)
  const { user, system } = JSON.parse(String(output[3]))
  return (user + system) / 1000
}
