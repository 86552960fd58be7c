/** The makefile's directory. Lookups stay inside it and are recorded, so that a link can carry just what was used. */
import { Budget } from './limits.ts'

export interface Folder {
  /** Its absolute path, or '' if its name is not known. */
  readonly path: string
  /** Entries of `''` or `'src/'`; the names of directories end in a slash. */
  list(directory: string): Iterable<string>
  read(path: string): string | null
}

/** Only the name is real, so that a run does not depend on where the folder is. */
export const folderPath = (name: string): string =>
  name && `/path/to/${name.replace(/\p{Cc}/gu, '?')}`

export function folderOf(paths: Iterable<string>, read: Folder['read'], name = ''): Folder {
  const directories = new Map<string, Set<string>>()
  const budget = new Budget()
  for (const path of paths) {
    let directory = ''
    for (const name of path.split(/(?<=\/)/)) {
      budget.charge('characters', directory.length)
      directories.set(directory, (directories.get(directory) ?? new Set<string>()).add(name))
      directory += name
    }
  }
  return { path: folderPath(name), list: (directory) => directories.get(directory) ?? [], read }
}

/** An absolute path without `.` and `..`. */
export function resolvePath(directory: string, name: string): string {
  const parts: string[] = []
  for (const part of (name.startsWith('/') ? name : `${directory}/${name}`).split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '.' && part !== '') parts.push(part)
  }
  return `/${parts.join('/')}`
}

export const mayLeave = (name: string): boolean => /^(?:[/~]|(?:\.\/)*\.\.(?:\/|$))/.test(name)
export const isGlob = (word: string): boolean => /[*?[]/.test(word)

export class Files {
  readonly found = new Set<string>()
  readonly patterns = new Set<string>()
  readonly included = new Map<string, string>()
  private readonly listings = new Map<string, ReadonlySet<string>>()
  private readonly budget = new Budget()
  /** Whether the makefile used the folder's absolute path. */
  usesPath = false
  readonly folder: Folder
  private readonly root: string
  private readonly directory: string
  private readonly completeFor: ReadonlySet<string> | undefined

  /**
   * `completeFor`: if the folder is only an extract, the wildcards for which it has every match.
   * `directory`: where make runs, if that is below the top of the folder.
   */
  constructor(folder: Folder, completeFor?: ReadonlySet<string>, directory = '') {
    this.folder = folder
    this.completeFor = completeFor
    this.root = (folder.path || folderPath('project')).replace(/\/?$/, '/')
    this.directory = directory || this.root
  }

  absolute(name: string): string {
    this.usesPath = true
    return resolvePath(this.directory, name)
  }

  /** The path from the top of the folder; null if it is outside. */
  inside(name: string): string | null {
    const path = resolvePath(this.directory, name)
    if (name.startsWith('~') || !`${path}/`.startsWith(this.root)) return null
    this.usesPath ||= mayLeave(name)
    return path.slice(this.root.length)
  }

  canMatch(pattern: string): boolean {
    return this.completeFor?.has(pattern) ?? true
  }

  private list(directory: string): ReadonlySet<string> {
    const names = this.listings.get(directory) ?? new Set(this.folder.list(directory))
    this.listings.set(directory, names)
    return names
  }

  has(name: string): boolean {
    const path = this.inside(name)
    if (!path) return path === ''
    const cut = path.lastIndexOf('/') + 1
    const names = this.list(path.slice(0, cut))
    const forms = /\/\.?$/.test(name) ? [`${path}/`] : [path, `${path}/`]
    const match = forms.find((each) => names.has(each.slice(cut)))
    if (match) this.found.add(match)
    return match !== undefined
  }

  read(name: string): string | null {
    const path = this.inside(name)
    if (!path || !this.has(name)) return null
    const text = this.included.get(path) ?? this.folder.read(path)
    if (text !== null) this.included.set(path, text)
    return text
  }

  glob(pattern: string): string[] {
    this.patterns.add(pattern)
    let prefixes = ['']
    for (const part of pattern.split('/')) {
      this.budget.charge('matches', prefixes.length)
      prefixes = prefixes.flatMap((prefix) =>
        (isGlob(part) ? this.matching(prefix, part) : [part]).map((name) => `${prefix}${name}/`),
      )
    }
    return prefixes
      .map((path) => path.slice(0, -1))
      .filter((path) => this.has(path))
      .sort()
  }

  private matching(prefix: string, pattern: string): string[] {
    const directory = this.inside(prefix)
    if (directory === null) return []
    const names = this.list(directory && `${directory}/`)
    this.budget.charge('matches', names.size)
    const tokens = pattern.match(/\[[^\]]{1,99}\]|./gs) ?? []
    return [...names]
      .map((name) => name.replace(/\/$/, ''))
      .filter((name) => (name[0] !== '.' || pattern[0] === '.') && matches(tokens, name))
  }
}

/** Backtracks to the last star only; a regular expression would take exponential time. */
function matches(tokens: readonly string[], name: string): boolean {
  let star = -1
  let resume = 0
  let t = 0
  for (let i = 0; i < name.length;) {
    if (tokens[t] === '*') [star, resume] = [t++, i]
    else if (accepts(tokens[t] ?? '', name[i] as string)) [t, i] = [t + 1, i + 1]
    else if (star < 0) return false
    else [t, i] = [star + 1, ++resume]
  }
  while (tokens[t] === '*') t++
  return t === tokens.length
}

function accepts(token: string, character: string): boolean {
  if (token.length < 2) return token === '?' || token === character
  const negated = token[1] === '!' || token[1] === '^'
  const ranges = [...token.slice(negated ? 2 : 1, -1).matchAll(/(.)(?:-(.))?/g)]
  return ranges.some(([, from = '', to = from]) => character >= from && character <= to) !== negated
}
