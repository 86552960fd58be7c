// Builds what the package ships: the app in dist/ and the command in dist-cli/. npm runs this when it packs the
// project or installs it from git, and also after an install in a checkout, which needs no build.
import { chmodSync } from 'node:fs'
import { isAbsolute, join, relative } from 'node:path'
import { ensureInstalled, root, runTool } from './project.mjs'
import { generateRegistry } from './registry.mjs'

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

// Standard output stays free for `npm pack --json`.
if (
  !ensureInstalled() ||
  runTool('vite', ['build', '--mode', 'site'], { stdio: ['ignore', 2, 2] }) !== 0
)
  process.exit(1)
const { build } = await import('rolldown')
const file = join(root, 'dist-cli/one-machine.mjs')
await build({
  input: join(root, 'src/cli/bin.ts'),
  platform: 'node',
  external: (id) => !id.startsWith('.') && !isAbsolute(id),
  tsconfig: false,
  output: { file, format: 'esm', codeSplitting: false, banner: '#!/usr/bin/env node' },
})
chmodSync(file, 0o755)
