// @slow
// What Events, the list of actions, Explain and the levels say of recoveries, deletions, migrations and waits.
import { expect, test } from 'vitest'
import { recordsOf } from '../../../analysis/api.ts'
import { levelNamed } from '../../../analysis/inside/levels.ts'
import { eventLinesOf } from '../../../analysis/sandbox/event-lines.ts'
import { rowOf } from '../../../analysis/sandbox/operation-rows.ts'
import { readExperiment } from '../../../testing/experiments/experiment-text.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { at, typed } from '../../../testing/shell/session.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'
import { wholeSystem } from '../scenarios/whole-system/document.ts'

const parameters = { fanOut: 'parallel', pool: 3 }
const modelOf = (interventions) =>
  loadLessonModel(trial(wholeSystem, { parameters, interventions }))

const eventsOf = (model, all): string[] =>
  eventLinesOf(model, { all, given: 0, missed: [] }).map(
    ({ sentence, repeats }) => `${sentence.replaceAll('**', '')} (${repeats.length + 1})`,
  )

const resultsOf = (model): string[] =>
  model
    .work()
    .operations.map(
      (operation) => rowOf(model, { operation }, { prefix: model.trace.length }).words,
    )

const SAVES = [typed(0.1, 'echo 100 > acct'), typed(1, 'echo 90 > acct')]

/** F2 crashes just after its YES on the second save has left. */
async function crashInDoubt(downMs: number) {
  const { trace } = await modelOf(SAVES)
  const vote = recordsOf(trace, ['voted']).findLast(({ host }) => host === 'F2')
  const seconds = vote.time / 1e9 + 0.003
  return [at(seconds, 'crash', 'F2'), at(seconds + downMs / 1000, 'reboot', 'F2')]
}

test('Explain names each transaction that a restarted server finds, and tells how its doubt ends', async () => {
  const faults = (await crashInDoubt(2000)).map(({ time, action }) => `${time}ns:${action}:F2`)
  const { causes } = await readExperiment(wholeSystem, faults, { parameters, interventions: SAVES })
  expect(causes).toMatch(
    /F2 recovers the outcome of T1,.*F2 is in doubt again about T2,.*F2 asks for the decision.*F2 commits T2,/s,
  )
})

test('Events counts the resends of one message together, although the user acts between them', async () => {
  const actions = [...SAVES, ...(await crashInDoubt(2000))]
  const [crash] = actions.slice(2)
  const all = actions.toSpliced(3, 0, at(crash.time / 1e9 + 0.35, 'crash', 'P1'))
  expect(eventsOf(await modelOf(all), all).filter((line) => /resends COMMIT/.test(line))).toEqual([
    expect.stringMatching(/\(5\)$/),
  ])
})

test.each(['rm note', 'mv note other'])(
  'after “%s”, nothing says that the file is read',
  async (line) => {
    const all = [
      typed(0.1, 'echo a > note'),
      typed(1, line),
      typed(2, 'cat note', 'W2'),
      typed(3, 'echo b > note'),
    ]
    const model = await modelOf(all)
    expect(eventsOf(model, all).filter((each) => /^W2 (reads|finds)/.test(each))).toEqual([
      'W2 finds no note, because its deletion, v2, is the newest version on a majority of the file servers. (1)',
    ])
    const reads = model.overview.all.filter(({ name, node }) => name === 'READ' && node.id === 'W2')
    expect(reads.map(({ label }) => label)).toEqual(['READ note: absent'])
    const { events } = levelNamed(model, 'topic:transaction 3')
    expect(events.map(({ text }) => text)).toContain('W1 finds that /src/note has been deleted.')
  },
)

test('a command that names a host says why that host does not take the program', async () => {
  const lines = ['migrate %1 F1', 'migrate %1 P9', 'ls @ l1', 'migrate %1 P2']
  const model = await modelOf([
    typed(0.1, 'sleep 20 @ P1 &'),
    at(0.5, 'crash', 'P2'),
    ...lines.map((line, i) => typed(2 * i + 1, line)),
  ])
  expect(
    resultsOf(model)
      .slice(1)
      .map((words) => words.replace(/.*: /, '')),
  ).toEqual(['F1 runs no programs', 'unknown host', 'L1 runs no programs', 'P2 does not answer'])
})

test.each([
  [1.2, true, /^stopped, but the program has moved to P2$/],
  [1.01, false, /^stopped after/],
])(
  'Ctrl-C at %f s lists a migration by what becomes of the program',
  async (seconds, moves, words) => {
    const model = await modelOf([
      typed(0.1, 'sleep 3 @ P1 &'),
      typed(1, 'migrate %1 P2'),
      typed(seconds, '^C'),
    ])
    expect(recordsOf(model.trace, ['guestThawed']).some(({ host }) => host === 'P2')).toBe(moves)
    expect(resultsOf(model)[1]).toMatch(words)
  },
)

test('inside a message, the text explains the longest wait for a processor', async () => {
  const model = await modelOf([typed(0.1, 'cat main.c'), typed(0.1, 'cat main.c', 'W2')])
  const { trace } = model
  const level = levelNamed(model, 'message:W2.cat/send2')
  const [first, second] = level
    .chart()
    .unfolded.all.filter(
      ({ label, node }) => label === 'waits for the processor' && node.name === 'F3 kernel',
    )
    .map(({ at: from, end }) => ({
      from: trace.time(from),
      ns: trace.time(end) - trace.time(from),
    }))
  expect(second.ns).toBeGreaterThan(first.ns)
  const told = level.events.filter(({ text }) => text.includes('processor has other work'))
  expect(told.map((each) => trace.time(each.at))).toEqual([second.from])
})
