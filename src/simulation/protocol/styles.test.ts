// Valid protocols in styles that the library's own do not use.
import { expect, test } from 'vitest'
import { setParameter } from '../../cli/selection.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { trial } from '../../testing/runs/trial.ts'

const load = (protocol) => loadDocument({ protocol }, { hosts: HOST_LIMITS.file })

const file = (start, rest = '') => `
class A(Node):
    count = 2
    def start(self):
        ${start}
${rest}
`

function run(protocol, more = {}) {
  const { document, sentence } = load(protocol)
  expect(sentence).toBeUndefined()
  const { trace, summary, setup } = trial(document, more, 'everything')
  const all = Array.from({ length: trace.length }, (_, i) => trace.read(i))
  const printed = all.filter(({ type }) => type === 'nodeMarked').map(({ label }) => label)
  return { ...summary, printed, machines: setup.hosts.map(({ name }) => name) }
}

test.each([
  [
    'print(1)',
    '    def on_a(self): ...\n    def on_b(self):\n        ...\n    def on_c(self): pass',
    '1',
  ],
  ['get = {1: 2}.get; print(get(1))', '', '2'],
  ['print(self.id.id)', 'if __name__ == "__main__":\n    run_for(5)', 'A1'],
  ['print([n for n in nodes(A) if n != self])', '', '[A2]'],
  ['print(self == self.id, self in {self.id}, (1, self) in {(1, self.id)})', '', 'True True True'],
  ['print(self < nodes(A)[1], [n.count for n in {self: 1}])', '', 'True [2]'],
])('%s runs', (start, rest, expected) => expect(run(file(start, rest)).printed[0]).toBe(expected))

test('a variable that starts as a constant of its class can be durable', () => {
  const code = file('self.boots += 1; print(self.boots)', '    boots = 0\n    durable = ["boots"]')
  expect(run(code, { interventions: [parseFault('5ms:reboot:A1')] }).printed).toEqual([
    '1',
    '1',
    '2',
  ])
})

test('a handler may declare a parameter, unless the call depends on its variables', () => {
  const code = file('print(param("bug", BUGS))', 'BUGS = ["none", "x"]')
  expect(run(code).printed[0]).toBe('none')
  expect(run(code, { parameters: { bug: 'x' } }).printed[0]).toBe('x')
  expect(run(file('param("n", [self.index])')).error.message).toMatch(/at the top of the file/)
})

test('parameter values may be signs, and a float may be set without its fraction', () => {
  const code = file('print(OP, X)', 'OP = param("op", [">", ">="])\nX = param("x", [0.5, -10.0])')
  const parameters = {}
  for (const each of ['op=2', 'x=-10']) setParameter(parameters, each, load(code).document)
  expect(run(code, { parameters }).printed[0]).toBe('>= -10.0')
})

test('names may have underscores, spaces and accents', () => {
  const rest = '    name = "my_node"\nclass B(Node):\n    name = "Réplica 1"\nclass _C(Node): pass'
  expect(run(file('pass', rest)).machines).toEqual(['my-node1', 'my-node2', 'Replica-1', 'C'])
})

test('a misspelt history is reported, but not one that is still to be recorded', () => {
  const reading = (name) =>
    file('record("decided", 1)', `@always\ndef few(): return not history("${name}")`)
  expect(load(reading('decide')).sentence).toMatch(/Line 7: .*nearest is decided/)
  expect(load(reading('votes')).ok).toBe(true)
})

test('a violation says if the invariant returned None', () => {
  const rest = '@always\ndef few():\n    if len(history("h")) > 2:\n        return False'
  expect(run(file('record("h", {"by": self.id})', rest)).violations[0].says).toBe(
    'The invariant becomes false when A2 starts. The function returns None, which counts as False.',
  )
})

test('printing has a limit', () => {
  const tick =
    '    def on_t(self):\n        for i in range(5000): print()\n        self.set_timer("t", 1)'
  const { summary } = trial(load(file('self.on_t()', tick)).document, {}, 'nothing')
  expect(summary.error.message).toMatch(/prints at most 100,000/)
})
