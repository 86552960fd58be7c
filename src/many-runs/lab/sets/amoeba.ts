/** Reference values for Amoeba's calls and its Bullet file server. */
import { prediction, type SetRow } from '../set-row.ts'

/** “Combining High Performance and Fault Tolerance in a Distributed File Server”, doi 10.1145/504136.504165. */
const MULLENDER = 'Amoeba’s Bullet server (Mullender 1990, abstract)'

/** Delays the save so that the read has the server to itself. */
const ofFile = (fileKB: number): Pick<SetRow, 'scenario' | 'parameters'> => ({
  scenario: 'immutable-versions',
  parameters: { fileKB, saveAfterMs: 4000 },
})

const SUN_3 = 'Amoeba and Sprite compared (Douglis et al.)'
const RATIO = 'The Sun 3/60 was faster than the modelled machine, so only the ratio is compared.'

export const AMOEBA_ROWS: readonly SetRow[] = [
  {
    ...prediction(1.71),
    id: 'amoeba-call-growth',
    figure: 'Amoeba: time of a call of 30,000 bytes over one of 16,384',
    scenario: 'three-dialects',
    parameters: { dialect: 'amoeba', messageBytes: 30_000 },
    over: { dialect: 'amoeba', messageBytes: 16_384 },
    metric: 'callMs',
    unit: '×',
    source: `${SUN_3}, Table 1: 36 and 21 ms`,
    note: RATIO,
  },
  {
    ...ofFile(100),
    ...prediction(8.79),
    id: 'bullet-read-growth',
    figure: 'Bullet server: read time for 100 KB over that for 10 KB',
    over: ofFile(10).parameters,
    metric: 'transferMs',
    unit: '×',
    source: `${SUN_3}, Table 2: 123 and 14 ms`,
    note: RATIO,
  },
  {
    ...ofFile(116),
    id: 'bullet-read-rate',
    figure: 'Bullet server: read throughput for a cached file',
    metric: 'transferKBps',
    expected: { is: 'near', value: 677, percent: 10 },
    unit: 'KB/s',
    source: 'Amoeba’s Bullet server, abstract: reads are limited by RPC at 677 KB/s',
    tag: '[ABS]',
    calibrated: true,
    note: '1 KB is 1,000 bytes: 30,000 in 44 ms. RPC costs were fitted to this rate; the simulated read takes four requests.',
  },
  {
    ...ofFile(116),
    id: 'bullet-read-megabyte',
    figure: 'Bullet server: sustained read throughput',
    metric: 'transferKBps',
    expected: { is: 'near', value: 680, percent: 10 },
    unit: 'KB/s',
    source: `${MULLENDER}: 680 KB/s`,
    tag: '[ABS]',
    calibrated: true,
    note: 'This is practically the 677 KB/s to which the costs of RPC were fitted, so it is no independent prediction.',
  },
  {
    ...ofFile(4),
    id: 'bullet-read-4-kb',
    figure: 'Bullet server: read time for a cached 4 KB file',
    metric: 'transferMs',
    expected: { is: 'near', value: 7.5, percent: 20 },
    unit: 'ms',
    source: `${MULLENDER}: 1.5 ms, and 1.5 ms for each KB`,
    tag: '[ABS]',
    note: 'The model’s server moves the data with V’s MoveTo, and then sends a separate reply. A null call and 4 KB at the fitted rate of RPC would take 7.5 ms.',
  },
]
