// @slow
// The textbook's situations, each written as a few plain lines.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { resolvedText } from '../../testing/runs/resolved-text.ts'

/** The results of the operations, in the text's run and in the compared one. */
const RESULTS = {
  'answer-before-question': [
    '[1,0,0], delivered by all | delivered too early',
    '[1,0,0], delivered by all | [1,1,0], delivered by all',
  ],
  collision: [
    'dropped after 16 attempts | dropped after 16 attempts',
    'arrives at attempt 2 | arrives at attempt 2',
  ],
  'coordinator-crashes': ['is blocked until C restarts | waits for the lock on a'],
  'crash-before-reply': ['110 (executed twice) | 110', 'fails, executed once | 105'],
  deadlock: [
    'done | done | done | done | waits for the lock on b, in a deadlock with U | waits for the lock on a, in a deadlock with T',
  ],
  'delayed-duplicate': ['10 (executed twice) | 20 | 10', '10 | 20 | 20'],
  'duelling-proposers': ['X is chosen | X is chosen', 'Y is chosen | Y is chosen'],
  'isolated-leader': ['deleted | committed'],
  'lost-reply': ['110 (executed twice) | 110', '105 | 105'],
  'lost-update-on-a-file': [
    'done in 90.2 ms | 100 (38.3 ms) | 100 (41.7 ms) | done in 77.6 ms | done in 77.6 ms | 150 (38.3 ms)',
  ],
  'lost-update': ['committed | committed (a lost update) | 1', 'committed | aborted | 1'],
  migration: ['moves to New | fails', 'moves to New | 1'],
  'missed-multicast': ['3 joined | T1 | 2 replies (P3 missed it) | committed'],
  'sender-crashes': ['missed by P3 | missed by P1'],
  'sequencer-crashes': [
    'delivered only at R1 | delivered in order',
    'delivered in order | delivered in order',
  ],
  'stale-read': ['new | v0 (stale)', 'new | new'],
  'two-orders': [
    'delivered in different orders | delivered in different orders',
    'delivered in order | delivered in order',
  ],
  'updates-in-transactions': [
    'done in 90.2 ms | 100 (T2) | 100 (T3) | committed | aborted: a conflict | 90 (38.4 ms)',
  ],
}

test.each(Object.entries(RESULTS))('%s has its results', async (name, expected) => {
  const { runs, steps } = await resolvedText(
    readFileSync(`src/testing/fixtures/texts/${name}.txt`, 'utf8'),
  )
  const told = runs.map(({ results }) =>
    results
      .flatMap(({ words }, i) =>
        steps[i].act.kind === 'operation' ? words.replaceAll('\u00a0', ' ') : [],
      )
      .join(' | '),
  )
  expect(told).toEqual(expected)
  for (const { lines, run } of runs) {
    expect(lines.filter(({ missing }) => missing)).toEqual([])
    expect(run.summary.didNotApply).toEqual([])
  }
})
