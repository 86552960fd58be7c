// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { trial } from '../../testing/runs/trial.ts'

function run(protocol, faults = [], level = 'everything') {
  const loaded = loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames())
  expect(loaded.sentence).toBeUndefined()
  const result = trial(loaded.document, { interventions: faults.map(parseFault) }, level)
  expect(result.summary.error).toBeUndefined()
  return { ...result, ...result.trace?.notes?.work }
}

const poll = (atQuorum, begin = 'self.begins("poll")', atVoter = 'pass') => `
class Chair(Node):
    durable = ["last"]
    def init(self):
        self.votes, self.last, self.needed = [], None, 3
    def start(self):
        ${begin}
        self.awaits("votes")
        self.send(nodes(Voter), "ask")
    def on_vote(self, sender):
        self.votes.append(sender)
        self.last = sender
        rest = iter([1, 2])
        if len(self.votes) == self.needed:
            ${atQuorum}
            self.mark((sender, list(rest), self.random(1000)))
class Voter(Node):
    count = 3
    def on_ask(self, sender):
        ${atVoter}
        self.send(sender, "vote")
latency(1)
`
const fates = ({ operations }) => operations.map(({ state, result }) => `${state} ${result}`)
const recordsOf = ({ trace, summary }) => [trace.length, summary.fingerprint.split('·')[1]]

test('a decision stands at its handler, and rests on what its condition read', () => {
  const { trace, decisions } = run(poll('self.because("decides", f"{sender} has voted")'))
  expect(decisions).toMatchObject([{ act: 'decides', reason: 'V3 has voted', rule: 'Chair:15' }])
  const [{ at, restsOn }] = decisions
  expect(trace.read(at)).toMatchObject({ type: 'handlerRan', handler: 'on_vote' })
  expect(restsOn.map((each) => trace.nameOf(trace.entity(each)))).toEqual(['C/votes', 'C/votes'])
})

test('a decision rests on what its arguments read', () => {
  const { trace, decisions } = run(
    poll('pass').replace('self.last = s', 'self.because("goes on", str(self.last)); self.last = s'),
  )
  expect(decisions[1].restsOn.map((each) => trace.nameOf(trace.entity(each)))).toEqual(['C/last'])
})

test.each([
  ['self.votes.pop()', /may only read/],
  ['self.random(5)', /may only read/],
  ['next(rest)', /may only read/],
  ['self.send(sender, "ask")', /may only read/],
  ['1 / 0', /^Line 15: because\(\) is left out.*zero/],
  ['sum(1 for _ in range(10 ** 9))', /steps/],
  ['(sender := 5)', /^$/],
  ['print("x")', /^$/],
])('the argument %s does not change the run', (argument, warning) => {
  const code = poll(`self.because("decides", str(${argument}))`)
  const result = run(code)
  expect(recordsOf(result)).toEqual(recordsOf(run(poll('pass'))))
  expect(result.summary.warnings?.[0].says ?? '').toMatch(warning)
  expect(run(code, [], 'nothing').summary.warnings).toBeUndefined()
})

test('an operation waits until it ends, and only a durable one outlasts a crash', () => {
  const end = 'self.completes(3, "All agree"); self.fails("too late")'
  expect(run(poll(end)).operations).toMatchObject([{ result: '3', sentence: 'All agree' }])
  expect(fates(run(poll(end), ['500us:crash:V1']))).toEqual(['waiting votes'])
  expect(fates(run(poll(end), ['500us:reboot:C']))).toEqual(['waiting votes', 'done 3'])
  const durable = poll(end, 'self.begins("poll", durable=True)')
  expect(fates(run(durable, ['500us:reboot:C']))).toEqual(['done 3'])
})

test.each([
  ['', '', 'waiting votes'],
  ['shared=True', '', 'failed V1'],
  ['', 'label="poll"', 'failed V1'],
])('another node ends an operation only if it is shared or named: %s %s', (begin, end, fate) => {
  const code = poll('pass', `self.begins("poll", ${begin})`, `self.fails(self.id, ${end})`)
  expect(fates(run(code))).toEqual([fate])
})

test('a crash names what it erases, but nothing durable or unchanged', () => {
  expect(run(poll('pass'), ['9ms:crash:C', '9ms:crash:V1']).decisions).toMatchObject([
    { act: 'loses its variable votes', reason: 'a crash erases its memory' },
  ])
})

test('a protocol keeps its own use of these names', () => {
  const { summary, decisions } = run(`
class Old(Node):
    def because(self, a, b):
        return a + b
    def start(self):
        self.fails = getattr(self, "fails", 0) + 1
        self.begins = lambda n: n * 2
        print(self.because(1, 2), self.fails, self.begins(4), hasattr(self, "awaits"))
`)
  expect(summary.printed[0].text).toBe('3 1 8 False')
  expect(decisions).toEqual([])
})

test('a crash that erases nothing names what the disk keeps', () => {
  const { decisions } = run(poll('pass').replace('["last"]', '["last", "votes"]'), ['9ms:crash:C'])
  expect(decisions).toMatchObject([{ act: 'keeps its variables votes and last' }])
})

test('a crash uses the words that the code gives, and names no other variable', () => {
  const acts = (words) =>
    run(`${poll('pass')}\ncrash_words(Chair, ${words})`, ['9ms:crash:C']).decisions.map(
      ({ act }) => act,
    )
  expect(acts('votes="its tally", last="its last voter"')).toEqual(['loses its tally'])
  expect(acts('last="the name {}"')).toEqual([expect.stringMatching(/^keeps the name V\d$/)])
  expect(acts('unknown="it"')).toEqual([])
})

test('a key tells open operations with one label apart', () => {
  const begin = 'self.begins("poll", key=1); self.begins("poll", key=2)'
  const { operations } = run(poll('self.completes("second", label=2)', begin))
  expect(operations.map(({ label, state }) => `${label} ${state}`)).toEqual([
    'poll waiting',
    'poll done',
  ])
})

test('None leaves out a reason or an operation', () => {
  expect(run(poll('self.because("decides", None)', 'self.begins(None)'))).toMatchObject({
    operations: [],
    decisions: [],
  })
})

test('a wait rests on the handler that first gave its cause', () => {
  const { operations, trace } = run(
    poll('pass', undefined, 'self.awaits(self.id, label="poll", cause="asked")'),
  )
  const [{ result, restsOn }] = operations
  expect([result, trace.nameOf(trace.entity(restsOn[0]))]).toEqual(['V3', 'V1'])
})
