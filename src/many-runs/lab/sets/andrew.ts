/**
 * The Andrew benchmark at loads 5 and 15, which played no part in fitting the model, and NFS at the highest load.
 * The paper's other loads were known from memory when the costs were chosen, so 5 and 15 are interpolations.
 * No cost is fitted to the series with warm caches, so all of its loads are listed.
 */
import { prediction, type SetRow } from '../set-row.ts'

const SERIES = {
  'afs-1': { name: 'AFS-1 on Sun-2s', tables: ['III'], design: 'afs-1', machine: 'sun2' },
  rt: { name: 'AFS-2 on IBM RTs', tables: ['VI', 'VII'], machine: 'rt' },
  cold: { name: 'AFS-2 with cold caches', tables: ['XI', 'XII'] },
  warm: { name: 'AFS-2 with warm caches', tables: ['XI', 'XII'], cache: 'warm' },
  nfs: { name: 'NFS', tables: ['XI', 'XII'], design: 'nfs' },
} as const

const QUANTITIES = {
  time: { label: 'Benchmark time', metric: 'benchmarkSeconds', unit: 's', table: 0 },
  server: { label: 'Server utilization', metric: 'serverCpuPercent', unit: '%', table: 1 },
} as const

type Measurement = readonly [
  keyof typeof SERIES,
  keyof typeof QUANTITIES,
  loadUnits: number,
  value: number,
  miss?: string,
]

const CHEAP_WARM_CALLS =
  'The model charges almost the same for every call, so the fetches that a warm cache avoids save too much of the server’s work: at 15 workstations 36 %, against the paper’s 28 %.'

const MEASUREMENTS: readonly Measurement[] = [
  ['afs-1', 'time', 5, 2747],
  ['rt', 'time', 5, 1050],
  ['rt', 'time', 15, 1518],
  ['rt', 'server', 5, 29.4],
  ['rt', 'server', 15, 64.7],
  ['cold', 'time', 5, 605],
  ['cold', 'time', 15, 801],
  ['cold', 'server', 5, 16.2],
  ['cold', 'server', 15, 38.1],
  ['warm', 'time', 1, 564],
  ['warm', 'time', 2, 567],
  ['warm', 'time', 5, 564],
  ['warm', 'time', 7, 573],
  ['warm', 'time', 10, 621],
  ['warm', 'time', 15, 659],
  ['warm', 'time', 18, 697],
  ['warm', 'server', 1, 2.7, CHEAP_WARM_CALLS],
  ['warm', 'server', 2, 5, CHEAP_WARM_CALLS],
  ['warm', 'server', 5, 11.5],
  ['warm', 'server', 7, 16.9, CHEAP_WARM_CALLS],
  ['warm', 'server', 10, 25.3, CHEAP_WARM_CALLS],
  ['warm', 'server', 15, 33.5, CHEAP_WARM_CALLS],
  ['warm', 'server', 18, 37.7],
  ['nfs', 'time', 5, 647],
  ['nfs', 'time', 15, 1226],
  [
    'nfs',
    'time',
    18,
    1279,
    'At this load at least three real clients failed before the end of each trial, which relieved the server. In the model all 18 finish.',
  ],
  ['nfs', 'server', 5, 68],
  ['nfs', 'server', 15, 96.2],
]

export const ANDREW_ROWS: readonly SetRow[] = MEASUREMENTS.map(
  ([series, quantity, loadUnits, value, miss]) => {
    const { name, tables, ...parameters } = SERIES[series]
    const { label, metric, unit, table } = QUANTITIES[quantity]
    return {
      ...prediction(value, miss),
      id: `andrew-${series}-${quantity}-${loadUnits}`,
      figure: `${label}: ${name}, ${loadUnits} workstation${loadUnits === 1 ? '' : 's'}`,
      scenario: 'andrew-benchmark',
      parameters: { ...parameters, loadUnits, files: 70 },
      metric,
      unit,
      source: `Howard et al. 1988, Table ${tables[table]}, load ${loadUnits}`,
      note: 'The costs are fitted to other loads of the same benchmark.',
    }
  },
)
