// @slow
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { LIMITS } from '../../scenario/document/limits.ts'
import { defaultInputs, runScenario } from '../../scenario/runner/run.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { sweepSize } from '../../testing/harness/sweep-size.ts'
import { bugsOf, documentFrom, loadPlantedBug, PLANTED } from '../../testing/protocols/planted.ts'
import { ChallengeSearch } from './challenge-search.ts'
import { Check } from './check.ts'
import { parseFault } from './mutants.ts'
import { ProtocolTrials } from './protocol-trials.ts'
import { CHECK_RUNS } from './results/check.ts'
import { fewestFaults, roundFaults, shrink } from './shrink.ts'

const checkOf = (document, parameters = {}, seed = 1) =>
  new Check(document, { ...defaultInputs(document), parameters, seed })
const trialsOf = (document) => new ProtocolTrials(bindDocument(document).bound)
const violated = (document, inputs) =>
  runScenario(document, inputs, { level: 'nothing', checks: true }).violations.map(
    ({ check }) => check,
  )
const episodes = (...all) => all.map((each) => each.split(' ').map(parseFault))
const words = (some) => some.flat().map(formatIntervention).join(' ')

/** The manual's table says in which run each bug is found, so that this test need not search. */
const manual = readFileSync('docs/testing.md', 'utf8')

describe.each(PLANTED)('%s', { timeout: 60_000 }, (name) => {
  const document = loadPlantedBug(name)

  test.each(bugsOf(document))('Check finds %s, and an ordinary run repeats it', (bug) => {
    const row = new RegExp(`\\| ${name}-bugs \\| ${bug} \\| (\\d+).*? \\| (\\w+) \\|`)
    const [, run, invariant] = row.exec(manual)
    expect(Number(run)).toBeLessThanOrEqual(CHECK_RUNS)
    const { inputs, violation } = checkOf(document, { bug }).attempt(run - 1, 0)
    expect(violation.check).toBe(invariant)
    expect(inputs.interventions.length).toBeLessThanOrEqual(LIMITS.interventions)
    expect(violated(document, inputs)).toContain(invariant)
  })

  test('the correct version raises no alarm', () => {
    const runs = sweepSize({ tiers: 20, full: 100 })
    expect(checkOf(document).result(runs)).toMatchObject({ found: null, runs, hasWorked: true })
  })
})

const PING = `
class Client(Node):
    def init(self):
        self.answered = False
    def start(self):
        self.set_timer("retry", 5)
    def on_retry(self):
        self.send(nodes(Server), "ping")
        self.set_timer("retry", 10)
    def on_pong(self, sender):
        self.answered = True
class Server(Node):
    count = 3
    def on_ping(self, sender):
        self.send(sender, "pong")
@eventually
def never():
    return False
run_for(200)
`

test('the adversary keeps to the claims, and its faults end by the middle of the run', () => {
  const claims = 'faults(loss=True, delay=7, reboot=[Client], pause=[Client], crash={Server: 1})'
  const trials = trialsOf(documentFrom(PING + claims))
  const seen = new Set()
  for (let seed = 1; seed <= 200; seed++) {
    const found = trials.explore(seed)
    // A replay whose faults end late gives null.
    expect(trials.replay(seed, found.episodes), `seed ${seed}`).toBe('never')
    const down = found.episodes.filter((each) =>
      ['crash', 'crash-before'].includes(each.at(-1).action),
    )
    expect(down.map(([{ target }]) => target.split('/')[0]).join()).toMatch(/^(S\d)?$/)
    expect(found.episodes.filter((each) => each.at(-1).action === 'isolate')).toEqual([])
    for (const { action, target, amount } of found.episodes.flat()) {
      seen.add(action)
      if (action === 'delay') expect(amount).toBeLessThanOrEqual(7000)
      if (action === 'reboot' || action === 'pause') expect(target).toBe('C')
    }
  }
  expect([...seen].sort().join()).toBe(
    'crash,crash-before,delay,heal,isolate,lose,pause,reboot,stall',
  )
})

test.each([
  ['0ns:lose:C/ping.2@S1', '0ns:lose:C/ping.12@S1'],
  ['0ns:delay:C/ping.1@S1=50ms', '0ns:delay:C/ping.1@S1=95ms'],
  ['50ms:pause:C=50ms', '50ms:pause:C=51ms'],
  ['50ms:crash:C 100ms:reboot:C', '50ms:crash:C 101ms:reboot:C'],
  ['50ms:isolate:C 100ms:heal:cable', '50ms:isolate:C 101ms:heal:cable'],
])('liveness is judged after %s, but not after %s', (early, late) => {
  const trials = trialsOf(documentFrom(PING))
  expect([early, late].map((each) => trials.replay(1, episodes(each)))).toEqual(['never', null])
})

test.each([
  'self.seen.append(1)',
  'self.seen += [1]',
  'self.seen = [1]',
  'self.seen[:] = [1]',
  'self.table.setdefault(1, 1)',
  'self.table[1] = 1',
  'self.table |= {1: 1}',
  'self.members.add(1)',
  'self.nested[0].insert(0, 1)',
  'del self.nested[0]',
  'del self.seen',
  'record("seen", 1)',
])('an invariant is evaluated again after %s', (statement) => {
  const document = documentFrom(`
class Server(Node):
    def init(self):
        self.seen, self.table, self.members, self.nested = [], {}, set(), [[]]
        self.set_timer("tick", 1)
    def on_tick(self):
        ${statement}
@always
def untouched():
    s = states(Server)[0]
    seen = getattr(s, "seen", True) or history("seen")
    return not (seen or s.table or s.members) and s.nested == [[]]
`)
  expect(trialsOf(document).replay(1, [])).toBe('untouched')
})

test('two seeds share no runs', () => {
  const document = loadPlantedBug('paxos')
  const seeds = [1, 2].map((seed) => checkOf(document, { bug: 'last-promise' }, seed).search(999))
  expect(Math.abs(seeds[0].inputs.seed - seeds[1].inputs.seed)).toBeGreaterThan(CHECK_RUNS)
})

test('a counterexample is short, and none of its faults can be left out', () => {
  const document = loadPlantedBug('paxos')
  const { inputs } = checkOf(document, { bug: 'forget-accepted' }).search(100)
  expect(words([inputs.interventions])).toMatch(/^\d+(\.\d)?ms:reboot:A\d$/)
  expect(violated(document, { ...inputs, interventions: [] })).toEqual([])
})

const fixture = (name) => documentFrom(readFileSync(`src/testing/fixtures/${name}`, 'utf8'))

test('when a counterexample is too long for a link, the search goes on for one that fits', () => {
  const check = checkOf(fixture('many-faults.py'), { fault: 'loss' })
  const index = check.firstFailing(100)
  expect(check.attempt(index, 0).inputs.interventions).toHaveLength(LIMITS.actions + 1)
  // Shrinking the first failure uses up this many runs, so no other long one is shrunk.
  const { inputs } = check.attempt(index, LIMITS.actions)
  expect(words([inputs.interventions])).toMatch(/^\S+isolate\S+ \S+heal\S+$/)
})

describe('Kafka', { timeout: 60_000 }, () => {
  const source = readFileSync('src/testing/fixtures/kafka-high-watermark.py', 'utf8')
  const bug = { truncate: 'high-watermark' }
  const last = {
    seed: 1594,
    interventions: episodes('26ms:isolate:B1 26ms:reboot:B2 100ms:heal:cable').flat(),
  }

  test('faults that only shift the timing are left out', () => {
    const { inputs } = checkOf(documentFrom(source), bug).attempt(982, 1)
    expect(inputs.interventions.length).toBeLessThanOrEqual(5)
  })

  test('after a change of timing, the bug is found near the last counterexample', () => {
    const edited = documentFrom(source.replace('"tick", 8', '"tick", 9'))
    expect(violated(edited, { ...defaultInputs(edited), parameters: bug, ...last })).toEqual([])
    expect(checkOf(edited, bug).near(last)).toMatchObject({
      run: 0,
      violation: { check: 'acked_survive' },
    })
  })

  test('faults that are no longer claimed are not tried', () => {
    expect(checkOf(documentFrom(source), bug).near(last)).not.toBeNull()
    const modest = documentFrom(source.replace('loss=True, reboot=[Broker]', 'delay=0'))
    expect(checkOf(modest, bug).near(last)).toBeNull()
  })
})

describe('Raft as a script', { timeout: 60_000 }, () => {
  const document = fixture('raft-script.scenario.json')
  const FORGOTTEN_VOTE = /^[\d.]+ms:lose:\S+VOTE\S+ [\d.]+ms:lose:\S+APPEND\S+ [\d.]+ms:reboot:S\d$/

  // The numbers of the first run and attempt that succeed spare these tests the search.
  test('Check finds the vote that is not saved, and the correct script survives that run', () => {
    const { inputs, violation } = checkOf(document, { bug: 'forget-vote' }).attempt(368, 0)
    expect(violation.check).toBe('election-safety')
    expect(words([inputs.interventions])).toMatch(FORGOTTEN_VOTE)
    expect(checkOf(document).attempt(368, 0)).toBeNull()
  })

  test('Show me finds it too', () => {
    const solution = new ChallengeSearch(document, document.challenges[0]).attempt(817)
    expect(words([solution.interventions])).toMatch(FORGOTTEN_VOTE)
  })
})

describe('shrinking', () => {
  test('repeats until no item can be left out', () => {
    // 7 is needed only while 2 is there.
    const fails = (some) => some.includes(5) && (!some.includes(2) || some.includes(7))
    expect(shrink([1, 2, 3, 4, 5, 6, 7, 8], fails)).toEqual([5])
  })

  test('prefers a reboot, a loss and a small partition', () => {
    const given = episodes(
      '1ms:crash:A 2ms:reboot:A',
      '3ms:delay:m=5ms',
      '4ms:isolate:A,B,C 5ms:heal:cable',
    )
    const fails = (some) => some.length === 3 && words(some).includes('B')
    expect(words(fewestFaults(given, fails, true))).toBe(
      '1ms:reboot:A 3ms:lose:m 4ms:isolate:B 5ms:heal:cable',
    )
    expect(words(fewestFaults(given, fails, false))).toContain('delay')
  })

  test('rounds as far as the run still fails, and never lengthens a delay', () => {
    const given = episodes('12.345ms:delay:m=18.765ms')
    const fails = ([[fault] = []]) =>
      fault?.time > 12.2e6 && fault.time < 12.5e6 && fault.amount > 15e3
    expect(words(roundFaults(given, fails))).toBe('12.3ms:delay:m=18000')
  })
})

describe('Show me', { timeout: 60_000 }, () => {
  const solve = (document, challenge, from = 0, step = 1) => {
    const search = new ChallengeSearch(document, challenge)
    for (let i = from; i < search.attempts; i += step) {
      const solution = search.attempt(i)
      if (solution) return solution
    }
    return null
  }

  test.each([
    ['last-promise', { faults: 1, actions: ['lose'] }],
    ['stale-promise', { faults: 2, actions: ['delay'] }],
    ['forget-accepted', { faults: 2, actions: ['reboot'], at: ['A2', 'A3'] }],
  ])('breaks Paxos with %s within the budget %j', (bug, budget) => {
    const document = loadPlantedBug('paxos')
    const solution = solve(document, { set: { bug }, budget, violates: ['agreement'] })
    expect(solution.interventions.length).toBeLessThanOrEqual(budget.faults)
    for (const { action, target, time } of solution.interventions) {
      expect(budget.actions).toContain(action)
      expect(budget.at ?? [target]).toContain(target)
      expect(time).toBeGreaterThan(0)
    }
    expect(violated(document, solution)).toContain('agreement')
  })
})
