// @slow
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { parseTime } from '../sharing/links/interventions.ts'
import { run } from './run.ts'
import { whatIf } from './what-if.ts'

const mapOf = async (...args) => JSON.parse((await whatIf(args)).text)
const explanationOf = async (...args) =>
  JSON.parse((await run([...args, '--explain'])).text).explanation
const casesOf = ({ windows }, target) =>
  windows.filter((each) => each.target === target).map((each) => each.case)

test('two-phase commit blocks from the first PREPARE to the last COMMIT', async () => {
  const map = await mapOf('two-phase-commit', '--fault', 'crash')
  expect(map.complete).toBe(true)
  expect(casesOf(map, 'C').slice(-3)).toEqual([
    'coordinator-before-prepare',
    'blocks',
    'coordinator-after-commit',
  ])
  const { fromMs, toMs } = map.windows.find((each) => each.case === 'blocks')
  expect([fromMs, toMs].map(Math.round)).toEqual([59, 163])
  const own = map.windows.filter(({ target }) => target === 'C')
  expect(own.slice(-3).map(({ result }) => result)).toEqual(['failed', 'blocked', 'ok'])
  expect(map.wrongWithoutFault).toBeNull()
})

test('a restart of the coordinator commits from the end of its forced write', async () => {
  const { windows } = await mapOf('two-phase-commit', '--fault', 'reboot')
  const { fromMs } = windows.find((each) => each.case === 'commit-resent')
  const [before, after] = await Promise.all(
    [-0.01, 0.01].map((ms) =>
      explanationOf('two-phase-commit', `--at=${(fromMs + ms).toFixed(6)}ms:reboot:C`),
    ),
  )
  expect([before.case, after.case]).toEqual(['presumed-abort', 'commit-resent'])
})

test.each(['crash', 'reboot', 'isolate', 'lose'])(
  'the fault of each window of %s lies in it, and is explained in the same words',
  async (fault) => {
    const { windows } = await mapOf('lost-reply', '--fault', fault)
    expect(windows.length).toBeGreaterThan(3)
    for (const { at, reboot, fromMs, toMs, target, result: _result, ...outcome } of windows) {
      expect(reboot).toBeNull()
      const ms = parseTime(at.split(':')[0]) / 1e6
      expect(fromMs <= ms && ms < toMs, at).toBe(true)
      expect(at).toContain(`:${fault}:${target}`)
      expect(await explanationOf('lost-reply', '--at', at)).toMatchObject(outcome)
    }
  },
)

test('a run that has its own faults keeps its cases', async () => {
  const delays = ['P1/prepare.1@A2', 'A2/promise.1', 'P1/accept.1@A2', 'A2/accepted.1']
  const clean = ['paxos', '--seed=6', ...delays.map((each) => `--at=0ns:delay:${each}=900`)]
  expect((await explanationOf(...clean, '--at=5ms:crash:A1')).case).toBe('acceptor-silent')
})

test('without cases, the fates tell the windows apart', async () => {
  const map = await mapOf('lost-reply', '--set=byHand=on', '--at=1ms:call:A:add 7', '--fault=crash')
  const own = map.windows.filter(({ target }) => target === 'S')
  expect(own.map((each) => each.case)).toEqual(own.map(() => null))
  expect(own.slice(0, 2).map(({ title }) => title)).toEqual([
    'ADD 7 fails, and it is never executed',
    'ADD 7 fails, although it is executed once',
  ])
})

function saved(name, text) {
  const file = join(mkdtempSync(join(tmpdir(), 'what-if-')), name)
  writeFileSync(file, text)
  return file
}

const GREETING = `class Sender(Node):
    def init(self):
        self.set_timer("go", 5)

    def on_go(self):
        self.send(nodes(Receiver), "hello")


class Receiver(Node):
    count = 2

    def init(self):
        self.greeted = False

    def on_hello(self, sender):
        self.greeted = True


@eventually
def all_greeted():
    return all(each.greeted for each in states(Receiver))
`

test('a student’s protocol has a map, with a loss for each receiver', async () => {
  const { windows } = await mapOf('--file', saved('greeting.py', GREETING), '--fault', 'lose')
  const found = windows.map(({ target, verdict, result }) => [
    target.split('@')[1],
    verdict,
    result,
  ])
  expect(found.sort()).toEqual([
    ['R1', 'violation', 'blocked'],
    ['R2', 'violation', 'blocked'],
  ])
})

test('code that fails without a fault is refused with its line and its error', async () => {
  const file = saved('greeting.py', GREETING.replace('self.greeted = True', '1 / 0'))
  await expect(whatIf(['--file', file, '--fault', 'lose'])).rejects.toThrow(/line 16: .*zero/i)
})

test('a case that harms is wrong, although no check or operation notices', async () => {
  const post = (to, message) => ({ post: { to, message } })
  const ask = { take: { timeoutMs: 20 }, on: { ACK: [{ let: 'done = true' }] }, timeout: [] }
  const client = [{ while: 'not done', do: [post('bank', 'DEPOSIT'), ask] }]
  const serve = [{ take: true }, { let: 'balance = balance + 10' }, post('sender', 'ACK')]
  const twice = {
    ...{ id: 'twice', situation: 'ACK', label: 'twice', effect: 'harms', title: 'Twice' },
    text: 'The deposit is made twice.',
    domains: [{ lose: ['ACK'] }],
    when: [{ metric: 'balance', is: '=', value: 20 }],
  }
  const document = {
    title: 'A deposit',
    hosts: [{ name: 'A' }, { name: 'B' }],
    processes: [
      { name: 'client', host: 'A', args: { do: client } },
      {
        name: 'bank',
        host: 'B',
        args: { do: [{ let: 'balance = 0' }, { while: 'true', do: serve }] },
      },
    ],
    metrics: [{ name: 'balance', label: 'Balance', value: 'bank.balance' }],
    whatIf: { rounds: [{}], cases: [twice] },
  }
  const { windows } = await mapOf(
    '--file',
    saved('deposit.json', JSON.stringify(document)),
    '--fault=lose',
  )
  expect(windows.map((each) => [each.case, each.result])).toEqual([
    [null, 'unknown'],
    ['twice', 'wrong'],
  ])
})

test('a slow map reports its progress on standard error', async () => {
  let nowMs = 0
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += 5000))
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  await mapOf('--file', saved('greeting.py', GREETING), '--fault', 'lose')
  const written = write.mock.calls.flat()
  for (const spy of [clock, write]) spy.mockRestore()
  expect(written[0]).toBe('Finding the faults to try…\n')
  expect(written.slice(-2)).toEqual(['Tried 0 of 2 faults…\n', 'Tried 1 of 2 faults…\n'])
})

test.each([
  [['paxos'], '--fault needs crash, reboot, isolate or lose.'],
  [['paxos', '--fault', 'flood'], 'not “flood”'],
  [['paxos', '--fault', 'crash', '--from', 'soon'], 'is not a time'],
])('%j is refused', async (args, sentence) => {
  await expect(whatIf(args)).rejects.toThrow(sentence)
})
