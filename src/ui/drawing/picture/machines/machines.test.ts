// @slow
import { expect, test } from 'vitest'
import { buildLessonModel } from '../../../../analysis/lesson/build.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { LAPTOP, machinesAt, ofType, textsOf } from '../../../../testing/library/machine-tests.ts'
import { exchange, trial } from '../../../../testing/runs/trial.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'

const modelOf = (id, inputs = {}) => loadLessonModel(trial(libraryDocument(id), inputs))
/** A lesson's machines as cards, even if it declares a stage. */
const cardsOf = async (id, inputs = {}) => ({ ...(await modelOf(id, inputs)), stage: undefined })
const endOf = ({ trace }) => trace.length - 1

test('the Ethernet lessons’ cable carries a signal whenever a station sends', async () => {
  for (const id of ['ethernet-collision', 'ethernet-under-load']) {
    const model = await cardsOf(id, id.endsWith('load') ? { parameters: { runMs: 20 } } : {})
    const sending = model.cards.flatMap(({ statuses }) =>
      statuses.filter(({ text }) => text === 'sending'),
    )
    expect(sending.length).toBeGreaterThan(2)
    for (const { at } of sending.slice(0, 40))
      expect(ofType(machinesAt(model, at), 'message')[0].description).toMatch(/^On the network/)
  }
})

test('a signal spreads along the cable of a declared stage', async () => {
  const model = await modelOf('ethernet-collision')
  const [early, late] = [4000, 8000].map((time) => {
    const cursor = { time, ordinal: -1 }
    const [{ sketch }] = sceneOf([{ model, cursor }], { to: cursor, figures: ['topology'] }, LAPTOP)
    return sketch.shapes.find(({ fill }) => fill === 'request').box.width
  })
  expect(model.stage).toBeDefined()
  expect(late / early).toBeCloseTo(2, 1)
})

test('lost, refused and cut off differ in sign, word and colour', async () => {
  const cut = [{ time: 0, action: 'cut', target: 'cable', amount: 115 }]
  const models = await Promise.all([
    cardsOf('lost-reply'),
    cardsOf('reply-implosion'),
    cardsOf('ordered-multicast', { interventions: cut, parameters: { lossPercent: 0 } }),
  ])
  const notes = models.map((model) => {
    const { at } = model.traffic.all.flatMap(({ arrivals }) => arrivals).find(({ lost }) => lost)
    return textsOf(machinesAt(model, at)).find(({ text }) => /^(×|ø|\|\|) /.test(text))
  })
  expect(notes.map(({ text }) => text).join('\n')).toMatch(
    /^× .*lost.*\nø .*refused.*\n\|\| .*cut off.*$/,
  )
  expect(new Set(notes.map(({ ink }) => ink)).size).toBe(3)
})

test('machines keep their places between figures, and between runs with other faults', async () => {
  const [clean, crashed] = await Promise.all([
    modelOf('two-phase-commit'),
    modelOf('two-phase-commit', { interventions: [{ time: 0, action: 'crash', target: 'P2' }] }),
  ])
  const places = (model, record, step = {}) =>
    ofType(machinesAt(model, record, step), 'machine').map(({ entity, box }) => [
      entity,
      box.x,
      box.y,
      box.width,
    ])
  expect(places(crashed, endOf(crashed))).toEqual(places(clean, 0))
  expect(places(clean, endOf(clean), { figures: ['gantt'], show: { lanes: ['C'] } })).toEqual(
    places(clean, 0),
  )
})

test('the band is no higher than it needs, and only alone does it fill the picture', async () => {
  const [ring, commit, alone] = await Promise.all(
    ['apollo-store', 'two-phase-commit', 'stable-storage'].map((id) => cardsOf(id)),
  )
  const hasCable = ({ shapes }) => shapes.some(({ fill }) => fill === 'coax')
  const [usual, bare] = [{}, { show: { network: false } }].map((step) =>
    machinesAt(commit, 0, step),
  )
  expect(machinesAt(ring, 0).height).toBeLessThan(LAPTOP.height / 3)
  expect([usual, bare, machinesAt(alone, 0)].map(hasCable)).toEqual([true, false, false])
  expect(bare.height).toBeLessThan(usual.height - 30)
  const cursor = commit.trace.cursorAfter(0)
  const [{ sketch, scale }] = sceneOf(
    [{ model: commit, cursor }],
    { to: cursor, figures: ['topology'] },
    LAPTOP,
  )
  expect(sketch.height * scale).toBeGreaterThan(0.7 * LAPTOP.height)
})

test.each(['store-and-forward', 'gateway-firewall', 'apollo-store', 'name-lookup'])(
  '%s can be reduced to any two machines',
  async (id) => {
    const model = await cardsOf(id)
    for (const { name } of model.cards.slice(1)) {
      const machines = [model.cards[0].name, name]
      const sketch = machinesAt(model, endOf(model), { show: { machines } })
      expect(ofType(sketch, 'machine')).toHaveLength(2)
      expect(JSON.stringify(sketch.targets.map(({ box }) => box))).not.toContain('null')
    }
  },
)

test('a chip carries its process’s marks, and ends with a crash', () => {
  const run = trial(exchange(3), { interventions: [{ time: 2e6, action: 'crash', target: 'S' }] })
  const model = buildLessonModel(run, [
    (lesson) => {
      lesson.chip(0, undefined, 'S.server', 'cc main.c')
      expect(lesson.member(0, undefined, 'S.server', 'make')).toBe('①')
      expect(lesson.member(0, undefined, 'A', 'T7')).toBe('②')
    },
  ])
  const texts = (record) => textsOf(machinesAt(model, record)).map(({ text }) => text)
  expect(texts(1)).toEqual(
    expect.arrayContaining([
      '① cc main.c',
      '① make: S',
      '② T7: A',
      expect.stringMatching(/^② .*A$/),
    ]),
  )
  expect(texts(endOf(model)).join()).not.toContain('①')
})

test.each([
  ['P3', 'C, P1, P2 on one side and P3', ['cut off']],
  ['P1', 'C, P2, P3 on one side and P1', ['cut off']],
  ['P2,P3', 'C, P1 on one side and P2, P3', ['partition']],
  ['P1,P3', 'C, P2 on one side and P1, P3', ['side B', 'side B']],
])(
  'isolating %s breaks the cable only if that separates the sides',
  async (target, sides, words) => {
    const model = await cardsOf('two-phase-commit', {
      interventions: [{ time: 0, action: 'isolate', target }],
    })
    const sketch = machinesAt(model, endOf(model))
    const description = `Heal the partition between ${sides} on the other`
    expect(ofType(sketch, 'partition')).toMatchObject([{ entity: 'cable', description }])
    const texts = textsOf(sketch).map(({ text }) => text)
    expect(texts.filter((text) => /^(cut off|partition|side B)$/.test(text))).toEqual(words)
  },
)
