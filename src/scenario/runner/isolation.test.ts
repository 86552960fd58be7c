// @slow
import { expect, test } from 'vitest'
import { faultMenu } from '../../analysis/faults/fault-menu.ts'
import { actWords } from '../../analysis/wording/describe-intervention.ts'
import { budgetProblems, faultsUsed } from '../../many-runs/search/results/challenge.ts'
import { formatIntervention, parseIntervention } from '../../sharing/links/interventions.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { trial } from '../../testing/runs/trial.ts'
import { loadDocument } from '../document/loading/load.ts'
import { libraryDocument } from '../registry/catalogue.ts'

const faults = (...texts) => texts.map((text) => parseIntervention(text).intervention)
const run = (id, texts) => trial(libraryDocument(id), { interventions: faults(...texts) })

/** Every reception, as its record with the names of the sender and the receiver. */
function receptions({ trace }) {
  const senders = new Map()
  const found = []
  for (let i = 0; i < trace.length; i++) {
    const record = trace.read(i)
    if (record.type === 'transmitOpen')
      senders.set(trace.within(record.entity, EntityType.frame), trace.nameOf(record.sender))
    if (record.type === 'accepted' || record.type === 'lost')
      found.push({ ...record, from: senders.get(record.entity), to: trace.nameOf(record.receiver) })
  }
  return found
}

test.each([
  ['an Ethernet, for machines that are not neighbours', 'ordered-multicast', 'R1,R3'],
  ['lines', 'reverse-path', 'G3'],
  ['a ring', 'apollo-store', 'B'],
])('an isolation stops exactly the frames between its sides on %s', (_, id, side) => {
  const isInside = (name) => side.split(',').includes(name)
  const all = receptions(run(id, [`0ns:isolate:${side}`]))
  const crossing = all.filter(({ from, to }) => isInside(from) !== isInside(to))
  expect(crossing.length).toBeGreaterThan(0)
  expect(all.filter(({ reason }) => reason === 'cut')).toEqual(crossing)
})

test.each(['cable', 'S'])('heal:%s ends an isolation, and the call then completes', (target) => {
  const healed = run('lost-reply', ['0ns:isolate:S', `20ms:heal:${target}`])
  const taken = receptions(healed).filter(({ type }) => type === 'accepted')
  expect(Math.min(...taken.map(({ time }) => time))).toBeGreaterThan(20e6)
  expect(taken.map(({ to }) => to)).toContain('A')
  expect(healed.summary.didNotApply).toEqual([])
})

test('two sides are written, read and put into words', () => {
  const [fault] = faults('1s:isolate:R1,R3')
  expect(formatIntervention(fault)).toBe('1s:isolate:R1,R3')
  expect(actWords(run('ordered-multicast', []).trace, fault)).toBe('you **isolate** R1 and R3')
  expect(parseIntervention('1s:isolate:R1,').sentence).toMatch(/F2,F3 for two sides/)
  expect(parseIntervention('1s:crash:R1,R3').ok).toBe(false)
  expect(() => run('lost-reply', ['1ms:isolate:S,Z'])).toThrow(/no machine.*“Z”/)
  expect(() => run('lost-reply', ['1ms:isolate:A,S'])).toThrow(/every machine/)
})

test('a document may isolate only machines that it has', () => {
  const load = (action, target) =>
    loadDocument(
      JSON.stringify({
        ...libraryDocument('two-phase-commit'),
        interventions: [{ time: 0, action, target }],
      }),
      { hosts: 64 },
    )
  expect(load('isolate', 'C,P2').sentence).toBeUndefined()
  expect(load('isolate', 'C,Z').sentence).toMatch(/no machine .Z. to isolate/)
  expect(load('crash', 'C,P2').ok).toBe(false)
})

test('a budget that allows a cut allows an isolation, and healing it is free', () => {
  const attempt = faults('1s:isolate:F3', '2s:heal:cable')
  expect(faultsUsed(attempt)).toBe(1)
  expect(budgetProblems({ budget: { faults: 1, actions: ['cut', 'heal'] } }, attempt)).toEqual([])
  expect(budgetProblems({ budget: { faults: 1, actions: ['heal'] } }, attempt)).toHaveLength(1)
})

test('the menu of a multicast drops it at one receiver only', () => {
  const plain = run('multicast-or-unicast', [])
  const all = receptions(plain)
  const { entity } = all.find((one) => all.filter((each) => each.entity === one.entity).length > 2)
  const frame = plain.trace.nameOf(entity)
  const { atOneReceiver } = faultMenu({ ...plain, prefix: 0, time: 0 }, frame)
  const { label, intervention } = atOneReceiver[1]
  const dropped = run('multicast-or-unicast', [formatIntervention(intervention)])
  const its = receptions(dropped).filter((each) => dropped.trace.nameOf(each.entity) === frame)
  expect(its).toHaveLength(atOneReceiver.length)
  expect(its.filter(({ type }) => type === 'lost').map(({ to }) => to)).toEqual([label])
})

test('a fault on any frame is described by the frame that it struck', () => {
  const plain = run('lost-reply', [])
  const { trace } = plain
  for (const { entity, time } of receptions(plain)) {
    const fault = { time: time - 10_000, action: 'lose', target: trace.nameOf(entity) }
    expect(actWords(trace, { ...fault, target: '*' })).toBe(actWords(trace, fault))
  }
})
