// @slow
import { stays, testReasons } from '../../../testing/experiments/experiment-text.ts'

testReasons(
  'parallel-make',
  [
    [{ diskMs: 32 }, {}, /Build time:/, /the 23 jobs that the goal needs have run, on 4 machines/],
    [
      ['10354800618ns:crash:P2'],
      {},
      /The build finishes/,
      /no result has come from the worker on P2/,
    ],
    [
      ['9.9s:crash:P2', '21.5s:reboot:P2'],
      {},
      /finishes/,
      /all that a worker needs is on the file server/,
    ],
    [['34035157069ns:reboot:M'], {}, stays(/The build finishes/), /comes before your change/],
  ],
  {},
  { outcomes: [] },
)
