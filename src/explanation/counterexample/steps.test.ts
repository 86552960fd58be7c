// @slow
import { expect, test } from 'vitest'
import { explanationOf } from '../../cli/explain.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import kafka from '../../testing/fixtures/kafka-high-watermark.py?raw'

async function told(protocol, faults = [], inputs = {}) {
  const { document, sentence } = loadDocument(
    { protocol },
    { hosts: HOST_LIMITS.file },
    knownNames(),
  )
  expect(sentence).toBeUndefined()
  const all = { ...defaultInputs(document), interventions: faults.map(parseFault), ...inputs }
  return (await explanationOf(document, all)).steps
}

const texts = (steps) => steps.map(({ text }) => text)

test('Kafka’s counterexample stops at the acknowledgement, the restart and the truncation', async () => {
  const faults = ['26ms:isolate:B1', '26ms:reboot:B2', '100ms:heal:cable']
  const steps = texts(
    await told(kafka, faults, { seed: 1594, parameters: { truncate: 'high-watermark' } }),
  )
  const order = [
    /B1 sets .* records .* in “acked”/,
    /B2 crashes and restarts/,
    /B2 sets .* removes \(1, 1\) from its log \(lines 63, 64 and 69\)/,
  ]
  const places = order.map((pattern) => steps.findIndex((text) => pattern.test(text)))
  expect(places).not.toContain(-1)
  expect(places).toEqual(places.toSorted((a, b) => a - b))
  // They are twelve handlers, four steps about the faults, and the line of the folded steps.
  expect(steps.length).toBeLessThanOrEqual(17)
  expect(steps.at(-1)).toContain('log[offset:offset + 1] is [], and [entry] is [(1, 1)].')
})

const judged = (body) => `
from dataclasses import dataclass
@dataclass
class Proposal:
    ballot: tuple
    proposer: str
    value: str
class Server(Node):
    count = 3
    def start(self):
        self.n, self.p = 0, Proposal((1, 1), "the first", "x")
        self.set_timer("go", 1)
    @property
    def ok(self):
        return self.n < 5
    def on_go(self):
        if self.index == 2:
            self.because("goes on", f"its index is {self.index}")
            self.n, self.p.value = 7, "y"
@always
def fine():
    a, b, c = states(Server, crashed=True)
    ${body}
`

test.each([
  ['return all(s.n < 5 for s in (a, b, c))', '“s.n < 5” is false for s = S2: s.n is 7.'],
  ['return not any(s.n > 5 for s in (a, b, c))', '“s.n > 5” is true for s = S2: s.n is 7.'],
  ['return a.n == 0 and b.n == 0 and c.n == 0', '“b.n == 0” is false for b = S2: b.n is 7.'],
  ['return b.n <= a.n <= c.n', ': b.n is 7, and a.n is 0.'],
  ['return a.p == b.p', ": a.p.value is 'x', and b.p.value is 'y'."],
  ['return len({s.n for s in (a, b, c)}) == 1', ': its left side is 2, the size of {0, 7}.'],
  ['return len([s for s in (a, b, c) if s.n < 5]) == 3', ' is 2, the size of [S1, S3].'],
  ['return all(s.ok for s in (a, b, c))', '“s.ok” is false for s = S2.'],
])('the verdict of “%s” names only what failed', async (body, words) => {
  expect((await told(judged(body))).at(-1).text).toContain(words)
})

test.each([
  'return all([s.n < 5 for s in states(Server)])',
  'return not [s for s in states(Server) if s.n > 5]',
])('the verdict of “%s” names no values, because no single comparison decides', async (body) => {
  expect((await told(judged(body))).at(-1).text).toMatch(
    /is violated\. The invariant becomes false when [^.]*\.$/,
  )
})

test('a step gives the reason that its handler states', async () => {
  expect((await told(judged('return b.n == 0'))).at(-1)).toMatchObject({
    text: expect.stringContaining('S2 goes on, because its index is 2.'),
    reason: 'its index is 2',
  })
})

test('a restart tells the loss of a variable that only `start` assigns', async () => {
  const steps = await told(judged('return b.n == 7 or true_time() < 5'), ['5ms:reboot:S2'])
  expect(texts(steps).join()).toMatch(/S2 crashes and restarts\. It loses its variables n and /)
})

test('the votes of a quorum share one step, and heartbeats get none', async () => {
  const steps = await told(`
class Leader(Node):
    def init(self):
        self.votes, self.won, self.beats = set(), False, 0
    def on_beat(self, sender):
        self.beats += 1
    def on_vote(self, sender):
        self.votes.add(sender)
        if len(self.votes) == 3:
            self.won = True
class Voter(Node):
    count = 5
    def start(self):
        self.set_timer("go", 5 * self.index)
        self.send(nodes(Leader), "beat")
    def on_go(self):
        self.send(nodes(Leader), "vote")
@always
def nobody_wins():
    return not states(Leader)[0].won
`)
  expect(steps.at(-1).text).toMatch(
    /^On VOTE from V1, V2 and V3, L adds V1, V2 and V3 to its votes and sets its won to True \(lines 8 and 10\)\..* At the violation, “states\(Leader\)\[0\]\.won” is true\.$/,
  )
  expect(texts(steps).join()).not.toContain('BEAT')
})

test('a run that is stuck stops at the handler that ignores the retry', async () => {
  const protocol = `
class Client(Node):
    def start(self):
        self.done = False
        self.on_retry()
    def on_retry(self):
        if not self.done:
            self.send(nodes(Server), "ask")
            self.set_timer("retry", 10)
    def on_answer(self, sender):
        self.done = True
class Server(Node):
    def init(self):
        self.seen = False
    def on_ask(self, sender):
        if self.seen:
            return
        self.seen = True
        self.send(sender, "answer")
@eventually
def answered():
    return states(Client)[0].done
run_for(95)
`
  const steps = texts(await told(protocol, ['0ms:lose:S/answer.1@C']))
  expect(steps).toContain(
    'On ASK from C, S changes nothing. It sends nothing, because “self.seen” is true (line 16).',
  )
  expect(steps.at(-1)).toContain('At the end of the run, “states(Client)[0].done” is false.')
})

test('a history ends at the operation that cannot be placed, after the handler that answered it', async () => {
  const steps = await told(`
class Server(Node):
    def on_write(self, sender):
        self.send(sender, "written")
    def on_read(self, sender):
        self.send(sender, "value", value=0)
class Client(Node):
    def start(self):
        record("ops", (self.id, "call", "write", 5))
        self.send(nodes(Server), "write")
    def on_written(self, sender):
        record("ops", (self.id, "return", "write", 5))
        record("ops", (self.id, "call", "read", None))
        self.send(sender, "read")
    def on_value(self, sender, value):
        record("ops", (self.id, "return", "read", value))
        self.set_timer("idle", 50)
    def on_idle(self):
        pass
@eventually
def fresh():
    return linearizable(history("ops"), initial=0)
`)
  expect(steps.at(-2).text).toBe('On READ from C, S sends VALUE(value=0) to C (line 6).')
  expect(steps.at(-1).text).toContain(
    'C’s read() returned 0, which is impossible after C’s write(5)',
  )
  expect(steps.at(-1).atMs).toBeLessThan(20)
})

test('a stuck run stops where the sender forgets a lost message, and not at an idle timer', async () => {
  const protocol = `
class Sender(Node):
    def init(self):
        self.outbox = []
    def start(self):
        self.outbox += [1, 2]
        self.on_flush()
    def on_flush(self):
        for number in self.outbox:
            self.send(nodes(Receiver), "data", number=number)
        self.set_timer("flush", 10)
    def on_receipt(self, sender, expected):
        self.outbox = [number for number in self.outbox if number > expected]
class Receiver(Node):
    def init(self):
        self.expected = 1
    def start(self):
        self.on_idle()
    def on_idle(self):
        self.set_timer("idle", 7)
    def on_data(self, sender, number):
        if number == self.expected:
            self.expected += 1
        self.send(sender, "receipt", expected=self.expected)
@eventually
def complete():
    return states(Receiver)[0].expected == 3
run_for(95)
`
  const steps = texts(await told(protocol, ['0ms:lose:S/data.1@R']))
  expect(steps).toContain('On RECEIPT(expected=1) from R, S removes 1 from its outbox (line 13).')
  expect(steps.join()).not.toContain('idle')
})

test('equal requests that are each answered have their own steps', async () => {
  const steps = await told(`
class Server(Node):
    def init(self):
        self.total = 0
    def on_add(self, sender):
        self.total += 1
        self.send(sender, "added")
class Client(Node):
    count = 2
    def start(self):
        self.send(nodes(Server), "add")
    def on_added(self, sender):
        pass
@always
def small():
    return states(Server)[0].total < 2
`)
  expect(texts(steps).filter((text) => /^On ADD from C\d, S sets/.test(text))).toHaveLength(2)
})

test('a write is not told after the one that replaced it, and an innocent node is not blamed', async () => {
  const protocol = `
class Primary(Node):
    def start(self):
        self.version, self.acked = 0, {}
        self.on_tick()
    def on_tick(self):
        if self.version < 4:
            self.version += 1
            self.send(nodes(Backup), "put", version=self.version)
            self.set_timer("tick", 10)
    def on_ack(self, sender, version):
        self.acked[sender] = max(version, self.acked.get(sender, 0))
class Backup(Node):
    count = 2
    def init(self):
        self.version = 0
    def on_put(self, sender, version):
        self.version = version
        self.send(sender, "ack", version=version)
@always
def kept():
    p = states(Primary)[0]
    behind = [b for b in states(Backup) if b.version < p.acked.get(b.id, 0)]
    return not behind
run_for(100)
faults(reordering=True)
`
  const steps = texts(await told(protocol, ['10ms:delay:P/put.2@B1=9600'], { seed: 2 }))
  const [before, after] = steps.join('\n').split('B1 sets its version from 3 down to 2')
  expect(before).toContain('B1 sets its version to 3')
  expect(after).not.toMatch(/So does B1|B2’s version/)
})
