import { decides, testReasons } from '../../../testing/experiments/experiment-text.ts'

testReasons(
  'computer-room',
  [
    [
      ['3.6011ms:crash:M1'],
      { processors: 2 },
      /^M1’s computation is cut short by a crash$/,
      decides('W', 'calls again'),
      /W gives up the call/,
    ],
    [
      ['3.5102ms:reboot:M1'],
      { processors: 2 },
      /computation is cut short by a crash/,
      /fail together/,
    ],
  ],
  {},
  { outcomes: [] },
)
