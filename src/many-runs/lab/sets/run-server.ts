/** The run server's documented defaults, and queueing-theory results for the pool. */
import type { Values } from '../../../scenario/document/parameters.ts'
import type { SetRow } from '../set-row.ts'

const SOURCE = 'Amoeba’s run server: formula and defaults from its manual page (run.n)'
const SET = 'This reads back a parameter of the model.'

const scenario = 'processor-pool'
/** Eight idle hosts, as in the sample listing, and too few jobs to overlap. */
const IDLE: Values = { pool: 8, users: 1, jobsPerMinute: 1, jobSeconds: 1, pollSeconds: 1 }
const NO_TEXT: Values = { textKB: 0 }

/** Rows tagged D derive their value from a published default. */
const published = { scenario, source: SOURCE, tag: '[SRC]', calibrated: true }

const DEFAULTS: readonly SetRow[] = [
  {
    ...published,
    id: 'run-server-sample-host',
    figure: 'Sample listing: a host of 3.0 MIPS, at PREF 100 %, idle',
    parameters: { ...IDLE, ...NO_TEXT },
    metric: 'bestSuitability',
    per: 'memoryCountedKB',
    expected: { is: 'exactly', value: 3000 },
    unit: 'KIPS',
    note: `Suitability over memory, of the best of eight. ${SET}`,
  },
  {
    ...published,
    id: 'run-server-memtrunc',
    figure: 'MEMTRUNC: memory beyond 2,048 KB does not count',
    parameters: { ...IDLE, ...NO_TEXT, memoryKB: 8192 },
    metric: 'memoryCountedKB',
    expected: { is: 'exactly', value: 2048 },
    unit: 'KB',
    note: `Hosts have 8,192 KB each. ${SET}`,
  },
  {
    ...published,
    tag: 'D',
    id: 'run-server-cachetime',
    figure: 'CACHETIME: a cached 500 KB program doubles a host’s score',
    parameters: { ...IDLE, textKB: 500 },
    over: { ...IDLE, ...NO_TEXT },
    metric: 'bestSuitability',
    expected: { is: 'exactly', value: 2 },
    unit: '×',
    note: `Against the same run with no program to load. ${SET}`,
  },
  {
    ...published,
    tag: 'D',
    id: 'run-server-cachemem',
    figure: 'CACHEMEM: 10 % of 500 KB that are cached count as memory',
    parameters: { ...IDLE, memoryKB: 2000, jobKB: 100, textKB: 500 },
    less: { ...IDLE, ...NO_TEXT, memoryKB: 2000, jobKB: 600 },
    metric: 'memoryCountedKB',
    expected: { is: 'exactly', value: 50 },
    unit: 'KB',
    note: `Compared with jobs of the same size and no cached program. ${SET}`,
  },
  {
    ...published,
    tag: 'D',
    id: 'run-server-equivperc-inside',
    figure: 'EQUIVPERC 5 %: eight hosts, all but one 4.9 % below',
    parameters: { ...IDLE, textKB: 26 },
    metric: 'fewestAsGood',
    expected: { is: 'exactly', value: 8 },
    unit: 'hosts',
    note: `A cached program of 26 KB raises one score by 5.2 %: all eight hosts remain candidates. ${SET}`,
  },
  {
    ...published,
    tag: 'D',
    id: 'run-server-equivperc-outside',
    figure: 'EQUIVPERC 5 %: eight hosts, all but one 5.1 % below',
    parameters: { ...IDLE, textKB: 27 },
    metric: 'fewestAsGood',
    expected: { is: 'exactly', value: 1 },
    unit: 'hosts',
    note: `A cached program of 27 KB raises one score by 5.4 %: that host is the only candidate. ${SET}`,
  },
]

/** A long run of short jobs makes start-up and drain effects negligible. */
const THEORY: Values = {
  users: 4,
  pool: 4,
  jobsPerMinute: 40,
  jobSeconds: 1,
  minutes: 90,
  ...NO_TEXT,
}
const derived = { scenario, tag: 'D', metric: 'responseSeconds', unit: 's' }

const QUEUES: readonly SetRow[] = [
  {
    ...derived,
    id: 'pool-m-m-1',
    figure: 'Response time with four private processors at utilization 2/3 (M/M/1)',
    parameters: { ...THEORY, processors: 'private' },
    expected: { is: 'near', value: 3, percent: 5 },
    source: 'Queueing theory: S / (1 − ρ), with S = 1 s and ρ = 2/3',
    note: 'Messages and keystrokes add about 1 %.',
  },
  {
    ...derived,
    id: 'pool-m-m-n',
    figure: 'Response time with one queue for four processors (M/M/4)',
    parameters: { ...THEORY, processors: 'one-queue' },
    expected: { is: 'near', value: 1.284, percent: 5 },
    source: 'Queueing theory: the Erlang C formula',
    note: 'Idle processors wait at the queue, so load information is never stale.',
  },
  {
    ...derived,
    id: 'run-server-even',
    figure: 'Share of jobs on the busiest of eight equal hosts',
    parameters: { ...IDLE, ...NO_TEXT, users: 5, jobsPerMinute: 12, minutes: 60 },
    metric: 'busiestSharePercent',
    unit: '%',
    expected: { is: 'near', value: 12.5, percent: 10 },
    source: 'Uniform random choice: one eighth each',
    note: 'With 3,600 jobs the busiest host is expected to be about 6 % above the mean.',
  },
]

export const RUN_SERVER_ROWS: readonly SetRow[] = [...DEFAULTS, ...QUEUES]
