// @slow
import { expect, test } from 'vitest'
import { faultMenu } from '../../analysis/faults/fault-menu.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { pcapng } from '../../sharing/export/pcapng.ts'
import { traceEvents } from '../../sharing/export/trace-events.ts'
import paxos from '../../testing/fixtures/paxos.py?raw'
import { trial } from '../../testing/runs/trial.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'

const load = (input) => loadDocument(input, { hosts: HOST_LIMITS.file }, knownNames())

function run(protocol, faults = [], more = {}, level = 'everything') {
  const loaded = load(typeof protocol === 'string' ? { protocol } : protocol)
  expect(loaded.sentence).toBeUndefined()
  const result = trial(loaded.document, { interventions: faults.map(parseFault), ...more }, level)
  const all = Array.from({ length: result.trace.length }, (_, i) => result.trace.read(i))
  const of = (type) => all.filter((record) => record.type === type)
  return { ...result, of, marks: of('nodeMarked').map(({ label }) => label) }
}

test.each(['lanes("C2", "C1")', 'latency(1, sender="C2")', 'clock("C2", offset=5)'])(
  '%s finds a node whose class has not been used yet',
  (call) => {
    const clients = 'class Client(Node):\n    count = 2\n'
    expect(load({ protocol: clients + call }).sentence).toBeUndefined()
    expect(load({ protocol: clients + call.replace('C2', 'C3') }).sentence).toContain(
      'no node “C3”',
    )
  },
)

const STREAM = `
class Sender(Node):
    def start(self):
        for n in range(1, 5):
            self.send(nodes(Receiver), "item", n=n)
class Receiver(Node):
    def on_item(self, sender, n):
        self.mark(n)
`

test.each([
  [[], '', '1234'],
  [['0ms:lose:S/item.2'], '', '134'],
  [['0ms:duplicate:S/item.2@R'], '', '12234'],
  [['0ms:delay:S/item.2=9ms'], '', '1234'],
  [['0ms:delay:S/item.1=5ms', '0ms:delay:S/item.3=9ms', '0ms:lose:S/item.2'], '', '134'],
  [['0ms:delay:S/item.2=9ms'], 'faults(reordering=True)', '1342'],
  [['0ms:isolate:R', '500us:heal:cable'], '', ''],
  [['0ms:pause:R1=20ms'], '', '1234'],
  [['0ms:pause:R=20ms', '9ms:reboot:R'], '', ''],
  [['0ms:crash:R'], '', ''],
])('under %j %s the receiver gets %s', (faults, claims, expected) => {
  const { marks, summary } = run(STREAM + claims, faults)
  expect(marks.join('')).toBe(expected)
  expect(summary.didNotApply).toEqual([])
})

test('a message takes 1 to 2 ms, and its link keeps the order', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { of, marks } = run(STREAM, [], { seed })
    expect(marks.join('')).toBe('1234')
    for (const { time } of of('accepted')) expect(time >= 1e6 && time <= 2.03e6).toBe(true)
  }
})

test('fields are copied when they are sent, and for each receiver', () => {
  const { marks } = run(`
class Sender(Node):
    def start(self):
        items = [1]
        self.send(nodes(Receiver), "put", items=items)
        items.append(2)
class Receiver(Node):
    count = 2
    def on_put(self, sender, items):
        items.append(0)
        print(items)
`)
  expect(marks).toEqual(['[1, 0]', '[1, 0]'])
})

test('a reboot restores durable variables between init and start, and ends timers', () => {
  const { marks } = run(
    `
class Counter(Node):
    durable = ["saved"]
    def init(self):
        self.saved = self.lost = 0
    def start(self):
        self.mark(f"{self.saved} {self.lost}")
        self.saved += 1
        self.lost += 1
        self.set_timer("tick", 50)
        self.set_timer("tick", 10)
    def on_tick(self):
        self.mark(self.now())
`,
    ['5ms:reboot:C'],
  )
  expect(marks).toEqual(['0 0', '1 0', '15.0'])
})

test('a clock has an offset and a drift, which its timers follow', () => {
  const { marks } = run(`
class Fast(Node):
    def start(self):
        self.set_timer("tick", 100)
    def on_tick(self):
        self.mark((self.now(), true_time()))
clock(Fast, offset=7, drift=1)
`)
  expect(marks).toEqual(['(107.0, 50.0)'])
})

test('Paxos decides, with the same run at every recording level', () => {
  const { summary, setup } = run(paxos)
  expect(setup.hosts.map(({ name }) => name)).toEqual(['A1', 'A2', 'A3', 'P1', 'P2'])
  expect(summary).toMatchObject({ violations: [], exercised: ['agreement', 'termination'] })
  const silent = run(paxos, [], {}, 'nothing').summary
  expect([silent.fingerprint, silent.events]).toEqual([summary.fingerprint, summary.events])
})

test('a violation says when the invariant was false', () => {
  expect(run(paxos, ['0ms:crash:A1', '0ms:crash:A2']).summary.violations).toEqual([
    {
      check: 'termination',
      time: 600e6,
      says: 'The invariant is false when the run ends.',
    },
  ])
})

test('an invariant is checked after every handler, also if it reads only a history', () => {
  const { summary } = run(`${STREAM.replace('self.mark(n)', 'record("got", n)')}
@always
def not_three():
    return history("got")[-1:] != [3]
`)
  expect(summary.violations).toMatchObject([
    { check: 'not_three', says: 'The invariant becomes false when R receives ITEM from S.' },
  ])
})

test.each([
  ['self.mark(1 // (n - 2))', /zero/, 'R'],
  ['self.mark(states(Sender))', /Only an invariant/, 'R'],
  ['self.mark(history("x"))', /Only an invariant/, 'R'],
  ['self.send(sender, "it" + "m")', /no handler on_itm/, 'R'],
  ['self.send(self.id, "item", n=self)', /self\.id/, 'R'],
  ['while True: pass', /200,000 steps/, 'R'],
  ['self.send([self.id] * 60000, "item", n=0)', /100,000 messages/, 'R'],
])('%s is an error with its line, not a violation', (line, message, where) => {
  const { summary } = run(STREAM.replace('self.mark(n)', line), [], {}, 'nothing')
  expect(summary.error).toMatchObject({ line: 8, where, message: expect.stringMatching(message) })
  expect(summary.error.variables.map(({ name }) => name)).toContain('n')
  expect(summary.violations).toEqual([])
})

test.each(['always', 'eventually'])('an error under @%s is not a violation', (decorator) => {
  const { summary } = run(`${STREAM}@${decorator}\ndef broken():\n    return [][0]\n`)
  expect(summary).toMatchObject({ violations: [], error: { line: 11, where: 'broken' } })
})

test('a value that contains itself does not end a recorded run', () => {
  const code =
    'class A(Node):\n    def init(self):\n        self.x = []\n        self.x.append(self.x)'
  expect(run(code).summary.error).toBeUndefined()
})

test.each([
  ['"prepare", ballot=self', '"prepar", ballot=self', /Line 42: .*on_prepar .*nearest is prepare/],
  [
    '"accepted", ballot=ballot',
    '"accepted", balot=ballot',
    /Line 21: .*“balot”.*nearest is ballot/,
  ],
  [', accepted=self.accepted', '', /Line 15: on_promise needs the field “accepted”/],
  ['ballot > self.promised', 'ballot > self.promissed', /Line 13: .*nearest is promised/],
  ['if p.decided}', 'if p.decidd}', /Line 65: .*nearest is decided/],
  ['["promised", "accepted"]', '["promised", "acepted"]', /Line 6: .*nearest is accepted/],
  ['cancel_timer("propose")', 'cancel_timer("propos")', /Line 59: .*nearest are propose/],
  ['earlier else', 'earler else', /Line 51: .*nearest is earlier/],
  ['def init', 'def __init__', /Line 8: .*init\(self\)/],
  ['return all(', 'all(', /Line 69: .*must return/],
  ['loss=True', 'los=True', /Line 74: .*nearest is loss/],
  ['count = 3', 'count = 300', /Line 4: count must be/],
])('changing %s to %s is reported before the run', (from, to, message) => {
  expect(load(paxos.replace(from, to)).sentence).toMatch(message)
})

test.each([
  ['CRLF', paxos.replaceAll('\n', '\r\n')],
  ['tabs', paxos.replaceAll('    ', '\t')],
  ['a byte order mark', `\ufeff${paxos}`],
  ['a Markdown fence', `\`\`\`python\n${paxos}\`\`\`\n`],
])('a file with %s runs', (_, text) => {
  const { document } = load(text)
  expect(document.title).toBe('Single-decree Paxos')
  expect(trial(document).summary.events).toBe(run(paxos).summary.events)
})

test('parameters keep their Python names and values, and may change the machines', () => {
  const code = `
N = param("N", [2, 3])
FAST = param("fast_path", [False, True])
class Server(Node):
    count = N
    def start(self):
        self.mark(FAST is True)
class Sequencer(Node):
    pass
`
  const { setup, marks } = run(code, [], { parameters: { N: 3, fast_path: 'True' } })
  expect(setup.hosts.map(({ name }) => name)).toEqual(['S1', 'S2', 'S3', 'Sequencer'])
  expect(marks).toEqual(['True', 'True', 'True'])
})

test('a loaded document loads again as itself, and may add a story', () => {
  const at = { kind: 'handlerRan', entity: 'A2', where: { handler: 'on_accept' } }
  const story = [{ id: 'accept', title: 'Accept', text: 'A2 accepts.', at }]
  const { document } = load({ protocol: paxos.split('\n'), story, invariants: ['agreement'] })
  expect(load(JSON.stringify(document)).document).toEqual(document)
})

test('the display draws and measures, and its errors leave the run alone', async () => {
  const display = `
show(Proposer, "decided", votes=lambda p: len(p.votes))
message("accept", lambda ballot, value: f"ACCEPT {value}")
@figure
def ballots():
    """Ballots"""
    rows = [{"label": a.id, "cells": [a.promised]} for a in states(Acceptor)]
    return {"type": "table", "title": None, "rows": rows}
@figure
def wrong():
    return {"type": "table", "rows": 3}
@metric
def prepares():
    return sent("prepare")
`
  const plain = run(paxos)
  const drawn = run({ protocol: paxos, protocolDisplay: display })
  expect(drawn.summary.fingerprint).toBe(plain.summary.fingerprint)
  const prepares = plain.of('messageSent').filter(({ message }) => message === 'prepare')
  expect(drawn.summary.metrics.prepares).toBe(3 * prepares.length)
  const model = await loadLessonModel(drawn)
  expect(model.cards[3].rows.map(({ label }) => label)).toEqual(['decided', 'votes'])
  expect(model.unfolded.all.map(({ label }) => label).join()).toMatch(
    /PREPARE\(ballot=\d+\).*ACCEPT [XY]/,
  )
  const last = (name) => model.figures.get(name)({ past: (all) => all.slice(-1) })
  expect(last('ballots')).toMatchObject({ title: 'Ballots', rows: [{ label: 'A1' }, {}, {}] })
  expect(last('wrong').title).toBe('Wrong: error')
  const stale = run({ protocol: paxos, protocolDisplay: 'show(Learner, "x")' }).summary
  expect(stale).toMatchObject({ fingerprint: plain.summary.fingerprint, warnings: [{}] })
})

test('a figure follows the messages and the partitions', () => {
  const protocolDisplay = `
@figure
def wire():
    cells = [f"{m['fields']['n']} {m['state']}" for m in messages(last=2)]
    row = {"label": str(connected(nodes(Sender)[0], nodes(Receiver)[0])), "cells": cells}
    return {"type": "table", "rows": [row]}
`
  const faults = ['0ms:lose:S/item.4', '10ms:isolate:R', '20ms:heal:cable']
  const rows = run({ protocol: STREAM, protocolDisplay }, faults)
    .of('figureDrawn')
    .map(({ data }) => Object.values(JSON.parse(data).rows[0]).join())
  expect(rows).toEqual([
    'True,3 in transit,4 in transit',
    'True,3 delivered,4 in transit',
    'True,3 delivered,4 lost',
    'False,3 delivered,4 lost',
    'True,3 delivered,4 lost',
  ])
})

test('an arrow takes its label and tone from its message, unless it has its own', () => {
  const arrowsWith = (declaration) => {
    const protocolDisplay = `${declaration}
@figure
def wire():
    m = messages()[0]
    edges = [m, {"message": m, "tone": "muted"}, {"message": m, "label": None}]
    return {"type": "graph", "nodes": [{"id": "S"}, {"id": "R"}], "edges": edges}
`
    const { data } = run({ protocol: STREAM, protocolDisplay }).of('figureDrawn').at(-1)
    return JSON.parse(data).edges.map(({ label, tone }) => [label, tone])
  }
  expect(arrowsWith('message("item", lambda n: f"part {n}", tone="group")')).toEqual([
    ['part 1', 'group'],
    ['part 1', 'muted'],
    [undefined, 'group'],
  ])
  expect(arrowsWith('')[0]).toEqual(['ITEM', 'request'])
})

test('costly figures stop with a notice, and do not use up the run’s steps', () => {
  const { summary, of } = run(`
class Ticker(Node):
    def start(self):
        self.on_tick()
    def on_tick(self):
        self.set_timer("tick", 2)
@figure
def costly():
    return {"type": "grid", "columns": 1, "cells": [len([0] * 99000)]}
`)
  expect(summary).toMatchObject({ endReason: 'time' })
  expect(of('figureDrawn').at(-1).data).toContain('Costly: error')
})

test('linearizable() judges a register', () => {
  const judged = (events) =>
    run(`class A(Node):\n    def start(self):\n        self.mark(linearizable(${events}))`).marks[0]
  const write = '(1, "call", "write", 5), (1, "return", "write", 5), (2, "call", "read", None)'
  expect(judged(`[${write}, (2, "return", "read", 5)]`)).toBe('True')
  expect(judged(`[${write}, (2, "return", "read", None)]`)).toBe('False')
})

test('every fault that the menus offer takes effect', () => {
  const { trace, setup, of } = run(paxos)
  const [{ index, time, entity }] = of('messageSent')
  const menus = [trace.nameOf(entity), 'A1'].map((name) =>
    faultMenu({ trace, setup, prefix: index + 1, time }, name),
  )
  const offered = menus.flatMap(({ choices, atOneReceiver = [] }) => [...choices, ...atOneReceiver])
  expect(offered.filter(({ vain }) => !vain)).toHaveLength(15)
  for (const { intervention } of offered) {
    const { summary } = trial(load(paxos).document, { interventions: [intervention] })
    expect(summary.didNotApply).toEqual([])
  }
})

test('the exports have a packet and an arrow for each receiver', () => {
  const { trace, setup, summary } = run(paxos)
  const { messagesSent } = summary.metrics
  expect([...pcapng(trace, setup)]).toHaveLength(2 + messagesSent)
  const events = JSON.parse([...traceEvents(trace, setup)].join('')).traceEvents
  expect(events.filter(({ ph }) => ph === 'f')).toHaveLength(messagesSent)
})
