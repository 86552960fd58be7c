/** Which pages of the first file are on a server and on its client, for page and whole-file transfer. */
import type { CellRange, Chip, Lesson, LessonRecord, Packet } from '../../../analysis/api.ts'
import { brief, countWhile } from '../../../analysis/api.ts'
import { BLOCK_BYTES } from '../../andrew/records.ts'
import { describeStage, type StagedFile } from './stage.ts'

const SERVICES = [
  {
    service: 'pages',
    argument: 'pages',
    figure: 'page-copies',
    title: 'Pages on demand',
    memory: 'buffer',
    serverLabel: 'Page server',
  },
  {
    service: 'whole-file',
    argument: 'wholeFile',
    figure: 'whole-file-copies',
    title: 'Whole file',
    memory: 'cache',
    serverLabel: 'Whole-file server',
  },
] as const

/** A `lost` page was new, and only in the client's cache when it crashed. */
type Page = 'absent' | 'old' | 'new' | 'lost'
interface Copies {
  readonly index: number
  readonly server: readonly Page[]
  readonly client: readonly Page[]
  readonly hasCrashed: boolean
  /** The duration of the read that has just ended. */
  readonly readMs?: number | undefined
}

/** The page that a READ or WRITE names, counted from 0. */
export const pageOf = ({ text }: Packet): number => Math.floor(Number(text) / BLOCK_BYTES)

/** The call that begins the edit, which follows the last read. */
export function editOf(lesson: Lesson): LessonRecord | undefined {
  const lastOpen = lesson.records('sampleOpening').at(-1)
  return lesson
    .records('fileCallBegun')
    .find(({ index, entity }) => lastOpen && index > lastOpen.index && entity === lastOpen.entity)
}

/** The Sends that store a whole file. By then the program has written all of it, and has called close. */
export function storesOf(lesson: Lesson): LessonRecord[] {
  const exchanges = new Set(
    lesson.packets
      .filter(({ program, request }) => program === 'sample-client' && request === 'Store')
      .map(({ exchange }) => exchange),
  )
  return lesson.records('sendOpen').filter(({ entity }) => exchanges.has(entity))
}

/** An outline around the first pages, unless they are the whole file. */
function outline(pages: number, total: number, label: string): CellRange[] {
  return pages > 0 && pages < total ? [{ from: 0, to: pages - 1, label, tone: 'group' }] : []
}

const bytesOf = (lesson: Lesson, path: string): number =>
  lesson.records('sampleOpened').find((each) => each.path === path)?.bytes ?? 0

const afterCrash = ({ client, server }: Copies): Page[] =>
  client.map((page, i) => (page === 'new' && server[i] !== 'new' ? 'lost' : 'absent'))

function historyOf(lesson: Lesson, path: string, server: string, client: string): Copies[] {
  const bytes = bytesOf(lesson, path)
  const all = (page: Page): Page[] => Array(Math.ceil(bytes / BLOCK_BYTES)).fill(page)
  const isPaged = path.startsWith('pages')
  const requests = lesson.packets.filter(
    ({ program, type, request }) =>
      program === 'sample-client' && type === 'SEND' && (request === 'READ' || request === 'WRITE'),
  )
  const transfer = (pages: readonly Page[], page: Page, index: number): Page[] => {
    if (!isPaged) return all(page)
    const request = requests[countWhile(requests, ({ sent }) => sent < index) - 1]
    const asked = request && pageOf(request)
    return pages.map((each, i) => (i === asked ? page : each))
  }
  let last: Copies = { index: 0, server: all('old'), client: all('absent'), hasCrashed: false }
  const history = [last]
  const set = (change: Partial<Copies> & { index: number }): void => {
    last = { ...last, ...change }
    history.push(last)
  }
  const stores = new Set(storesOf(lesson).map(({ index }) => index))
  let isCurrent = false
  let begun = 0
  for (const record of lesson.records(
    'fileCallBegun',
    'fileServerCalled',
    'vnodeStored',
    'sampleRead',
    'sampleEdited',
    'sendOpen',
    'crash',
  )) {
    const { index, host } = record
    if (record.type === 'vnodeStored') {
      if (host === server && isCurrent) set({ index, server: transfer(last.server, 'new', index) })
    } else if (host !== client) continue
    else if (record.type === 'crash') set({ index, client: afterCrash(last), hasCrashed: true })
    else if (record.type === 'fileCallBegun') {
      isCurrent = record.path === path
      begun = record.time
      set({ index, readMs: undefined, client: isCurrent && isPaged ? all('absent') : last.client })
    } else if (!isCurrent) continue
    else if (record.type === 'sampleRead') set({ index, readMs: (record.time - begun) / 1e6 })
    else if (record.type === 'fileServerCalled') {
      // The page client has no cache: each page replaces the one before.
      if (record.call === 'read' && record.bytes > 0)
        set({ index, client: transfer(all('absent'), 'old', index) })
    } else if (record.type === 'sendOpen') {
      if (stores.has(index)) set({ index, client: all('new') })
    } else if (!isPaged) {
      const written = record.isClosed ? bytes : bytes >> 1
      set({
        index,
        client: last.client.map((page, i) => (i * BLOCK_BYTES < written ? 'new' : page)),
      })
    }
  }
  return history
}

const cellOf =
  (isEditing: boolean, lost = 'new') =>
  (page: Page, i: number): Chip => {
    if (page === 'absent') return ''
    if (page === 'lost') return { text: lost, tone: 'loss' }
    if (page === 'new') return { text: 'new', tone: 'strong' }
    return { text: isEditing ? 'old' : `${i + 1}`, tone: 'request' }
  }

export function describeCopies(lesson: Lesson): void {
  const [identity = '', program] =
    Object.entries(lesson.setup.programs ?? {}).find(
      ([, each]) => each.program === 'sample-client',
    ) ?? []
  const [client = ''] = identity.split('.')
  const readShare = Number(program?.args.readPercent) / 100
  const editing = editOf(lesson)?.index ?? Number.POSITIVE_INFINITY
  const files: StagedFile[] = []
  for (const { service, argument, figure, title, memory, serverLabel } of SERVICES) {
    const [server = ''] = String(program?.args[argument]).split('.')
    const path = `${service}:/f1`
    const history = historyOf(lesson, path, server, client)
    const total = history[0]?.server.length ?? 0
    const needed = outline(
      Math.ceil((bytesOf(lesson, path) * readShare) / BLOCK_BYTES),
      total,
      'needed',
    )
    const firstHalf = outline(Math.ceil(total / 2), total, `${client} rewrites these first`)
    const staged = history.map((copies) => {
      const cell = cellOf(copies.index >= editing, 'lost')
      const held = copies.client.map(cell)
      return {
        index: copies.index,
        server: copies.server.map(cell),
        // The page client's buffer has room for one page.
        client: service === 'pages' && total > 0 ? [held.find(Boolean) ?? ''] : held,
      }
    })
    files.push({ server, serverLabel, memory, history: staged })
    for (const { index, readMs } of total > 0 ? history : [])
      if (readMs !== undefined || index >= editing)
        lesson.row(
          index,
          client,
          'Read time',
          readMs === undefined ? [] : [`read in ${brief(readMs)} ms`],
          { stageOnly: true },
        )
    lesson.figure(figure, (now) => {
      const copies = now.past(history, 1)[0] ?? history[0]
      const cell = cellOf(now.prefix > editing)
      const lost = copies?.client.filter((page) => page === 'lost').length ?? 0
      return {
        type: 'slots',
        title: copies?.readMs ? `Open and read: ${brief(copies.readMs)} ms` : title,
        rows: [
          {
            label: copies?.hasCrashed ? `${client} crashed` : `${client}’s ${memory}`,
            cells: copies?.client.map(cell) ?? [],
            outlines: lost
              ? [{ from: 0, to: lost - 1, label: 'never sent, lost', tone: 'loss' }]
              : [],
          },
          {
            label: `Server ${server}`,
            cells: copies?.server.map(cell) ?? [],
            outlines: now.prefix > editing ? firstHalf : needed,
          },
        ],
      }
    })
  }
  describeStage(lesson, client, files)
}
