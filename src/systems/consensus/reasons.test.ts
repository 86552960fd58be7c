// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { faultsIn, readExperiment } from '../../testing/experiments/experiment-text.ts'
import { figureOf } from '../../testing/pictures/lesson-run.ts'
import { testStated } from '../../testing/protocols/stated.ts'
import { trial } from '../../testing/runs/trial.ts'
import { document as paxos } from './scenarios/paxos/document.ts'
import { document as election } from './scenarios/raft-election/document.ts'
import { document as log } from './scenarios/raft-log/document.ts'
import { runs } from './scenarios/raft-log/runs.ts'

const list = (text) => text.trim().split(/\s+(?=[\d.]+ms:)/)

function byHand(document, actions, parameters = {}, seed = 1) {
  const interventions = list(actions).map(parseFault)
  const { summary, trace } = trial(document, {
    seed,
    interventions,
    parameters: { byHand: 'on', ...parameters },
  })
  expect([summary.error, summary.warnings, summary.didNotApply]).toEqual([undefined, undefined, []])
  const { operations, decisions } = trace.notes.work
  return {
    ...summary.metrics,
    violated: summary.violations.map(({ check }) => check),
    results: operations.filter(({ label }) => label !== 'election').map(({ result }) => result),
    acts: decisions.map(({ host, act }) => `${trace.nameOf(host)} ${act}`),
  }
}

test('every proposal returns the value that was chosen first', () => {
  const run = byHand(paxos, '1ms:call:P2:propose tea 20ms:call:P1:propose X 21ms:call:P1:propose Z')
  expect(run).toMatchObject({ results: ['tea', 'tea', 'tea'], violated: [] })
})

test.each([
  ['A4,A5', 'X'],
  ['A3,A4,A5', 'a quorum'],
])('five acceptors without %s give %s', (side, result) => {
  const run = byHand(paxos, `0ms:isolate:${side} 1ms:call:P1:propose X`, { acceptors: '5' })
  expect(run.results).toEqual([result])
})

test('a value that a majority holds from different ballots is not chosen', () => {
  const { acts, results, violated } = byHand(
    paxos,
    `
    1ms:call:P1:propose X 1ms:lose:P1/accept.1@A2 1ms:lose:P1/accept.1@A3
    11ms:disconnect:P2,A1 11ms:call:P2:propose Y 11ms:lose:P2/accept.1@A2
    21ms:disconnect:P1,A3 21ms:fire:P1/propose 21ms:lose:P1/accept.2@A1
    31ms:reconnect:P2,A1 31ms:disconnect:P2,A2 31ms:fire:P2/propose`,
  )
  expect(acts.filter((act) => act.includes('accepts')).slice(0, 3)).toEqual([
    'A1 accepts X',
    'A3 accepts Y',
    'A2 accepts X',
  ])
  expect([results, violated]).toEqual([['Y', 'Y'], []])
})

test('a proposer adopts the value of the highest ballot, although another was accepted later', () => {
  const lost = [
    'P1/accept.1@A3',
    'P2/prepare.1@A1',
    'P2/accept.1@A1',
    'P1/accept.1@A2',
    'P1/prepare.2@A3',
  ]
  const faults = [...lost.map((message) => `0ns:lose:${message}`), '0ns:delay:P1/accept.1@A1=25ms']
  const { decisions } = trial(paxos, { seed: 6, interventions: faults.map(parseFault) }).trace.notes
    .work
  expect(decisions.filter(({ act }) => /^(accepts|adopts)/.test(act)).slice(0, 4)).toMatchObject([
    { act: 'accepts Y' },
    { act: 'accepts Y' },
    { act: 'accepts X' },
    { act: 'adopts Y', reason: 'that is the value of the highest ballot reported (12)' },
  ])
})

test.each([1, 2, 3].flatMap((seed) => ['3', '5'].map((acceptors) => [seed, acceptors])))(
  'with seed %i and %s acceptors, each vote of the quorum is listed before the decision',
  async (seed, acceptors) => {
    const calls = ['0ms:call:P1:propose X', '8ms:call:P2:propose Y']
    const { causes } = await readExperiment(paxos, calls, {
      seed,
      parameters: { byHand: 'on', acceptors },
    })
    const [, quorum] = /P2 decides X, because a quorum \((.*)\)/.exec(causes)
    for (const voter of quorum.match(/A\d/g))
      expect(causes.split('P2 decides')[0]).toContain(`${voter} accepts X`)
  },
)

test('an ACCEPT that outlives its proposer gets the value chosen', async () => {
  const { title, causes, operations, decisions } = await readExperiment(paxos, ['6.3ms:crash:P1'], {
    seed: 6,
  })
  expect(title).toBe('X is chosen although P1 crashes')
  expect(causes).toMatch(
    /^P1 crashes.*\nA\d accepts X, because it has made no promise for a higher/s,
  )
  expect(operations[0]).toMatch(/^P1 proposal of X: .*never learns that X is chosen/)
  expect(decisions()).toMatch(/P2 adopts X, because .* \(11\)/)
})

test('a follower tolerates one lost heartbeat, and says why it does not tolerate several', async () => {
  const losses = [2, 3, 4, 5].map((n) => `200ms:lose:S2/heartbeat.${n}@S1`)
  const one = await readExperiment(election, losses.slice(0, 1), { seed: 92 })
  expect(one.decisions().match(/S\d starts an election/g)).toEqual(['S2 starts an election'])
  const several = await readExperiment(election, losses, { seed: 92 })
  expect(several.causes).toMatch(
    /to S1 is lost.\nS1 starts an election, because it has heard from no current leader in time/,
  )
})

test.each(['178ms:isolate:S2', '300ms:isolate:S2', '300ms:crash:S5'])(
  'after %s, every leader is drawn with the votes of a majority',
  async (fault) => {
    const run = trial(election, { seed: 92, interventions: faultsIn(fault) })
    const figureAt = await figureOf(run, 'counting')
    const counts = []
    for (let prefix = run.trace.length; prefix > 0; prefix -= 20) {
      const { nodes = [], edges } = figureAt(prefix)
      for (const { id } of nodes.filter(({ label }) => label.endsWith('leader')))
        counts.push(edges.filter(({ to, label }) => to === id && /^vote [123]/.test(label)).length)
    }
    expect(new Set(counts)).toEqual(new Set([3]))
  },
)

test('a server that is asked first wins the election', () => {
  const { results } = byHand(election, '5ms:call:S4:elect 90ms:call:S4:elect')
  expect(results).toEqual(['S4 leads term 1', 'S4 leads term 1'])
})

test('a client serves its requests in order, also after a restart', () => {
  const run = byHand(
    log,
    '1ms:call:C1:read 1ms:call:C1:write 7 1ms:call:C1:read 600ms:reboot:C1 601ms:call:C1:write 8 601ms:call:C1:read',
  )
  expect(run).toMatchObject({ results: ['0', 'committed', '7', 'committed', '8'], violated: [] })
})

test('a follower that returns with a short log deposes the leader, but cannot succeed it', () => {
  const run = byHand(
    log,
    `1ms:fire:S1/timeout 10ms:isolate:S3 11ms:call:C1:write 1
    30ms:fire:S3/timeout 40ms:heal:cable 41ms:fire:S3/timeout 70ms:fire:S2/timeout`,
  )
  expect(run.acts).toEqual(expect.arrayContaining(['S1 steps down', 'S2 votes against S3']))
  expect(run.finalLeader).toBe('S2')
})

const ON_A_MINORITY = `1ms:fire:S1/timeout 10ms:isolate:S1,S2,C1 11ms:call:C1:write 1
  20ms:crash:S1 20ms:crash:C1 20ms:heal:cable`

test('an entry on a minority survives if every winner needs its holder’s vote', () => {
  const actions = `${ON_A_MINORITY} 20ms:crash:S5 25ms:fire:S3/timeout 40ms:call:C2:read`
  const run = byHand(log, actions, { servers: '5' })
  expect(run.acts).toContain('S2 votes against S3')
  expect([run.finalLeader, run.results.at(-1)]).toEqual(['S2', '1'])
})

test.each([1, 2, 3])('Figure 8 is staged by hand with seed %i', (seed) => {
  const actions = `${ON_A_MINORITY}
    25ms:fire:S5/timeout 35ms:isolate:S5,C2 36ms:call:C2:write 2 45ms:crash:S5 45ms:crash:C2
    45ms:heal:cable 45ms:reboot:S1 50ms:fire:S1/timeout 60ms:fire:S1/timeout
    90ms:crash:S1 90ms:reboot:S5 95ms:fire:S5/timeout 105ms:fire:S5/timeout`
  const [raft, counting] = ['none', 'old-terms'].map((bug) =>
    byHand(log, actions, { servers: '5', bug }, seed),
  )
  expect(raft.acts).toEqual(
    expect.arrayContaining(['S1 does not commit entry 1', 'S2 replaces entry 1 (x=1)']),
  )
  expect([raft.violated, counting.violated]).toEqual([
    [],
    ['leader_completeness', 'state_machine_safety'],
  ])
})

test.each([
  [
    'overwritten',
    /commits entry 2 \(x=2\): this variant counts copies even for an entry of an earlier term.*replaces entry 2/s,
  ],
  ['protected', /commits entry 2 \(x=2\): a majority has stored a later entry of the current term/],
])('in the run %s, raft-log says how an entry of an earlier term commits', (id, reason) => {
  const { seed, overrides: parameters, interventions } = runs.find((run) => run.id === id)
  const { decisions } = trial(log, { seed, parameters, interventions }).trace.notes.work
  expect(decisions.map((each) => `${each.act}: ${each.reason}`).join('\n')).toMatch(reason)
})

const PARTITION = '68ms:isolate:S1,C1 139ms:crash:S2 139ms:heal:cable'

const LOG = { seed: 197 }
const DUEL = { seed: 12, parameters: { backoff: 'off' } }

testStated('paxos', [
  ['0ms:crash:A1 0ms:crash:A2', {}, /without a quorum/, /no quorum has answered in time/],
  ['', { parameters: { adopt: 'always' } }, /“nothing” is chosen/, /proposes “nothing”/],
  [
    '0ns:isolate:A3,P2',
    { seed: 6, parameters: { quorum: '1' } },
    /Both X and Y are chosen/,
    /a quorum \(A3\) has accepted it/,
  ],
  [
    '23.3ms:reboot:A2',
    { seed: 6 },
    /X is chosen/,
    /keeps its accepted value and its promise for ballot 12/,
  ],
  ['9ms:crash:P1', { seed: 6 }, /X is chosen although P1 crashes/, /adopts X/],
  [
    '4ms:crash:P1',
    { seed: 6 },
    /P1 crashes, and no value is chosen in its ballot/,
    /^(?!.*accepts X)/s,
  ],
  [
    '17.449ms:lose:A3/nack.4',
    DUEL,
    /loses to a higher ballot/,
    /gives up ballot \d+, because A\d has promised/,
  ],
  ['18ms:crash:A2', DUEL, /Y is chosen/, /a quorum \(A1 and A3\) has accepted it/],
])

testStated('primary-backup', [
  ['13ms:isolate:C2', { seed: 2283 }, /C2’s read is not answered, because it can reach no server/],
  [
    '25ms:isolate:S1,C2 92.5ms:reboot:V',
    { seed: 2283 },
    /read is not answered/,
    /S1 forwards the read to S2/,
  ],
  ['0ms:lose:S2/ack.1', { seed: 2283 }, /C1 writes x = 1/, /C1 asks V/],
])

testStated('raft-election', [
  [
    '356ms:isolate:S4 1058ms:heal:cable',
    { seed: 92 },
    /S4’s higher term forces the leader S2 to step down/,
    /S2 steps down, because it sees the higher term/,
  ],
  [
    '300ms:isolate:S2 510ms:heal:cable',
    { seed: 92, parameters: { stepDown: 'off' } },
    /is elected leader of term 2/,
    /S2 goes on leading, because this variant ignores the higher term 2/,
  ],
  ['356ms:isolate:S4', { seed: 92 }, /S4 wins no majority, and S2 stays leader/],
  ['1ms:crash:S5', { seed: 92, parameters: { randomTimeouts: 'off' } }, /With equal timeouts/],
])

testStated('raft-log', [
  ['61.5ms:isolate:S3 146.7ms:heal:cable', LOG, /is committed/, /S1 steps down, because it sees/],
  ['50ms:crash:S3', LOG, /is committed/, /a majority \(S1 and S2\) has stored it/],
  ['200ms:crash:S1', LOG, /is elected leader/, /it counts 2 votes, a majority/],
  ['200ms:reboot:S1', LOG, /is elected leader/, /loses its role as leader and its copy of x/],
  ['50ms:crash:S2 50ms:crash:S3', LOG, /not answered, because it can reach only 1 of the 3/],
  ['50ms:isolate:C1', LOG, /C1’s write is not answered/, /C1 resends its request to all/],
  [PARTITION, LOG, /x=2 is committed/, /S1 replaces entry \d \(x=2\), because the leader S3/],
  [`${PARTITION} 179.1ms:reboot:C2`, LOG, /a wrong value/, /C2’s serial number 2/],
])

test.each([
  ['raft-log', 197, `${PARTITION} 179.1ms:reboot:C2`],
  ['primary-backup', 2283, '150ms:reboot:C1'],
])('in %s, a client that reuses serial numbers breaks an assumption', (id, seed, faults) => {
  const { summary } = trial(libraryDocument(id), { seed, interventions: faultsIn(faults) })
  expect(summary).toMatchObject({ violations: [], limits: [{ limit: 'unique-serial-numbers' }] })
})

test.each([
  ['80ms:crash:S1', 'off', /^C\d/, /starts an election/],
  [
    '1ms:fire:S1/timeout 10ms:isolate:S1,C1 11ms:call:C1:write 1 12ms:call:C2:write 2 400ms:heal:cable',
    'on',
    /is committed/,
    /S1 replaces entry 1 \(x=1\), because the leader S\d has another entry there/,
  ],
])('after %s, raft-log tells a client’s request', async (faults, byHand, fate, reason) => {
  const { title, causes } = await readExperiment(log, list(faults), {
    ...LOG,
    parameters: { byHand },
  })
  expect(title).toMatch(fate)
  expect(causes).toMatch(reason)
})
