/**
 * Check on Paxos in Python, against Show me on the same protocol as a JSON script, which runs on simulated kernels. Both are
 * measured in processor time on one core.
 */
import { readFileSync } from 'node:fs'
import { ChallengeSearch } from '../src/many-runs/search/challenge-search.ts'
import { Check } from '../src/many-runs/search/check.ts'
import { defaultInputs } from '../src/scenario/runner/run.ts'
import { documentFrom } from '../src/testing/protocols/planted.ts'
import { cpuTime, goal, median, row, usedBytes } from './statistics.ts'

const RATIO_MIN = 30
const GROWTH_MAX = 1e6
const ROUNDS = 5
const RUNS = 6000
const ATTEMPTS = 100

const fixture = (name) => documentFrom(readFileSync(`src/testing/fixtures/${name}`, 'utf8'))

/** Runs a second. Neither search finds anything, so each attempt is one run. */
function rate(count, attempt) {
  const ms = cpuTime(() => {
    for (let i = 0; i < count; i++) if (attempt(i)) throw new Error('Correct Paxos has failed.')
  })
  return (1000 * count) / ms
}

export default function check() {
  const [paxos, script] = [fixture('paxos.py'), fixture('paxos-script.scenario.json')]
  const search = new Check(paxos, defaultInputs(paxos))
  const showMe = new ChallengeSearch(
    script,
    script.challenges.find(({ id }) => id === 'correct'),
  )
  // An odd stride samples every kind of attempt. The first round only warms up.
  const stride = Math.floor(showMe.attempts / ATTEMPTS - 1) | 1
  const rounds = Array.from({ length: ROUNDS + 1 }, (_, round) => ({
    fast: rate(RUNS, (i) => search.attempt(round * RUNS + i)),
    slow: rate(ATTEMPTS, (i) => showMe.attempt(i * stride)),
  })).slice(1)
  const rateOf = (key) => median(rounds.map((each) => each[key]))
  const ratio = rateOf('fast') / rateOf('slow')
  const perSecond = (key) => `${Math.round(rateOf(key))} runs/s`
  row('Check on Paxos', perSecond('fast'))
  row('Show me on Paxos as a JSON script', perSecond('slow'))
  goal('Check against Show me', ratio, '×', 'at least', RATIO_MIN)
  const before = usedBytes()
  rate(20_000, (i) => search.attempt((ROUNDS + 1) * RUNS + i))
  const growth = usedBytes() - before
  goal('Memory kept by 20,000 further runs', growth / 1e3, ' KB', 'at most', GROWTH_MAX / 1e3)
}
