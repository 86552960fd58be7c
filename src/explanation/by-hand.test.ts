// @slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { readExperiment } from '../testing/experiments/experiment-text.ts'
import { stage } from '../testing/experiments/staged.ts'
import { command } from '../testing/runs/command.ts'

const BLUE = [
  '0ns:call:P1:propose blue',
  '4.122ms:lose:P1/accept.1@A2',
  '4.122ms:lose:P1/accept.1@A3',
]
const MINORITY = ['0ns:call:C1:write 1', '180.6ms:isolate:S1,S2,C1']
const RIVALS = [
  ...['0ns:call:C1:write 1', '181ms:isolate:S2,C1'],
  ...['182ms:call:C1:write 2', '208ms:call:C2:write 3'],
]

test.each([
  ['raft-log', RIVALS, {}, /C1 resends.*“write 2”.*“write 3”.*commits entry 2 \(x=3\)/s],
  ['raft-log', [...RIVALS, '500ms:heal:cable'], {}, /\(x=3\).*heals.*S2 replaces entry 2/s],
  [
    'raft-log',
    [...RIVALS, '499ms:crash:C1', '500ms:heal:cable'],
    {},
    /heals.*S2 steps down.*S2 replaces entry 2/s,
  ],
  [
    'raft-log',
    ['0ns:call:C1:write 1', '181ms:isolate:S1', '182ms:call:C1:write 2'].concat(
      '200ms:heal:cable',
      '200.001ms:fire:S1/timeout',
    ),
    {},
    /votes against S1, because its own log is more up to date/,
  ],
  ['paxos', ['0ns:call:P1:propose a', '0ns:call:P2:propose b'], {}, /“propose a”.*P1 decides b/s],
  [
    'price-of-consistency',
    ['0ns:call:A:write', '200ms:call:B:read'],
    {},
    /“write”.*A commits v1.*“read”.*B returns v1/s,
  ],
  [
    'paxos',
    [...BLUE, '8.193ms:crash:P1', '8.193ms:crash:A3', '8.193ms:call:P2:propose red'],
    {},
    /P2 adopts “blue”/,
  ],
  ['paxos', [...BLUE, '47.138ms:call:P2:propose red'], {}, /P2 adopts “blue”/],
  ['raft-log', MINORITY, { servers: 5 }, /becomes leader, because/],
  [
    'raft-log',
    [...MINORITY, '180.6ms:call:C2:write 2'],
    { servers: 5 },
    /a majority \(S3, S4 and S5\) has stored it/,
  ],
  [
    'mutual-exclusion',
    ['0ns:call:P3:request', '0ns:call:P1:request'],
    {},
    /P1 defers its REPLY to P3.*P3 replies to P1/s,
  ],
  [
    'eventual-consistency',
    ['0ns:call:A:add milk', '41.077ms:call:B:remove milk', '41.077ms:call:A:add milk'],
    {},
    /: “add milk”.*keeps the milk/s,
  ],
])('in %s, %j is told up to its answer', async (id, entries, values, answer) => {
  const { causes } = await readExperiment(libraryDocument(id), entries, {
    seed: 1,
    parameters: { byHand: 'on', ...values },
  })
  expect(causes).toMatch(answer)
})

test('a violation is told by the operation that waits, and the other call has its row', async () => {
  const before = { parameters: { byHand: 'on' } }
  const { title, verdict, rows } = await readExperiment(libraryDocument('raft-log'), RIVALS, before)
  expect([title, verdict]).toEqual([
    expect.stringMatching(/^C1’s write is not answered/),
    'violation',
  ])
  expect(rows.at(-1)).toMatch(/C2: write 3.*committed/)
})

test('a fault as the first entry is the headline', async () => {
  const before = { parameters: { byHand: 'on' } }
  const { title } = await readExperiment(
    libraryDocument('lamport-clocks'),
    ['0ns:crash:P1'],
    before,
  )
  expect(title).toBe('P1 crashes')
})

const BUSY = `
class Client(Node):
    def init(self):
        self.open = None
    @operation
    def get(self, key="a"):
        """Get a value"""
        if self.open:
            self.fails("busy", label="get " + key)
        else:
            self.open = key
            self.awaits("a reply")
            self.send(nodes(Server), "get")
    def on_value(self, sender):
        self.because("takes the value", "the reply answers its open call")
        self.completes(1)
class Server(Node):
    def on_get(self, sender):
        self.send(sender, "value")
`

test('an operation fails at its own instant, and the list goes on to the end of another', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'busy-')), 'busy.py')
  writeFileSync(file, BUSY)
  const calls = ['5ms:call:C:get a', '6ms:call:C:get b'].flatMap((call) => ['--at', call])
  const { explanation, operations } = JSON.parse(
    (await command('run', '--file', file, ...calls, '--explain')).out,
  )
  rmSync(dirname(file), { recursive: true })
  expect(operations[explanation.subject]).toMatchObject({ label: 'get b', state: 'failed' })
  expect(operations[0].endMs).toBeGreaterThan(6)
  expect(operations[1].endMs).toBe(6)
  expect(explanation.steps.filter(({ reason }) => reason)).toMatchObject([
    { atMs: operations[0].endMs },
  ])
})

test('a multicast that is held at one receiver is shown until it has reached the other', async () => {
  const after = async (...actions) =>
    (
      await readExperiment(libraryDocument('causal-multicast'), actions, {
        parameters: { byHand: 'on' },
      })
    ).atMs
  const call = '0ns:call:P3:multicast X'
  const held = await Promise.all(
    ['P1', 'P2'].map((at) => after(call, `0ns:hold:P3/post.1@${at}=10s`)),
  )
  expect(Math.min(...held)).toBeGreaterThan(0)
  expect(Math.max(...held)).toBe(await after(call))
})

test.each([
  ['raft-log', 'C1:write 1, +181:isolate:S2,C1, +1:C1:write 2, +27:C2:write 3, +300:heal:cable'],
  ['paxos', 'P1:propose a, P2:propose b'],
  ['raft-election', 'S1:elect, S2:elect'],
])('%s keeps its stage and all its lanes beside a long history', async (id, steps) => {
  const {
    panels,
    views: [diagram],
  } = (await stage(id, 0, steps)).drawing()
  expect(panels.map(({ name }) => name)).toContain('Machines')
  expect(diagram.lanes).toHaveLength(5)
})

test('idle machines keep their lanes, so that the user can point at them', async () => {
  const {
    views: [diagram],
  } = (await stage('two-phase-commit', 50, 'C:begin T, C:write T c 1')).drawing()
  expect(diagram.lanes.map(({ nodes }) => nodes[0].name)).toEqual(['C', 'P1', 'P2', 'P3'])
})

test('a machine that the figures lack is drawn when it is asked', async () => {
  expect((await stage('consistent-hashing', 0, 'N26:lookup 54')).findings).toEqual([])
})

test('the list has the decisions of every call', async () => {
  const { screen, findings } = await stage('lamport-clocks', 1, 'P1:send P2, P3:local')
  expect(screen.lines.map(({ sentence }) => sentence).join()).toMatch(/P1 stamps.*P3 stamps/)
  expect(findings).toEqual([])
})

test.each([
  ['causal-multicast', 'P3:multicast X, hold:P3/post.1@P1=10s', 'P1'],
  ['paxos', 'P1:propose a, hold:A1/promise.1=10s', 'P1'],
])('in %s, a held message has a dashed arrow', async (id, steps, receiver) => {
  const { drawing, screen } = await stage(id, 0, steps)
  const { drawn, sketch } = drawing().views[0]
  const { item } = drawn.find((each) => each.item.underWayTo?.length)
  expect(item.underWayTo[0].name).toBe(receiver)
  expect(screen.lines.map(({ sentence }) => sentence).join()).toMatch(`to ${receiver}`)
  expect(sketch.shapes.some(({ dashed }) => dashed)).toBe(true)
})

test('the number of a late message stands before those of later causes', async () => {
  expect((await stage('lost-reply', 0, 'A:get, hold:*=10s')).findings).toEqual([])
})

test('a figure that changes only at time 0 is kept', async () => {
  const { drawing } = await stage('lamport-clocks', 0, 'P1:send P2, hold:P1/message.1=10s')
  expect(drawing().figures).toHaveLength(1)
})

test('equal decisions of separate calls each follow their own call', async () => {
  const calls = ['1ms:call:A:add milk', '2ms:call:A:add milk']
  const { causes } = await readExperiment(libraryDocument('eventual-consistency'), calls, {
    parameters: { byHand: 'on' },
  })
  expect(causes).toMatch(/^(You tell A: “add milk”\.\nA adds milk at once.*\n){2}/)
})

test('a restart that changes no operation does not bring back an earlier headline', async () => {
  const document = libraryDocument('raft-election')
  const crash = ['1us:call:S1:elect', '19.927ms:crash:S1']
  for (const entries of [crash, [...crash, '209ms:reboot:S1']]) {
    const { title } = await readExperiment(document, entries, { parameters: { byHand: 'on' } })
    expect(title).toBe('S4 is elected leader of term 2')
  }
})
