import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished } from 'vitest'
import { root, toolCommand } from '../../../scripts/lib/project.mjs'

/** Compiles `source` as a file beside `folder`. A line that must be refused ends in a comment with its error code. */
export function expectCompileErrors(folder: string, source: string): void {
  const cwd = mkdtempSync(join(root, 'node_modules/.compile-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const beside = relative(cwd, fileURLToPath(new URL('.', folder))).replaceAll('\\', '/')
  writeFileSync(join(cwd, 'fixture.ts'), source.replaceAll("from '.", `from '${beside}/.`))
  const options = ['--ignoreConfig', '--noEmit', '--allowImportingTsExtensions', '--lib', 'es2023']
  const { stdout } = spawnSync(...toolCommand('tsc', [...options, 'fixture.ts']), {
    cwd,
    encoding: 'utf8',
  })
  const errors = [...stdout.matchAll(/^fixture\.ts\((\d+),\d+\): error TS(\d+)/gm)]
  expect(
    errors.map(([, line, code]) => [Number(line), Number(code)]),
    stdout,
  ).toEqual(
    source
      .split('\n')
      .flatMap((line, i) => (line.includes('//') ? [[i + 1, Number(line.slice(-4))]] : [])),
  )
}
