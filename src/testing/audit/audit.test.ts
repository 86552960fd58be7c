// @slow
// Each requirement accepts a real screen, and rejects the same screen with one flaw.
import { beforeAll, expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { examine } from '../experiment-sweep/examine.ts'
import { faultsIn } from '../experiments/experiment-text.ts'
import { explainedRun } from '../experiments/experiments.ts'
import { audit, REQUIREMENTS } from './audit.ts'
import type { Evidence } from './evidence.ts'
import { labelProblems } from './labels.ts'

const document = libraryDocument('two-phase-commit')
let truth: Evidence
let loss: number

/** P2 crashes before PREPARE reaches it, and C aborts. */
beforeAll(async () => {
  const baseline = await explainedRun(document, {})
  const prepare = baseline.model.unfolded.all.find(({ label }) => label.startsWith('PREPARE'))
  const interventions = [
    { time: baseline.model.trace.time(prepare.at), action: 'crash', target: 'P2' },
  ]
  const plan = {
    baseline,
    picture: { to: { time: 0, ordinal: 0 } },
    inputs: { ...baseline.inputs, interventions },
  }
  truth = await examine({ ...document, outcomes: [] }, plan)
  loss = truth.screen.lines.find(({ kind }) => kind === 'effect').at
})

async function examined(id, faults) {
  const plain = { ...libraryDocument(id), outcomes: [], whatIf: undefined }
  const baseline = await explainedRun(plain, {})
  const inputs = { ...baseline.inputs, interventions: faultsIn(faults) }
  return examine(plain, { baseline, picture: { to: { time: 0, ordinal: 0 } }, inputs })
}

const screen = (change, given = truth) => ({ ...given, screen: { ...given.screen, ...change } })
const line = (i, change) =>
  screen({ lines: truth.screen.lines.with(i, { ...truth.screen.lines[i], ...change }) })
const withoutLine = (i) =>
  screen({
    lines: truth.screen.lines.toSpliced(i, 1).map((each, n) => ({ ...each, number: n + 1 })),
  })
const withoutArrow = (at) =>
  drawing({
    views: truth
      .drawing()
      .views.map((view) => ({ ...view, drawn: view.drawn.filter(({ item }) => item.at !== at) })),
  })
const model = (change, given = truth, side = 'run') => ({
  ...given,
  [side]: { ...given[side], model: { ...given[side].model, ...change } },
})
const work = (change, given = truth, side = 'run') => {
  const changed = { ...given[side].model.work(), ...change }
  return model({ work: () => changed }, given, side)
}
const subject = () => truth.run.model.work().operations[truth.screen.subject]
const operation = (change, given = truth, side = 'run') =>
  work(
    {
      operations: given[side].model
        .work()
        .operations.with(truth.screen.subject, { ...subject(), ...change }),
    },
    given,
    side,
  )
const decision = (change) =>
  work({
    decisions: [
      { ...truth.run.model.work().decisions.find(({ act }) => act === 'aborts'), ...change },
    ],
  })
const drawing = (change, given = truth) => ({
  ...given,
  drawing: () => ({ ...truth.drawing(), ...change }),
})
const viewOfLoss = () =>
  truth.drawing().views.findLast(({ drawn }) => drawn.some(({ item }) => item.end === loss))
const diagram = (change) => drawing({ views: [{ ...viewOfLoss(), ...change }] })
const arrow = (isChosen, change) => {
  const { drawn } = viewOfLoss()
  const i = drawn.findIndex((each) => each.rays.length > 0 && isChosen(each.item))
  return diagram({ drawn: drawn.with(i, { ...drawn[i], ...change(drawn[i]) }) })
}
const moved =
  (dx) =>
  ({ rays }) => ({ rays: rays.map((ray) => ray.map(([x, y]) => [x + dx, y])) })
const number = (i, at) =>
  drawing({ numbers: truth.drawing().numbers.with(i, { ...truth.drawing().numbers[i], at }) })
const stopped = () => truth.screen.lines.findIndex(({ kind }) => kind === 'effect')
const crash = () => truth.run.model.outages[0]
const isReply = ({ request }) => request !== undefined
const WAITING = { state: 'waiting', end: NONE, sentence: undefined }

const FLAWS = {
  'headline-is-quoted': () => screen({ headline: `${truth.screen.headline}, 5 ms later` }),
  'headline-is-news': () => screen({ headline: 'No operation’s result changes' }),
  'verdict-is-true': () => screen({ verdict: 'tolerated' }),
  'changed-fate-is-told': () => screen({ subject: null }),
  'harm-follows-fault': () => operation({ end: crash().at - 50 }),
  'picture-reaches-result': () => screen({ prefix: loss }),
  'picture-rests-on-violation': async () => {
    const given = await examined('leader-election', '1ms:isolate:P1')
    return screen({ prefix: given.run.model.trace.length }, given)
  },
  'machines-catch-up': () => {
    const early = { ...subject(), label: 'other', end: subject().start + 1 }
    const late = { ...early, end: truth.screen.prefix + 1 }
    const adding = (each, given, side) =>
      work({ operations: [...given[side].model.work().operations, each] }, given, side)
    return adding(late, adding(early, truth, 'baseline'), 'run')
  },
  'violation-is-told': () => screen({ label: 'Violation' }),
  'failure-is-told': () => screen({ subject: null, headline: 'P2 crashes' }),
  'page-has-no-gap': () => {
    const { drawn } = viewOfLoss()
    const [, second] = drawn.filter(({ item }) => item.type === 'message')
    return diagram({ drawn: drawn.filter((each) => each !== second) })
  },
  'cells-are-true': () =>
    screen({ rows: [{ before: '', after: 'committed', operation: truth.screen.subject }] }),
  'call-has-a-row': () => {
    const interventions = [{ time: 0, action: 'call', target: 'C', text: 'commit' }]
    return { ...truth, run: { ...truth.run, inputs: { ...truth.run.inputs, interventions } } }
  },
  'new-decision-is-listed': () =>
    screen({ lines: truth.screen.lines.map((each) => ({ ...each, repeats: [] })) }),
  'listed-decision-is-new': () =>
    screen({ lines: [...truth.screen.lines, truth.screen.lines.at(-1)] }),
  'entry-is-listed': () => withoutLine(0),
  'crash-is-listed': () => withoutLine(0),
  'stopped-message-is-lost': () => line(stopped(), { machine: 'P1' }),
  'stopped-message-is-listed': () => withoutLine(stopped()),
  'list-is-in-order': () => line(2, { at: 1 }),
  'count-stops-at-entry': () => {
    const [entry] = truth.screen.lines
    const counted = { ...entry, isFault: false, at: 0, repeats: [{ at: loss }] }
    return { ...screen({ lines: [counted, entry] }), baseline: null }
  },
  'message-is-drawn': () =>
    withoutArrow(truth.drawing().items.findLast((item) => isReply(item) && item.at < loss).at),
  'listed-send-is-drawn': () => withoutArrow(truth.drawing().items.find(({ dashed }) => dashed).at),
  'arrow-is-a-message': () =>
    arrow(isReply, ({ item }) => ({ item: { ...item, at: item.at + 1 } })),
  'partition-stops-all': () =>
    model({ partitions: [{ at: 0, end: NONE, isolated: [truth.run.model.trace.find('P1')] }] }),
  'signs-are-clear': () => {
    const { sketch } = viewOfLoss()
    return diagram({ sketch: { ...sketch, signs: sketch.targets.map(({ box }) => box) } })
  },
  'no-internal-names': () => line(1, { sentence: 'C.coordinator/send1 is lost.' }),
  'code-has-no-error': () => ({
    ...truth,
    run: { ...truth.run, summary: { ...truth.run.summary, error: { message: 'It fails.' } } },
  }),
  'lesson-has-operations': () => work({ operations: [] }, work({ operations: [] }), 'baseline'),
  'operation-starts-at-request': () => operation({ host: crash().host, start: loss }),
  'operation-ends-at-last-event': () => operation({ end: crash().at - 50, restsOn: [] }),
  'operation-keeps-its-label': () =>
    operation({ label: 'other' }, { ...truth, baseline: truth.run }),
  'crashed-operation-says-so': () =>
    operation({ ...WAITING, host: crash().host, result: 'a vote' }),
  'act-occurs': () => decision({ host: crash().host }),
  'reason-is-no-forecast': () => decision({ act: 'resends PREPARE in 20 ms' }),
  'no-answer-is-true': () => decision({ reason: 'it has no answer from P1' }),
  'number-is-on-its-event': () => number(0, [0, 0]),
  'number-is-not-ahead': () => number(0, [5000, 0]),
  'lanes-are-in-order': () => arrow(isReply, moved(2000)),
  'arrival-precedes-effect': () => arrow(isReply, moved(-2000)),
  'loss-is-on-its-link': () =>
    arrow(
      ({ end }) => end === loss,
      ({ rays }) => ({ rays: rays.map(([from]) => [from, [from[0], -9]]) }),
    ),
  'count-is-true': () => arrow(isReply, () => ({ text: 'YES × 9' })),
  'dashes-mean-repetition': () =>
    arrow(
      () => true,
      ({ item }) => ({ item: { ...item, dashed: true } }),
    ),
  'loss-is-on-its-edge': () => {
    const edges = [
      { from: 'C', to: 'P1' },
      { from: 'C', to: 'P2', lost: true },
    ]
    const shapes = edges.map(({ to }) => ({ id: `edge C ${to}`, type: 'path', d: 'M0 0L50 0' }))
    return drawing({ figures: [{ sketch: { shapes }, at: () => ({ type: 'graph', edges }) }] })
  },
  'figure-forgets-at-crash': () => {
    const machines = new Map([['P2', { host: crash().host }]])
    const at = (prefix) => ({
      type: 'table',
      machines,
      rows: [{ label: 'P2', cells: prefix < crash().at ? [] : ['lock'] }],
    })
    return drawing({ figures: [{ at }] })
  },
  'card-forgets-at-crash': () => {
    const rows = [{ label: 'locks', durable: false, history: [{ at: 0, total: 1 }] }]
    return model({ cards: [{ host: crash().host, name: 'P2', rows }] })
  },
  'labels-are-legible': () => {
    const { sketch } = viewOfLoss()
    return drawing({
      panels: [{ sketch: { ...sketch, shapes: [...sketch.shapes, ...sketch.shapes] } }],
    })
  },
}

test('a label on another message’s arrow alone is rejected', () => {
  const { sketch } = viewOfLoss()
  const [own, other] = [true, false].map((is) =>
    sketch.targets.find(({ label, path }) => path && label.startsWith('PREPARE') === is),
  )
  const { x, y, width, height } = own.box
  const path = `M${x + width / 2} ${y - 9}L${x + width / 2} ${y + height + 9}`
  const targets = [
    { ...own, path: 'M0 0L1 1' },
    { ...other, path },
  ]
  expect(labelProblems({ sketch: { ...sketch, targets } })).toEqual([
    `“${own.label}” stands on the arrow of ${other.label}.`,
  ])
})

test('a true screen passes', () => expect(audit(truth)).toEqual([]))

test.each(REQUIREMENTS)('$name rejects its flaw', async (requirement) => {
  expect(audit(await FLAWS[requirement.name](), [requirement])).toHaveLength(1)
})

test.for([
  'Everything fails, and all data is lost',
  'The transaction does not take place',
  'P2 crashes',
])('over a fate that the fault leaves alone, the headline “%s” is rejected', async (headline) => {
  const given = await examined('two-phase-commit', '900ms:crash:P2')
  expect(given.screen.headline).toBe('No operation’s result changes')
  expect(audit(given)).toEqual([])
  expect(audit(screen({ headline }, given)).map(({ requirement }) => requirement)).toEqual([
    'headline-is-quoted',
  ])
})

test('removing any line from the list is rejected', () => {
  const { lines } = truth.screen
  expect(new Set(lines.map(({ kind }) => kind))).toEqual(new Set(['change', 'effect', 'decision']))
  for (const { number } of lines) expect(audit(withoutLine(number - 1))).not.toEqual([])
})

test('a count of several machines’ arrows is rejected', () => {
  const { drawn } = viewOfLoss()
  const group = drawn.filter(({ item }) => item.label === 'OK').map(({ item }) => item)
  expect(group.length).toBeGreaterThan(1)
  const text = `OK × ${group.length}`
  const counted = drawn.map((each) => (group.includes(each.item) ? { ...each, group, text } : each))
  expect(audit(diagram({ drawn: counted }))).toContainEqual({
    requirement: 'count-is-true',
    says: `“${text}” counts arrows from several lanes.`,
  })
})

test('the first message of a long history is missed, however many screens back it lies', async () => {
  const long = { ...libraryDocument('price-of-consistency'), outcomes: [] }
  const baseline = await explainedRun(long, {})
  const last = baseline.model.unfolded.all.findLast(({ type }) => type === 'message')
  const time = baseline.model.trace.time(last.at)
  const inputs = { ...baseline.inputs, interventions: [{ time, action: 'crash', target: 'S1' }] }
  const given = await examine(long, { baseline, picture: { to: { time, ordinal: 0 } }, inputs })
  const { views, items } = given.drawing()
  const withViews = (views) => ({ ...given, drawing: () => ({ ...given.drawing(), views }) })
  const requirementsOf = (evidence) => audit(evidence).map(({ requirement }) => requirement)
  const first = items.find(({ type }) => type === 'message')
  const without = views.map((view) => ({
    ...view,
    drawn: view.drawn.filter(({ item }) => item.at !== first.at),
  }))
  expect(views.length).toBeGreaterThan(10)
  expect(requirementsOf(given)).toEqual([])
  expect(requirementsOf(withViews(without))).toContain('message-is-drawn')
  expect(requirementsOf(withViews(views.slice(0, 7)))).toContain('message-is-drawn')
})

test('removing any arrow is rejected', () => {
  const arrows = truth
    .drawing()
    .views.flatMap(({ drawn }) => drawn)
    .filter(({ rays }) => rays[0])
  expect(arrows.length).toBeGreaterThan(10)
  for (const { item } of arrows) expect(audit(withoutArrow(item.at))).not.toEqual([])
})

test.each(['violation', 'tolerated', 'no effect'])(
  'the wrong verdict “%s” is rejected',
  (verdict) => {
    expect(audit(screen({ verdict })).map(({ requirement }) => requirement)).toEqual([
      'verdict-is-true',
    ])
  },
)

test.each([
  ['a call whose lookup is interrupted', 'lost-reply', '666951ns:crash:A'],
  ['a message that is lost in its sender’s crash', 'nested-transactions', '95.780532ms:reboot:W'],
])('%s passes', async (_, id, faults) => {
  expect(audit(await examined(id, faults))).toEqual([])
})
