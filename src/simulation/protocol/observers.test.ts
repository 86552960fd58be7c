// @slow
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { explainedFields } from '../../cli/explain.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { readExperiment } from '../../testing/experiments/experiment-text.ts'
import { trial } from '../../testing/runs/trial.ts'

const guide = readFileSync('docs/protocols.md', 'utf8').split('## Operations and reasons')[1]
const [STORE, OBSERVER] = [...guide.matchAll(/```python\n(.*?)```/gs)].map(([, code]) => code)
const PUT = '1ms:call:C:put 5'

const load = (protocol, protocolDisplay = '') =>
  loadDocument({ protocol, protocolDisplay }, { hosts: HOST_LIMITS.file }, knownNames())

function run(protocol, display, actions, level = 'everything') {
  const { document, sentence } = load(protocol, display)
  expect(sentence).toBeUndefined()
  const result = trial(document, { interventions: actions.map(parseFault) }, level)
  return { ...result.summary, ...result.trace.notes?.work, trace: result.trace }
}

test.each([
  [[], 'C’s put 5 ends when STORED arrives from S'],
  [['1.5ms:crash:S'], 'C’s put 5 has returned, but C still waits for its “retry” timer'],
  [['1.5ms:crash:C'], 'C’s put 5 is cut short by a crash'],
])('without code for it, a call gets the guide’s headline after %j', async (faults, headline) => {
  const { title } = await readExperiment(load(STORE).document, [PUT, ...faults])
  expect(title).toBe(headline)
  expect(guide).toContain(headline)
})

const NEXT_PHASE = 'self.cancel_timer("retry"); self.send(sender, "put", value=0)'
test.each([
  ['self.set_timer("retry", 10)', 'pass', [], 'C’s put 5 returns after it sends PUT to S'],
  ['self.put(self.value)', 'pass', ['0ms:crash:S'], 'C’s put 5 ends when its “retry” timer fires'],
  ['"retry")\n', '"retry"); self.set_timer("retry", 1e6)\n', [], /still waits/],
  ['self.cancel_timer("retry")', `${NEXT_PHASE}; self.set_timer("retry", 9)`, [], /still waits/],
])('with %s as %s, the call’s sentence is true', (old, code, faults, sentence) => {
  const { operations } = run(`${STORE.replace(old, code)}\nrun_for(50)`, '', [PUT, ...faults])
  expect(operations[0].sentence).toMatch(sentence)
})

// These are the results of release 1.1.0.
const RETURNED = { machine: 'C', label: 'put 5', startMs: 1, endMs: 1, state: 'done', result: '' }
const FOLLOW_UP = 'self.begins("put 5"); self.completes("later")'
test.each([
  ['pass', [], []],
  ['pass', ['1.5ms:crash:S'], []],
  ['pass', ['1.5ms:crash:C'], []],
  ['self.fails("late"); self.awaits("more", label="put 5")', [], []],
  [FOLLOW_UP, [], [expect.objectContaining({ label: 'put 5', result: 'later' })]],
])('a call that starts a timer is listed as done, with %s and %j', async (code, faults, later) => {
  const cancel = 'self.cancel_timer("retry")'
  const { document } = load(STORE.replace(cancel, `${cancel}; ${code}`))
  const interventions = [PUT, ...faults].map(parseFault)
  const { operations } = await explainedFields(document, { seed: 1, parameters: {}, interventions })
  expect(operations).toEqual([RETURNED, ...later])
})

test('a call that returns a value is done, whatever timers it has started', () => {
  const code = STORE.replace('"retry", 10)', '"retry", 10); return value')
  expect(run(code, '', [PUT]).operations).toMatchObject([{ state: 'done', result: '5' }])
})

test.each([
  [[], 'S has stored 5'],
  [['0ms:crash:S'], 'C cannot store 5'],
])('an observer words the fate after %j, in either file', (faults, sentence) => {
  expect(run(STORE, OBSERVER, [PUT, ...faults]).operations).toMatchObject([{ sentence }])
  expect(run(STORE + OBSERVER, '', [PUT, ...faults]).operations).toMatchObject([{ sentence }])
})

test('only a user’s operation may change a latency', () => {
  const slow = STORE.replace('self.value = value', 'self.value = value; latency(3)')
  const { trace, operations, error } = run(slow, '', [PUT])
  expect([error, trace.time(operations[0].end)]).toEqual([undefined, 7e6])
  expect(run(slow, '', [PUT, '0ms:crash:S']).error.message).toMatch('in a user’s operation')
})

const observing = (body) => `@observer(Client)\ndef watch(client, event):\n    ${body}\n`

test('an observer sees calls, timers, messages, losses and crashes', () => {
  const facts = '[event.asked, event.sender, event.fields, len(event.sent), event.recorded]'
  const code = STORE.replace('self.value = value', 'self.value = value; record("puts", value)')
  const actions = [PUT, '0ms:lose:C/put.1', '30ms:crash:C']
  const { decisions } = run(
    code,
    observing(`client.because(event.handler, str(${facts}))`),
    actions,
  )
  expect(
    decisions.filter(({ rule }) => rule.startsWith('observer')).map((d) => `${d.act} ${d.reason}`),
  ).toEqual([
    'start [False, None, {}, 0, {}]',
    "put [True, None, {'value': 5}, 1, {'puts': [5]}]",
    "lost [False, C, {'value': 5}, 0, {}]",
    "on_retry [False, None, {}, 1, {'puts': [5]}]",
    'on_stored [False, S, {}, 0, {}]',
    'crash [False, None, {}, 0, {}]',
  ])
})

test('a node that is down states no reason after its crash', () => {
  const actions = [PUT, '0ms:lose:C/put.1', '1.1ms:crash:C']
  const { decisions } = run(STORE, observing('client.because(event.handler, "observed")'), actions)
  const observed = decisions.filter(({ reason }) => reason === 'observed')
  expect(observed.map(({ act }) => act)).toEqual(['start', 'put', 'crash'])
})

test('an observer sees a list as it was before the handler', () => {
  const code = `
class Client(Node):
    def init(self): self.log = []
    @operation
    def add(self): self.log.append(1)`
  const display = observing('client.completes(f"{event.before.log} {client.log}")')
  expect(run(code, display, ['1ms:call:C:add']).operations[0].result).toBe('[] [1]')
})

test.each([
  ['client.value = 0', /may only read/],
  ['client.send(client, "stored")', /may only read/],
  ['event.nothing', /It has handler, sender/],
  ['while True: pass', /steps/],
])('the observer “%s” is a warning, and changes no run', (body, says) => {
  const [observed, plain] = [observing(body), ''].map((display) => run(STORE, display, [PUT]))
  expect(observed.trace.length).toBe(plain.trace.length)
  expect(observed.warnings[0].says).toMatch(says)
  expect(observed.warnings[0].says).toMatch('The observer watch is left out')
  expect(run(STORE, observing(body), [PUT], 'nothing').warnings).toBeUndefined()
})

const naming = (args) =>
  observing('client.because(event.handler, "observed")').replace('(Client)', args)

test.each([
  ['(Client, "on_retry")', ['on_retry']],
  ['(Client, "crash", "lost", "put", "start")', ['start', 'put', 'lost', 'crash']],
  ['(Client, Server, "on_put", "on_stored")', ['on_put', 'on_stored']],
])('@observer%s is called only after those handlers', (args, acts) => {
  const { decisions } = run(STORE, naming(args), [PUT, '0ms:lose:C/put.1', '30ms:crash:C'])
  expect(decisions.filter(({ reason }) => reason === 'observed').map(({ act }) => act)).toEqual(
    acts,
  )
})

test.each([
  ['', '@observer(Server)'],
  ['("on_stored")', '@observer(Server)'],
  [
    '(Client, "stored")',
    '“stored” is not a handler of Client. An observer can name put, on_retry, on_stored, start, crash and lost.',
  ],
  ['(Client, "put", "on_put")', '“on_put” is not a handler of Client.'],
  ['(Client, Server, "send")', '“send” is not a handler of Client or Server.'],
])('@observer%s is refused at loading', (args, says) => {
  expect(load(STORE + naming(args)).sentence).toMatch(says)
})

test('an observer may name a handler of a derived class that has no machines in this run', () => {
  const spare = 'class Spare(Client):\n    count = 0\n    def on_wake(self): pass\n'
  expect(load(STORE + spare + naming('(Client, "on_wake")')).sentence).toBeUndefined()
})

test('the helpers work, and a protocol keeps its own use of their names', () => {
  const printed = (code, values) =>
    run(`${code}\nclass S(Node):\n    count = 11\n    def start(self): print(${values})`, '', [])
      .printed[0].text
  expect(printed('ON = param("on", True)', 'ON, listed(set(others(self)[-3:]))')).toBe(
    'True S9, S10 and S11',
  )
  expect(printed('observer, others, listed = 1, 2, 3', 'observer, others, listed')).toBe('1 2 3')
})

test('an operation’s waits are what it awaits, until an observer reports other words', () => {
  const report = `
@observer(Client, "on_retry")
def retried(client, event):
    client.reports("asks again")
    client.awaits("a late answer")`
  const actions = ['0ms:crash:S', PUT, '35ms:reboot:S']
  const waitsWith = (display) => run(STORE, display, actions).operations[0].waits
  expect(waitsWith(OBSERVER).map(({ words }) => words)).toEqual(['waits for an answer'])
  expect(waitsWith(OBSERVER + report).map(({ words }) => words)).toEqual([
    'waits for an answer',
    'asks again',
  ])
})

test('a durable row must exist, and a row may be called “durable”', () => {
  const problemOf = (call) => load(`${STORE}\n${call}`).sentence
  expect(problemOf('show(Server, durable=["size"])')).toContain('“size” is listed as durable')
  expect(problemOf('show(Server, durable=lambda s: 1)')).toBeUndefined()
})
