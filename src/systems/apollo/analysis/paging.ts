/** The clients' pages: where each is now, and which of the first client's loads faulted. */
import type { Chip, Edge, EntityId, Figure, Lesson, Now, Slots } from '../../../analysis/api.ts'
import { hostName } from '../../../analysis/api.ts'

const PAGES_SHOWN = 5
const LOADS_SHOWN = 16

interface Memory {
  readonly index: number
  readonly resident: readonly number[]
  readonly faulting?: number
}

function historyOf(lesson: Lesson, client: EntityId): Memory[] {
  let resident: readonly number[] = []
  return lesson
    .records('mappedFault', 'mappedPageIn', 'mappedPageDropped')
    .filter(({ entity }) => entity === client)
    .map((record) => {
      const { index } = record
      if (record.type === 'mappedFault') return { index, resident, faulting: record.page }
      resident = resident.filter((page) => page !== record.page)
      if (record.type === 'mappedPageIn') resident = [...resident, record.page]
      return { index, resident }
    })
}

export function describePaging(lesson: Lesson, client: EntityId, home: EntityId): void {
  const [host, homeHost] = [client, home].map((each) => hostName(lesson.trace, each))
  const args = Object.values(lesson.setup.programs ?? {}).find(
    ({ program }) => program === 'object-mapper',
  )?.args
  const pages = Array.from({ length: Math.min(PAGES_SHOWN, Number(args?.pages ?? 0)) }, (_, i) => i)
  const history = historyOf(lesson, client)
  lesson.figure('address-space', (now) => {
    const { resident = [], faulting } = now.past(history, 1)[0] ?? {}
    const arrowsOf = (page: number): Edge[] => {
      if (resident.includes(page)) return [{ from: `v${page}`, to: `m${page}`, label: 'hit' }]
      if (page !== faulting) return []
      return [
        { from: `v${page}`, to: `m${page}`, label: 'fault', tone: 'timer' },
        { from: `d${page}`, to: `m${page}`, label: 'PAGE', tone: 'reply' },
      ]
    }
    return {
      type: 'layers',
      title: `An object on ${homeHost}, mapped on ${host}`,
      columns: [
        {
          label: `${host}: addresses`,
          boxes: pages.map((page) => ({ id: `v${page}`, label: `page ${page}` })),
        },
        {
          label: `${host}: memory`,
          boxes: pages.map((page) =>
            resident.includes(page)
              ? { id: `m${page}`, label: `page ${page}`, tone: 'request' }
              : { id: `m${page}`, label: 'absent', tone: page === faulting ? 'pending' : 'muted' },
          ),
        },
        {
          label: `${homeHost}: disk`,
          boxes: pages.map((page) => ({ id: `d${page}`, label: `page ${page}`, tone: 'strong' })),
        },
      ],
      arrows: pages.flatMap(arrowsOf),
    }
  })
  describeLoads(lesson, client)
  lesson.row(
    0,
    home,
    'Pages',
    pages.map((page) => `page ${page}`),
    { stageOnly: true, durable: true },
  )
  for (const each of lesson.processes('object-mapper')) {
    describeAddresses(lesson, each, pages)
    describeCounter(lesson, each)
  }
}

/** A client's address space on the stage, from the time at which it maps the object. */
function describeAddresses(lesson: Lesson, client: EntityId, pages: readonly number[]): void {
  const mapped = lesson.records('mappingOpened').find(({ entity }) => entity === client)
  lesson.row(0, client, 'Addresses', [], { stageOnly: true })
  if (!mapped) return
  const history: Memory[] = [{ index: mapped.index, resident: [] }, ...historyOf(lesson, client)]
  for (const { index, resident, faulting } of history) {
    const chips = pages.map((page): Chip => {
      if (resident.includes(page)) return { text: `page ${page}: resident`, tone: 'request' }
      return page === faulting
        ? { text: `page ${page}: fault`, tone: 'timer' }
        : { text: `page ${page}: absent`, tone: 'muted' }
    })
    lesson.row(index, client, 'Addresses', chips, { stageOnly: true })
  }
}

/** The counter, which is on page 0, as the client last saw it. */
function describeCounter(lesson: Lesson, client: EntityId): void {
  let usesCounter = false
  for (const record of lesson.records(
    'mappingOpened',
    'mappedLoad',
    'mappedStore',
    'mappedPageDropped',
  )) {
    if (record.entity !== client) continue
    if (record.type === 'mappingOpened') usesCounter = record.purpose !== 'scanning'
    else if (usesCounter && record.page === 0)
      lesson.row(record, client, 'Counter', 'value' in record ? [`${record.value}`] : [], {
        stageOnly: true,
      })
  }
}

/** The table of page replacement: under each load, whether it faulted and which page it evicted. */
function describeLoads(lesson: Lesson, client: EntityId): void {
  const loads: { index: number; page: number; isFault: boolean; evicted: Chip | null }[] = []
  let isFault = false
  let evicted: Chip | null = null
  for (const record of lesson.records('mappedFault', 'mappedPageDropped', 'mappedLoad')) {
    if (record.entity !== client) continue
    if (record.type === 'mappedFault') isFault = true
    else if (record.type === 'mappedLoad') {
      loads.push({ index: record.index, page: record.page, isFault, evicted })
      isFault = false
      evicted = null
    } else if (record.reason === 'evicted') evicted = { text: `${record.page}`, tone: 'loss' }
  }
  const result = (isFault: boolean): Chip =>
    isFault ? { text: 'fault', tone: 'timer' } : { text: 'hit', tone: 'reply' }
  const tableAt = (now: Now): Figure & Slots => {
    const past = now.past(loads, LOADS_SHOWN)
    return {
      type: 'slots',
      title: `${hostName(lesson.trace, client)}’s loads, in order`,
      rows: [
        { label: 'Page', cells: past.map(({ page }) => `${page}`) },
        { label: 'Result', cells: past.map(({ isFault }) => result(isFault)) },
        {
          label: 'Page evicted',
          cells: past.map(({ evicted }) => evicted ?? { text: '–', tone: 'muted' }),
        },
      ],
    }
  }
  lesson.figure('references', tableAt)
  // Empty columns for the loads to come keep the table in place.
  const length = Math.min(LOADS_SHOWN, loads.length)
  lesson.figure('loads', (now) => {
    const table = tableAt(now)
    const rows = table.rows.map((row) => ({
      ...row,
      cells: Array.from({ length }, (_, i) => row.cells[i] ?? ''),
    }))
    return { ...table, rows }
  })
}
