// @slow
/** What each closing explanation of the course asserts about a solution, as facts that its goal does not require. */
import { expect, test } from 'vitest'
import { isTrue } from '../../analysis/story/facts.ts'
import { budgetProblems, judge, startOf } from '../../many-runs/search/results/challenge.ts'
import { metricIs } from '../../scenario/document/authoring/shorthand.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { trial } from '../runs/trial.ts'
import { offeredFaults } from './challenge-tests.ts'

const occurs = (kind, entity, where = {}, more = {}) => ({
  occurs: { kind, entity, where, ...more },
})
const never = (...args) => ({ never: occurs(...args).occurs })
const after = (...args) => ({ after: occurs(...args).occurs })

const CLAIMS = {
  'whole-system': [
    occurs('reboot', 'F1', {}, { nth: 2 }),
    occurs('decided', 'F1/*', { decision: 'commit' }, after('reboot', 'F1')),
  ],
  'ethernet-collision': [occurs('collision', 'S1/*', { attempt: 3 })],
  'lost-reply': [
    occurs('crash', 'S', {}, after('packetOut', '*GETPID-REPLY*')),
    never('change:value', '*balance', { after: 105 }),
  ],
  'first-reply': [
    occurs('lost', '*/send1/REPLY.1'),
    occurs('lost', '*/send1/REPLY.2'),
    metricIs('retransmissions', '=', 1),
    never('updateApplied', '*', { update: 1 }, { nth: 4 }),
  ],
  'ordered-multicast': [
    occurs('lost', 'R3.member/letter1/REQUEST.1'),
    occurs('gapSeen', 'R4.member'),
    metricIs('orderViolations', '=', 0),
  ],
  'stale-cache': [occurs('limit', '*current-at-open', { limit: 'invalidation-undelivered' })],
  'stable-storage': [occurs('blockDecayed', 'S/disk1', {}, after('violation', 'pair-equal'))],
  'two-phase-commit': [
    occurs('decided', 'C/*', { decision: 'abort', source: 'votes' }),
    occurs('decided', 'P*', {}, after('isolationEnded', '*')),
  ],
  'lamport-clocks': [
    occurs('accepted', 'P1/message.1', {}, after('accepted', 'P1/message.2')),
    never('accepted', '*', { receiver: 'P3' }, after('messageSent', 'P3/*')),
  ],
  paxos: [
    never('messageSent', '*/accepted*', { fields: "*'Y'*" }, { nth: 2 }),
    occurs(
      'messageSent',
      'P1/accept.1',
      { fields: "*'X'*" },
      after('messageSent', '*/accepted*', { fields: "*'Y'*" }),
    ),
  ],
  'raft-election': [
    occurs('lost', 'S2/heartbeat*', { receiver: 'S5' }),
    metricIs('invariantViolations', '=', 0),
  ],
}

const challengeOf = (id) => libraryDocument(id).challenges.find(({ solution }) => solution)
const FAULTS = Object.keys(CLAIMS).flatMap((id) =>
  challengeOf(id).solution.map((_, index) => [id, index]),
)

test.each(FAULTS)(
  'the solutions in %s that vary the written fault %i fit its explanation',
  async (id, index) => {
    const [document, challenge] = [libraryDocument(id), challengeOf(id)]
    const runOf = (interventions) => {
      const inputs = { ...startOf(document, challenge), interventions }
      return { inputs, ...trial(document, inputs) }
    }
    const fault = challenge.solution[index]
    const others = challenge.solution.filter((each) => each !== fault)
    const without = runOf(others)
    expect(judge(document, challenge, without).met, 'every fault is needed').toBe(false)
    const nearest = (await offeredFaults(without))
      .filter((each) => budgetProblems(challenge, [...others, each]).length === 0)
      .sort((a, b) => Math.abs(a.time - fault.time) - Math.abs(b.time - fault.time))
      .slice(0, sweepSize({ tiers: 4, full: 60 }))
    let solved = 0
    for (const replacement of [fault, ...nearest]) {
      const run = runOf([...others, replacement])
      if (!judge(document, challenge, run).met) continue
      solved++
      const facts = { trace: run.trace, metrics: run.summary.metrics }
      expect(
        CLAIMS[id].filter((claim) => !isTrue(claim, facts)),
        JSON.stringify(replacement),
      ).toEqual([])
    }
    expect(solved).toBeGreaterThan(0)
  },
)
