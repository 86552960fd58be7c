/** What the other users teach: a step of the lesson, and three questions for the Sandbox. A test compares each figure with its run. */

import { run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { StoryStep } from '../../../../scenario/document/document.ts'
import type { AnsweredQuestion } from '../../../../scenario/document/schema/sandbox-schema.ts'
import { ON_TOUR } from '../shared.ts'

const BUSY = { otherUsers: 'on', workstations: 4 }

/** The horizon ends it soon after its step. A typed line continues it as a Sandbox. */
export const SHARED_SYSTEM = run('other-users', 'Three other users are at work', {
  overrides: { ...BUSY, pool: 4 },
  horizonNs: 13e9,
})

export const SHARED_STEP: StoryStep = step('other-users', 'Many users share the system', {
  run: SHARED_SYSTEM.id,
  when: [ON_TOUR],
  assumes: [is('workstations', 4), is('pool', 4)],
  from: { ms: 8000 },
  at: { ms: 12_500 },
  onPhone: 'machines',
  text: 'In this run, simulated users work at W2, W3 and W4. Their workload is invented. All three are now building, and their compilers share a pool of four. Each processor shows whose job it runs.',
  try: '\n\nJoin them on W1. **Things to try** then has three questions.',
  suggestions: [{ label: 'Build beside them', action: 'type', target: 'W1', text: 'make' }],
  figures: ['activity'],
})

export const SHARING_QUESTIONS: readonly AnsweredQuestion[] = [
  {
    question:
      'How much slower are three users’ builds on four processors than on eight? And on two?',
    answer:
      'The median build takes 3.5 s on eight, 5.0 s on four and, here, 13.5 s on two. Sharing is cheap until the pool is nearly full.',
    values: { ...BUSY, otherUsers: 'brief', pool: 2 },
    steps: [{ afterMs: 8000 }, { afterMs: 16_500 }],
    shows: ['W3: “make -B” done in 13.5 s'],
  },
  {
    question: 'F1 crashes, and later F2. Whose commands fail after each crash?',
    answer:
      'No command fails without F1, because F2 and F3 are a majority. After F2’s crash, every command that needs a file fails.',
    values: BUSY,
    steps: [
      { afterMs: 8000, do: 'crash:F1' },
      { afterMs: 9000, do: 'crash:F2' },
      { afterMs: 6000 },
    ],
    shows: ['Since you crashed F2*all have failed'],
  },
  {
    question: 'W2 crashes while it commits a change to the shared file. Can the others go on?',
    answer:
      'They can use other files. But the servers are in doubt, and keep /tmp/log locked until W2 is back, so W4’s append fails.',
    values: BUSY,
    steps: [
      { afterMs: 18_000 },
      // W2 has logged its decision, and has not yet told the servers.
      { after: 'W2 commits its change to log', do: 'crash:W2' },
      { after: '“echo W4* fails', afterMs: 100 },
    ],
    shows: [
      'W2: *leaves F1, F2 and F3 in doubt',
      'W4: “echo * >> /tmp/log” fails*a file is locked',
    ],
  },
]
