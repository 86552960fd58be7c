/** Opens files by their content, and archives down to the files in them. */
import { looksLikePython, withoutFence } from '../../../scenario/document/loading/input-file.ts'
import { Refusal } from '../../../scenario/document/refusal.ts'
import { type Decoder, decodeText } from './encodings.ts'
import { isHtml, readHtml } from './html.ts'
import { type Budget, OverLimit } from './limits.ts'
import { withoutFilters } from './mail-filters.ts'
import { readOffice } from './office.ts'
import type { Table } from './table.ts'
import { isZip, type ListFile, zipEntries } from './zip.ts'

/** The platform's archive, a student's archive in it, and a document in that, with one to spare. */
const NESTING_MAX = 4
const LITTER =
  /(^|\/)(__MACOSX|__pycache__|\.[^/.][^/]*|Thumbs\.db|desktop\.ini|~\$[^/]*|Icon\r)(\/|$)/i
/** These are not even unpacked. */
const BINARY = /\.(pdf|png|jpe?g|gif|heic|webp|mp4|mov|rar|7z|gz|tar|doc|pptx?|pages|numbers|exe)$/i
const STRAY_NULS_MAX = 3
const UNKNOWN_FORMAT = 'Its format cannot be read. Use CSV, .xlsx, HTML, text or a zip archive.'
const HAS_NULS =
  'It is probably UTF-16 without a byte order mark, or else it is not text. Save it as UTF-8, or as .xlsx.'
const OLD_OFFICE =
  'It has a password, or an old Office format. Save it as .xlsx or .docx without a password.'

export interface Content {
  readonly path: string
  readonly kind: 'text' | 'page' | 'tables' | 'code' | 'scenario' | 'unreadable' | 'litter'
  /** For an unreadable file, the reason; for litter, the name that makes it so, or nothing for a folder's own entry. */
  readonly text: string
  readonly title?: string
  readonly tables?: readonly Table[]
}

export interface Reading {
  readonly budget: Budget
  readonly decoder: Decoder
  /** The one file or folder that was chosen, whose name can only say whose a sole submission is; empty if there are several. */
  readonly root: string
}

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** Moodle offers its reports as JSON too: a list of records, inside another list. */
function records(text: string, budget: Budget): Table | null {
  if (!/^\s*\[\s*\[?\s*\{/.test(text)) return null
  for (const _ of text.matchAll(/[,[{]/g)) budget.spend('cells')
  try {
    const list: Record<string, unknown>[] = JSON.parse(text).flat()
    const header = Object.keys(list[0] ?? {})
    budget.spend('cells', header.length * list.length)
    const rows = list.map((each) => header.map((key) => withoutFilters(String(each[key] ?? ''))))
    return { rows: [header, ...rows], delimiter: '\t' }
  } catch (error) {
    if (error instanceof OverLimit) throw error
    return null
  }
}

function fromText(path: string, text: string, budget: Budget): Content {
  if (isHtml(text) || /\.html?$/i.test(path))
    return { path, kind: 'page', ...readHtml(text, budget) }
  const table = records(text, budget)
  if (table) return { path, kind: 'tables', text: '', tables: [table] }
  if (/^\s*\{\s*["/]/.test(withoutFence(text))) return { path, kind: 'scenario', text }
  if (/\.py$/i.test(path) || (!/\.[ct]sv$/i.test(path) && looksLikePython(text)))
    return { path, kind: 'code', text }
  return { path, kind: 'text', text: withoutFilters(text) }
}

function refuseBinary(bytes: Uint8Array): void {
  const start = decodeText(bytes.subarray(0, 1000))
  if (start.startsWith('ÐÏ\x11')) throw new Refusal('', OLD_OFFICE)
  if (start.startsWith('%PDF')) throw new Refusal('', UNKNOWN_FORMAT)
  if (start.split('\0').length > STRAY_NULS_MAX) throw new Refusal('', HAS_NULS)
}

async function opened(
  { path, read }: ListFile,
  reading: Reading,
  depth: number,
): Promise<Content[]> {
  const { budget, decoder, root } = reading
  const litter = LITTER.exec(path.slice(root.length))
  if (litter) return [{ path, kind: 'litter', text: litter[2] as string }]
  if (path.endsWith('/')) return [{ path, kind: 'litter', text: '' }]
  if (BINARY.test(path)) throw new Refusal('', UNKNOWN_FORMAT)
  const bytes = await read()
  if (!isZip(bytes)) {
    refuseBinary(bytes)
    return [fromText(path, decoder.decode(bytes), budget)]
  }
  if (depth === NESTING_MAX) throw new Refusal('', 'It lies within too many archives.')
  const entries = await zipEntries(bytes, budget, decoder)
  const office = await readOffice(entries, budget)
  if (typeof office === 'string') return [{ path, kind: 'text', text: office }]
  if (office) return [{ path, kind: 'tables', text: '', tables: office }]
  const inner = entries.map((entry) => ({ ...entry, path: `${path}/${entry.path}` }))
  const contents = await contentsOf(inner, reading, depth + 1)
  if (contents.every(({ kind }) => kind === 'litter'))
    throw new Refusal('', 'The archive is empty.')
  return contents
}

/** What macOS, Windows and editors put beside a user's files. */
export const isLitter = (path: string): boolean => LITTER.test(path)

/** The innermost folders with nothing but litter, without the root. Each may be a student's. */
export function emptyFolders(all: readonly Content[], root: string): string[] {
  const paths = all.map(({ path }) => {
    const inner = path.slice(root ? root.length + 1 : 0)
    const litter = LITTER.exec(`/${inner}`)
    return inner.slice(0, litter?.index)
  })
  return paths
    .sort()
    .filter((path, i) => path.endsWith('/') && !paths[i + 1]?.startsWith(path))
    .map((path) => path.slice(0, -1))
}

export async function contentsOf(
  files: readonly ListFile[],
  reading: Reading,
  depth = 0,
): Promise<Content[]> {
  const contents: Content[] = []
  for (const file of files) {
    try {
      contents.push(...(await opened(file, reading, depth)))
    } catch (error) {
      if (error instanceof OverLimit || !(error instanceof Refusal)) throw error
      contents.push({ path: file.path, kind: 'unreadable', text: error.message })
    }
  }
  return contents
}
