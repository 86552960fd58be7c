// npm start: on a fresh clone this installs first, then serves the app.
import './lib/swallowed-options.mjs'
import { ensureInstalled, runTool } from './lib/project.mjs'

process.env.ONE_MACHINE_BUNDLE ??= 'on'
process.exitCode = ensureInstalled() ? runTool('vite', process.argv.slice(2)) : 1
