/** A worker starts from a blob and cannot import. Its chunks are therefore written so that the page can join them into one script. */
import type { OutputChunk, OutputOptions, RolldownBuild } from 'rolldown'

/** Each chunk becomes a function, which runs when it is first imported. */
export const LOADER =
  "'use strict';const __chunks={},__exports={},__import=name=>__exports[name]??=__chunks[name]?.()??{};\n"
export const startCall = (entry: string): string => `__import('${entry}');\n`

const IMPORT = /import(?:\{([^}]*)\}from)?"(?:\.\/)?([\w-]+)";/g
const DYNAMIC_IMPORT = /\bimport\(["`]\.\/([\w-]+)["`]\)/g
const EXPORT = /export\{([^}]*)\};?\s*$/

export function definition({ fileName, code }: OutputChunk): string {
  const body = code
    .replace(
      IMPORT,
      (_, names = '', from) => `const{${names.replaceAll(' as ', ':')}}=__import('${from}');`,
    )
    .replace(DYNAMIC_IMPORT, "Promise.resolve('$1').then(__import)")
    .replace(EXPORT, (_, names) => `return{${names.replace(/([\w$]+) as ([\w$]+)/g, '$2:$1')}}`)
  return `__chunks['${fileName}']=(function(){${body}});\n`
}

/** The named chunks, and all that they import. */
export function closure(chunks: readonly OutputChunk[], names: readonly string[]): OutputChunk[] {
  const found = new Set(names)
  for (const name of found)
    for (const each of chunks.find(({ fileName }) => fileName === name)?.imports ?? [])
      found.add(each)
  return chunks.filter(({ fileName }) => found.has(fileName))
}

/** Generates minified chunks, whose imports and exports have the form that `definition` expects. */
export async function generateChunks(
  build: RolldownBuild,
  codeSplitting: OutputOptions['codeSplitting'] & {},
): Promise<OutputChunk[]> {
  const names = { entryFileNames: '[name]', chunkFileNames: 'c[hash]' }
  const { output } = await build.generate({
    ...names,
    codeSplitting,
    minify: true,
    comments: false,
  })
  await build.close()
  return output.filter((file) => file.type === 'chunk')
}
