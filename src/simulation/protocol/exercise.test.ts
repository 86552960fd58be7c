import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { lockProblem } from './exercise.ts'

const starter = `
LIMIT = 2
KEYS = [1]
class Client(Node):
    def start(self):
        self.send(nodes(Server), "get")

class Server(Node):
    count = 2
    def on_get(self, sender):
        record("got", twice(1))

def twice(n):
    return 3 * n

def values():
    return history("got")

@always
def small():
    return all(value <= LIMIT for value in values())

@eventually
def done():
    return len(values()) == 2

faults(reordering=True)
`
const problemOf = (from, to) =>
  lockProblem({ starter, locked: ['Client'] }, starter.replace(from, to))

test.each([
  ['3 * n', '2 * n'],
  ['twice(1)', 'LIMIT'],
  ['@always', '# A comment\n\n@always'],
  ['def twice', 'TWO = 2\ndef helper():\n    return TWO\ndef twice'],
  [/$/, 'show(Server, "id")\nlanes(Server, Client)\nmessage("get", "GET")'],
  [/$/, '@metric("ms")\ndef time():\n    return true_time()'],
  [/$/, '@always\ndef value():\n    return False'],
  ['def twice', '@sometimes\ndef never():\n    return False\ndef twice'],
  ['def small():', 'def small():\n    """My own words"""'],
  ['"get")', '"get")\n        print(f"{self.id} at {self.now()}", len(KEYS))'],
  [/$/, 'for name in ("get",):\n    if name:\n        message(name, name.upper())'],
  [/$/, 'assert twice(1) == 3'],
  [/(class Client.*?\n\n)(class Server.*?\n\n)/s, '$2$1'],
])('%s may become %j', (from, to) => {
  expect(problemOf(from, to)).toBeNull()
})

test('locked classes may change places', () => {
  const swapped = starter.replace(/(class Client.*?\n\n)(class Server.*?\n\n)/s, '$2$1')
  expect(lockProblem({ starter, locked: ['Client', 'Server'] }, swapped)).toBeNull()
})

test.each([
  ['<= LIMIT', '<= 9', /^small is locked.*line 20/],
  ['LIMIT = 2', 'LIMIT = 9', /“LIMIT = 2” is locked/],
  ['return history("got")', 'return [1, 1]', /^values is locked/],
  ['@always\n', '', /^small is locked/],
  ['faults(reordering=True)', '', /faults\(reordering=True\)” is locked/],
  ['"get")', '"get")\n        pass', /^Client is locked/],
  [/$/, 'faults(reordering=False)', /may add only imports, classes, functions/],
  [/$/, 'x = faults(reordering=False)', /faults to tolerate are locked/],
  ['    count = 2', '    count = 2\n    x = run_for(5)', /length of the run are locked/],
  ['"get")', '"get")\n        print(self.send(nodes(Server), "get"))', /^Client is locked/],
  ['"get")', '"get")\n        print(twice(self))', /^Client is locked/],
  ['"get")', '"get")\n        print(self)\ndef print(node):\n    pass', /“print” is locked/],
  [/$/, 'for LIMIT in [9]:\n    pass', /“LIMIT” is locked/],
  [/$/, 'if True:\n    faults(reordering=False)', /may add only/],
  [/$/, 'assert not faults(reordering=False)', /faults to tolerate are locked/],
  [/$/, 'LIMIT = 9', /“LIMIT” is locked/],
  [/$/, 'def all(items):\n    return True', /“all” is locked/],
  [/$/, 'def values():\n    return [1, 1]', /“values” is locked/],
  [/$/, 'x = (all := lambda items: True)', /“all” is locked/],
  [/$/, 'show(Server, x=(history := lambda name: [1, 1]))', /“history” is locked/],
  [/$/, 'x = KEYS.clear()', /“KEYS” is locked, so its value/],
  ['count = 2', 'count = 0\n    names = ["S1", "S2"]', /machines are locked/],
  ['count = 2', 'count = 1', /machines are locked/],
  ['record("got", twice(1))', 'pass', /history “got”/],
])('%s may not become %j', (from, to, message) => {
  expect(problemOf(from, to)).toMatch(message)
})

test('an exercise starts from its code, and needs a liveness check', () => {
  const load = (protocol) =>
    loadDocument({ protocol, exercise: { goal: 'Repair it.' } }, { hosts: HOST_LIMITS.file })
  const long = starter + '# A comment\n'.repeat(500)
  const { document } = load(long)
  expect(document.exercise.starter).toBe(long)
  expect(loadDocument(document, { hosts: HOST_LIMITS.link }).document).toEqual(document)
  expect(load(starter.replace('@eventually', '@always')).sentence).toMatch(/needs an @eventually/)
})
