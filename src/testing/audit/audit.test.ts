// Each rule accepts a true screen, which is written here, and rejects the same screen with one flaw.
import { beforeAll, expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { NONE } from '../../trace/record.ts'
import { drawingOf } from '../experiment-sweep/drawing.ts'
import { explainedRun } from '../experiments.ts'
import { audit, RULES } from './audit.ts'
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
  const run = await explainedRun(document, { interventions })
  const { trace, outages, unfolded } = run.model
  const { operations, decisions } = run.model.work()
  const abort = decisions.find(({ act }) => act === 'aborts')
  const subject = operations.findIndex(({ state }) => state === 'failed')
  const lost = unfolded.all.find(({ arrivals }) => arrivals.some((each) => each.lost))
  loss = lost.arrivals.find((each) => each.lost).at
  const mark = unfolded.all.find(({ at, node }) => at >= abort.at && node.host === abort.host)
  const causes = [
    { kind: 'change', sentence: 'P2 crashes.', at: outages[0].at, records: [outages[0].at] },
    { kind: 'effect', sentence: 'PREPARE does not reach P2.', at: loss, records: [loss] },
    {
      kind: 'decision',
      sentence: `C aborts, because ${abort.reason}.`,
      reason: abort.reason,
      at: abort.at,
      records: [mark.at],
    },
  ].map((each, i) => ({ ...each, number: i + 1 }))
  const picture = {
    first: trace.cursorAfter(0),
    to: { time: trace.time(operations[subject].end), ordinal: -1 },
    figures: ['sequence'],
  }
  const [before, after] = [baseline, run].map(
    ({ model }) => model.work().operations[subject].result,
  )
  const drawing = drawingOf(document, run, { picture, causes })
  const screen = {
    ...{
      verdict: 'changed',
      headline: operations[subject].sentence,
      text: '',
      subject,
      causes,
      context: [],
      more: 0,
    },
    rows: [{ label: 'C’s transaction', before, after, operation: subject, usual: subject }],
    prefix: trace.prefix(picture.to),
  }
  truth = { document: { ...document, outcomes: [] }, run, baseline, screen, drawing: () => drawing }
})

const screen = (change, given = truth) => ({ ...given, screen: { ...given.screen, ...change } })
const cause = (i, change) =>
  screen({ causes: truth.screen.causes.with(i, { ...truth.screen.causes[i], ...change }) })
const row = (change) => screen({ rows: [{ ...truth.screen.rows[0], ...change }] })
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
const diagram = (change) => drawing({ diagram: { ...truth.drawing().diagram, ...change } })
const arrow = (isChosen, change) => {
  const { drawn } = truth.drawing().diagram
  const i = drawn.findIndex((each) => each.rays.length > 0 && isChosen(each.item))
  return diagram({ drawn: drawn.with(i, { ...drawn[i], ...change(drawn[i]) }) })
}
const moved =
  (dx) =>
  ({ rays }) => ({ rays: rays.map((ray) => ray.map(([x, y]) => [x + dx, y])) })
const number = (i, at) =>
  drawing({ numbers: truth.drawing().numbers.with(i, { ...truth.drawing().numbers[i], at }) })
const crash = () => truth.run.model.outages[0]
const isReply = ({ request }) => request !== undefined
const WAITING = { state: 'waiting', end: NONE, sentence: undefined }

const FLAWS = {
  'headline-is-quoted': () => screen({ headline: `${truth.screen.headline}, 5 ms later` }),
  'violation-is-new': () => screen({ verdict: 'violation' }),
  'no-effect-is-true': () => screen({ verdict: 'no effect' }),
  'no-effect-has-a-true-reason': () =>
    screen({ verdict: 'no effect', text: 'The run is exactly the same.' }),
  'verdict-fits-subject': () => screen({ verdict: 'tolerated' }),
  'harm-is-told': () => screen({ verdict: 'tolerated', subject: null }),
  'harm-is-new': () => screen({ rows: [] }, operation({ start: 1, end: 2 }, truth, 'baseline')),
  'subject-is-touched': () => operation({ end: crash().at - 50 }),
  'fault-is-no-speed-up': () => {
    const slow = operation({ end: truth.baseline.model.trace.length - 1 }, truth, 'baseline')
    const rows = [{ ...truth.screen.rows[0], before: 'takes 9 ms', after: 'takes 0 ms' }]
    return screen({ rows }, operation({ end: subject().start }, slow))
  },
  'subject-was-asked-last': () => {
    const inputs = {
      ...truth.run.inputs,
      interventions: [{ time: 0, action: 'call', target: 'C', text: 'commit' }],
    }
    return screen({ subject: null }, { ...truth, baseline: null, run: { ...truth.run, inputs } })
  },
  'rival-is-told': () => {
    const { trace, work: own } = truth.run.model
    const rival = { ...subject(), host: crash().host }
    const call = { time: trace.time(rival.start), action: 'call', target: 'P2', text: 'read' }
    const run = { ...truth.run, inputs: { ...truth.run.inputs, interventions: [call] } }
    return work({ operations: [...own().operations, rival] }, { ...truth, baseline: null, run })
  },
  'cause-is-in-reach': () => cause(1, { at: 1 }),
  'cause-is-in-slice': () => operation({ end: crash().at, restsOn: [] }),
  'cause-is-new': () => cause(1, { at: truth.run.model.unfolded.all[0].at }),
  'cause-is-not-the-lessons': async () => {
    const run = await explainedRun(libraryDocument('lost-reply'), {})
    const { at, act, reason } = run.model.work().decisions.find(({ act }) => /^resends/.test(act))
    return screen(
      { causes: [{ kind: 'decision', at, reason, sentence: act }] },
      { ...truth, run, baseline: run },
    )
  },
  'loss-leads-on': () =>
    screen({ subject: null }, decision({ host: truth.run.model.trace.find('P1'), restsOn: [] })),
  'context-tells-its-losses': () =>
    screen({ context: [{ sentence: 'PREPARE from C to P2 is lost.', records: [loss] }] }),
  'partition-stops-all': () =>
    model({ partitions: [{ at: 0, end: NONE, isolated: [truth.run.model.trace.find('P1')] }] }),
  'signs-are-clear': () => {
    const { sketch } = truth.drawing().diagram
    return diagram({ sketch: { ...sketch, signs: sketch.targets.map(({ box }) => box) } })
  },
  'picture-shows-a-difference': () => {
    const to = truth.run.model.trace.cursorAfter(crash().at - 50)
    return drawing(
      drawingOf(document, truth.run, { picture: { to, figures: ['sequence'] }, causes: [] }),
    )
  },
  'cause-is-quoted': () => cause(2, { sentence: `${truth.screen.causes[2].sentence} So does P1.` }),
  'causes-are-in-order': () => screen({ causes: truth.screen.causes.toReversed() }),
  'stopped-copy-is-resent': () => {
    const all = truth.run.model.unfolded.all.map((each) => ({ ...each, dashed: true }))
    const model = Object.create(truth.run.model, { unfolded: { value: { all } } })
    return { ...truth, run: { ...truth.run, model } }
  },
  'causes-are-few': () => screen({ causes: Array(5).fill(truth.screen.causes[1]) }),
  'fault-is-numbered': () => screen({ causes: truth.screen.causes.slice(1) }),
  'late-fault-has-no-number': () =>
    operation({ state: 'done', end: crash().at }, cause(2, { kind: 'change' })),
  'harm-has-a-reason': () => screen({ causes: truth.screen.causes.slice(0, 2) }),
  'own-fault-is-no-cause': () => cause(0, { at: 0 }),
  'context-is-the-lessons': () =>
    screen({ context: [{ sentence: 'P2 has crashed.', records: [crash().at] }] }),
  'awaited-crash-is-told': () =>
    screen({ causes: [], headline: 'C waits' }, operation({ ...WAITING, result: 'P2' })),
  'isolation-shares-the-medium': async () => {
    const interventions = [{ time: 0, action: 'isolate', target: 'S2' }]
    const run = await explainedRun(libraryDocument('ethernet-collision'), { interventions })
    return screen({ prefix: run.model.trace.length }, { ...truth, run })
  },
  'cells-are-true': () => row({ after: truth.screen.rows[0].before }),
  'rows-are-touched': () => row({ after: truth.screen.rows[0].before }),
  'rows-are-few': () => screen({ more: 12 }),
  'no-tally': () => screen({ text: 'Of 3 transactions, 1 fails.' }),
  'words-are-few': () => screen({ text: 'and so on '.repeat(40) }),
  'no-internal-names': () => cause(1, { sentence: 'C.coordinator/send1 is lost.' }),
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
  'number-is-on-its-event': () => number(2, [0, 0]),
  'numbers-are-in-order': () => number(0, [2000, 0]),
  'lanes-are-in-order': () => arrow(isReply, moved(2000)),
  'arrival-precedes-effect': () => arrow(isReply, moved(-2000)),
  'loss-is-on-its-link': () =>
    arrow(
      ({ end }) => end === loss,
      ({ rays }) => ({ rays: rays.map(([from]) => [from, [from[0], -9]]) }),
    ),
  'count-is-true': () => arrow(isReply, () => ({ text: 'YES × 9' })),
  'omission-is-marked': () =>
    diagram({ drawn: truth.drawing().diagram.drawn.filter(({ item }) => !isReply(item)) }),
  'dashes-mean-repetition': () =>
    arrow(
      () => true,
      ({ item }) => ({ item: { ...item, dashed: true } }),
    ),
  'named-machine-is-drawn': () => drawing({ panels: [] }),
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
    const { sketch } = truth.drawing().diagram
    return drawing({
      panels: [{ sketch: { ...sketch, shapes: [...sketch.shapes, ...sketch.shapes] } }],
    })
  },
}

test('a label on another message’s arrow alone is rejected', () => {
  const { sketch } = truth.drawing().diagram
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

test.each(RULES)('$name rejects its flaw', async (rule) => {
  expect(audit(await FLAWS[rule.name](), [rule])).toHaveLength(1)
})
