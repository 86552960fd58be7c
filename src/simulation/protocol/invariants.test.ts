// @slow
import { afterEach, expect, test, vi } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { ProtocolTrials } from '../../many-runs/search/protocol-trials.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { sweepSize } from '../../testing/harness/sweep-size.ts'
import { knownBugs } from '../../testing/protocols/counterexamples.ts'
import { documentFrom } from '../../testing/protocols/planted.ts'
import { trial } from '../../testing/runs/trial.ts'
import { USERS_WORK } from '../../testing/users-work/users-work.ts'
import { EVERYTHING, Invariants } from './invariants.ts'

const { checkSafety } = Invariants.prototype
afterEach(() => {
  Invariants.prototype.checkSafety = checkSafety
  vi.restoreAllMocks()
})

test.each(knownBugs())(
  '$name fails as it does with an evaluation after every handler',
  ({ document, inputs }) => {
    const trials = new ProtocolTrials(bindDocument(document, inputs.parameters).bound)
    const outcomes = () => [
      trials.replayLoosely(
        inputs.seed,
        inputs.interventions.map((each) => [each]),
      ),
      ...Array.from({ length: sweepSize({ tiers: 1, full: 5 }) }, (_, i) => [
        trials.explore(i + 1),
        trials.latest.examples,
      ]),
    ]
    const usual = outcomes()
    expect(usual[0].failure).not.toBeNull()
    Invariants.prototype.checkSafety = function () {
      checkSafety.call(this, EVERYTHING)
    }
    expect(outcomes()).toEqual(usual)
  },
)

test.each([
  ['self.n = 0', 's.n == 0', null],
  ['self.other = 1', 's.n == 0 and not s.rows[0]', null],
  ['self.row.append(1)', 's.n == 0', null],
  ['self.table["a"] = 0', 's.table["a"] == 0', null],
  ['[].append(sum(n for n in [1]))', 'not s.row', null],
  ['self.n = False', 's.n is not False', 'holds'],
  ['self.n += 1', 'getattr(s, "n") == 0', 'holds'],
  ['self.n = 1', 's.double == 0', 'holds'],
  ['self.n = 1', 's.box.owner.n == 0', 'holds'],
  ['self.n = 1', 's.reader() == 0', 'holds'],
  ['self.row.append(1)', 'not s.rows[0]', 'holds'],
  ['self.table["a"] += 1', 's.table["a"] == 0', 'holds'],
  ['self.box.is_open = False', 's.box', 'holds'],
  ['self.fresh = 1', 'not hasattr(s, "fresh")', 'holds'],
  ['self.limit = 1', 's.limit == 0', 'holds'],
])('after %s, %s is evaluated only if it has changed', (statement, condition, failure) => {
  const document = documentFrom(`
class Box:
    def __init__(self, owner):
        self.owner, self.is_open = owner, True
    def __bool__(self):
        return self.is_open
class Server(Node):
    limit = 0
    def start(self):
        self.n, self.other, self.row, self.table = 0, 0, [], {"a": 0}
        self.rows, self.box, self.reader = (self.row,), Box(self), lambda: self.n
        self.set_timer("tick", 1)
    @property
    def double(self):
        return 2 * self.n
    def on_tick(self):
        ${statement}
@always
def holds():
    s = states(Server)[0]
    return ${condition}
`)
  const evaluations = vi.spyOn(Invariants.prototype, 'holds')
  expect(new ProtocolTrials(bindDocument(document).bound).replay(1, [])).toBe(failure)
  expect(evaluations).toHaveBeenCalledTimes(failure ? 2 : 1)
})

test('an invariant that indexes a crashed node keeps its error, and is told the remedy', () => {
  const errorIn = (text) =>
    trial(documentFrom(text), { interventions: [parseFault('1ms:crash:C')] }).summary.error?.message
  const { text } = USERS_WORK.find(({ name }) => name === 'chain.py')
  expect(errorIn(text)).toBe(
    'The index 0 is out of range: the list has length 0. states(Client) leaves out C while it is down. Write states(Client, crashed=True) to include it.',
  )
  expect(errorIn(text.replace('states(Client)', 'states(Client, crashed=True)'))).toBeUndefined()
  expect(errorIn(text.replace('states(Client)[0]', 'states(Client)[1]'))).not.toContain('crashed')
})
