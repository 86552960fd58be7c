/** From the names that a user types to paths: wildcards, `.`, `..` and trailing slashes. */
import type { Step } from '../../../../simulation/kernel/api.ts'
import { FileError, type FileSystem } from '../../../files/model/file-client.ts'
import { isMistake } from '../faults.ts'
import type { SimpleCommand } from '../syntax.ts'
import { hasWildcard, matchesGlob, unescapeGlob } from './patterns.ts'

/** Makes a name absolute without looking at any file. */
type PathOf = (name: string) => string

/** As in Unix, what precedes `/.` or `/..` must be a directory, and what precedes a final slash cannot be a file. */
export function* resolve(files: FileSystem, pathOf: PathOf, name: string): Step<string> {
  for (const { 0: rest, index } of name.matchAll(/\/+(?:\.\.?(?=\/|$)|$)/g)) {
    const before = name.slice(0, index)
    if (/(?:^|\/)\.{0,2}$/.test(before)) continue
    const status = yield* files.stat(pathOf(before))
    if (status ? !status.isDirectory : rest.endsWith('.'))
      throw new FileError(status ? 'notDirectory' : 'missing', name)
  }
  return pathOf(name)
}

function* exists(files: FileSystem, pathOf: PathOf, name: string): Step<boolean> {
  try {
    return (yield* files.stat(yield* resolve(files, pathOf, name))) !== null
  } catch (error) {
    if (isMistake(error) && error instanceof FileError) return false
    throw error
  }
}

function* matching(files: FileSystem, pathOf: PathOf, pattern: string): Step<string[]> {
  let found = ['']
  for (const part of pattern.split(/(\/)/)) {
    const prefixes = found
    found = hasWildcard(part) ? [] : prefixes.map((prefix) => prefix + unescapeGlob(part))
    for (const prefix of hasWildcard(part) ? prefixes : [])
      if (yield* exists(files, pathOf, prefix || '.'))
        for (const name of yield* files.list(pathOf(prefix || '.')))
          if (matchesGlob(part, name)) found.push(prefix + name)
  }
  if (hasWildcard(pattern.slice(pattern.lastIndexOf('/') + 1))) return found.sort()
  const existing: string[] = []
  for (const name of found) if (yield* exists(files, pathOf, name)) existing.push(name)
  return existing.sort()
}

/** The arguments of a command. A pattern without matches stays as it is. */
export function* expandArguments(
  files: FileSystem,
  pathOf: PathOf,
  { words, patterns }: SimpleCommand,
): Step<string[]> {
  const args: string[] = []
  for (const [i, word] of words.entries()) {
    const found = patterns[i] ? yield* matching(files, pathOf, patterns[i]) : []
    args.push(...(found.length > 0 ? found : [word]))
  }
  return args.slice(1)
}
