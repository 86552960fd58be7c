/** Vitest's settings, which divide the unit tests into three projects by what they need. */
import { readdirSync, readFileSync } from 'node:fs'
import type { TestProjectConfiguration } from 'vitest/config'
import type { InlineConfig, ProjectConfig } from 'vitest/node'
import { Journal } from '../lib/journal.mjs'
import { runsFile } from '../lib/tiers.mjs'
import { bundledTests, type PageModules } from './bundled-tests.ts'
import { NODE_FLAGS } from './evaluated.ts'
import { LibraryFirst } from './test-order.ts'

/** Only Vitest's own loader can replace a module or load it again, so these tests are not bundled. */
const MOCKS_MODULES = /\bvi\.(mock|doMock|resetModules)\b/
/**
 * Tests that change globals, or are marked `@isolated`, run alone. The others share loaded modules, which halves their time.
 * A spy on a method needs no isolation, because Vitest removes it after each file.
 */
const NEEDS_ISOLATION =
  /\bvi\.(?!fn\b|waitFor\b|spyOn\(\w+\.prototype|restoreAllMocks)|\bglobalThis\b(?!\.\w+ \?\?=)|PROGRAMS as Map|@isolated/

/** Tests run much code briefly, so that V8's optimiser and collector would otherwise take half of the processor time. */
const ENGINE_FLAGS = ['--min-semi-space-size=64', '--max-inlined-bytecode-size-cumulative=150']

const matching = (files: readonly string[], pattern: RegExp): string[] =>
  files.filter((file) => pattern.test(readFileSync(file, 'utf8')))

function projects(modules: PageModules): TestProjectConfiguration[] {
  const all = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .map((file) => `src/${file.replaceAll('\\', '/')}`)
    .filter((file) => /\.test\.tsx?$/.test(file))
  const journal = new Journal()
  const chosen = all.filter((file) => runsFile(file) && !journal.has(file))
  const mocking = matching(chosen, MOCKS_MODULES)
  const bundled = chosen.filter((file) => !mocking.includes(file))
  const alone = matching(bundled, NEEDS_ISOLATION)
  const exclude = all.filter((file) => !bundled.includes(file) || alone.includes(file))
  const plugins = [bundledTests(bundled, modules)]
  const shared: ProjectConfig = {
    setupFiles: ['src/testing/harness/after-each-file.ts'],
    chaiConfig: { truncateThreshold: 300 },
    execArgv: [...NODE_FLAGS, ...ENGINE_FLAGS],
    // Nothing is timed: a busy machine is no failure.
    testTimeout: 120_000,
    hookTimeout: 120_000,
  }
  const include = ['src/**/*.test.{ts,tsx}']
  // A project would otherwise inherit the plugins that build the site.
  return [
    { ...modules, test: { ...shared, name: 'mocking', include: mocking } },
    { plugins, test: { ...shared, name: 'alone', include: alone } },
    { plugins, test: { ...shared, name: 'together', include, exclude, isolate: false } },
  ].map((project) => ({ ...project, extends: false }))
}

export const unitTests = (modules: PageModules): InlineConfig => ({
  sequence: { sequencer: LibraryFirst },
  projects: projects(modules),
})
