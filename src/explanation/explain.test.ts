// @slow
import { expect, test } from 'vitest'
import { indexesOf } from '../analysis/lesson/records.ts'
import { parseFault } from '../many-runs/search/mutants.ts'
import { withOmissions } from '../many-runs/what-if/recorded-run.ts'
import { HOST_LIMITS, loadDocument } from '../scenario/document/loading/load.ts'
import { newProtocol } from '../scenario/document/templates/new-protocol.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { knownNames } from '../scenario/runner/known.ts'
import { explainedRun } from '../testing/experiments/experiments.ts'
import kafka from '../testing/fixtures/kafka-high-watermark.py?raw'
import { command } from '../testing/runs/command.ts'
import { explain } from './explain.ts'

const own = (protocol) =>
  loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames()).document

/** Explains `faults` and `set` against a baseline with `inputs`. */
async function experiment(scenario, { faults = [], set = {}, ...inputs }, subjectOf) {
  const document = typeof scenario === 'string' ? libraryDocument(scenario) : scenario
  const baseline = await explainedRun(document, inputs)
  const run = await explainedRun(document, {
    ...baseline.inputs,
    parameters: { ...baseline.inputs.parameters, ...set },
    interventions: [...baseline.inputs.interventions, ...faults.map(parseFault)],
  })
  const subject = subjectOf?.(run.model)
  const explanation = explain(withOmissions({ document, run, baseline, subject }))
  const causes = explanation?.steps.at(-1).causes.map((each) => each.sentence.replaceAll('**', ''))
  return { ...explanation, causes, atMs: run.model.trace.time(explanation?.witness ?? 0) / 1e6 }
}

const PARALLEL = { parameters: { fanOut: 'parallel' } }
const markOf = (label) => (model) => model.unfolded.all.find((item) => item.label === label).at

test('a commit is caused by all three votes', async () => {
  const { causes } = await experiment('two-phase-commit', PARALLEL, markOf('log COMMIT'))
  expect(causes.at(-1)).toMatch(/^C commits, because every participant .*voted YES/)
})

test('a message that never came is a cause, and the next move repairs the fault', async () => {
  const faults = ['93.919108ms:crash:P2']
  const { plain, causes, next } = await experiment('two-phase-commit', { ...PARALLEL, faults })
  expect(plain.title).toBe('The transaction commits, but P2 stays in doubt')
  expect(causes).toEqual(
    expect.arrayContaining([
      'P2 crashes. It stays in doubt, because its log has PREPARED but no decision.',
      'COMMIT from C does not reach P2.',
    ]),
  )
  expect(next.map(({ label }) => label)).toEqual(['Restart P2'])
})

test('a blocked run rests after its first fruitless round, not at its end', async () => {
  const faults = ['93.919108ms:crash:C']
  const { title, atMs, failed } = await experiment('two-phase-commit', { ...PARALLEL, faults })
  expect([title, failed]).toEqual(['Two-phase commit blocks', ['transactions-terminate']])
  expect(atMs).toBeLessThan(2000)
})

test('a timeout is caused by the heartbeat that did not come', async () => {
  const { causes, steps } = await experiment('raft-election', {
    seed: 92,
    faults: ['281ms:crash:S2'],
  })
  expect(causes[0]).toMatch(/^S2 crashes. It loses its role as leader/)
  expect(causes[1]).toMatch(/^S4 starts an election, because it has heard from no current leader/)
  expect(causes.at(-1)).toMatch(/^S4 becomes leader, because it counts 3 votes, a majority/)
  expect(steps.map(({ kind }) => kind).join()).toMatch(/^change(,effect|,decision)+,result$/)
})

test('a failed first election is not called enough', async () => {
  const { title } = await experiment('raft-election', { seed: 92, faults: ['178ms:crash:S2'] })
  expect(title).toBe('Term 1 ends without a leader, and a later election succeeds')
})

test('playback rests on the violation, and names the reply that was not deferred', async () => {
  const { atMs, causes } = await experiment('mutual-exclusion', {
    seed: 63,
    parameters: { entries: 1 },
    set: { bug: 'no-deferral' },
  })
  expect(atMs).toBe(6)
  expect(causes).toContain('P1 replies to P2, because this variant never defers a REPLY.')
})

test('an outcome that reports success is not chosen beside a violation', async () => {
  const document = {
    ...libraryDocument('lost-reply'),
    outcomes: [{ when: [], title: 'All is well', text: 'Nothing went wrong.' }],
  }
  const { title, steps } = await experiment(document, { set: { duplicateTable: 'off' } })
  expect(title).toBe('ADD 5 is executed twice and returns 110')
  expect(steps.at(-1).causes.at(-1).sentence).toMatch(/takes ADD 5 \(#1\) for a new request/)
})

test('an outcome whose witness does not occur is not chosen', async () => {
  const outcome = (title, kind) => ({ when: [], witness: { kind }, title, text: 'So it is.' })
  const document = {
    ...libraryDocument('lost-reply'),
    outcomes: [outcome('A disk fails', 'diskLost'), outcome('S is back', 'reboot')],
  }
  const faults = ['1ms:crash:S', '20ms:reboot:S']
  expect(await experiment(document, { faults })).toMatchObject({ title: 'S is back', atMs: 20 })
})

const VOTES = `
class Leader(Node):
    def init(self):
        self.votes = set()
    def on_vote(self, sender):
        self.votes.add(sender)
        if len(self.votes) == 3:
            self.mark("wins")
class Voter(Node):
    count = 4
    def start(self):
        self.set_timer("go", 5 * self.index)
    def on_go(self):
        self.send(nodes(Leader), "vote")
@eventually
def elected():
    """The leader has three votes"""
    return len(states(Leader)[0].votes) >= 3
run_for(50)
`

test('a quorum of three in Python names three votes', async () => {
  const { causes } = await experiment(own(VOTES), {}, markOf('wins'))
  expect(causes.at(-1)).toBe(
    'On VOTE from V1, V2 and V3, L adds V1, V2 and V3 to its votes (line 6).',
  )
})

test('a fault is named only if the result disappears without it', async () => {
  const faults = ['1ms:crash:V1', '2ms:reboot:V3', '3ms:crash:V2']
  const { title, causes } = await experiment(own(VOTES), { faults })
  expect(title).toBe('The goal “The leader has three votes” is not met')
  expect(causes.filter((cause) => cause.includes('crashes'))).toEqual([
    'V1 crashes.',
    'V2 crashes.',
  ])
})

test('a lost record in Kafka is traced to the truncation', async () => {
  const { causes } = await experiment(own(kafka), {
    seed: 1594,
    parameters: { truncate: 'high-watermark' },
    faults: [
      ...[10, 16, 30, 60, 103].map((ms) => `${ms}ms:reboot:B2`),
      '200.728ms:delay:B1/records.21@B2=30000',
      '208ms:delay:B1/alive.27@C=30000',
      '210ms:reboot:B2',
    ],
  })
  expect(causes).toContainEqual(expect.stringMatching(/B2 sets .* removes \(1, 9\) from its log/))
})

test('a periodic timer is not blamed on a loss', async () => {
  const lastHeartbeat = ({ trace }) =>
    indexesOf(trace, 'handlerRan').findLast(
      (at) => trace.field(at, 'handlerRan', 'handler') === 'on_heartbeat_due',
    )
  const inputs = { seed: 92, faults: ['300ms:crash:S1'] }
  const { causes } = await experiment('raft-election', inputs, lastHeartbeat)
  expect(causes.length).toBeGreaterThan(0)
  expect(causes.join(' ')).not.toMatch(/crashes|does not reach/)
})

test('one general’s relay does not cause another’s', async () => {
  const lie = ({ unfolded }) => unfolded.all.find(({ label }) => label === 'RETREAT').arrivals[0].at
  const { causes } = await experiment('byzantine-generals', {}, lie)
  expect(causes.at(-1)).toMatch(/receives RETREAT from G4/)
  expect(causes.join(' ')).not.toMatch(/G[23] sends/)
})

test('a datagram that waited in the queue is the cause of its own answer', async () => {
  const inputs = { parameters: { lossPercent: 0, letters: 2 } }
  const { causes } = await experiment('ordered-multicast', inputs, markOf('DATA #2 A1'))
  expect(causes.at(-1)).toMatch(/^R1 numbers A1 as #2, because/)
})

test('a fault on a machine that has nothing left to do can be moved to its last message', async () => {
  const { title, causes, next } = await experiment(own(VOTES), { faults: ['12ms:crash:V1'] })
  expect([title, causes]).toEqual(['The same messages arrive as before', ['V1 crashes.']])
  expect(next).toEqual([
    {
      label: 'Try it before VOTE',
      intervention: parseFault('4999999ns:crash:V1'),
      replaces: parseFault('12ms:crash:V1'),
    },
  ])
})

test('a message that is never sent is blamed on its sender’s crash', async () => {
  const { title, causes } = await experiment(own(VOTES), { faults: ['17ms:crash:V4'] })
  expect([title, causes]).toEqual(['L never receives VOTE from V4', ['V4 crashes.']])
})

test('a masked loss names the retransmission and its delay, and nothing before the loss', async () => {
  const { causes, comparison, verdict } = await experiment('circuit-or-messages', {
    parameters: { workload: 'question-and-answer' },
    faults: ['4135131ns:lose:A.writer/link1/CLOSE.1'],
  })
  expect(causes).toEqual([
    'CLOSE from A to B is lost.',
    expect.stringMatching(/^B resends #1, because/),
    expect.stringMatching(/^A resends CLOSE, because/),
  ])
  expect([verdict, comparison[0].after]).toEqual(['tolerated', expect.stringMatching(/^10\d/)])
})

test('a lost request is listed before its retransmissions, which are folded', async () => {
  const { causes } = await experiment('message-exchange', {
    faults: ['500us:crash:S'],
    parameters: { exchanges: 1 },
  })
  expect(causes.slice(0, 3)).toEqual([
    'S crashes.',
    'REQUEST from A does not reach S.',
    'A resends REQUEST, because no reply has come within 100 ms.',
  ])
})

test('a wait for a lock is caused by the request that waits, and a commit by a vote that came last', async () => {
  const deadlock = await experiment('two-phase-commit', {
    ...PARALLEL,
    set: { happens: 'deadlock' },
  })
  expect(deadlock.causes).toContain(
    'P2 makes T2 wait, because T1 holds the lock on x until it ends.',
  )
  const parameters = { ...PARALLEL.parameters, fault: 'partition' }
  const { causes } = await experiment('coordinator-in-doubt', { parameters }, markOf('log COMMIT'))
  expect(causes.join(' ')).toMatch(/C commits, because every participant .*voted YES/)
})

test('the first step names the user’s fault, even if a value differs too', async () => {
  const { steps } = await experiment('ethernet-collision', {
    set: { cableMetres: 6652 },
    faults: ['86us:reboot:S2'],
  })
  expect(steps[0].title).toBe('S2 crashes and restarts')
})

test.each([
  ['lose', 'plain', newProtocol, 'retry', 'added', ['0ns:lose:S/added.1@C']],
  ['crash', 'plain', VOTES, 'go', 'vote', ['1ms:crash:V1', '3ms:crash:V2']],
  [
    'isolate',
    'stated',
    libraryDocument('leader-election').protocol,
    'no_answer',
    'coordinator',
    ['83ms:isolate:P2'],
  ],
])(
  'renaming a timer and a message changes only those words (%s, %s)',
  async (_fault, _kind, code, timer, message, faults) => {
    const stepsWith = async (timerName, messageName) => {
      const renamed = (text) =>
        text
          .replace(new RegExp(`(?<=on_|")${timer}(?=["(])`, 'g'), timerName)
          .replace(new RegExp(`(?<=on_|["/])${message}(?=["(.])`, 'g'), messageName)
      expect(renamed(code)).toContain(`on_${timerName}(`)
      expect(renamed(code)).toContain(`on_${messageName}(`)
      // A random latency is drawn by the message’s name.
      const { steps } = await experiment(own(`${renamed(code)}\nlatency(2)\n`), {
        faults: faults.map(renamed),
      })
      const all = steps.map(({ title, text, causes, picture }) => [title, text, causes, picture.to])
      return JSON.stringify(all)
        .replaceAll(timerName, '<timer>')
        .replaceAll(messageName.toUpperCase(), '<message>')
    }
    const neutral = await stepsWith('qqqqqqqqq', 'zzzzzzz')
    expect(neutral).toMatch(/<timer>|<message>|because/)
    expect(await stepsWith('timeout_x', 'crashed')).toBe(neutral)
    expect(await stepsWith('next_tick', 'commits')).toBe(neutral)
  },
)

test('requests that wait for each other are not told as one fan', async () => {
  const document = { ...libraryDocument('multicast-or-unicast'), effects: [] }
  const parameters = { members: 4, transport: 'unicast' }
  const { causes, steps } = await experiment(document, { parameters, set: { members: 8 } })
  expect(causes.join(' ')).not.toMatch(/sends QUERY to (\d machines|M\d–)/)
  expect(steps.at(-1).timing).toMatch(/each of its 8 Sends waits for a reply/)
})

test('retransmissions are folded, and lead to giving up', async () => {
  const { causes } = await experiment('lost-reply', { faults: ['50ms:crash:S'] })
  expect(causes.join(' ')).toMatch(/The resent ADD 5 \(#1\) .*gives up/)
  expect(causes.filter((cause) => /resends/.test(cause))).toHaveLength(1)
})

test('a loss that both values have is the lesson’s, and no cause', async () => {
  const { overrides, interventions } = libraryDocument('k-of-n-replies').runs.find(
    ({ id }) => id === 'all',
  )
  const inputs = { parameters: overrides, interventions, set: { class: '1' } }
  const { title, causes, steps } = await experiment('k-of-n-replies', inputs)
  expect(title).toBe('A reports OK, but R1 misses update #1')
  expect(causes.join()).toMatch(/A reports OK, because a group Send ends at the first reply/)
  expect(steps.at(-1).causes.filter(({ kind }) => kind === 'change')).toMatchObject([
    { isGiven: true, isFault: false },
  ])
})

test('a value that the run never uses is not given the credit for its result', async () => {
  const { title, verdict } = await experiment('lost-reply', { set: { retriesMax: 10 } })
  expect([verdict, title]).toEqual(['no effect', 'ADD 5 is executed once and returns 105'])
})

test('a value that changes only times has the main metric as its headline', async () => {
  const parameters = { duplicateTable: 'off' }
  const { title } = await experiment('lost-reply', { parameters, set: { retransmitMs: 50 } })
  expect(title).toMatch(/^Mean round-trip time: 103.ms → 53.4.ms$/)
})

const RING = `
class Site(Node):
    count = 3
    def start(self):
        if self.index == 1:
            self.on_token(None)
    def on_token(self, sender):
        self.send(nodes(Site)[self.index % 3], "token")
run_for(100)
`

test('a ring that has lost its token is not said to go on', async () => {
  const { title } = await experiment(own(RING), { faults: ['20ms:isolate:S3'] })
  expect(title).toBe('S1 no longer receives TOKEN from S3')
})

test('sim run --explain prints the steps, and changes nothing else', async () => {
  const run = async (...words) => JSON.parse((await command('run', 'lost-reply', ...words)).out)
  const {
    explanation,
    operations: _operations,
    ...rest
  } = await run('--at', '1ms:crash:S', '--explain')
  expect(rest).toEqual(await run('--at', '1ms:crash:S'))
  expect(explanation.title).toBe('A cannot find the server')
  expect(explanation.steps[0]).toEqual({ kind: 'change', atMs: 1, text: 'S crashes.' })
  expect(explanation).toMatchObject({ verdict: 'changed', subject: 0, context: [] })
  expect(explanation.steps.at(-1).text).toContain(explanation.title)
  expect((await run('--explain')).explanation).toBeNull()
})
