// @slow
import { expect, test } from 'vitest'
import { chipText, recordsOf } from '../../../../analysis/api.ts'
import { levelNamed } from '../../../../analysis/inside/levels.ts'
import { Highlights } from '../../../../analysis/lesson/highlights.ts'
import { latest } from '../../../../analysis/lesson/sorted.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { checkLevel, drawnLevel } from '../../../../testing/library/frame-levels.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { at, typed } from '../../../../testing/shell/session.ts'
import { loadLessonModel } from '../../../../ui/drawing/picture/load-model.ts'

const document = libraryDocument('whole-system')
const SAVE = typed(0.039, 'echo draft 1 > note')
const SAVING = 'transaction:W1.echo'

async function inside(name, ...actions) {
  const interventions = [typed(0, ''), ...actions]
  const model = await loadLessonModel(
    trial(document, { parameters: document.sessionParameters, interventions }),
  )
  const level = checkLevel(model, name)
  const items = level.chart().unfolded.all
  return {
    model,
    level,
    items,
    offered: () => levelNamed(model, level.inner(model.trace.length)),
    told: level.events.map(({ text }) => text),
    on: (row) => items.filter(({ node }) => node.name === row),
    barsOn: (row) =>
      items.flatMap(({ node, type, label }) =>
        node.name === row && type !== 'message' ? label : [],
      ),
    drawn: () => drawnLevel(model, name, level.to).panels[0].sketch.shapes.map(({ text }) => text),
    tableAt: (ms) =>
      latest(level.tables, model.trace.firstAt(ms * 1e6)).rows.map(({ label, cells }) =>
        [label, ...cells.map(chipText)].join(' | '),
      ),
  }
}

test('the coordinator has only the votes that have reached it', async () => {
  const { tableAt } = await inside(SAVING, SAVE, at(0.1118, 'cut', 'cable', { amount: 350 }))
  expect(tableAt(112.2).slice(0, 2)).toEqual([
    'W1 | nothing | no votes',
    'F1 | T1 PREPARED | note locked by T1',
  ])
  expect(tableAt(300)).toEqual([
    'W1 | nothing | YES from F1',
    ...['F1', 'F2', 'F3'].map((server) => `${server} | T1 PREPARED | note locked by T1`),
  ])
  expect(tableAt(800)[1]).toBe('F1 | T1 ABORT | no locks')
})

test('the attempt after an aborted vote is named as a retry, and a stored step still finds it', async () => {
  const faults = [at(0.111262, 'cut', 'cable', { amount: 350 }), at(2.2344, 'heal', 'cable')]
  const { model, level, barsOn, tableAt } = await inside(SAVING, SAVE, ...faults)
  const marks = model.unfolded.all.filter(({ label }) => /^(abort|commit) T/.test(label))
  expect(marks.map(({ label }) => label)).toEqual(['abort T1', 'commit T1\u00a0retry'])
  expect(new Highlights(['commit T1'], model).ofLabel(marks[1])).toEqual(['commit T1'])
  expect(barsOn('T1').slice(-4)).toEqual(['aborted', 'retry', 'voting', 'committed'])
  expect(tableAt(level.to / 1e6 + 1)[1]).toBe('F1 | T1\u00a0retry COMMIT | no locks')
})

test('a crash empties a machine’s memory and leaves its log', async () => {
  const faults = [
    at(0.1133, 'crash', 'F1'),
    at(0.118, 'crash', 'W1'),
    at(0.2, 'reboot', 'F1'),
    at(1, 'reboot', 'W1'),
  ]
  const { tableAt } = await inside(SAVING, SAVE, ...faults)
  expect([117, 119, 1001].map((ms) => tableAt(ms)[0])).toEqual([
    'W1 | nothing | YES from F1, F2 and F3',
    'W1 | nothing | crashed',
    'W1 | nothing | no votes',
  ])
  expect([117, 201, 500].map((ms) => tableAt(ms)[1])).toEqual([
    'F1 | T1 PREPARED | crashed',
    'F1 | T1 PREPARED | reading its log',
    'F1 | T1 PREPARED | note locked by T1',
  ])
})

test('a server that learns the decision last has released its lock when the level ends', async () => {
  const faults = [at(0.1133, 'crash', 'F1'), at(2, 'reboot', 'F1')]
  const { level, told, tableAt } = await inside(SAVING, SAVE, ...faults)
  expect(told.at(-1)).toBe('F1 has learned the decision, and commits.')
  expect(tableAt(level.to / 1e6 + 1)[1]).toBe('F1 | T1 COMMIT | no locks')
})

test('a refused write names its rival, and draws its locks and its commit', async () => {
  const { model, level, items, told, barsOn, tableAt } = await inside(
    'transaction:W2.echo',
    typed(0.039, 'echo a > note'),
    typed(0.039, 'echo b > note', 'W2'),
  )
  expect(told).toContain('F1, F2 and F3 refuse W2’s change, because W1’s T1 has locked note.')
  expect(told).toContain('W1 commits T1, which changes note.')
  expect(level.hosts).toContain(model.trace.find('W1'))
  expect(['W1', 'F1'].map(barsOn)).toEqual([['commit T1'], ['note locked by T1']])
  expect(barsOn('T2').slice(1, 4)).toEqual(['writing', 'aborted', 'retry'])
  const refusals = items.filter(({ label }) => ['LOCKED', 'CONFLICT'].includes(label))
  expect(new Set(refusals.map(({ tone }) => tone))).toEqual(new Set(['loss']))
  expect(tableAt(120)[1]).toBe('F1 | T1 PREPARED | note locked by T1')
})

test('no fold hides the commit that makes a read stale', async () => {
  const { model, level, on } = await inside(
    'transaction:W2.transactions',
    ...['W1', 'W2'].flatMap((host, i) => [
      typed(0.039, 'begin', host),
      typed(0.1 + 0.1 * i, `echo ${i} > note`, host),
      typed(1 + 2 * i, 'commit', host),
    ]),
  )
  const committed = model.trace.time(on('W1').find(({ label }) => label === 'commit T1').at)
  expect(level.waits.filter(({ to }) => to < committed)).toHaveLength(2)
  expect(level.waits.filter(({ from }) => from > committed)).toHaveLength(level.waits.length - 2)
})

test('a command whose read is refused says once who holds the lock', async () => {
  const actions = [SAVE, at(0.118, 'crash', 'W1'), typed(0.2, 'cat note', 'W2')]
  const { told } = await inside('command:W2.shell', ...actions)
  expect(told.filter((text) => text.includes('refuse'))).toEqual([
    'F1, F2 and F3 refuse W2’s read, because W1’s T1 has locked note.',
  ])
})

test('every frame of a large write is drawn', async () => {
  const { model, level, on, told, drawn } = await inside(
    'transaction:W1.seq',
    typed(0.039, 'seq 1 1500 > big'),
  )
  const sent = recordsOf(model.trace, ['transmitOpen']).filter(
    ({ time }) => level.from <= time && time <= level.to,
  )
  expect(on('Ethernet').map(({ at: record }) => record)).toEqual(sent.map(({ index }) => index))
  expect(on('W1').filter(({ label }) => label === 'DATA')).toHaveLength(21)
  expect(drawn()).toEqual(expect.arrayContaining(['WRITE big', 'DATA × 21', 'PREPARE × 3']))
  expect(told).toContain('W1 sends its change of big to F1, F2 and F3, in 8 frames each.')
})

test.each([
  ['transaction:W1.seq', /^WRITE big to F/, /first 1,024 bytes.*newline/],
  ['command:W2.shell', /from F\d$/, /last 1,024 bytes.*newline/],
])(
  '%s offers the message with the large file, which explains its size',
  async (name, label, about) => {
    const { offered } = await inside(
      name,
      typed(0.039, 'seq 1 1500 > big'),
      typed(2, 'wc big', 'W2'),
    )
    expect(offered().label).toMatch(label)
    expect(offered().about).toMatch(about)
  },
)

test('a lost PREPARE has its timeout and its resend', async () => {
  const { told } = await inside(SAVING, SAVE, at(0, 'lose', 'W1.coordinator-call1/send1/SEND.1'))
  expect(told.join(' ')).toMatch(
    /does not reach F1.* W1 resends PREPARE to F1, because no reply has come within 100 ms. F1 has logged/,
  )
})

test.each([SAVING, 'command:W1.shell'])(
  '%s has a row for the server that it waits for',
  async (name) => {
    const { barsOn, told } = await inside(name, at(0.01, 'crash', 'F2'), SAVE)
    expect(barsOn('F2')).toEqual(['crashed'])
    expect(told).toContain('F2 is down, and cannot answer the search.')
  },
)

const MIGRATION = [typed(0.039, 'primes 100000 @ * &'), typed(2.8, 'migrate %1 P5')]

test.each([
  ['command:W1.shell', 'RUN primes to P1'],
  ['command:W1.shell:2', 'PAGE from P1'],
])('%s shows a migration’s rounds, freeze and resumption, and offers %s', async (name, label) => {
  const { model, barsOn, told, offered } = await inside(name, ...MIGRATION)
  expect(offered().label).toBe(label)
  expect(['P1', 'P5'].map(barsOn)).toEqual([
    ['primes', 'frozen'],
    ['round 1: 64 pages', 'round 2: 9 pages', 'the rest: 1 page', 'primes'],
  ])
  const [frozen, thawed] = recordsOf(model.trace, ['guestFrozen', 'guestThawed'])
  const ms = ((thawed.time - frozen.time) / 1e6).toFixed(1)
  expect(told.join(' ')).toMatch(
    new RegExp(`copies 64 pages to P5.*P1 freezes.*P5 resumes .* frozen for ${ms} ms`),
  )
  const events = model.work().decisions.filter(({ isRoutine }) => !isRoutine)
  expect(events.map(({ act }) => act)).toEqual(['freezes the program', 'resumes the program'])
})

test('a reply that a restarted workstation drops is no event', async () => {
  const { model } = await inside(SAVING, SAVE, at(0.105, 'crash', 'W1'), at(0.106, 'reboot', 'W1'))
  const drops = model.work().decisions.filter(({ act }) => act === 'drops YES')
  expect(drops.map(({ isRoutine }) => isRoutine)).toEqual([true, true, true])
})

test('a job keeps its program after a migration that fails', async () => {
  const { barsOn, told } = await inside('command:W1.shell', ...MIGRATION, at(3.05, 'crash', 'P5'))
  expect(barsOn('P1')).toEqual(['primes'])
  expect(told.at(-1)).toMatch(/^P1 keeps the program/)
})

test('every exchange with which a pipeline starts has its arrows', async () => {
  const line = 'cat main.c | grep int @ * | wc @ *'
  const { model, items, drawn } = await inside('command:W1.shell', typed(0.039, line))
  const { trace } = model
  const started = items.find(({ label }) => label === 'RUN cat').at
  const frames = recordsOf(trace, ['packetOut'], trace.firstAt(40e6), started).filter(
    ({ entity }) => trace.nameOf(entity).startsWith('W1.'),
  )
  expect(frames.length).toBeGreaterThan(8)
  expect(items.map(({ entity }) => entity)).toEqual(
    expect.arrayContaining(frames.map(({ entity }) => entity)),
  )
  expect(drawn()).toContain('WHICH HOST × 3')
})
