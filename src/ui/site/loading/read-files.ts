/** Reads a chosen or dropped file, or a folder with a makefile. Rejects with a sentence for the user. */
import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js'
import { MAKEFILE_BYTES_MAX, makefileAmong } from '../../../scenario/document/loading/input-file.ts'

export interface Input {
  readonly name: string
  readonly text: string
  /** Only a single file has them, and not a packed folder. */
  readonly bytes?: Uint8Array
}
/** By path within the folder; a file is opened only if the makefile includes it. */
type Listing = Map<string, () => Promise<File>>

const ENTRIES_MAX = 50_000
const INCLUDE_DEPTH_MAX = 40
const SKIPPED = /(?:^|\/)(?:\.git|node_modules)\//

/** Reads UTF-8, or UTF-16 if a byte order mark says so. */
async function readFile(file: File): Promise<Input> {
  const { name } = file
  if (file.size > MAKEFILE_BYTES_MAX) throw new Error(`${name} is longer than a megabyte.`)
  const buffer = await file.arrayBuffer().catch(() => null)
  if (!buffer) throw new Error(`${name} could not be read.`)
  return { name, text: legacyHookDecode(buffer), bytes: new Uint8Array(buffer) }
}

/** From a file input, with or without `webkitdirectory`. */
export function readChosen(files: readonly File[]): Promise<Input> {
  const [first] = files
  const listing: Listing = new Map(
    files.map((file) => [
      file.webkitRelativePath?.replace(/^[^/]*\//, '') || file.name,
      async () => file,
    ]),
  )
  const isFolder =
    first?.webkitRelativePath || (files.length > 1 && makefileAmong([...listing.keys()]))
  return first && !isFolder
    ? readFile(first)
    : readFolder(listing, first?.webkitRelativePath?.split('/')[0] ?? '')
}

/** Call it during the drop event: the browser empties `transfer` afterwards. */
export async function readDropped(transfer: DataTransfer): Promise<Input> {
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? [])
  const folder = entries.find((entry) => entry.isDirectory)
  if (!folder) return readChosen([...transfer.files])
  const root = entries.length === 1 ? `${folder.fullPath}/` : '/'
  const listing: Listing = new Map()
  for (const entry of entries) {
    if (entries.length > ENTRIES_MAX) throw new Error('The folder has more than 50,000 files.')
    if (entry.isFile)
      listing.set(
        entry.fullPath.slice(root.length),
        () =>
          new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)),
      )
    else if (!SKIPPED.test(`${entry.fullPath}/`)) {
      const reader = (entry as FileSystemDirectoryEntry).createReader()
      const next = (): Promise<FileSystemEntry[]> =>
        new Promise((resolve, reject) => reader.readEntries(resolve, reject))
      for (let batch = await next(); batch.length > 0; batch = await next()) entries.push(...batch)
    }
  }
  return readFolder(listing, root.slice(1, -1))
}

async function readFolder(listing: Listing, folderName: string): Promise<Input> {
  const paths = [...listing.keys()].filter((path) => !SKIPPED.test(path))
  if (paths.length > ENTRIES_MAX) throw new Error('The folder has more than 50,000 files.')
  const name = makefileAmong(paths)
  if (!name) throw new Error('The folder has no Makefile at its top level.')
  const { folderOf, packMakefile } = await import('../../../scenario/registry/intake.ts')
  const texts = new Map<string, string>()
  const wanted = new Set([name])
  const folder = folderOf(
    paths,
    (path) => {
      if (!texts.has(path) && listing.has(path)) wanted.add(path)
      return texts.get(path) ?? null
    },
    folderName,
  )
  let size = 0
  // The parser is synchronous and files are not, so it runs again until it asks for no more.
  for (let pass = 0; pass < INCLUDE_DEPTH_MAX; pass++) {
    for (const [path, open] of listing) {
      if (!wanted.delete(path)) continue
      const { text } = await readFile(await open())
      size += text.length
      if (size > MAKEFILE_BYTES_MAX)
        throw new Error(`${name} and the files it includes are longer than a megabyte.`)
      texts.set(path, text)
    }
    const text = packMakefile(texts.get(name) ?? '', folder)
    if (wanted.size === 0) return { name, text }
  }
  throw new Error(`${name} nests includes more than ${INCLUDE_DEPTH_MAX} deep.`)
}
