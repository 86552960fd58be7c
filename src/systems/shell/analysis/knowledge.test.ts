// @slow
// What the column, the stage and the Timeline say of a machine follows from its state and the messages that reached it.
import { expect, test } from 'vitest'
import { chipText, nowAt, recordsOf } from '../../../analysis/api.ts'
import { eventLinesOf } from '../../../analysis/sandbox/event-lines.ts'
import { rowOf } from '../../../analysis/sandbox/operation-rows.ts'
import { hasOnlyJobsAt, sessionPaceOf } from '../../../analysis/sandbox/session-pace.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { at, typed } from '../../../testing/shell/session.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'
import { wholeSystem } from '../scenarios/whole-system/document.ts'
import { captionAt } from './captions.ts'
import { inDoubt, transactionsOf } from './transactions.ts'

const modelOf = (actions, values = {}) =>
  loadLessonModel(
    trial(wholeSystem, {
      parameters: { fanOut: 'parallel', ...values },
      interventions: [typed(0, ''), ...actions],
    }),
  )
const prefixAt = ({ trace }, seconds) => trace.prefix({ time: seconds * 1e9, ordinal: -1 })
const captionOf = (model, seconds) => captionAt(model, prefixAt(model, seconds))
const captionsOf = (model) => model.events.map((each) => captionAt(model, each + 1)).join('\n')
const wordsAt = (model, seconds) =>
  rowOf(model, { operation: model.work().operations[0] }, { prefix: prefixAt(model, seconds) })
    .words
const cardOf = ({ cards }, machine) => cards.find(({ name }) => name === machine)
const barsOf = (model, machine) =>
  cardOf(model, machine)
    .stageRows.find(({ label }) => label === 'Progress')
    .history.flatMap(({ during }) => (during ? [during] : []))

const SAVE = typed(0.039, 'echo draft 1 > note')
const BUILD = typed(0.039, 'make -B')
const PRIMES = typed(0.039, 'primes 100000 @ P1 &')
/** F1 has voted, and F2 and F3 are about to. */
const LOST_VOTES = [SAVE, at(0.11180651, 'cut', 'cable', { amount: 350 })]
/** W1 crashes after the votes, and restarts once the servers have asked for the decision. */
const BLOCKED = [BUILD, at(1.406470789, 'crash', 'W1'), at(2.892648655, 'reboot', 'W1')]
const CRASH_IN_DOUBT = [SAVE, at(0.113327893, 'crash', 'F1'), at(0.226892192, 'reboot', 'F1')]

test('the caption tells the votes that were cast from those that the coordinator has received', async () => {
  const cast = 'F1, F2 and F3 have voted YES on T1, which is to write note.'
  expect(captionOf(await modelOf(LOST_VOTES), 0.33)).toBe(
    `${cast} W1 has received only the vote of F1. The cable is cut.`,
  )
  const saved = await modelOf([SAVE])
  expect(captionOf(saved, 0.1113)).toMatch(/^F1 has voted YES .* W1 has not received that vote\.$/)
  expect(captionOf(saved, 0.12)).toBe(`${cast} W1 has received these votes.`)
})

test('following the caption’s advice ends the doubt of a server that no read reaches', async () => {
  const actions = [
    SAVE,
    at(0.11331468, 'cut', 'cable', { amount: 370 }),
    at(9, 'heal', 'cable'),
    typed(9.1, 'cat note', 'W2'),
  ]
  const doubting = ({ trace }) => inDoubt(transactionsOf(trace)[0], trace.length)
  const model = await modelOf(actions)
  expect(doubting(model)).toEqual(['F3'])
  expect(captionOf(model, 8.9)).toMatch(/The cable is cut\. T1 is still in doubt at F3\.$/)
  const [, server] = /in doubt at F3\. If you crash and restart (\w+), it asks W1/.exec(
    captionOf(model, 10),
  )
  const repaired = await modelOf([...actions, at(10, 'crash', server), at(11, 'reboot', server)])
  expect(doubting(repaired)).toEqual([])
  expect(captionOf(repaired, 30)).not.toContain('in doubt')
})

test('a server in doubt that has crashed only needs a restart', async () => {
  const cut = at(0.11331468, 'cut', 'cable', { amount: 370 })
  const model = await modelOf([SAVE, cut, at(9, 'heal', 'cable'), at(10, 'crash', 'F3')])
  expect(captionOf(model, 10.5)).toMatch(/If you restart F3, it asks W1 again\.$/)
})

test('a program that is lost with its processor is not said to run on its workstation', async () => {
  const model = await modelOf([PRIMES, at(2, 'crash', 'P1')])
  expect([1.9, 2.1].map((time) => wordsAt(model, time))).toEqual(['runs on P1', 'in progress'])
})

test('a program is not said to run on its workstation while it is placed elsewhere', async () => {
  const model = await modelOf([typed(1, 'sleep 1 @ P2')])
  expect([1.01, 1.5].map((time) => wordsAt(model, time))).toEqual(['in progress', 'runs on P2'])
})

test.each([
  ['kill %1', 'failed', /^stopped after/],
  ['fg', 'done', /^done in/],
])('a background job’s row after “%s” is %s', async (line, state, words) => {
  const model = await modelOf([typed(1, 'sleep 2 @ P2 &'), typed(2, line)])
  expect(model.work().operations[0]).toMatchObject({ state, words: expect.stringMatching(words) })
})

test.each([
  ['meets an error', 'make -B main.o nothing &', []],
  ['ends a pipeline with status 1', 'sleep 2 | grep x &', []],
  ['loses its program', 'sleep 2 @ P2 &', [at(1.5, 'crash', 'P2')]],
])('a background job that %s fails under fg too', async (_, line, faults) => {
  const rowAfter = async (next) =>
    (await modelOf([typed(1, line), typed(1.01, next), ...faults])).work().operations[0]
  const { words } = await rowAfter('wait')
  const cause = words.replace(/^fails after .*?:/, '')
  expect(await rowAfter('fg; true')).toMatchObject({
    state: 'failed',
    words: expect.stringContaining(cause),
  })
})

test('a command is interrupted as soon as its workstation crashes', async () => {
  const model = await modelOf([SAVE, at(0.118, 'crash', 'W1')])
  expect([0.117, 0.119, 5].map((time) => wordsAt(model, time))).toEqual([
    'runs on W1',
    'interrupted',
    'interrupted; leaves F1, F2 and F3 in doubt',
  ])
})

test('a program’s memory is said to be copied only from the first round to the freeze', async () => {
  const model = await modelOf([PRIMES, typed(2.8, 'migrate %1 P5')])
  const records = recordsOf(model.trace, ['migrationBegun', 'guestFrozen', 'guestThawed'])
  const prefixes = [records[0].index, ...records.map(({ index }) => index + 1)]
  expect(prefixes.map((prefix) => captionAt(model, prefix))).toEqual([
    'W1 asks for the program to be moved to P5.',
    'P1 copies the program’s memory to P5, while the program keeps running.',
    'P1 freezes “primes 100000” to copy the rest of its state.',
    '“primes 100000” continues on P5, still in the process group of W1’s job 1.',
  ])
})

test('the caption tells the limit that a file exceeds', async () => {
  const captionAfter = async (line) => captionOf(await modelOf([typed(0.039, line)]), 10)
  // The numbers up to 1859 fill 8,188 bytes.
  expect(await captionAfter('seq 1859 > big')).toContain('has finished')
  expect(await captionAfter('seq 1860 > big')).toMatch(/has failed .* holds at most 8 KB\.$/)
})

test('a restarted coordinator is not said to have the votes that it forgot', async () => {
  expect(captionOf(await modelOf(BLOCKED), 2.95)).not.toMatch(/YES|received/)
})

test.each([
  ['a blocked commit is repaired', BLOCKED],
  ['servers in doubt stop asking', LOST_VOTES],
  ['a server restarts in doubt', CRASH_IN_DOUBT],
])('when %s, the clock runs until nothing more changes', async (_, actions) => {
  const model = await modelOf(actions)
  const { restNs } = sessionPaceOf(model)
  const { trace, cards } = model
  const states = cards.flatMap(({ stageRows = [] }) => stageRows).flatMap(({ history }) => history)
  const lines = eventLinesOf(model, { all: actions, given: 0, missed: [] })
  const times = [
    ...states.filter((state) => state.at < trace.length).map((state) => trace.time(state.at)),
    ...lines.map(({ cursor }) => cursor.time),
  ]
  expect(Math.max(...times)).toBeLessThanOrEqual(restNs)
  expect(captionAt(model, trace.firstAt(restNs + 1))).toBe(captionAt(model, trace.length))
})

test('Files tells a copy that is in doubt from one that is missing', async () => {
  const cellsAfter = async (fault) => {
    const { figures, trace } = await modelOf([fault, SAVE])
    return figures.get('replicas')(nowAt(trace.length, 20e9)).rows[0].cells.map(chipText)
  }
  const afterVotes = at(0.11331468, 'cut', 'cable', { amount: 370 })
  expect(await cellsAfter(afterVotes)).toEqual(['v1', 'v1', 'in doubt'])
  expect(await cellsAfter(at(0.02, 'isolate', 'F3'))).toEqual(['v1', 'v1', 'missing'])
})

test('a server that restarts in doubt has a second bar, until it hears the decision', async () => {
  const { trace, unfolded } = await modelOf(CRASH_IN_DOUBT)
  const bars = unfolded.all.filter(({ node, label }) => node.name === 'F1' && label === 'in doubt')
  expect(
    bars.map((bar) => [bar.at, bar.end].map((each) => Math.round(trace.time(each) / 1e7))),
  ).toEqual([
    [11, 11],
    [26, 33],
  ])
})

test('a run server counts only the reports that have reached it since its restart', async () => {
  const model = await modelOf([
    BUILD,
    at(0.7, 'crash', 'RS'),
    at(5, 'reboot', 'RS'),
    typed(6, 'sleep 1 @ *'),
  ])
  const statusAt = (seconds) =>
    cardOf(model, 'RS').statuses.findLast((status) => status.at < prefixAt(model, seconds)).text
  expect([0.6, 5.9, 6.5, 8].map(statusAt)).toEqual(['4 busy', '', '1 busy', ''])
})

test('compilers whose workstation has crashed have lost their parent, and are no background job', async () => {
  const model = await modelOf([BUILD, at(0.7, 'crash', 'W1')])
  expect(captionOf(model, 1.5)).toBe(
    'The programs on P1, P2, P4 and P6 have lost their parent on W1, but still run. W1 is down.',
  )
  expect([0.5e9, 1.5e9].map((ns) => hasOnlyJobsAt(model, ns))).toEqual([false, false])
  const background = await modelOf([PRIMES, at(2, 'crash', 'W1')])
  expect([1e9, 3e9].map((ns) => hasOnlyJobsAt(background, ns))).toEqual([true, false])
})

test('a kill that finds no job is not said to multicast', async () => {
  expect(captionsOf(await modelOf([typed(0.1, 'kill %7')]))).not.toContain('multicast')
  expect(captionsOf(await modelOf([PRIMES, typed(1, 'kill %1')]))).toMatch(
    /W1 kills the job with one multicast.*W1 has killed the job/s,
  )
})

test('a migrated program keeps its progress', async () => {
  const model = await modelOf([PRIMES, typed(4.5, 'migrate %1 P5')])
  const [[from, to]] = barsOf(model, 'P1')
  expect(barsOf(model, 'P5')[0]).toEqual([from, to])
  const [{ time }] = recordsOf(model.trace, ['guestThawed'])
  expect((time - from) / (to - from)).toBeCloseTo(0.47, 1)
})

test('a program whose migration fails before the freeze runs on', async () => {
  const model = await modelOf([PRIMES, typed(2.8, 'migrate %1 P5'), at(3.05, 'crash', 'P5')])
  expect(recordsOf(model.trace, ['guestFrozen'])).toEqual([])
  const bar = model.unfolded.all.find(({ node, label }) => node.name === 'P1' && label === 'primes')
  expect(model.trace.time(bar.end)).toBeGreaterThan(10e9)
})

test('two files with the same name keep their paths', async () => {
  const model = await modelOf([typed(0.1, 'mv calc.h /remote/calc.h')], { remoteServers: 1 })
  expect(captionsOf(model)).toContain('to write /remote/calc.h and delete /src/calc.h, as')
})

test.each([
  [
    16,
    'make -B',
    ' It needed only 4 of the 16 processors at a time, because make runs at most 4 programs at once (its option -\u2060j sets that).',
  ],
  [
    16,
    'make -j16',
    ' It needed only 5 of the 16 processors at a time, because make had at most 5 programs to run at once.',
  ],
  [4, 'make -B', ''],
  [2, 'make -B', ' Up to 4 programs had to share 2 processors.'],
])(
  'with %i processors, the end of “%s” says how much of the pool it needed',
  async (pool, line, use) => {
    const model = await modelOf([typed(0.039, line)], { pool })
    expect(captionAt(model, model.trace.length)).toBe(`“${line}” has finished on W1.${use}`)
  },
)

test('a build that lacks a processor does not blame make’s limit for its time', async () => {
  const model = await modelOf([typed(0.039, 'make -B'), at(1, 'crash', 'P4')])
  expect(captionAt(model, model.trace.length)).toMatch(/has finished on W1\. P4 is down\.$/)
})
