// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { findRecord } from '../../../simulation/trace/matching.ts'
import {
  readExperiment,
  statedReason,
  stays,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'
import { typed } from '../../../testing/shell/session.ts'
import { failureRule, whyFailed } from '../model/reasons.ts'

testReasons(
  'whole-system',
  [
    [
      ['1528503349ns:lose:W2.cat/send2/REPLY.2'],
      {},
      /“cat note” succeeds/,
      /goes on with 2 of the 3/,
    ],
    [['1.543466624s:reboot:RS'], {}, stays(/succeed/), /loses only its table of loads/],
    [['1s:crash:P8'], {}, stays(/succeed/), /loses no work/],
    [['1543466624ns:isolate:L1'], {}, /no printer/, /cannot print/],
  ],
  {},
  { outcomes: [] },
)

testReasons(
  'terminal-as-server',
  [
    [['2s:crash:W'], { hosts: 3, lines: 2 }, /Typed line 1 is lost when W crashes/],
    [
      ['5.002212938s:lose:W.terminal-probe1/query-process1/QUERY.1'],
      { hosts: 3, lines: 2 },
      /Typed line 1 reaches E/,
      /E answers that it does not have it/,
    ],
    [
      ['5002212938ns:isolate:W'],
      { hosts: 3, lines: 2 },
      /Typed line 1 is not read/,
      /keeps the line, because E, which asked for it/,
      /^(?!.*has not asked)/s,
    ],
    [['2s:crash:E'], { hosts: 3, lines: 2 }, /Typed line 1 reaches M/, /keeps the line, because E/],
  ],
  {},
  { outcomes: [] },
)

test('a terminal server that is cut off keeps its lines, and none counts as lost', async () => {
  const [document, parameters] = [libraryDocument('terminal-as-server'), { hosts: 3, lines: 2 }]
  const { operations } = await readExperiment(document, ['2s:isolate:W'], { parameters })
  expect(operations).toEqual(['W line 1: waiting, a reader', 'W line 2: waiting, a reader'])
  const { summary } = await explainedRun(document, {
    parameters,
    interventions: [parseFault('2s:isolate:W')],
  })
  expect(summary.metrics.linesLost).toBe(0)
})

test('an interrupted command is not explained by the commit of an earlier one', async () => {
  const { title, causes } = await readExperiment(libraryDocument('one-machine-image'), [
    '5026876664ns:reboot:W',
  ])
  expect(title).toContain('changes no file')
  expect(causes).not.toContain('has committed')
})

test('a commit that is listed under another command’s headline names its own command', async () => {
  const { title, causes } = await readExperiment(
    libraryDocument('whole-system'),
    ['113314680ns:cut:cable=370', '9s:heal:cable'],
    {
      parameters: { fanOut: 'parallel' },
      interventions: [
        typed(0, ''),
        typed(0.039, 'echo draft 1 > note'),
        typed(10, 'echo two > note'),
      ],
    },
  )
  expect(title).toBe('“echo draft 1 > note” succeeds')
  // The list has only the commit that differs from the baseline. The headline's own reason follows it.
  expect(causes.match(/W1 commits[^,]*/g)).toEqual([
    'W1 commits its change to note for “echo two > note”',
    'W1 commits its change to note for “echo draft 1 > note”',
  ])
})

test('the reason for a damaged log also holds for a single copy', () => {
  const reason = whyFailed({ error: 'recovering', detail: 'F1' }, [])
  expect(reason).toMatch(/F1 serves no files while its log is damaged/)
  expect(reason + failureRule('recovering')).not.toMatch(/majority|quorum/)
})

test('a line that no program reads is named by its number', async () => {
  const { warnings } = await readScreen('terminal-as-server', ['2.001545988s:isolate:W'], {
    hosts: 3,
    lines: 2,
  })
  expect(warnings).toContain('Line 1 from W’s keyboard has not reached a program.')
})

testReasons('terminal-as-server', [
  [
    ['5.004930669s:lose:E.reader/send1/REPLY.1'],
    { hosts: 3, lines: 2 },
    /reaches E/,
    statedReason(
      /E reads the line, because the terminal server’s reply to its request has arrived/,
    ),
  ],
])

testReasons('whole-system', [
  [
    ['608ms:reboot:W1'],
    {},
    /keeps what it has committed/,
    /commits after all, because a damaged block/,
  ],
])

test('a coordinator that crashes just after its write keeps the decision', async () => {
  const document = libraryDocument('whole-system')
  const { trace } = (await explainedRun(document, {})).model
  const written = findRecord(trace, { kind: 'diskClose', entity: 'W1/*', after: { kind: 'voted' } })
  const { causes } = await readExperiment(document, [`${trace.time(written) + 1}ns:reboot:W1`])
  expect(causes).toMatch(/keeps “commit” in its log/)
})
