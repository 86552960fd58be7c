import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { expect } from 'vitest'

/** Compiles `source` as a file beside `folder`. A line that must be refused ends in a comment with its error code. */
export function expectCompileErrors(folder: string, source: string): void {
  const lines = source.split('\n')
  const name = fileURLToPath(new URL('fixture.ts', folder)).replaceAll('\\', '/')
  const options = { noEmit: true, allowImportingTsExtensions: true, lib: ['lib.es2023.d.ts'] }
  const host = ts.createCompilerHost(options)
  host.readFile = (file) => (file === name ? source : ts.sys.readFile(file))
  const program = ts.createProgram([name], options, host)
  const errors = program
    .getSemanticDiagnostics(program.getSourceFile(name))
    .map(({ file, start, code }) => [file.getLineAndCharacterOfPosition(start).line, code])
  expect(errors).toEqual(
    lines.flatMap((line, i) => (line.includes('//') ? [[i, Number(line.slice(-4))]] : [])),
  )
}
