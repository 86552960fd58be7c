/**
 * The cells of a workbook and the text of a document, in Microsoft's and OpenDocument's formats. They are parsed as a
 * stream, so that limits apply while reading, and with their hyperlinks, whose labels may be any text.
 */
import { Parser } from 'htmlparser2'
import { Refusal } from '../../../scenario/document/refusal.ts'
import { decodeText } from './encodings.ts'
import type { Budget } from './limits.ts'
import { hasLink } from './links.ts'
import { withoutFilters } from './mail-filters.ts'
import { filledCells, type Table } from './table.ts'
import type { ListFile } from './zip.ts'

type Attributes = Readonly<Record<string, string | undefined>>
interface Visitor {
  open?(name: string, attributes: Attributes): void
  text?(text: string, parent: string): void
  close?(name: string): void
}
/** Parses one file of the archive, if it exists. Names lose their namespace prefixes. */
type Scan = (path: string, visitor: Visitor) => Promise<void>

const COLUMNS_MAX = 16_384
const DEPTH_MAX = 200
/** Comments, deleted text and guides to pronunciation. */
const ASIDES = new Set(['annotation', 'tracked-changes', 'del', 'delText', 'moveFrom', 'rPh'])
const local = (name: string): string => name.slice(name.indexOf(':') + 1)

function scanner(parts: readonly ListFile[], budget: Budget): Scan {
  return async (path, { open, text, close }) => {
    const part = parts.find((each) => each.path === path)
    const parents: string[] = []
    let asides = 0
    const parser = new Parser(
      {
        onopentag(name, attributes) {
          if (parents.push(local(name)) > DEPTH_MAX) budget.spend('cells', Number.POSITIVE_INFINITY)
          if (ASIDES.has(local(name))) asides++
          if (asides > 0) return
          const pairs = Object.entries(attributes).map(([key, value]) => [local(key), value])
          open?.(local(name), Object.fromEntries(pairs))
        },
        ontext: (data) => asides === 0 && text?.(data, parents.at(-1) ?? ''),
        onclosetag: () => {
          const name = parents.pop() ?? ''
          if (asides === 0) close?.(name)
          if (ASIDES.has(name)) asides--
        },
      },
      { xmlMode: true },
    )
    if (part) parser.end(decodeText(await part.read()))
  }
}

const relationsOf = (path: string): string => path.replace(/[^/]*$/, '_rels/$&.rels')

async function targetsOf(scan: Scan, path: string): Promise<Map<string | undefined, string>> {
  const targets = new Map<string | undefined, string>()
  await scan(relationsOf(path), {
    open: (_, { Id, Target }) => Target && targets.set(Id, Target),
  })
  return targets
}

/** The path of a part that the part `from` refers to. */
const resolved = (from: string, target: string): string =>
  /^(\/|xl\/)/.test(target) ? target.replace(/^\//, '') : from.replace(/[^/]*$/, '') + target

/** The part of this type that the part `from` refers to. The package itself has the empty path. */
async function related(scan: Scan, from: string, type: string): Promise<string | undefined> {
  let path: string | undefined
  await scan(relationsOf(from), {
    open(_, { Type, Target }) {
      if (Target && Type?.endsWith(`/${type}`)) path = resolved(from, Target)
    },
  })
  return path
}

/** Office stores what follows the `#` apart from the address. */
function hyperlink(address = '', fragment?: string): string {
  const target = withoutFilters(fragment ? `${address}#${fragment}` : address)
  return hasLink(target) ? `${target} ` : ''
}

const hiddenSheet = (sheet: string): Table => ({ rows: [], delimiter: '\t', sheet, isHidden: true })

class Sheet {
  private readonly rows = new Map<number, string[]>()
  private readonly merges: (readonly [row: number, column: number, last: number])[] = []
  private readonly budget: Budget
  constructor(budget: Budget) {
    this.budget = budget
  }

  /** Puts the text before what the cell holds. */
  add(row: number, column: number, text: string): void {
    if (text === '' || column >= COLUMNS_MAX) return
    const cells = this.rows.get(row) ?? []
    if (cells.length === 0) this.budget.spend('filledLines')
    this.budget.spend('cells', Math.max(1, column + 1 - cells.length))
    this.budget.spend('characters', text.length)
    while (cells.length <= column) cells.push('')
    cells[column] = withoutFilters(text) + cells[column]
    this.rows.set(row, cells)
  }

  /** A merged cell belongs to each of its rows, as when partners share an answer. */
  merge(row: number, column: number, last: number): void {
    if (!(last > row)) return
    this.budget.spend('lines', last - row)
    this.merges.push([row, column, last])
  }

  table(sheet: string): Table {
    for (const [first, column, last] of this.merges)
      for (let below = 1; below <= last - first; below++) {
        const cells = this.rows.get(first + below)
        // What a merged cell covers cannot be seen.
        if (cells?.[column]) cells[column] = ''
        if (cells) this.add(first + below, column, this.rows.get(first)?.[column] ?? '')
      }
    const rows = [...this.rows.values()].filter((row) => filledCells(row).length > 0)
    const width = rows.reduce((most, row) => Math.max(most, row.length), 0)
    this.budget.spend(
      'cells',
      rows.reduce((sum, row) => sum + width - row.length, 0),
    )
    for (const row of rows) while (row.length < width) row.push('')
    return { rows, delimiter: '\t', sheet }
  }
}

/** `B3` is row 3 and column 1. */
function placeOf(reference: string): [number, number] {
  const [, letters = '', digits] = /^([A-Z]*)(\d*)/.exec(reference) ?? []
  return [
    Number(digits),
    [...letters].reduce((sum, its) => 26 * sum + its.charCodeAt(0) - 64, 0) - 1,
  ]
}

/** For each cell style, the number of digits that it shows: a student number may begin with zeros. */
async function paddings(scan: Scan, workbook: string): Promise<number[]> {
  const formats = new Map<string | undefined, number>()
  let styles: number[] = []
  await scan((await related(scan, workbook, 'styles')) ?? 'xl/styles.xml', {
    open(name, { numFmtId, formatCode = '' }) {
      if (name === 'numFmt' && /^0{1,30}$/.test(formatCode))
        formats.set(numFmtId, formatCode.length)
      if (name === 'cellXfs') styles = []
      if (name === 'xf') styles.push(formats.get(numFmtId) ?? 0)
    },
  })
  return styles
}

async function excelSheets(scan: Scan, workbook: string, budget: Budget): Promise<Table[]> {
  const strings: string[] = []
  await scan((await related(scan, workbook, 'sharedStrings')) ?? 'xl/sharedStrings.xml', {
    open(name) {
      if (name !== 'si') return
      budget.spend('cells')
      strings.push('')
    },
    text(text, parent) {
      if (parent === 't') strings[strings.length - 1] += text
    },
  })
  const digits = await paddings(scan, workbook)
  const textOf = (value: string, { t: type = 'n', s: style }: Attributes): string => {
    if (value === '') return ''
    if (type === 'n') return String(Number(value)).padStart(digits[Number(style)] ?? 0, '0')
    return (type === 's' ? (strings[Number(value)] ?? '') : value).replaceAll('_x000D_', '')
  }
  const paths = await targetsOf(scan, workbook)
  const sheets: Attributes[] = []
  await scan(workbook, {
    open(name, sheet) {
      if (name !== 'sheet') return
      budget.spend('files')
      sheets.push(sheet)
    },
  })
  async function tableOf({ id, name: title = '', state = '' }: Attributes): Promise<Table> {
    if (/hidden/i.test(state)) return hiddenSheet(title)
    const path = resolved(workbook, paths.get(id) ?? '')
    const targets = await targetsOf(scan, path)
    const sheet = new Sheet(budget)
    let [row, column, value, formula] = [0, -1, '', '']
    let cell: Attributes = {}
    await scan(path, {
      open(name, attributes) {
        const { r, ref = '', id: target, location } = attributes
        if (name === 'row') [row, column] = [Number(r ?? row + 1), -1]
        if (name === 'c')
          [cell, column, value, formula] = [attributes, r ? placeOf(r)[1] : column + 1, '', '']
        if (name === 'mergeCell') sheet.merge(...placeOf(ref), placeOf(ref.split(':')[1] ?? '')[0])
        if (name === 'hyperlink')
          sheet.add(...placeOf(ref), hyperlink(targets.get(target), location))
      },
      text(text, parent) {
        if (parent === 'v' || parent === 't') value += text
        if (parent === 'f') formula += text
      },
      close(name) {
        if (name !== 'c') return
        const target = hyperlink(/^HYPERLINK\("([^"]*)"/i.exec(formula)?.[1])
        sheet.add(row, column, target + textOf(value, cell))
      },
    })
    return sheet.table(title)
  }
  const tables: Table[] = []
  for (const sheet of sheets) tables.push(await tableOf(sheet))
  return tables
}

async function openDocumentSheets(scan: Scan, budget: Budget): Promise<Table[]> {
  const tables: Table[] = []
  let sheet = new Sheet(budget)
  let [title, row, column, repeats, value] = ['', 0, 0, 1, '']
  const hiddenStyles = new Set<string>()
  let [style, height] = ['', 1]
  await scan('content.xml', {
    open(name, attributes) {
      if (name === 'style') style = attributes.name ?? ''
      if (name === 'table-properties' && attributes.display === 'false') hiddenStyles.add(style)
      if (name === 'table')
        [sheet, title, style] = [
          new Sheet(budget),
          attributes.name ?? '',
          attributes['style-name'] ?? '',
        ]
      if (name === 'table-row')
        [row, column, height] = [row + height, 0, Number(attributes['number-rows-repeated']) || 1]
      if (name === 'table-cell')
        sheet.merge(row, column, row + Number(attributes['number-rows-spanned'] ?? 1) - 1)
      if (name.endsWith('table-cell'))
        [repeats, value] = [
          Math.min(Number(attributes['number-columns-repeated'] ?? 1), COLUMNS_MAX),
          '',
        ]
      if (name === 'a') value += hyperlink(attributes.href)
      if (name === 's') value += ' '
    },
    text(text) {
      value += text
    },
    close(name) {
      if (name === 'p') value += '\n'
      if (name === 'table') {
        budget.spend('files')
        tables.push(hiddenStyles.has(style) ? hiddenSheet(title) : sheet.table(title))
      }
      if (!name.endsWith('table-cell')) return
      for (let i = 0; i < repeats && value.trim(); i++) sheet.add(row, column + i, value.trim())
      column += repeats
    },
  })
  return tables
}

/** Word may store a link as the field `HYPERLINK "address" \l "fragment"`. */
const fieldLink = (field: string): string =>
  hyperlink(/HYPERLINK\s+"?([^"\s\\]+)/i.exec(field)?.[1], /\\l\s+"([^"]*)"/.exec(field)?.[1])

async function documentText(scan: Scan, path: string): Promise<string> {
  const targets = await targetsOf(scan, path)
  let [all, field] = ['', '']
  await scan(path, {
    open(name, { id, anchor, href, instr = '' }) {
      if (name === 'fldSimple') all += fieldLink(instr)
      if (name === 'fldChar') [all, field] = [all + fieldLink(field), '']
      if (name === 'hyperlink' || name === 'a') all += hyperlink(href ?? targets.get(id), anchor)
    },
    text(text, parent) {
      if (parent === 'instrText') field += text
      else all += text
    },
    close(name) {
      if (['p', 'h', 'br'].includes(name)) all += '\n'
    },
  })
  return withoutFilters(all + fieldLink(field))
}

/** The sheets of a workbook, the text of a document, or null for any other archive. */
export async function readOffice(
  parts: readonly ListFile[],
  budget: Budget,
): Promise<Table[] | string | null> {
  const part = (path: string): ListFile | undefined => parts.find((each) => each.path === path)
  const scan = scanner(parts, budget)
  const main =
    (await related(scan, '', 'officeDocument')) ??
    ['xl/workbook.xml', 'word/document.xml'].find(part)
  if (main?.startsWith('word/')) return documentText(scan, main)
  if (main) {
    const sheets = main.endsWith('.bin') ? [] : await excelSheets(scan, main, budget)
    if (sheets.length === 0)
      throw new Refusal('', 'It has no sheets that can be read. Save it as .xlsx.')
    return sheets
  }
  const type = (part('content.xml') ?? part('encrypted-package')) && part('mimetype')
  if (!type) return null
  await scan('META-INF/manifest.xml', {
    open(name) {
      if (name === 'encryption-data')
        throw new Refusal('', 'It has a password. Save it without one.')
    },
  })
  return decodeText(await type.read()).includes('spreadsheet')
    ? openDocumentSheets(scan, budget)
    : documentText(scan, 'content.xml')
}
