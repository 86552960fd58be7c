import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

export const FIRST_LOAD_LIMIT = 180_000

/** The gzipped size of what the gallery needs before it appears: index.html and the scripts and styles that it names. */
export function firstLoadBytes(dist: string): number {
  const assets = readFileSync(join(dist, 'index.html'), 'utf8').match(/(?<=="\.\/)assets\/[^"]+/g)
  if (!assets) throw new Error(`${dist}/index.html names no scripts.`)
  return ['index.html', ...assets].reduce(
    (sum, file) => sum + gzipSync(readFileSync(join(dist, file))).length,
    0,
  )
}
