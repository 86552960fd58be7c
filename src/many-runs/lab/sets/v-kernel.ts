/** Additional reference values for the V kernel on SUN workstations. */
import type { SetRow } from '../set-row.ts'

const PAPER = 'Cheriton and Zwaenepoel 1983'

/** Client 1.44 and server 1.79 ms at 10 MHz, 1.79 and 2.30 at 8 MHz. */
const processorTimes: readonly SetRow[] = (
  [
    ['client', '10', 1.44],
    ['server', '10', 1.79],
    ['client', '8', 1.79],
    ['server', '8', 2.3],
  ] as const
).map(([who, clock, value]) => ({
  id: `v-exchange-${who}-processor-${clock}`,
  figure: `Processor time of the ${who} for one remote exchange`,
  scenario: 'message-exchange',
  parameters: { clock },
  metric: `${who}CpuMs`,
  expected: { is: 'near', value, percent: 3 },
  unit: 'ms',
  source: `${PAPER}, Table ${clock === '8' ? '5-1' : '5-2'}`,
  tag: 'F',
  calibrated: true,
  note: 'Work off the critical path is not published; we fitted it to this value.',
}))

const sequentialReads: readonly SetRow[] = (
  [
    [15, 17.13],
    [20, 22.22],
  ] as const
).map(([diskMs, value]) => ({
  id: `v-sequential-read-${diskMs}`,
  figure: `Sequential read: time per page with a ${diskMs} ms disk`,
  scenario: 'remote-disk-beats-local',
  parameters: { remoteDiskMs: diskMs },
  metric: 'pageMs',
  expected: { is: 'near', value, percent: 5 },
  unit: 'ms',
  source: `${PAPER}, Table 6-2`,
  tag: 'F',
  category: 'analytic',
  note: 'Most of the time is the disk’s, which is an input.',
}))

const processorBound: SetRow = {
  id: 'v-server-processor-bound',
  figure: 'Requests per second of the file server’s processor time',
  scenario: 'hundred-workstations',
  parameters: { mix: 'v', network: 'eth3', workstations: 20, seconds: 15 },
  metric: 'requestsPerSecond',
  per: 'serverCpuPercent',
  times: 100,
  expected: { is: 'near', value: 28, percent: 10 },
  unit: '/s',
  source: `${PAPER}, section 7: an estimate from processor time alone`,
  tag: 'F',
  category: 'analytic',
}

/** One more unit of 1 KB, all else the same. */
const moveTo: SetRow = {
  id: 'v-move-to-1-kb',
  figure: 'Remote MoveTo of 1 KB (a 2 KB load minus a 1 KB load)',
  scenario: 'program-load',
  parameters: { transferKB: 2, unitKB: 1 },
  less: { transferKB: 1, unitKB: 1 },
  metric: 'loadMs',
  expected: { is: 'near', value: 8, percent: 5 },
  unit: 'ms',
  source: `${PAPER}, Table 5-2`,
  tag: 'F',
  // The stage “packet of a move” of the SUN preset is this figure less P(n) of its two packets.
  calibrated: true,
}

export const V_KERNEL: readonly SetRow[] = [
  moveTo,
  ...processorTimes,
  ...sequentialReads,
  processorBound,
]
