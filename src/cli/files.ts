/** Files named on the command line: scenarios, makefiles with their directory, and exports. */
import {
  closeSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path'
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import {
  formatProblem,
  isLecture,
  isMakefile,
  isProtocol,
  makefileAmong,
  protocolFile,
} from '../scenario/document/loading/input-file.ts'
import {
  DOCUMENT_BYTES_MAX,
  HOST_LIMITS,
  type Load,
  loadDocument,
} from '../scenario/document/loading/load.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { knownNames } from '../scenario/runner/known.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { withMakefile } from '../systems/make/intake/own-makefile.ts'
import { neededVariables, packMakefile } from '../systems/make/intake/pack.ts'
import { type Folder, folderPath } from '../systems/make/makefile/folder.ts'
import { TextFile } from './text-file.ts'

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  EISDIR: 'it is a directory',
  ENOSPC: 'the disk is full',
}
/** The document's limit is in characters, which take up to three bytes each. */
const BYTES_MAX = 3 * DOCUMENT_BYTES_MAX

export function accessFile<T>(path: string, verb: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw code
      ? new BadInput(`The file ${path} cannot be ${verb}: ${REASONS[code] ?? code}.`)
      : error
  }
}

function withOpen<T>(path: string, mode: 'r' | 'w', work: (descriptor: number) => T): T {
  return accessFile(path, mode === 'r' ? 'read' : 'written', () => {
    const descriptor = openSync(path, mode)
    try {
      return work(descriptor)
    } finally {
      closeSync(descriptor)
    }
  })
}

/** Null at the limit, also for a pipe, whose size is not known beforehand. */
export function readBytes(path: string, limit: number): Uint8Array | null {
  return withOpen(path, 'r', (descriptor) => {
    const buffer = Buffer.allocUnsafe(limit)
    for (let size = 0; size < limit;) {
      const count = readSync(descriptor, buffer, size, limit - size, null)
      size += count
      if (count === 0) return buffer.subarray(0, size)
    }
    return null
  })
}

/** Reads UTF-8, or UTF-16 if a byte order mark says so. */
function readText(path: string): string {
  const bytes = readBytes(path, BYTES_MAX)
  if (!bytes) throw new BadInput(`The file ${path} is longer than a megabyte.`)
  return legacyHookDecode(bytes)
}

export function writeParts(path: string, parts: Iterable<string | Uint8Array>): void {
  withOpen(path, 'w', (descriptor) => {
    for (const part of parts) writeFileSync(descriptor, part)
  })
}

/** Symbolic links that lead out of the directory are listed, but not followed. */
export function diskFolder(directory: string): Folder {
  const root = realpathSync(directory)
  const typeOf = (path: string): 'file' | 'directory' | null => {
    try {
      const real = relative(root, realpathSync(join(root, path)))
      if (real.split(sep)[0] === '..' || isAbsolute(real)) return null
      const stats = statSync(join(root, real))
      if (stats.isDirectory()) return 'directory'
      return stats.isFile() ? 'file' : null
    } catch {
      return null
    }
  }
  return {
    path: folderPath(basename(root)),
    list: (path) =>
      typeOf(path) !== 'directory'
        ? []
        : readdirSync(join(root, path))
            .filter((name) => !/[\r\n]/.test(name))
            .map((name) => (typeOf(path + name) === 'directory' ? `${name}/` : name)),
    read: (path) => (typeOf(path) === 'file' ? readText(join(root, path)) : null),
  }
}

export function loadFile(
  path: string,
  goal = '',
  variables: ReadonlyMap<string, string> = new Map(),
): ScenarioDocument | TextFile {
  if (accessFile(path, 'read', () => statSync(path).isDirectory())) {
    const name = makefileAmong(readdirSync(path))
    if (!name) throw new BadInput(`${path} is a directory without a Makefile.`)
    return loadFile(join(path, name), goal, variables)
  }
  const text = readText(path)
  const lines = TextFile.read(path, text)
  if (lines) {
    requireNoMakeOptions(path, goal, variables)
    return lines
  }
  const problem = formatProblem(basename(path), text)
  if (problem) throw new BadInput(problem, path)
  if (isLecture(text))
    throw new BadInput(
      `${path} is a lecture, not a scenario. Open it in the page with “Open a lecture file”. To run one of its pages here, copy that page’s link from Share, and give it to --link.`,
    )
  if (isMakefile(basename(path), text)) {
    const packed = packMakefile(text, diskFolder(dirname(path)), goal, overrides(variables))
    const load = withMakefile(libraryDocument('parallel-make') as ScenarioDocument, packed)
    const needed = load.ok ? [] : neededVariables(packed).map((name) => `--var ${name}=value`)
    if (!load.ok && needed.length > 0)
      throw new BadInput(`${load.sentence} Or give ${needed.join(' ')}.`)
    return loaded(load)
  }
  requireNoMakeOptions(path, goal, variables)
  const input = isProtocol(basename(path), text) ? protocolFile(text) : text
  return loaded(loadDocument(input, { hosts: HOST_LIMITS.file }, knownNames()))
}

function requireNoMakeOptions(
  path: string,
  goal: string,
  variables: ReadonlyMap<string, string>,
): void {
  if (goal !== '' || variables.size > 0)
    throw new BadInput(`--goal and --var need a makefile, and ${path} is a scenario.`)
}

/** `--var` is split at its first `=`, which leaves the rest of a make operator on the name. */
function overrides(variables: ReadonlyMap<string, string>): Map<string, string> {
  return new Map(
    [...variables].map(([written, value]) => {
      const name = written.replace(/\s*:+$/, '')
      if (/[+?!]$|\s/.test(name))
        throw new BadInput(`--var takes NAME=value, and “${written}” is not a variable’s name.`)
      return [name, value]
    }),
  )
}

function loaded(load: Load): ScenarioDocument {
  if (load.ok) return load.document
  const sentences = [load, ...(load.others ?? [])].map(({ sentence }) => sentence)
  throw new BadInput(sentences.join('. '), load.place)
}
