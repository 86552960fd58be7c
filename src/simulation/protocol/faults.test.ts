// @slow
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { Check } from '../../many-runs/search/check.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { ProtocolTrials } from '../../many-runs/search/protocol-trials.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { defaultInputs, runScenario } from '../../scenario/runner/run.ts'
import { sweepSize } from '../../testing/harness/sweep-size.ts'
import { documentFrom } from '../../testing/protocols/planted.ts'

const SOURCE = `
class Peer(Node):
    name = "P"
    count = 2
    def start(self):
        self.set_timer("tick", 10)
    def on_tick(self):
        other = nodes(Peer)[2 - self.index]
        record("ticks", f"{self.id} {round(true_time())} {round(self.now())}")
        self.send(other, "a")
        self.send(other, "b")
        self.set_timer("tick", 10)
    def on_a(self, sender):
        record("got", f"{self.id} a {round(true_time())}")
    def on_b(self, sender):
        record("got", f"{self.id} b {round(true_time())}")
@metric("Got")
def got():
    return ",".join(history("got"))
@metric("Ticks")
def ticks():
    return ",".join(history("ticks"))
@metric("Linked")
def linked():
    a, b = nodes(Peer)
    return f"{connected(a, b)} {connected(b, a)}"
@eventually
def never():
    return False
latency(1)
run_for(35)
`
const document = documentFrom(`${SOURCE}faults(reordering=True)`)
const run = (faults) =>
  runScenario(
    document,
    { ...defaultInputs(document), interventions: faults.split(' ').map(parseFault) },
    { level: 'nothing' },
  )
const entries = (text, prefix) =>
  text
    .split(',')
    .filter((each) => each.startsWith(prefix))
    .map((each) => each.slice(prefix.length + 1))
    .join()

test.each([
  ['5ms:disconnect:P1,P2', '', ''],
  ['5ms:disconnect:P1@P2', '11,21,31', ''],
  ['5ms:disconnect:P1,P2 15ms:heal:cable', '', ''],
  ['5ms:disconnect:P1,P2 15ms:reconnect:P2@P1', '21,31', ''],
  ['10.2ms:disconnect:P1@P2 10.4ms:reconnect:P2,P1', '11,21,31', '21,31'],
  ['0ms:delay:P1/a.1=8ms 12ms:isolate:P1 15ms:heal:cable', '11,21,31', '21,31'],
  ['0ms:hold:P1/a.1=8ms 12ms:isolate:P1 15ms:heal:cable', '11,21,31', '19,21,31'],
  ['0ms:hold:P1/a.1=3ms 12ms:isolate:P1 15ms:heal:cable', '11,21,31', '21,31'],
  ['0ms:stall:P1/a.1=5ms', '15,21,31', '16,21,31'],
  ['10ms:stall:P1/a.1=5ms 11ms:disconnect:P1@P2 14ms:reconnect:P1@P2', '15,21,31', '16,21,31'],
])('after %s, the first message of each round reaches P1 at %j and P2 at %j', (faults, ...at) => {
  const { got } = run(faults).metrics
  expect([entries(got, 'P1 a'), entries(got, 'P2 a')]).toEqual(at)
})

test('a stall holds back its message and the later ones of that handler, and none that has left', () => {
  const first = (faults) => entries(run(faults).metrics.got, 'P2').split(',').slice(0, 2)
  expect(first('0ms:stall:P1/a.1=5ms')).toEqual(['a 16', 'b 16'])
  expect(first('0ms:stall:P1/b.1=5ms')).toEqual(['a 11', 'b 16'])
  expect(run('10.5ms:stall:P1/a.1=5ms').didNotApply).toHaveLength(1)
})

test.each([
  ['0ms:drift:P1=25%', '8 10,16 20,24 30,32 40'],
  ['15ms:drift:P1=-50%', '10 10,25 20'],
  ['15ms:jump:P1=-7ms', '10 10,20 13,30 23'],
  ['1ms:jump:P1=7ms 2ms:reboot:P1', '12 19,22 29,32 39'],
])('after %s, the timer fires at these true and local times: %s', (faults, ticks) => {
  expect(entries(run(faults).metrics.ticks, 'P1')).toBe(ticks)
})

test('connected() has a direction', () => {
  expect(run('5ms:disconnect:P1@P2').metrics.linked).toBe('False True')
})

const actionsOf = (claims, exercise = undefined) => {
  const { bound } = bindDocument(documentFrom(SOURCE.replace('(35)', '(200)') + claims))
  const trials = new ProtocolTrials({ ...bound, exercise })
  return Array.from({ length: 150 }, (_, seed) => {
    const { episodes } = trials.explore(seed)
    // A replay whose faults end late gives null.
    expect(trials.replay(seed, episodes), `seed ${seed}`).toBe('never')
    return episodes
  })
}
const kindsIn = (runs) => [...new Set(runs.flat(2).map(({ action }) => action))].sort().join()

test('the adversary keeps to the claims about links and clocks', () => {
  const runs = actionsOf(
    'faults(delay=0, partial_partitions=True, links=1, drift=0.1, clock_jump=5)',
  )
  expect(kindsIn(runs)).toBe('disconnect,drift,jump,reconnect')
  for (const episodes of runs) {
    const lasting = episodes.filter((each) => each.at(-1).action === 'disconnect')
    expect(lasting.length).toBeLessThanOrEqual(1)
    for (const { action, amount } of episodes.flat())
      if (amount) expect(Math.abs(amount)).toBeLessThanOrEqual(action === 'drift' ? 1e5 : 5000)
  }
})

test('Check sets no clock back to before 0', () => {
  const trials = new ProtocolTrials(bindDocument(document).bound)
  const failures = ['4ms', '6ms'].map((at) =>
    trials.replay(1, [[parseFault(`${at}:jump:P1=-5ms`)]]),
  )
  expect(failures).toEqual([null, 'never'])
})

test('an exercise has holds and stalls only if it asks for them', () => {
  const claims = 'faults(loss=True, reordering=True, pause=[Peer])'
  const [released, asking] = [{}, { holdsAndStalls: true }].map((exercise) =>
    kindsIn(actionsOf(claims, { starter: '', ...exercise })),
  )
  expect(released).toBe('delay,heal,isolate,lose,pause')
  expect(asking).toBe('heal,hold,isolate,lose,pause,stall')
})

// The number of the first run that fails spares these tests the search.
describe.each([
  ['raft-prevote', { fix: 'none' }, 4, 'disconnect'],
  ['lease-drift', { margin: '0' }, 3, 'drift'],
  ['redlock-pause', { bug: 'no-fencing' }, 92, 'stall'],
  ['read-index', { bug: 'reuse-context' }, 770, 'hold'],
])('%s', { timeout: 60_000 }, (name, parameters, number, action) => {
  const outage = documentFrom(readFileSync(`src/testing/fixtures/${name}.py`, 'utf8'))

  test(`Check finds the bug with ${action}`, () => {
    const check = new Check(outage, { ...defaultInputs(outage), parameters })
    const { inputs, violation } = check.attempt(number - 1, 0)
    expect(violation).not.toBeNull()
    expect(inputs.interventions.map((each) => each.action)).toContain(action)
  })

  test('the correct version raises no alarm', () => {
    const runs = sweepSize({ tiers: 6, full: 30 })
    const result = new Check(outage, defaultInputs(outage)).result(runs)
    expect(result).toMatchObject({ found: null, runs, hasWorked: true })
  })
})
