// @slow
// Bars, marks and arrows begin and end where their events do.
import { expect, test } from 'vitest'
import { stepPicture } from '../../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { footnotesOf } from '../../../../testing/audit/evidence.ts'
import { diagramsOf } from '../../../../testing/library/drawn-diagram.ts'
import { slideOf as slideOfPicture, slidesOf } from '../../../../testing/library/slides.ts'
import { sceneOf } from '../scene.ts'
import { along, boxAround, overlap } from '../sketch.ts'
import { xAtTime } from './time-axis.ts'
import { ribbonsOf } from './transfers.ts'
import { writeBoxOf } from './writes.ts'

/** A teacher's step names no waits, so its pauses are shaded. */
const WITH_BANDS = { waits: undefined }

/** A step's slide needs none of the lesson's other runs. */
async function findSlide(id: string, name: string) {
  const document = libraryDocument(id)
  const step = document.story.find((each) => each.id === name)
  if (!step) return (await slidesOf(document)).find((each) => each.name === name)
  return slideOfPicture(document, { name, title: '', text: '' }, stepPicture(document, step))
}

async function slideOf(id: string, name: string, changes = {}) {
  const slide = await findSlide(id, name)
  const runs = slide.runs.map((run) => ({ ...run, step: { ...run.step, ...changes } }))
  const panels = sceneOf(runs, undefined, { width: 870, height: 591 })
  const diagrams = diagramsOf(runs, panels)
  const named = (label: string) => diagrams[0].drawn.findLast(({ item }) => item.label === label)
  return { ...diagrams[0], panels, diagrams, named }
}

test.each([
  ['whole-system', 'crash', 'crashed'],
  ['mutual-exclusion', 'problem', 'inside too'],
])(
  'in %s, a bar that has just begun ends at the cursor, and its label follows',
  async (id, name, label) => {
    const { sketch, named } = await slideOf(id, name)
    const { x, item } = named(label)
    const own = sketch.shapes.filter((shape) => sketch.events.get(shape)?.record === item.at)
    const bar = own.find(({ box }) => box?.x === x).box
    expect(bar.x + bar.width).toBeCloseTo(sketch.playhead)
    expect(bar.width).toBeLessThan(40)
    expect(own.find(({ text }) => text === label).box.x).toBeGreaterThan(sketch.playhead)
  },
)

test('a bar runs into the crash or the restart that ends it', async () => {
  const { named } = await slideOf('three-dialects', 'answer to crash')
  expect(named('saved').endXs).toEqual([named('crashed').x])
  expect(named('crashed').endXs).toEqual([named('restart').x])
})

test.each([
  // The wait is the time in which FILE's frames travel. After STORE's last frame, the server writes to its disk.
  ['answer to part', 'FILE', 1],
  ['store', 'STORE', 0],
])(
  'in “%s”, the ribbon covers a wait only if its frames travel during it',
  async (name, label, share) => {
    const { layout, prefix, named } = await slideOf('whole-file-or-pages', name, WITH_BANDS)
    const { corners } = ribbonsOf(layout, prefix).find(({ slot }) => slot.item.label === label)
    const xs = corners.map(([x]) => x)
    const wait = layout.waits.at(-1)
    const covered =
      Math.min(wait.x + wait.width, Math.max(...xs)) - Math.max(wait.x, Math.min(...xs))
    expect(Math.max(0, covered) / wait.width).toBeCloseTo(share)
    const { at, outerFrame } = named(label).item
    const first = Math.min(at, outerFrame.sent)
    const labelsAt = (end: number) => ribbonsOf(layout, end).map(({ slot }) => slot.item.label)
    expect(labelsAt(first)).not.toContain(label)
  },
)

test('no single frame seems to fly during the wait within a ribbon', async () => {
  const { layout, prefix } = await slideOf('whole-file-or-pages', 'whole-file', WITH_BANDS)
  const { corners } = ribbonsOf(layout, prefix).find(({ slot }) => slot.item.label === 'FILE')
  const [, firstArrives, lastLeaves] = corners.map(([x]) => x).sort((a, b) => a - b)
  const { x, width } = layout.waits[0]
  expect(firstArrives).toBeLessThan(x + 0.5)
  expect(lastLeaves).toBeGreaterThan(x + width - 0.5)
})

test.each([
  ['copied', 'COPY v2'],
  ['problem', 'WRITE'],
])('in “%s”, a request that waits has its ribbon where it is taken', async (name, label) => {
  const { layout, prefix, drawn } = await slideOf('immutable-versions', name)
  const isPart = ({ item }) => item.label.startsWith(label)
  const ribbons = ribbonsOf(layout, prefix).filter(({ slot }) => isPart(slot))
  expect(ribbons).toHaveLength(drawn.filter(isPart).length)
  const { slot, corners } = ribbons.find(({ slot }) => slot.item.arrivals[0].taken)
  const [, [near], [far]] = corners
  expect(near).toBe(slot.takenXs[0])
  expect(far).toBeGreaterThan(near)
})

test('a request whose data is fetched much later has no ribbon', async () => {
  const { named } = await slideOf('andrew-or-nfs', 'partition')
  expect(named('Store').item.outerFrame).toBeUndefined()
})

test('compared diagrams have the same x for the same time', async () => {
  const { diagrams } = await slideOf('message-exchange', 'returned')
  const [upper, lower] = diagrams.map(({ layout: { axis, grid } }) =>
    [0, 1e6].map((ns) => xAtTime(axis, grid, axis.from + ns).toFixed(1)),
  )
  expect(lower).toEqual(upper)
})

test('compared Gantt charts begin their axes at one x', async () => {
  const { panels } = await slideOf('how-much-of-the-wire', 'ask-layered')
  const [upper, lower] = panels.flatMap(({ sketch, scale }) =>
    sketch.shapes.filter(({ text }) => text === '0 ms').map(({ at }) => at[0] * scale),
  )
  expect(lower).toBeCloseTo(upper)
})

test.each([
  ['problem', 'DATA'],
  ['request', 'REQUEST'],
])('in “%s”, messages of one instant leave at one x', async (name, type) => {
  const { named } = await slideOf('ordered-multicast', name)
  expect(named(`${type} A1`).x).toBe(named(`${type} B1`).x)
})

test('a mark that does not fit to the right of its instant leaves the lane, and has a pointer', async () => {
  const show = { axis: 'time', messages: ['job', 'takes effect'] }
  const { named, layout } = await slideOf('slow-or-dead', 'end', { show })
  const { box, item } = named('takes effect')
  const y = layout.grid.y(2 * layout.grid.laneOf(item.node))
  expect(Math.abs(box.y + box.height / 2 - y)).toBeGreaterThan(box.height)
})

test('the participants’ equal writes have bars of nearly equal length', async () => {
  const { model, layout } = await slideOf('two-phase-commit', 'yes')
  const widths = layout.slots.flatMap((slot) => writeBoxOf(model.trace, layout, slot)?.width ?? [])
  expect(widths).toHaveLength(3)
  expect(Math.max(...widths) / Math.min(...widths)).toBeLessThan(1.3)
})

test('the notes say that the bars of forced writes are not to scale', async () => {
  const { sketch } = await slideOf('two-phase-commit', 'yes')
  expect(footnotesOf(sketch)).toContain(
    'Writes that take equally long may have bars of different lengths.',
  )
})

test('a chart has no cursor before its axis begins', async () => {
  const cursorsIn = async (name: string) => {
    const { runs } = await findSlide('reply-implosion', name)
    const { shapes } = sceneOf(runs, undefined, { width: 870, height: 591 }).at(-1).sketch
    return shapes.filter(({ d, stroke, weight }) => d && stroke === 'ink' && weight === 2).length
  }
  expect([await cursorsIn('short-delay'), await cursorsIn('taken')]).toEqual([0, 1])
})

test('on a time axis, a mark leaves the arrowhead at its instant whole', async () => {
  const { named } = await slideOf('slow-or-dead', 'end')
  const head = boxAround(named('REPLY').rays[0].at(-1), 10, 10)
  expect(overlap(named('discarded').box, head)).toBe(false)
})

test('on a time axis, the label of an ACK cuts no data arrow', async () => {
  const { drawn } = await slideOf('program-load', 'takeaway')
  const acks = drawn.filter(({ item, box }) => box && item.label === 'ACK')
  const data = drawn.filter(({ item }) => item.label !== 'ACK').flatMap(({ rays }) => rays)
  const dots = data.flatMap(([from, to]) =>
    Array.from({ length: 20 }, (_, i) => boxAround(along(from, to, i / 20), 1, 1)),
  )
  expect(acks).toHaveLength(8)
  expect(acks.filter(({ box }) => dots.some((dot) => overlap(box, dot)))).toEqual([])
})

test('a forced write reaches the message that waits for it', async () => {
  const { model, layout } = await slideOf('commit-bill', 'cheap-abort')
  const last = (label) => layout.slots.findLast(({ item }) => item.label === label)
  const { x, width } = writeBoxOf(model.trace, layout, last('log ABORT'))
  expect(last('ACK').x - x - width).toBeLessThan(width / 5)
})

test('a takeover is drawn after the unanswered question that leads to it', async () => {
  const { named } = await slideOf('commit-bill', 'answer to three-phase')
  expect(named('DECISION?').item.arrivals[0].lost).toBe('host down')
  expect(named('DECISION?').x).toBeLessThan(named('STATE?').x)
})

test('on a time axis, a mark beside its lane keeps clear of a later arrow', async () => {
  const { drawn, named } = await slideOf('slow-or-dead', 'end')
  const { box } = drawn.find(({ item }) => item.label === 'takes effect')
  expect(box.x + box.width).toBeLessThan(named('new RUN').x)
})
