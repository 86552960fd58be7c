// @slow
import { expect, test } from 'vitest'
import { explanationOf } from '../../cli/explain.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { documentFrom } from '../../testing/protocols/planted.ts'

const inputsOf = (protocol: string, faults: readonly string[]): RunInputs => ({
  ...defaultInputs(documentFrom(protocol)),
  interventions: faults.map(parseFault),
})

async function told(protocol: string, ...faults: string[]): Promise<string> {
  const explanation = await explanationOf(documentFrom(protocol), inputsOf(protocol, faults))
  return explanation?.steps.map(({ text }) => text).join('\n') ?? ''
}

const SAGA = `
class Order(Node):
    def start(self):
        self.phase = "reserve"
        self.set_timer("deadline", 25)
        self.on_retry()
    def on_retry(self):
        if self.phase in ("reserve", "release"):
            self.send(nodes(Stock), self.phase)
            self.set_timer("retry", 10)
    def on_deadline(self):
        if self.phase == "reserve":
            self.phase = "release"
            self.on_retry()
    def on_reserved(self, sender):
        if self.phase == "reserve":
            self.phase = "placed"
    def on_released(self, sender):
        self.phase = "cancelled"
class Stock(Node):
    def on_reserve(self, sender):
        self.send(sender, "reserved")
    def on_release(self, sender):
        self.send(sender, "released")
@eventually
def ends():
    return states(Order, crashed=True)[0].phase in ("placed", "cancelled")
run_for(100)
`

test.each([
  ['0.5ms:crash:S', 'RESERVE from O does not reach S'],
  ['2.1ms:isolate:O', 'RESERVED from S does not reach O'],
])('after %s, the first lost message is told, though the node goes on', async (fault, words) => {
  expect(await told(SAGA, fault)).toMatch(new RegExp(`${words}.*RELEASE from O does not`, 's'))
})

const RING = `
class Station(Node):
    count = 3
    def init(self):
        self.turns = 0
    def start(self):
        if self.index == 1:
            self.on_token(self.id)
    def on_token(self, sender):
        if self.turns < 2:
            self.set_timer("leave", 5)
    def on_leave(self):
        self.turns += 1
        self.send(nodes(Station)[self.index % 3], "token")
@eventually
def served():
    return all(s.turns >= 2 for s in states(Station))
run_for(100)
`

test.each([
  ['20ms:crash:S2', 'TOKEN from S1 does not reach S2'],
  ['10ms:crash:S1', 'TOKEN from S3 does not reach S1'],
])('after %s, a loss is told that lies between two other nodes', async (fault, words) => {
  expect(await told(RING, fault)).toContain(words)
})

test('the verdict does not give the value of a literal', async () => {
  expect(await told(SAGA, '0.5ms:crash:S')).toMatch(
    / is false: its left side is 'release'\. O’s phase is 'release'\.$/,
  )
})

test('a restart is told with its crash, even if the run would fail without it', async () => {
  const story = await told(SAGA, '0.5ms:crash:S', '5ms:reboot:S', '11ms:crash:O')
  expect(story).toMatch(/S crashes\..*S restarts\..*O crashes\./s)
})

const TERMINATION = `
class Root(Node):
    def init(self):
        self.deficit, self.busy, self.done = 0, False, False
    def start(self):
        self.deficit += 1
        self.send(nodes(Worker), "work")
    def on_ack(self, sender):
        self.deficit -= 1
        self.done = self.deficit == 0
class Worker(Node):
    def init(self):
        self.busy = False
    def on_work(self, sender):
        if self.busy:
            self.send(sender, "ack")
        self.busy = True
@always
def safe():
    return not (any(w.busy for w in states(Worker)) and any(r.done for r in states(Root)))
`

test('a restart tells what the node does at its second start', async () => {
  expect(await told(TERMINATION, '5ms:reboot:R')).toContain(
    'which is now 0 (line 4). At its start, R sets its deficit to 1 and sends WORK to W (lines 6 and 7).',
  )
})

test('a loss that violates the invariant at a restart is told once', async () => {
  const protocol = `
class Root(Node):
    def init(self):
        self.done = False
    def start(self):
        self.send(nodes(Worker), "work")
    def on_ack(self, sender):
        self.done = True
class Worker(Node):
    def init(self):
        self.busy = False
    def on_work(self, sender):
        self.busy = True
        self.send(sender, "ack")
@always
def kept():
    return all(w.busy for w in states(Worker)) or not states(Root)[0].done
`
  const story = await told(protocol, '9ms:reboot:W')
  expect(story.match(/loses its busy/g)).toHaveLength(1)
  expect(story).toMatch(/W crashes and restarts\. It loses its busy.* is violated/)
})

test('a fault on a message is told after its sending', async () => {
  expect(await told(TERMINATION, '0ms:duplicate:R/work.1')).toMatch(
    /^At its start, R .*sends WORK to W.*\nWORK from R to W is duplicated/,
  )
})

async function evidenceOf(protocol: string): Promise<string[] | undefined> {
  const run = await recordRun(documentFrom(protocol), inputsOf(protocol, ['5ms:reboot:R']))
  const { trace } = run.model
  const [evidence] = trace.notes?.dependencies?.evidence.values() ?? []
  return evidence?.variables
    .map(({ host, name, isRead }) => `${trace.nameOf(host)}.${name} ${isRead}`)
    .sort()
}

test('a variable of another class is no evidence, though it has the same name', async () => {
  expect(await evidenceOf(TERMINATION)).toEqual(['R.done true', 'W.busy true'])
})

test('a variable at which the invariant did not arrive is not called read', async () => {
  const protocol = `
class Root(Node):
    count = 1
class Peer(Node):
    count = 2
    def init(self):
        self.asks, self.grants = True, True
@always
def safe():
    peers = states(Peer)
    return len(peers) < 2 or not (peers[0].asks and peers[1].grants)
`
  expect(await evidenceOf(protocol)).toEqual([
    'P1.asks true',
    'P1.grants false',
    'P2.asks false',
    'P2.grants true',
  ])
})
