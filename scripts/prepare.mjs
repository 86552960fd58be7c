// Builds what the package ships: the app in dist/ and the command in dist-cli/. npm runs this when it packs the
// project or installs it from git, and also after an install in a checkout, which needs no build.
import { join, relative } from 'node:path'
import { buildCommand } from './lib/command.mjs'
import { ensureInstalled, root, runTool } from './lib/project.mjs'
import { generateRegistry } from './lib/registry.mjs'

generateRegistry()

const {
  npm_command: command = '',
  npm_config_local_prefix: prefix = '',
  npm_config_global: global,
} = process.env
if (
  relative(prefix, root) === '' &&
  (command === 'ci' || (command === 'install' && global !== 'true'))
)
  process.exit(0)

process.env.ONE_MACHINE_TEXT_PAGES = 'on-request'
// Standard output stays free for `npm pack --json`.
if (
  !ensureInstalled() ||
  runTool('vite', ['build', '--mode', 'site', '--logLevel=warn'], { stdio: ['ignore', 2, 2] }) !== 0
)
  process.exit(1)
await buildCommand(join(root, 'dist-cli/one-machine.mjs'))
