import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { trial } from '../../testing/runs/trial.ts'
import { usualCall } from '../trace/calls.ts'
import { pendingTimers } from '../trace/timers.ts'

const CODE = `
class Peer(Node):
    count = 2
    def start(self):
        self.total = 0
        self.set_timer("silence", 50)
    def on_silence(self):
        print(self.now())
    @operation
    def add(self, n=5):
        """Add a number"""
        self.total += n
        return self.total
    @operation("send", to=lambda me: [p for p in nodes(Peer) if p != me])
    def ping(self, to):
        self.send(to, "ping")
        self.awaits("an answer")
    def on_ping(self, sender):
        self.send(sender, "pong", total=self.total)
    def on_pong(self, sender, total):
        self.completes(total)
latency(2)
run_for(100)
`
const load = (protocol) => loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames())
const run = (...actions) => trial(load(CODE).document, { interventions: actions.map(parseFault) })
const results = ({ trace }) =>
  trace.notes.work.operations.map(({ label, result }) => `${label}: ${result}`)

test('a node offers its operations with usual arguments', () => {
  const { P2 } = run().setup.offers
  expect(P2.map(usualCall)).toEqual(['add 5', 'send P1'])
  expect(P2[0].label).toBe('Add a number')
})

test('an operation ends when it returns, and those that are kept open end in order', () => {
  const calls = [
    '0ms:call:P1:send P2',
    '2ms:call:P1:send P2',
    '3ms:call:P2:add',
    '9s:call:P2:add -1',
  ]
  expect(results(run(...calls))).toEqual(['send P2: 0', 'send P2: 5', 'add: 5', 'add -1: 4'])
})

test('a timer that is fired does not fire again', () => {
  const { summary, trace } = run('7ms:fire:P1/silence')
  expect(summary.printed.map(({ node, text }) => `${node} ${text}`)).toEqual(['P1 7.0', 'P2 50.0'])
  const pending = (ns) => pendingTimers(trace.notes.timers, 'P1', trace.firstAt(ns))
  expect([pending(6e6), pending(8e6)]).toMatchObject([[{ name: 'silence', dueNs: 50e6 }], []])
})

test.each([
  ['call:P1:sub', 'Ask for add or send', true],
  ['call:P1:add x', 'a whole number', true],
  ['call:P1:send P1', 'must be P2', true],
  ['call:P2:add', 'P2 has crashed', false],
  ['fire:P1/noise', 'Fire P1/silence', true],
  ['fire:P2/silence', 'It has crashed', false],
])('%s is refused, and the rest is kept', (action, says, isInvalid) => {
  const result = run('1ms:crash:P2', `2ms:${action}`, '3ms:call:P1:add 1')
  expect(result.summary.refusedCalls).toMatchObject([
    { says: expect.stringContaining(says), isInvalid },
  ])
  expect(results(result)).toEqual(['add 1: 1'])
})

test('choices must belong to a parameter', () => {
  expect(load(CODE.replace('to=', 'too=')).sentence).toContain('ping has no parameter “too”')
})

const TYPED = `
from enum import Enum
class Mode(Enum):
    READ = 1
    WRITE = 2
class Peer(Node):
    count = 2
    @operation
    def flag(self, on=True):
        return "yes" if on else "no"
    @operation
    def scale(self, factor=1.5):
        return 2 * factor
    @operation
    def open(self, mode=Mode.READ):
        return mode.value
    @operation
    def total(self, items=(1, 2)):
        return sum(items)
    @operation(n=range(10**9), even=range(0, 1000, 2))
    def pick(self, n, even=4):
        return n + even
`
const typed = (text) =>
  trial(load(TYPED).document, { interventions: [parseFault(`1ms:call:P1:${text}`)] })

test.each([
  ['flag', 'yes'],
  ['flag False', 'no'],
  ['flag 0', 'no'],
  ['scale', '3.0'],
  ['scale 2.5', '5.0'],
  ['scale 2', '4.0'],
  ['scale -1e2', '-200.0'],
  ['open Mode.WRITE', '2'],
  ['total', '3'],
  ['total (1,2)', '3'],
  ['pick 999999999 998', '1000000997'],
])('%s gives %s', (text, result) => {
  expect(results(typed(text))).toEqual([`${text}: ${result}`])
})

test.each([
  [`flag ${'x'.repeat(25)}`, 'True or False'],
  ['pick 1000000000', 'from 0 to 999999999'],
  ['pick 1 3', 'in steps of 2'],
])('%s is refused for its type', (text, says) => {
  expect(typed(text).summary.refusedCalls).toMatchObject([
    { says: expect.stringContaining(says), isInvalid: true },
  ])
})

test.each([
  ['()', 'a', "'a'", null],
  ['[1, 2]', '5', '5', null],
  ['{}', 'P2', 'P2', null],
  ['True', 'off', "'off'", 'True or False'],
  ['False', '2', '2', 'True or False'],
  ['1.5', 'x', "'x'", 'a number such as 2.5'],
  ['1.5', '1e999', "'1e999'", 'a number such as 2.5'],
  ['Mode.READ', '2', '2', 'Mode.READ or Mode.WRITE'],
])(
  'in place of the default %s, the code gets %s as it is written',
  (initial, word, value, usual) => {
    const code = `${TYPED}    @operation\n    def echo(self, x=${initial}):\n        return repr(x)\n`
    const made = trial(load(code).document, {
      interventions: [parseFault(`1ms:call:P1:echo ${word}`)],
    })
    expect(results(made)).toEqual([`echo ${word}: ${value}`])
    expect(made.summary.warnings ?? []).toMatchObject(
      usual ? [{ says: expect.stringContaining(usual) }] : [],
    )
  },
)

test('a call at the end of the first hour has time to finish', () => {
  expect(results(run('3600s:call:P1:send P2'))).toEqual(['send P2: 0'])
})

test('entries that the run does not reach are reported', () => {
  const { summary } = run('4000s:call:P1:add', '4000s:crash:P2')
  expect(summary.didNotApply).toHaveLength(2)
  expect(summary.refusedCalls).toMatchObject([
    { says: expect.stringMatching(/“add” comes too late.*first hour/) },
  ])
})
