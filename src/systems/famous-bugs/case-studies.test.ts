// @slow
import { describe, expect, test } from 'vitest'
import { explanationOf } from '../../cli/explain.ts'
import { Check } from '../../many-runs/search/check.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { explainedRun } from '../../testing/experiments/experiments.ts'
import { sweepSize } from '../../testing/harness/sweep-size.ts'
import { wholeStory } from '../../testing/protocols/counterexamples.ts'
import { testBaseline } from '../../testing/release/baseline-tests.ts'
import { trial } from '../../testing/runs/trial.ts'
import { caseStudies } from './case-studies/index.ts'

/** `told` is what the explanation must say, in order. `mutant` breaks the repaired code's other invariant. */
const EXPECTED = {
  'kafka-truncation': {
    violated: 'acknowledged_records_survive',
    told: [
      /B2 crashes and restarts/,
      /B2 sets .* removes .* from its log/,
      /B2 leads without the acknowledged record/,
    ],
    mutant: ['self.last_epoch() in (0, of)', 'False', 'replicas_agree'],
  },
  'raft-broken-link': {
    violated: 'stable_leader',
    told: [
      /link between S1 and S2 fails/,
      /REQUEST_VOTE\(term=2\)/,
      /S1 sets its role to 'follower', sets its term to 2 /,
      /leader is still changing/,
    ],
    mutant: [' and self.voted_for is None', '', 'election_safety'],
  },
  'lock-without-fencing': {
    violated: 'no_lost_update',
    told: [
      /C1 pauses.*before it sends WRITE/,
      /expiry timer/,
      /from C2, S sets its counter to 2/,
      /WRITE\(token=1.*counter from 2 down to 1/,
      /The counter is 1 after 3/,
    ],
    mutant: ['self.set_timer("retry", 20 + self.random(10))', 'pass', 'all_done'],
  },
  'etcd-read-index': {
    violated: 'fresh_reads',
    told: [/held back/, /partition heals/, /On ACK from S2/, /R2/],
    mutant: ['self.set_timer("request", 15)', 'pass', 'all_answered'],
  },
}

const violations = (document, run) =>
  trial(document, namedInputs(document, run)).summary.violations.map(({ check }) => check)

describe.each(caseStudies)('$id', (document) => {
  const { violated, told, mutant } = EXPECTED[document.id]
  const { parameters } = namedInputs(document, 'repaired')
  const repaired = { ...defaultInputs(document), parameters }

  testBaseline(document)

  test('has no drawing code and no written steps', () => {
    expect(document.story).toEqual([])
    expect(`${document.protocol}\n${document.protocolDisplay}`).not.toMatch(
      /^(show|message|lanes)\(|@figure|self\.mark/m,
    )
  })

  test('fails in its run, and the repair survives the same faults', () => {
    expect(violations(document, 'failure')[0]).toBe(violated)
    expect(violations(document, 'repaired')).toEqual([])
  })

  test('the explanation leads from the fault to the violation', async () => {
    const explanation = await explanationOf(document, namedInputs(document, 'failure'))
    const story = new RegExp(told.map(({ source }) => source).join('[^]*'))
    expect(wholeStory(explanation)).toMatch(story)
  })

  test('the repair passes Check, and reaches its goal', () => {
    const runs = sweepSize({ tiers: 200, full: 1000 })
    const { sometimes, ...result } = new Check(document, repaired).result(runs)
    expect(result).toMatchObject({ found: null, runs })
    expect(Math.min(...Object.values(sometimes))).toBeGreaterThan(0)
  })

  test(`${mutant[2]} catches a mutant of the repair`, () => {
    const protocol = document.protocol.replace(mutant[0], mutant[1])
    const { found } = new Check({ ...document, protocol }, repaired).result(5000, 0)
    expect(found?.violation?.check).toBe(mutant[2])
  })
})

test.each([
  ['kafka-truncation', /B2 leads without the acknowledged a/, /its own high watermark/],
  ['raft-broken-link', /becomes the leader/, /heard from no leader/],
  ['lock-without-fencing', /counter is 2 too low/, /does not check C1’s token 1/],
  ['etcd-read-index', /R2 reads the stale value/, /a read queued behind this one/],
])('%s states what goes wrong without the repair, and why', async (id, fate, reason) => {
  const document = caseStudies.find((each) => each.id === id)
  const { model } = await explainedRun(document, namedInputs(document, 'failure'))
  const { operations, decisions } = model.work()
  expect(operations.map((each) => each.sentence).join('\n')).toMatch(fate)
  expect(decisions.map((each) => each.reason).join('\n')).toMatch(reason)
})
