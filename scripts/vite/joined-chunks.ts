/** A worker starts from a blob and cannot import. Its chunks are therefore written so that the page can join them into one script. */
import type { OutputChunk, OutputOptions, RolldownBuild } from 'rolldown'

/** Each chunk is a CommonJS module, which runs when it is first required. A module that is left out is empty. */
export const LOADER = `'use strict';
const __chunks = {}, __exports = {};
function require(path) {
  const name = path.replace('./', '');
  if (!__exports[name]) {
    __exports[name] = {};
    __chunks[name]?.(__exports[name]);
  }
  return __exports[name];
}
`
export const startCall = (entry: string): string => `require('${entry}');\n`

export const definition = ({ fileName, code }: Pick<OutputChunk, 'fileName' | 'code'>): string =>
  `__chunks['${fileName}']=(function(exports){${code}});\n`

/** The named chunks, and all that they import. */
export function closure(chunks: readonly OutputChunk[], names: readonly string[]): OutputChunk[] {
  const found = new Set(names)
  for (const name of found)
    for (const each of chunks.find(({ fileName }) => fileName === name)?.imports ?? [])
      found.add(each)
  return chunks.filter(({ fileName }) => found.has(fileName))
}

export async function generateChunks(
  build: RolldownBuild,
  codeSplitting: OutputOptions['codeSplitting'] & {},
): Promise<OutputChunk[]> {
  const names = { entryFileNames: '[name]', chunkFileNames: 'c[hash]' }
  const { output } = await build.generate({
    ...names,
    codeSplitting,
    format: 'cjs',
    exports: 'named',
    generatedCode: { symbols: false },
    minify: true,
    comments: false,
  })
  await build.close()
  return output.filter((file) => file.type === 'chunk')
}
