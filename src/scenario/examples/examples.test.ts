// @slow
// Each caption of an example is compared with the events of its runs.
import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { read } from '../../../scripts/lib/pages.mjs'
import { eventSentences } from '../../analysis/sandbox/named-events.ts'
import { resolvedText } from '../../testing/runs/resolved-text.ts'
import { EXAMPLES } from './examples.ts'

/**
 * For each caption, the events that it tells of. They occur in this order, and before the next action. A second list is for the
 * compared run, in which the first list's events do not all occur.
 */
const EVENTS = {
  'P3, a member of the group, is cut off.': [['join workers P1 P2 P3” succeeds, with 3 joined']],
  'W2 commits, while P3 misses “hello”. W1’s command succeeds all the same.': [
    ['W2 commits its change to savings', 'P3 misses “hello”, although the command succeeds'],
  ],
  'Both users have read 100.': [['alice reads savings v1', 'bob reads savings v1']],
  'Alice withdraws 10.': [['alice commits its change to savings for “echo 90']],
  'Bob adds 50 to the old balance, and overwrites the withdrawal.': [
    ['alice commits its change to savings for “echo 90', 'bob commits its change to savings'],
  ],
  'Both transactions have read 100.': [['alice reads savings v1', 'bob reads savings v1']],
  'Alice withdraws 10, and commits.': [['“echo 90 > savings; commit” succeeds']],
  'Bob’s transaction aborts, because the file has changed since it was read.': [
    ['bob reads savings v1', 'alice commits its change', 'fails on bob: a conflict'],
  ],
  'S adds 5 to the balance.': [['S executes ADD 5']],
  'A sends its request again. Without a duplicate filter, S adds 5 twice.': [
    ['A resends ADD 5', 'ADD 5 is executed twice'],
    ['A resends ADD 5', 'ADD 5 is executed once'],
  ],
  'The crash erases a filter that is only in memory, so S adds 5 again.': [
    ['its crash erased its record', 'ADD 5 is executed twice'],
    ['S refuses ADD 5', 'it is executed once'],
  ],
  'The question reaches P2, but not yet P3.': [['P2 receives question']],
  'Unless it holds the answer back, P3 delivers it before the question.': [
    ['P3 delivers “answer (2.1)” at once'],
    ['P3 holds back “answer'],
  ],
  'Without a sequencer, R2 and R3 each deliver their own message first.': [
    ['R2 delivers A1', 'R3 delivers B1', 'R2 delivers B1', 'R3 delivers A1'],
    ['Every member delivers B1 in order', 'Every member delivers A1 in order'],
  ],
  'The write commits at S1 and S2.': [['A commits v1, because S1 and S2 have confirmed']],
  'A read quorum of one misses the write, so B gets the old version.': [
    ['B reads the stale v0'],
    ['B reads v1'],
  ],
  'Both participants vote YES.': [['P1 sends YES', 'P2 sends YES']],
  'P1 and P2 stay in doubt, and T2 waits for T1’s lock.': [
    ['T2 wait, because T1 holds the lock', 'P1 asks for the decision', 'P2 asks for the decision'],
  ],
  'T has locked a, and U has locked b.': [
    ['T now has the exclusive lock on a', 'U now has the exclusive lock on b'],
  ],
  'T waits for U at P2.': [['P2 makes T wait, because U holds']],
  'U waits for T at P1, which closes the cycle.': [
    ['P2 makes T wait, because U holds', 'P1 makes U wait, because T holds'],
  ],
  'The leader S2 is cut off, and the others elect S3.': [
    ['S2 is elected leader of term 1', 'S1 votes for S3', 'S3 is elected leader of term 2'],
  ],
  'S3 commits x=2 with a majority.': [['S3 commits entry 1 (x=2), because a majority']],
  'S2 steps down, and its x=1 is deleted without being committed.': [
    ['S2 steps down', 'x=1 is deleted without being committed'],
  ],
  'Old freezes the program, to copy its memory.': [['Old freezes the program']],
  'Unless Old sends REPLY-PENDING, C gives up before the program resumes.': [
    ['C gives up on ADD', 'New resumes the program'],
    ['Old sends REPLY-PENDING', 'New resumes the program', 'The program answers 1'],
  ],
}

function occurs(parts, { run, lines, endNs }, index) {
  const next = lines.slice(index + 1).find(({ made }) => made.length > 0)
  const left = [...parts]
  for (const { at, sentence } of eventSentences(run.model))
    if (run.model.trace.time(at) <= (next?.ns ?? endNs) && sentence.includes(left[0])) left.shift()
  return left.length === 0
}

test.each(Object.entries(EXAMPLES))('the captions of %s are true', async (_, text) => {
  const { runs, steps, problems } = await resolvedText(text)
  expect(problems).toEqual([])
  expect(steps.some(({ caption }) => caption)).toBe(true)
  for (const [i, { caption }] of steps.entries()) {
    if (!caption) continue
    const [own, cured] = EVENTS[caption]
    expect(occurs(own, runs[0], i), caption).toBe(true)
    if (runs[1]) expect(occurs(own, runs[1], i), caption).toBe(!cured)
    if (cured) expect(occurs(cured, runs[1], i), caption).toBe(true)
  }
  for (const { lines, run } of runs) {
    expect(lines.filter(({ missing }) => missing)).toEqual([])
    expect(run.summary.didNotApply).toEqual([])
  }
  // A compared value cures a violation.
  if (runs[1])
    expect(runs.map(({ run }) => run.summary.violations.length > 0)).toEqual([true, false])
})

test('every file is offered, and every caption above is used', () => {
  const files = readdirSync('src/scenario/examples').filter((name) => name.endsWith('.txt'))
  expect(
    Object.keys(EXAMPLES)
      .map((name) => `${name}.txt`)
      .sort(),
  ).toEqual(files.sort())
  const texts = Object.values(EXAMPLES).join()
  expect(Object.keys(EVENTS).filter((caption) => !texts.includes(caption))).toEqual([])
})

test.each([
  ['README.md', 'lost-reply'],
  ['docs/scenario-text.md', 'lost-reply'],
])('%s shows and runs the example %s', (page, name) => {
  expect(read(page)).toContain(`\`\`\`text\n${EXAMPLES[name].replace(/^caption .*\n/gm, '')}\`\`\``)
  expect(read(page)).toContain(`--file src/scenario/examples/${name}.txt`)
})
