/** Figures of the first file server's block cache: what it holds, and its hit ratio over time. */
import type {
  Chip,
  EntityId,
  Lesson,
  LessonRecord,
  RecordIndex,
  Tone,
} from '../../../analysis/api.ts'

const SLOTS_SHOWN = 512
/** Only so small a cache is drawn in order of use. */
const ORDER_SHOWN = 16
/** Over fewer reads, chance alone moves the hit ratio by more than a larger cache does. */
const RATIO_WINDOW = 200
/** The time axis of the hit ratio spans at least this, so that it stands still while a cache warms up. */
const RATIO_SECONDS = 9
const POINTS_SHOWN = 1000
/** The default of the file worker's `hotFiles`. */
const HOT_FILES = 4
const CELLS = {
  free: { text: '', tone: 'plain' },
  'working set': { text: '', tone: 'strong' },
  'other block': { text: '•', tone: 'request' },
  dirty: { text: '×', tone: 'timer' },
} as const satisfies Record<string, Chip>
type SlotState = keyof typeof CELLS

/** The history of each place in the cache. The trace has evictions, but admissions must be inferred. */
class Slots {
  readonly histories: { index: RecordIndex; state: SlotState }[][] = []
  /** The blocks in order of use, the least recent first, on both sides of each eviction. */
  readonly evictions: { index: RecordIndex; before: number[]; after: number[] }[] = []
  /** Whether the request being served is for the working set. */
  isHot = false
  private readonly capacity: number
  /** In order of use. */
  private readonly blocks = new Map<number, { slot: number; isHot: boolean }>()
  /** Read from the disk, and waiting for an eviction. */
  private incoming: number | null = null
  /** The place that the last eviction freed. */
  private vacant: number | null = null

  constructor(capacity: number) {
    this.capacity = capacity
  }

  admit(index: RecordIndex, block: number): void {
    if (this.blocks.has(block)) return
    this.incoming = this.blocks.size < this.capacity ? null : block
    if (this.incoming !== null) return
    this.blocks.set(block, { slot: this.vacant ?? this.blocks.size, isHot: this.isHot })
    this.vacant = null
    this.change(index, block, false)
  }

  use(block: number): void {
    const held = this.blocks.get(block)
    if (held && this.blocks.delete(block)) this.blocks.set(block, held)
  }

  change(index: RecordIndex, block: number, isDirty: boolean): void {
    const held = this.blocks.get(block)
    if (!held) return
    this.set(index, held.slot, isDirty ? 'dirty' : held.isHot ? 'working set' : 'other block')
  }

  evict(index: RecordIndex, block: number): void {
    const held = this.blocks.get(block)
    if (!held) return
    const before = [...this.blocks.keys()]
    this.blocks.delete(block)
    this.vacant = held.slot
    this.set(index, held.slot, 'free')
    if (this.incoming !== null) this.admit(index, this.incoming)
    if (this.capacity <= ORDER_SHOWN)
      this.evictions.push({ index, before, after: [...this.blocks.keys()] })
  }

  /** The blocks from the least to the most recently used. A star marks a dirty one. */
  inOrder(): Chip[] {
    return [...this.blocks].map(([block, { slot }]) =>
      this.histories[slot]?.at(-1)?.state === 'dirty'
        ? { text: `${block}*`, tone: 'timer' }
        : { text: `${block}`, tone: 'request' },
    )
  }

  clear(index: RecordIndex): void {
    for (const { slot } of this.blocks.values()) this.set(index, slot, 'free')
    this.blocks.clear()
    this.incoming = null
    this.vacant = null
  }

  private set(index: RecordIndex, slot: number, state: SlotState): void {
    this.histories[slot] ??= []
    this.histories[slot].push({ index, state })
  }
}

/** The exchanges that ask for a page of the files that the workers favour. */
function hotRequests(lesson: Lesson): ReadonlySet<EntityId> {
  const { args } =
    Object.values(lesson.setup.programs ?? {}).find(({ program }) => program === 'file-worker') ??
    {}
  const hotFiles = args && args.localityPercent !== 0 ? Number(args.hotFiles ?? HOT_FILES) : 0
  return new Set(
    lesson.packets
      .filter(({ type, value }) => type === 'SEND' && value >> 16 < hotFiles)
      .map(({ exchange }) => exchange),
  )
}

function slotsOf(lesson: Lesson, host: string, capacity: number): Slots {
  const slots = new Slots(capacity)
  const servers = lesson.processes('file-server')
  // Inodes bypass the cache; a written page is recognised by its hash.
  const pages = new Set(lesson.records('writeBegun', 'writeDone').map(({ digest }) => digest))
  const hot = hotRequests(lesson)
  let wanted: number | null = null
  for (const record of lesson.records(
    'received',
    'cacheHit',
    'cacheMiss',
    'fetchedAhead',
    'blockDirty',
    'blockClean',
    'blockEvicted',
    'diskClose',
    'processDestroyed',
  )) {
    const { type, index, entity, span } = record
    if (type === 'received') {
      if (servers.includes(record.receiver)) slots.isHot = hot.has(entity)
      continue
    }
    if (record.host !== host) continue
    if (type === 'cacheMiss' || type === 'fetchedAhead') wanted = record.block
    else if (type === 'cacheHit') slots.use(record.block)
    else if (type === 'blockEvicted') {
      slots.evict(index, record.block)
      if (capacity <= ORDER_SHOWN) lesson.mark(record, host, `evict ${record.block}`, 'loss')
    } else if (type === 'processDestroyed') {
      if (servers.includes(entity)) slots.clear(index)
    } else if (type === 'diskClose') {
      const { block, access } = lesson.trace.read(span, 'diskOpen')
      const isPage = access === 'write' ? pages.has(record.hash) : block === wanted
      if (record.outcome !== 'done' || !isPage) continue
      slots.use(block)
      slots.admit(index, block)
    } else {
      if (type === 'blockDirty') slots.use(record.block)
      slots.admit(index, record.block)
      slots.change(index, record.block, type === 'blockDirty')
    }
    if (capacity > 0)
      lesson.row(index, host, 'Blocks', slots.inOrder(), { stageOnly: true, capacity })
  }
  return slots
}

function describeEviction(lesson: Lesson, host: string, evictions: Slots['evictions']): void {
  lesson.figure('eviction', (now) => {
    const { before = [], after = [] } = now.past(evictions, 1)[0] ?? {}
    const row = (label: string, own: number[], other: number[], what: string, tone: Tone) => ({
      label,
      cells: own.map(
        (block): Chip => ({ text: `${block}`, tone: other.includes(block) ? 'request' : tone }),
      ),
      pointers: own.flatMap((block, at) =>
        other.includes(block) ? [] : { at, label: what, tone },
      ),
    })
    return {
      type: 'slots',
      title: `The blocks in ${host}’s cache, from the least to the most recently used`,
      rows: [
        row('Before', before, after, 'evicted', 'loss'),
        row('After', after, before, 'new block', 'strong'),
      ],
    }
  })
}

function describeContents(lesson: Lesson, host: string, capacity: number): void {
  const { histories, evictions } = slotsOf(lesson, host, capacity)
  if (capacity > 0 && capacity <= ORDER_SHOWN) describeEviction(lesson, host, evictions)
  const heading =
    capacity > 0 ? `Cache of ${capacity} blocks, from least to most recently used` : 'No cache'
  lesson.row(0, host, 'Cache size', [heading], { stageOnly: true, durable: true })
  const length = Math.min(capacity, SLOTS_SHOWN)
  const part = length < capacity ? `the first ${length} of ` : ''
  const canBeDirty = lesson.records('blockDirty').length > 0
  const legend = Object.entries(CELLS)
    .filter(([state]) => state !== 'dirty' || canBeDirty)
    .map(([state, { text, tone }]): Chip => ({ text: `${text} ${state}`.trim(), tone }))
  lesson.figure('cache', (now) => ({
    type: 'grid',
    title: `${host}’s cache: ${part}${capacity} blocks`,
    columns: length > 256 ? 32 : 16,
    cells: Array.from(
      { length },
      (_, slot) => CELLS[now.past(histories[slot] ?? [], 1)[0]?.state ?? 'free'],
    ),
    legend,
  }))
}

function describeHitRatio(lesson: Lesson, lookups: readonly LessonRecord[]): void {
  const points = lookups.map(({ index, time }, i) => {
    const recent = lookups.slice(Math.max(0, i + 1 - RATIO_WINDOW), i + 1)
    const hits = recent.filter(({ type }) => type === 'cacheHit').length
    return { index, point: [time / 1e9, (100 * hits) / recent.length] as const }
  })
  lesson.figure('hit-ratio', (now) => ({
    type: 'plot',
    title: `Hits among the last ${RATIO_WINDOW} reads`,
    x: { label: 'Time (s)', min: 0, max: Math.max(RATIO_SECONDS, now.until / 1e9) },
    y: { label: '%', min: 0, max: 100 },
    series: [
      { label: 'hit ratio', points: now.past(points, POINTS_SHOWN).map(({ point }) => point) },
    ],
  }))
}

export function describeCacheFigures(lesson: Lesson): void {
  const server = Object.entries(lesson.setup.programs ?? {}).find(
    ([, { program }]) => program === 'file-server',
  )
  if (!server) return
  const [identity, { args }] = server
  const [host = ''] = identity.split('.')
  describeContents(
    lesson,
    host,
    Math.floor((Number(args.cacheKB) * 1024) / Number(args.blockBytes)) || 0,
  )
  describeHitRatio(
    lesson,
    lesson.records('cacheHit', 'cacheMiss').filter((record) => record.host === host),
  )
}
