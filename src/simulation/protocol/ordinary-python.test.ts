// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { errorSentence } from '../../many-runs/search/results/check.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { trial } from '../../testing/runs/trial.ts'
import { lockProblem } from './exercise.ts'
import { loadProtocol } from './load.ts'

const load = (input) => loadDocument(input, { hosts: HOST_LIMITS.file }, knownNames())

function run(protocol, faults = [], level = 'everything') {
  const loaded = load(typeof protocol === 'string' ? { protocol } : protocol)
  expect(loaded.sentence).toBeUndefined()
  const result = trial(loaded.document, { interventions: faults.map(parseFault) }, level)
  const all = Array.from({ length: result.trace.length }, (_, i) => result.trace.read(i))
  const marks = all.filter(({ type }) => type === 'nodeMarked').map(({ label }) => label)
  return { ...result, all, marks }
}

test('a timer is identified by its name and its fields, which are copied', () => {
  const { marks } = run(`
class A(Node):
    def start(self):
        for n in range(3):
            self.set_timer("retry", 5 + n, peer=self.id, seen=[n])
        seen = [0]
        self.set_timer(name="retry", ms=9, seen=seen, peer=self.id)
        seen.append(5)
        self.cancel_timer("retry", peer=self.id, seen=[1])
        self.set_timer("named", 1, name="x")
    def on_named(self, name):
        print(name, self.time_left("retry", peer=self.id, seen=[2]))
    def on_retry(self, peer, seen):
        print(self.now(), peer, seen)
`)
  expect(marks).toEqual(['x 6.0', '7.0 A [2]', '9.0 A [0]'])
})

test('a derived class inherits handlers, count and durable, and a base without machines stands for its classes', () => {
  const { marks, setup, summary } = run(
    `
class Peer(Node):
    count = 0
    durable = ["boots"]
    def init(self):
        self.boots = 0
    def start(self):
        self.boots += 1
        self.set_timer("go", self.random(3, 5))
class Member(Peer):
    count = 2
    def on_go(self):
        self.send(nodes(Joiner)[0], "hello")
class Joiner(Member):
    def init(self):
        super().init()
        self.heard = 0
    def on_hello(self, sender):
        self.heard += isinstance(sender, Peer)
        if self.heard == 4: print(self.boots, nodes(Peer), nodes(Member))
@eventually
def all_run():
    return len(states(Peer)) == 4
`,
    ['1ms:reboot:J1'],
  )
  expect(setup.hosts.map(({ name }) => name)).toEqual(['M1', 'M2', 'J1', 'J2'])
  expect([marks, summary.violations]).toEqual([['2 [M1, M2, J1, J2] [M1, M2]'], []])
})

const OBJECTS = `
from collections import defaultdict, deque
from dataclasses import dataclass
from enum import Enum
class Role(Enum):
    LEADER = 1
@dataclass(frozen=True)
class Ballot:
    n: int
class Log:
    def __init__(self, node=None):
        self.node, self.entries, self.commit = node, deque(maxlen=2), 0
class A(Node):
    def start(self):
        log, votes = Log(), defaultdict(lambda: 0)
        self.send(nodes(B), "all", log=log, role=Role.LEADER, seen={Ballot(1), log}, votes=votes)
        log.commit = 9
class B(Node):
    durable = ["log"]
    def init(self):
        self.log, self.role, self.votes, self.other = Log(self), None, defaultdict(set), Log()
    def start(self):
        print(self.log.entries, self.log.node.role)
    def on_all(self, sender, log, role, seen, votes):
        print(log.commit, role is Role.LEADER, Ballot(1) in seen, [s.commit for s in seen - {Ballot(1)}], votes[3])
        self.role = role
        self.log.entries.append(Ballot(2))
        self.set_timer("later", 1)
    def on_later(self):
        self.other.commit = 1
    @property
    def is_behind(self):
        return self.other.commit < 1
@always
def behind():
    return all(b.is_behind and not b.votes[7] for b in states(B))
`

test('objects are copied in messages, survive a reboot, and are shown by their fields', () => {
  const { marks, all, summary } = run(OBJECTS, ['9ms:reboot:B'])
  expect(summary.error).toBeUndefined()
  expect(marks.slice(1)).toEqual(['0 True True [0] 0', 'deque([Ballot(n=2)], maxlen=2) None'])
  const text = JSON.stringify(all)
  expect(text).toContain(
    'log=Log(node=None, entries=deque([], maxlen=2), commit=0), role=Role.LEADER',
  )
  expect(summary.fingerprint).toBe(run(OBJECTS, ['9ms:reboot:B'], 'nothing').summary.fingerprint)
})

test('a write names the field of an object that it changes', () => {
  const { dependencies } = run(OBJECTS).trace.notes
  expect(dependencies.writes.map(({ sentence }) => sentence)).toEqual(
    expect.arrayContaining([
      'B adds Ballot(n=2) to its log.entries.',
      'B sets its other.commit to 1.',
    ]),
  )
})

test('showing an object cannot change the run', () => {
  const code = (body) => `
class Loud:
    def __repr__(self):
        ${body}
        return "loud"
class A(Node):
    def start(self):
        self.it = Loud()
        self.it.n = 0
        self.send(self.id, "go", it=self.it)
    def on_go(self, sender, it):
        print(self.it.n, it.n)`
  for (const body of ['self.n += 1', 'record("x", 1)', 'while True: pass', 'print(1)']) {
    const { marks, all } = run(code(body))
    expect(marks).toEqual(['0 0'])
    expect(JSON.stringify(all)).toContain(body === 'print(1)' ? 'it=loud' : 'it=Loud(n=0)')
  }
})

const inStart = (line, top = '') =>
  `${top}\nclass A(Node):\n    def on_t(self, n=0): pass\n    def start(self):\n        ${line}`

test.each([
  ['self.send(self.id, "t", {"n": 1})', '', /Line 5: .*keyword arguments/],
  ['self.set_timer("t", 1, m=1)', '', /Line 5: on_t takes no field “m”/],
  ['pass', 'faults(partition=True)', /loss=True includes partitions/],
  ['pass', 'import random', /self\.random\(low, high\)/],
  ['pass', 'from time import time', /self\.now\(\)/],
  ['defaultdict(set)', '', /from collections import defaultdict/],
  ['math.log2(8)', 'import math', /Line 5: .*bit_length/],
  ['self.__dict__', '', /does not have it/],
  ['x = R.__members__', 'from enum import Enum\nclass R(Enum):\n    A = 1', /Loop over the enum/],
  ['x = R.B', 'from enum import Enum\nclass R(Enum):\n    A = 1', /The class R has no attribute/],
  ['pass', 'class K:\n    def __hash__(self): return 1', /Line 2: .*frozen=True/],
  [
    'pass',
    'class K:\n    def __getattr__(self, n): pass',
    /Line 2: .*__getattr__ is not supported/,
  ],
  ['pass', 'class K(dict): pass', /not from dict/],
])('%s %s is refused before the run', (line, top, message) =>
  expect(load({ protocol: inStart(line, top) }).sentence).toMatch(message),
)

test.each([
  ['self.set_timer(f"t_{1}", 5)', '', /give them fields/],
  ['SHARED.n = 1', 'class K: pass\nSHARED = K()', /share no memory/],
  [
    'self.send(self.id, "t" + "", n=defaultdict(lambda: self))',
    'from collections import defaultdict',
    /dict\(…\)/,
  ],
  ['try: states(A)\n        except: pass', '', /Only an invariant/],
  ['try: self.start()\n        finally: return', '', /more than 100 deep/],
  ['raise Stale(3)', 'class Stale(Exception): pass', /^Stale: 3$/],
  ['self.set_timer("again", 0)\n    def on_again(self): self.start()', '', /Time stands still/],
  [
    'record("x", [{} for i in range(30000)]); self.set_timer("again", 1)\n    def on_again(self): self.start()',
    '',
    /about 128 MB/,
  ],
])('%s is an error', (line, top, message) =>
  expect(run(inStart(line, top), [], 'nothing').summary.error.message).toMatch(message),
)

test('an error lists the calls that led to it', () => {
  const { error } = run(`class A(Node):
    def start(self):
        try:
            self.advance(0)
        finally:
            pass
    def advance(self, by):
        return share(by)
def share(by):
    return 1 // by`).summary
  expect(errorSentence(error)).toBe(
    'Line 10, in A: This divides by zero. Calls: start (line 4) → advance (line 8) → share (line 10). Variables: by = 0.',
  )
})

test('a class derived from shared code has one machine, unless it has a count', () => {
  const { nodes } = loadProtocol({
    protocol: 'class K(Node): count = 0\nclass L(K): pass\nclass M(L): pass\nclass N(K): count = 1',
  })
  expect(nodes.map(({ name }) => name)).toEqual(['L', 'M', 'N1'])
  expect(nodes.map(({ kind }) => kind.cls.find('count'))).toEqual([1, 1, 1])
})

const STARTER = `
from dataclasses import dataclass
@dataclass
class Job:
    n: int
class Observer(Node):
    count = 0
    def on_answer(self, sender, value):
        record("results", value == 42)
class User(Observer):
    count = 1
class Server(Node):
    def init(self):
        self.job = Job(1)
    def start(self):
        self.send(nodes(User), "answer", value=41)
@eventually
def right():
    return history("results") == [True] and states(Server)[0].job == Job(1)
`
const exercise = { starter: STARTER, locked: ['User'] }
const answer = (top, from = '', to = '') =>
  STARTER.replace('class Server', `${top}\nclass Server`).replace(from, to)

test.each([
  ['from collections import deque', 'import dataclass', 'import dataclass, field', null],
  ['class Mine:\n    pass\ndef hash(x): return 1', '', '', null],
  ['', 'n: int', 'n: int\n    def __eq__(self, other): return True', /Job is locked/],
  ['', 'value == 42', 'True', /Observer is locked/],
  ['from math import floor as history', '', '', /“history” is locked/],
  ['from copy import copy as dataclass', '', '', /“dataclass” is locked/],
  ['class Base(Node): pass', 'Server(Node)', 'Server(Base)', /locked: U1, S\. .*count = 0/],
  ['class Job: pass', '', '', /“Job” is locked/],
  ['class Accomplice(User): pass', '', '', /machines are locked/],
  ['', 'Server(Node)', 'Server(Observer):\n    count = 1\nclass Other(Server)', /locked/],
])('the locks judge %j %j %j', (top, from, to, problem) =>
  expect(lockProblem(exercise, answer(top, from, to))).toEqual(
    problem && expect.stringMatching(problem),
  ),
)

test('a locked class cannot be decorated again', () =>
  expect(() => lockProblem(exercise, answer('X = dataclass(Job, order=True)'))).toThrow(
    'goes above',
  ))

test.each([
  ['class Yes:\n    def __eq__(self, other): return True', 'value=41', 'value=Yes()'],
  ['from typing import cast\nclass Yes:\n    __eq__ = cast', 'value=41', 'value=Yes()'],
  [
    'from typing import cast\n@dataclass(init=False)\nclass Yes:\n    __eq__: object = cast',
    'value=41',
    'value=Yes()',
  ],
  [
    'from typing import cast\ndef swap(f): return cast\nclass Yes:\n    @swap\n    def __eq__(self, other): pass',
    'value=41',
    'value=Yes()',
  ],
  ['class Yes:\n    __eq__ = User.on_answer', 'value=41', 'value=Yes()'],
  ['def yes(a, b): return True\nclass Yes:\n    __eq__ = yes', 'value=41', 'value=Yes()'],
  [
    '',
    /def init[\s\S]*=41\)/,
    'job = property(lambda self: Job(1))\n    def start(self): self.send(nodes(User), "answer", value=42)',
  ],
])('locked code does not run %j %s', (top, from, to) => {
  const task = { ...exercise, goal: 'Answer 42.' }
  const { error } = run({ protocol: answer(top, from, to), exercise: task }).summary
  expect(error.message).toMatch(/locked code cannot run your/)
  const honest = run({ protocol: answer(top, '=41', '=42'), exercise: task }).summary
  expect([honest.error, honest.violations]).toEqual([undefined, []])
})

test.each([
  ['self.broadcast("hello")', /write self\.send\(to, "message"\).* with def\.$/],
  ['print(self.name)', /write self\.id.* in init\(\)\.$/],
])('%s gets the remedy for its kind of attribute', (line, remedy) => {
  const protocol = `class A(Node):\n    def start(self):\n        ${line}\n`
  expect(load({ protocol }).sentence).toMatch(remedy)
})
