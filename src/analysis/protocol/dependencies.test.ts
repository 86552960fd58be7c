// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import kafka from '../../testing/fixtures/kafka-high-watermark.py?raw'
import { exchange, records, trial } from '../../testing/runs/trial.ts'
import { writesReadAt } from './dependencies.ts'

function run(protocol, faults = [], inputs = {}, level = 'everything') {
  const { document, sentence } = loadDocument(
    { protocol },
    { hosts: HOST_LIMITS.file },
    knownNames(),
  )
  expect(sentence).toBeUndefined()
  return trial(document, { interventions: faults.map(parseFault), ...inputs }, level)
}

const readsOfFirst = (result, kind) => writesReadAt(result, records(result.trace, Kind[kind])[0])
const sentences = (writes) => writes.map(({ sentence }) => sentence)

const election = (first, vote, quorum) => `
class Leader(Node):
    def init(self):
        self.votes, self.noise = ${first}, 0
    def on_vote(self, sender):
        self.noise += 1
        ${vote}
        if ${quorum} == 3:
            self.mark("wins")
class Voter(Node):
    count = 5
    def start(self):
        self.set_timer("go", 5 * self.index)
    def on_go(self):
        self.send(nodes(Leader), "vote")
`

test.each([
  ['set()', 'self.votes.add(sender)', 'len(self.votes)', 'L adds V3 to its votes.'],
  ['[]', 'self.votes = self.votes + [sender]', 'len(self.votes)', 'L adds V3 to its votes.'],
  ['{}', 'self.votes[sender] = 1', 'sum(self.votes.values())', 'L sets its votes for V3 to 1.'],
  [
    '{7: []}',
    'self.votes[7].append(sender)',
    'len(self.votes[7])',
    'L adds V3 to its votes for 7.',
  ],
  ['[]', 'self.votes += [sender]; n = len(self.votes)', 'n', 'L adds V3 to its votes.'],
])('a quorum of three names three votes: %s, %s', (first, vote, quorum, last) => {
  const result = run(election(first, vote, quorum))
  const writes = readsOfFirst(result, 'nodeMarked')
  expect(sentences(writes)).toEqual(['V3', 'V2', 'V1'].map((voter) => last.replace('V3', voter)))
  const { trace } = result
  expect(writes.map(({ handler }) => trace.nameOf(trace.entity(handler)))).toEqual([
    'V3/vote.1',
    'V2/vote.1',
    'V1/vote.1',
  ])
  expect(writes[0]).toMatchObject({ variable: 'votes', line: 7, host: trace.find('L') })
  expect(trace.nameOf(trace.entity(writes[0].record))).toMatch(/votes$/)
})

test('a counter leads to each vote in turn', () => {
  const result = run(election('0', 'self.votes += 1', 'self.votes'))
  const chain = readsOfFirst(result, 'nodeMarked').slice()
  for (const { record } of chain) chain.push(...writesReadAt(result, record))
  expect(sentences(chain)).toEqual([3, 2, 1].map((n) => `L sets its votes to ${n}.`))
})

const KAFKA = [
  [
    ...[10, 16, 30, 60, 103].map((ms) => `${ms}ms:reboot:B2`),
    '200.728ms:delay:B1/records.21@B2=30000',
    '208ms:delay:B1/alive.27@C=30000',
    '210ms:reboot:B2',
  ],
  { seed: 1594, parameters: { truncate: 'high-watermark' } },
]

test('a lost record in Kafka leads to the truncation', () => {
  const result = run(kafka, ...KAFKA)
  const [leads, ...others] = readsOfFirst(result, 'violation')
  expect(sentences(others)).toEqual(['B1 records (1, 8, (1, 9)) in “acked”.'])
  expect(writesReadAt(result, leads.record)[0]).toMatchObject({
    line: 69,
    sentence: 'B2 removes (1, 9) from its log.',
  })
})

test('noting reads changes neither the run nor its findings', () => {
  const [noted, plain] = ['everything', 'summaries'].map((level) => run(kafka, ...KAFKA, level))
  expect(plain.trace.notes.dependencies).toBeNull()
  expect({ ...noted.summary, records: 0 }).toEqual({ ...plain.summary, records: 0 })
})

const cluster = (handler, invariant) => `
class Server(Node):
    count = 4
    def init(self):
        self.role, self.items, self.ticks = "follower", [], 0
        self.set_timer("tick", self.index)
    def on_tick(self):
        self.ticks += 1
        ${handler}
        self.set_timer("tick", 10)
@always
def fine():
    return ${invariant}
run_for(50)
`
const LEAD = 'self.role = "leader" if self.index % 2 == 0 and self.ticks > 1 else "candidate"'
const BOTH = ['S4 sets its role to leader.', 'S2 sets its role to leader.']

test.each([
  [LEAD, 'sum(s.role == "leader" for s in states(Server)) <= 1', BOTH],
  [
    LEAD,
    'all(a == b or a.role != "leader" or b.role != "leader" for a in states(Server) for b in states(Server))',
    BOTH,
  ],
  [
    'record("ids", (min(self.ticks * 4 + self.index, 11), self.id))',
    'len(dict(history("ids"))) == len(history("ids"))',
    ['S4 records (11, S4) in “ids”.', 'S3 records (11, S3) in “ids”.'],
  ],
  [
    'self.items = [x for x in self.items if x != "A" or self.ticks < 3] + ["ABC"[self.ticks - 1]]',
    'all("A" in s.items for s in states(Server) if s.items)',
    ['S1 removes A from its items.', 'S1 adds C to its items.', 'S1 adds B to its items.'],
  ],
])('an invariant’s reads are those that decided it: %s, %s', (handler, invariant, expected) => {
  expect(sentences(readsOfFirst(run(cluster(handler, invariant)), 'violation'))).toEqual(expected)
})

test('an entry that takes the index of a removed one leads to the removal', () => {
  const handler = `self.items.append(self.ticks)
        if self.ticks == 2: del self.items[1:]`
  const result = run(cluster(handler, 'all(s.items[1:2] != [3] for s in states(Server))'))
  expect(sentences(readsOfFirst(result, 'violation'))).toEqual([
    'S1 removes 2 from its items.',
    'S1 adds 3 to its items.',
  ])
})

test('a reboot loses a volatile variable, but keeps the write of a durable one', () => {
  const file = `
class Server(Node):
    durable = ["kept"]
    def init(self):
        self.kept = None
        self.promised = None
    def start(self):
        self.set_timer("look" if self.kept else "set", 1)
    def on_set(self):
        self.kept = self.promised = 5
    def on_look(self):
        self.mark((self.kept, self.promised))
`
  const result = run(file, ['10ms:reboot:S'])
  const [lost, kept] = readsOfFirst(result, 'nodeMarked')
  expect(lost).toMatchObject({
    line: 6,
    sentence: 'S restarts and loses its promised, which is now None.',
  })
  expect(result.trace.kind(lost.handler)).toBe(Kind.reboot)
  expect(kept).toMatchObject({ line: 10, sentence: 'S sets its kept to 5.' })
})

test('violation() is false, and its text explains the failure', () => {
  const invariant = 'not states(Server)[1].ticks or violation(f"S2 ticks: {bool(violation(\'\'))}")'
  expect(run(cluster('pass', invariant)).summary.violations[0].says).toBe('S2 ticks: False.')
})

test('a run without a protocol has no writes', () => {
  expect(writesReadAt(trial(exchange(1)), 5)).toEqual([])
})
