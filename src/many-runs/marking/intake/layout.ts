/** Decides whose each file of an export is, from all of its entries. */
import { baseName } from './contents.ts'
import { groupBy, quoteEntry } from './entry.ts'
import { recordedFolders } from './feedback.ts'
import {
  canvasOwner,
  distinctiveOwner,
  isCanvasFolder,
  isCredible,
  type Owner,
  platformOwner,
} from './platforms.ts'

/** Levels count from the first at which the paths differ. */
export const LAYOUTS = {
  platform: 'Students as the platform named them',
  folders: 'A folder for each student',
  subfolders: 'Sections, with a folder or file for each student',
  files: 'A file for each student',
  single: 'All files are one student’s',
} as const
export type Layout = keyof typeof LAYOUTS

export interface Placed {
  /** The file's folders and its name, without the file or folder that the teacher chose. */
  readonly names: readonly string[]
  readonly hasAnswer: boolean
}

const EXTENSION =
  /\.(txt|text|md|rtf|tex|log|py|ipynb|json|xml|html?|url|webloc|eml|[ct]sv|docx?|xlsx?|pptx?|od[tsp]|pages|numbers|pdf|png|jpe?g|gif|heic|webp|svg|mp4|mov|zip|rar|7z|tar|(tar\.|t)?gz)$/i
const LEVELS_MAX = 12

/** A surname after a dot is no extension. */
function nameAt({ names }: Placed, level: number): string {
  return (names[level] ?? '').replace(level === names.length - 1 ? EXTENSION : /\.zip$/i, '')
}

/** How many folders all the files lie in. */
export function sharedLevels(files: readonly Placed[]): number {
  const first = files[0]?.names ?? []
  const differs = (name: string, level: number): boolean =>
    files.some(({ names }) => level === names.length - 1 || names[level] !== name)
  return Math.max(0, first.findIndex(differs))
}

/** Gives a file's owner if a platform has named it. `files` are those that do not look like a list of the class. */
export function platformOf(
  files: readonly Placed[],
  layout?: Layout,
): (file: Placed) => Owner | null {
  if (layout && layout !== 'platform') return () => null
  const named = files.filter(({ names }) => distinctiveOwner(names)).length
  for (let level = 0; level < LEVELS_MAX; level++) {
    const deep = files.filter(({ names }) => level < names.length)
    const inCanvas = groupBy(deep, ({ names }) => names.slice(0, level).join('/'))
      .filter((folder) =>
        isCanvasFolder([...new Set(folder.map(({ names }) => names[level] as string))]),
      )
      .flat().length
    if (inCanvas > named && 2 * inCanvas > files.length - named)
      return ({ names }) =>
        canvasOwner(names.slice(Math.min(level, names.length - 1), level + 1)) ??
        distinctiveOwner(names)
  }
  const shared = sharedLevels(files)
  return ({ names }) =>
    distinctiveOwner(names) ?? (layout ? canvasOwner(names.slice(shared)) : null)
}

export const answersAmong = (files: readonly Placed[]): number =>
  files.filter(({ hasAnswer }) => hasAnswer).length

/**
 * Gives each file's owner in the download of one student, or of namesakes, which `platformOf` cannot tell from its
 * names. `root` is the archive or folder that was chosen. Null if it is no such download.
 */
export function soleDownload(
  files: readonly Placed[],
  root: string,
  layout?: Layout,
): ((file: Placed) => Owner | null) | null {
  if (layout && layout !== 'platform' && layout !== 'single') return null
  const distinctive = distinctiveOwner([root])
  if (distinctive) return () => distinctive
  const shared = sharedLevels(files)
  for (let level = -1; level <= shared; level++) {
    const ownerOf = ({ names }: Placed): Owner | null =>
      (layout ? platformOwner : canvasOwner)([names[level] ?? root])
    const groups = groupBy(files, (file) => ownerOf(file)?.key)
    const owners = groups.map((group) => ownerOf(group[0] as Placed))
    const isCredibleName = owners.every((owner, i) =>
      isCredible(owner, layout ? 0 : answersAmong(groups[i] ?? [])),
    )
    const students = layout === 'single' ? 1 : new Set(owners.map((owner) => owner?.id)).size
    if (isCredibleName && students === owners.length) return ownerOf
  }
  return null
}

const entriesAt = (files: readonly Placed[], level: number): Placed[][] =>
  groupBy(files, (file) => [...file.names.slice(0, level), nameAt(file, level)].join('/'))
const isAnswered = (files: readonly Placed[]): boolean => files.some(({ hasAnswer }) => hasAnswer)

/** The folders that seem to hold several students. A name that recurs in most folders, such as `part1`, is no student's. */
function sectionsAmong(folders: readonly Placed[][], level: number): Set<Placed[]> {
  const stem = (file: Placed): string => nameAt(file, file.names.length - 1)
  const stems = new Set(
    folders
      .flat()
      .filter(({ hasAnswer }) => hasAnswer)
      .map(stem),
  )
  // A subfolder may be a student's without an answer, if its file is named like the others' answers.
  const isSubmission = (file: Placed): boolean =>
    file.hasAnswer || (file.names.length > level + 2 && stems.has(stem(file)))
  const inner = folders.map((folder) => [
    ...new Set(folder.filter(isSubmission).map((file) => nameAt(file, level + 1))),
  ])
  const common = new Set(
    groupBy(inner.flat(), (name) => name)
      .filter(({ length }) => length > Math.max(1, folders.length / 2))
      .flat(),
  )
  const sections = folders.filter(
    (_, i) => (inner[i] ?? []).filter((name) => !common.has(name)).length > 1,
  )
  if (2 * sections.length < folders.length) return new Set(sections)
  // Among sections, one with a single answer is a section too.
  const isDivisible = (folder: Placed[]): boolean =>
    entriesAt(folder, level + 1).length > 1 || folder.every(({ names }) => names.length > level + 2)
  return new Set(folders.filter(isDivisible))
}

export interface PlainLayout {
  readonly owners: ReadonlyMap<Placed, Owner>
  /** How the files were read, if they could be read otherwise. */
  readonly guesses: readonly string[]
}

/** Where no platform has named the files, a student has a folder or a file. `root` only names a sole submission. */
export function plainLayout(files: readonly Placed[], root: string, layout?: Layout): PlainLayout {
  const owners = new Map<Placed, Owner>()
  const guesses = new Set<string>()
  const top = sharedLevels(files)
  const isGuessed = !layout || layout === 'platform'
  const pathTo = (file: Placed, from: number, level: number): string =>
    [...file.names.slice(from, level), nameAt(file, level)].join('/')
  const assign = (own: readonly Placed[], name: string, doubt = ''): void => {
    const owner = { key: `/${owners.size}`, name, id: '', doubt }
    for (const file of own) owners.set(file, owner)
  }
  const divide = (all: readonly Placed[], level: number, isException: boolean): void => {
    const entries = entriesAt(all, level)
    const folders = new Set(
      entries.filter((entry) => entry.every(({ names }) => names.length > level + 1)),
    )
    const chosen = new Set(layout === 'subfolders' && level === top ? folders : [])
    const sections =
      isGuessed && level < top + LEVELS_MAX ? sectionsAmong([...folders], level) : chosen
    for (const entry of entries.filter((each) => !sections.has(each))) {
      const file = entry[0] as Placed
      const name = pathTo(file, folders.has(entry) && !isException ? level : top, level)
      const answers = entriesAt(entry, level + 1).filter(isAnswered).length
      if (isGuessed && folders.has(entry) && answers > 1) {
        guesses.add('a folder with several answers was read as one student’s')
        assign(
          entry,
          name,
          `The ${answers} answers in ${quoteEntry(name)} were taken as one student’s.`,
        )
      } else
        assign(
          entry,
          name,
          isException ? 'The other rows from this folder may be the same student’s.' : '',
        )
    }
    if (sections.size === 0) return
    if (isGuessed)
      guesses.add('a folder with several answers was read as a section of several students')
    divide([...sections].flat(), level + 1, isException || 2 * sections.size <= folders.size)
  }
  const recorded = new Map(isGuessed ? recordedFolders(files, root) : [])
  for (const own of groupBy([...recorded.keys()], (file) => recorded.get(file)))
    assign(own, baseName(recorded.get(own[0] as Placed) as string).replace(/\.zip$/i, ''))
  if (layout === 'single' || files[0]?.names.length === 0)
    assign(files, root.replace(EXTENSION, ''))
  else if (layout === 'files')
    for (const file of files) assign([file], pathTo(file, top, file.names.length - 1))
  else
    divide(
      files.filter((file) => !recorded.has(file)),
      top,
      false,
    )
  if (
    !layout &&
    files.length > 1 &&
    (isCredible(canvasOwner([root]), 0) ||
      2 * files.filter(({ names }) => platformOwner(names.slice(top))).length > files.length)
  )
    guesses.add('the names resemble Canvas’s, but were not read as its names and ids')
  return { owners, guesses: [...guesses] }
}
