/** The rules of the machine picture, on a lesson's default run and on a run with random faults. */
import { expect, test } from 'vitest'
import { partitionsAt } from '../../analysis/lesson/cable.ts'
import { detailsOf } from '../../analysis/lesson/details.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { centreOf } from '../../ui/drawing/picture/sketch.ts'
import { cachedTrial } from './cached-runs.ts'

/** Longer runs are not simulated again with faults. */
const MOST_RECORDS = 100_000

export const LAPTOP = { width: 930, height: 600 }
const PHONE = { width: 430, height: 440 }

export const textsOf = ({ shapes }) => shapes.filter(({ type }) => type === 'text')
export const ofType = ({ targets }, type) => targets.filter((target) => target.type === type)
const isInside = ([x, y], box) =>
  x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height

export function machinesAt(model, record, step = {}, size = LAPTOP) {
  const cursor = model.trace.cursorAfter(record)
  return sceneOf([{ model, cursor }], { to: cursor, ...step }, size)[0].sketch
}

/** A crash and a partition at instants that the seed decides. */
function faultsFor({ cards, events, trace, setup }, seed) {
  const pick = (list, salt) => list[Math.floor((((seed + salt) * 0.618034) % 1) * list.length)]
  const [early, late] = [1, 2].map((salt) => trace.time(pick(events, salt))).sort((a, b) => a - b)
  const cut = {
    time: early,
    action: 'cut',
    target: 'cable',
    amount: Math.min(setup.cable.metres - 1, Math.floor(pick(cards, 3).metre) + 1),
  }
  return [
    setup.hosts.length > 1 && (setup.networks || seed % 2)
      ? { time: early, action: 'isolate', target: pick(setup.hosts, 3).name }
      : cut,
    { time: late, action: 'crash', target: pick(setup.hosts, 4).name },
  ]
}

function expectOneFrameAtATime(model, record, sketch) {
  const cable = sketch.shapes.find(({ fill, box }) => fill === 'coax' && box.width > box.height)
  const riding = ofType(sketch, 'message').filter(
    ({ box }) => cable && isInside(centreOf(box), cable.box),
  )
  expect(riding.length).toBeLessThanOrEqual(1 + partitionsAt(model, record + 1).length)
  // A message that has just been sent is on the cable or at its machine.
  const sent = model.traffic.overlapping(record, record + 1, 1).find(({ at }) => at === record)
  const entity = sent && model.trace.nameOf(sent.entity)
  if (sent && cable && !model.setup.networks)
    expect(
      sketch.targets.flatMap(({ list = [], ...own }) => [own, ...list]).map((each) => each.entity),
    ).toContain(entity)
}

function expectNothingVanishes(model, record, sketch) {
  const listed = ofType(sketch, 'more').flatMap(({ list, entity }) =>
    list.map((line) => ({ entity, ...line })),
  )
  for (const { entity, box, description } of ofType(sketch, 'machine')) {
    // A disk has a target of its own, but its state is checked with its machine, whose box includes it.
    if (model.stage?.machines.some((set) => set.entity === entity)) continue
    const [node, ...parts] = model.cards.filter(({ host }) => model.trace.nameOf(host) === entity)
    if (parts.length > 0) continue
    const texts = textsOf(sketch).filter((text) => isInside(text.at, box))
    const drawn = texts
      .map(({ text }) => text)
      .join('')
      .replaceAll(' ', '')
    const opened = listed
      .filter((line) => [node.id, entity].includes(line.entity))
      .map(({ text }) => text)
    const rows = node.rows.flatMap(({ history }) => latest(history, record + 1)?.chips ?? [])
    for (const value of [latest(node.statuses, record + 1) ?? '', ...rows].map(
      (chip) => chip.text ?? chip,
    ))
      expect(
        drawn.includes(value.replaceAll(' ', '')) || opened.join().includes(value),
        `${value} of ${description}`,
      ).toBe(true)
    if (box.height > 12) expect(drawn).toContain(node.name.replaceAll(' ', ''))
  }
}

/** A highlight adds outlines, and changes no fill. */
function expectHalo(model, record) {
  const names = model.cards.map(({ name }) => name)
  // Both pictures name every machine, because a highlight brings an absent one onto the stage.
  const show = model.stage && { machines: names }
  const fills = (highlight) =>
    machinesAt(model, record, { highlight, show }).shapes.flatMap(({ fill }) => fill ?? [])
  expect(fills([...names, latest(model.cards[0].statuses, record + 1)?.text || 'none'])).toEqual(
    fills([]),
  )
}

export function testMachines(document) {
  test('the machine picture has one frame on the cable, hides nothing silently, and highlights with a halo', async () => {
    const modelOf = (inputs = {}) => loadLessonModel(cachedTrial(document, inputs))
    const plain = await modelOf()
    const interventions = faultsFor(plain, plain.trace.length)
    const faulty = plain.trace.length > MOST_RECORDS ? plain : await modelOf({ interventions })
    for (const model of new Set([plain, faulty, detailsOf(faulty)]))
      for (let part = 1; part <= 5; part++) {
        const record = model.events[Math.floor(((model.events.length - 1) * part) / 5)]
        for (const size of [LAPTOP, PHONE]) {
          const sketch = machinesAt(
            model,
            record,
            model.isDetailed ? { figures: ['topology'] } : {},
            size,
          )
          expectOneFrameAtATime(model, record, sketch)
          expectNothingVanishes(model, record, sketch)
        }
        if (part === 3) expectHalo(model, record)
      }
  })
}
