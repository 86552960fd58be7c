/** Files named on the command line: scenarios, and makefiles with their directory. */
import { readdirSync, realpathSync, statSync } from 'node:fs'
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
import { HOST_LIMITS, type Load, loadDocument } from '../scenario/document/loading/load.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { knownNames } from '../scenario/runner/known.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { withMakefile } from '../systems/make/intake/own-makefile.ts'
import { neededVariables, packMakefile } from '../systems/make/intake/pack.ts'
import { type Folder, folderPath } from '../systems/make/makefile/folder.ts'
import { accessFile, readInput, STANDARD_STREAM } from './file-access.ts'
import { readNamedFile, type TextFile } from './text-file.ts'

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
    read: (path) =>
      typeOf(path) === 'file' ? legacyHookDecode(readInput(join(root, path))) : null,
  }
}

export function loadFile(
  path: string,
  goal = '',
  variables: ReadonlyMap<string, string> = new Map(),
): ScenarioDocument | TextFile {
  if (path !== STANDARD_STREAM && accessFile(path, 'read', () => statSync(path).isDirectory())) {
    const name = makefileAmong(readdirSync(path))
    if (!name) throw new BadInput(`${path} is a directory without a Makefile.`)
    return loadFile(join(path, name), goal, variables)
  }
  const { text, scenario } = readNamedFile(path)
  if (text.trim() === '') throw new BadInput(`The file ${path} is empty.`)
  if (scenario) {
    requireNoMakeOptions(path, goal, variables)
    return scenario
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
