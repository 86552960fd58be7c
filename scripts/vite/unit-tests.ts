/** Vitest's settings, which divide the unit tests into three projects by what they need. */
import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import type { TestProjectConfiguration } from 'vitest/config'
import type { InlineConfig, ProjectConfig } from 'vitest/node'
import { runsFile, TESTED_FOLDERS, unitTestFiles } from '../lib/tiers.mjs'
import { bundledTests, type PageModules } from './bundled-tests.ts'
import { isSource, NODE_FLAGS } from './evaluated.ts'
import { LibraryFirst } from './test-order.ts'

/** Only Vitest's own loader can replace a module or load it again, so these tests are not bundled. */
const MOCKS_MODULES = /\bvi\.(mock|doMock|resetModules)\b/
/**
 * Tests that change globals, or are marked `@isolated`, run alone. The others share loaded modules, which halves their time.
 * A spy needs no isolation, because Vitest removes it after each file.
 */
const NEEDS_ISOLATION =
  /\bvi\.(?!(fn|waitFor|waitUntil|spyOn|restoreAllMocks)\b)|\bglobalThis\b(?!\.\w+ \?\?=)|PROGRAMS as Map|@isolated/

/** Tests run much code briefly, so that V8's optimiser and collector would otherwise take half of the processor time. */
const ENGINE_FLAGS = ['--min-semi-space-size=64', '--max-inlined-bytecode-size-cumulative=150']

/** A test that is chosen by name may lie outside the usual sample. */
const namesTests = (): boolean =>
  process.argv.some((arg) => /^(-t|--testNamePattern)(=|$)/.test(arg))

const matching = (files: readonly string[], pattern: RegExp): string[] =>
  files.filter((file) => pattern.test(readFileSync(file, 'utf8')))

/** In watch mode, Vitest tells a project's plugins of no change, so the data that they compute from the sources would stay old. */
const renewedData: Plugin = {
  name: 'one-machine:renewed-data',
  configureVitest({ vitest, project }) {
    vitest.vite.watcher.on('change', (file) => {
      if (!isSource(file)) return
      const { client, ssr } = project.vite.environments
      void client.pluginContainer.watchChange(file, { event: 'update' })
      for (const id of ssr.moduleGraph.idToModuleMap.keys())
        if (id.startsWith('\0virtual:')) vitest.invalidateFile(id)
    })
  },
}

function projects(modules: PageModules): TestProjectConfiguration[] {
  const all = unitTestFiles()
  const chosen = all.filter(runsFile)
  const mocking = matching(chosen, MOCKS_MODULES)
  const bundled = chosen.filter((file) => !mocking.includes(file))
  const alone = matching(bundled, NEEDS_ISOLATION)
  const exclude = all.filter((file) => !bundled.includes(file) || alone.includes(file))
  const plugins = [bundledTests(bundled, modules), ...modules.plugins, renewedData]
  const shared: ProjectConfig = {
    setupFiles: ['src/testing/harness/after-each-file.ts'],
    env: namesTests() ? { ONE_MACHINE_NAMED: '1' } : {},
    chaiConfig: { truncateThreshold: 300 },
    execArgv: [...NODE_FLAGS, ...ENGINE_FLAGS],
    // Nothing is timed: a busy machine is no failure.
    testTimeout: 120_000,
    hookTimeout: 120_000,
  }
  const include = TESTED_FOLDERS.map((folder) => `${folder}/**/*.test.{ts,tsx}`)
  // A project would otherwise inherit the plugins that build the site.
  return [
    {
      plugins: [...modules.plugins, renewedData],
      test: { ...shared, name: 'mocking', include: mocking },
    },
    { plugins, test: { ...shared, name: 'alone', include: alone } },
    { plugins, test: { ...shared, name: 'together', include, exclude, isolate: false } },
  ].map((project) => ({ ...project, define: modules.define, extends: false }))
}

export const unitTests = (modules: PageModules): InlineConfig => ({
  sequence: { sequencer: LibraryFirst },
  projects: projects(modules),
})
