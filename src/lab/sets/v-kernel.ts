/** Additional reference values for the V kernel on SUN workstations. */
import type { SetRow } from '../set-row.ts'

const TABLE = 'Cheriton and Zwaenepoel 1983: processor time for a remote exchange'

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
  source: TABLE,
  tag: 'M+',
  calibrated: true,
  note: 'Work off the critical path is not published; we fitted it to this value.',
}))

/** 10 to 15 % over the disk's own time, ±4 points. */
const sequentialReads: readonly SetRow[] = [15, 20].map((diskMs) => ({
  id: `v-sequential-read-${diskMs}`,
  figure: `Sequential read: time per page with a ${diskMs} ms disk`,
  scenario: 'remote-disk-beats-local',
  parameters: { remoteDiskMs: diskMs },
  metric: 'pageMs',
  expected: { is: 'between', from: diskMs * 1.1, to: diskMs * 1.15, by: diskMs * 0.04 },
  unit: 'ms',
  source:
    'Lecture notes on Cheriton and Zwaenepoel 1983: sequential access within 10–15 % of the minimum',
  tag: 'F',
  note: 'When the server starts the read-ahead is our choice; the rest is predicted.',
}))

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
  source: 'Cheriton and Zwaenepoel 1983: MoveTo of 1 KB, 10 MHz SUN, 3 Mb/s Ethernet',
  tag: 'M+',
  // The stage “packet of a move” of the SUN preset is this figure less P(n) of its two packets.
  calibrated: true,
}

export const V_KERNEL: readonly SetRow[] = [moveTo, ...processorTimes, ...sequentialReads]
