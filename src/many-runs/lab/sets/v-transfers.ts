/** Measurements of V's data transfers that were not used to fit the SUN presets. */
import { prediction, type SetRow } from '../set-row.ts'

const PAPER = 'Cheriton and Zwaenepoel 1983'
const common = { scenario: 'v-transfers', unit: 'ms' }

const QUANTITIES = {
  elapsed: { label: 'Elapsed time', metric: 'exchangeMs', place: 'remote' },
  local: { label: 'Elapsed time on one machine', metric: 'exchangeMs', place: 'local' },
  client: { label: 'Client processor time', metric: 'clientCpuMs', place: 'remote' },
  server: { label: 'Server processor time', metric: 'serverCpuMs', place: 'remote' },
} as const
type Quantity = keyof typeof QUANTITIES

const PER_BYTE =
  'The model charges the server’s work off the critical path for every byte. The table shows that part of it is done once per MoveTo.'
const LOCAL_COPY =
  'The copy cost is fitted to the local MoveTo of Table 5-2, 0.95 ms for 1 KB. This table implies 1.11 ms for the same MoveTo.'
const CLOCK =
  'The model scales the costs of a transfer by 30 % from 10 to 8 MHz, like a local exchange. The measured processor times rose by 13 to 19 %.'

/** The elapsed times for units of 1 and 64 KB are figures of `program-load`. */
const LOADS: readonly (readonly [Quantity, unitKB: number, ms: number, miss?: string])[] = [
  ['elapsed', 4, 368.4],
  ['elapsed', 16, 344.6],
  ['client', 1, 207.1],
  ['client', 4, 176.1],
  ['client', 16, 170],
  ['client', 64, 168.1],
  ['server', 1, 297.9],
  ['server', 4, 225.2, PER_BYTE],
  ['server', 16, 216.9, PER_BYTE],
  ['server', 64, 212.7, PER_BYTE],
  ['local', 1, 71.7, LOCAL_COPY],
  ['local', 4, 62.5, LOCAL_COPY],
  ['local', 16, 60.2, LOCAL_COPY],
  ['local', 64, 59.7, LOCAL_COPY],
]

const SUM_OF_FITTED = {
  category: 'analytic',
  note: 'This is the sum of 64 MoveTos and one exchange, to which the model is fitted.',
} as const

const loads = LOADS.map(([quantity, unitKB, ms, miss]): SetRow => {
  const { label, metric, place } = QUANTITIES[quantity]
  return {
    ...common,
    ...prediction(ms, miss),
    ...(unitKB === 1 && SUM_OF_FITTED),
    id: `v-load-${quantity}-${unitKB}`,
    figure: `${label} for a 64 KB load in units of ${unitKB} KB`,
    parameters: { unitKB, place },
    metric,
    source: `${PAPER}, Table 6-3`,
  }
})

type Move = readonly ['MoveTo' | 'MoveFrom', '8' | '10', Quantity, ms: number, miss?: string]

/** The presets are fitted to MoveTo at 10 MHz, and MoveFrom's elapsed times at that clock are the same. */
const MOVES: readonly Move[] = [
  ['MoveTo', '8', 'elapsed', 9.05],
  ['MoveTo', '8', 'local', 1.26],
  ['MoveTo', '8', 'client', 3.59, CLOCK],
  ['MoveTo', '8', 'server', 5.87, CLOCK],
  ['MoveFrom', '8', 'elapsed', 9.03],
  ['MoveFrom', '8', 'client', 3.76, CLOCK],
  ['MoveFrom', '8', 'server', 5.69],
  ['MoveFrom', '10', 'client', 3.32],
  ['MoveFrom', '10', 'server', 4.78],
]

const moves = MOVES.map(([call, clock, quantity, ms, miss]): SetRow => {
  const { label, metric, place } = QUANTITIES[quantity]
  const operation = call === 'MoveTo' ? 'read' : 'write'
  return {
    ...common,
    ...prediction(ms, miss),
    id: `v-${call.toLowerCase()}-${quantity}-${clock}`,
    figure: `${label} for a ${call} of 1 KB at ${clock} MHz (a page access minus an exchange)`,
    parameters: { operation, segments: 'off', pageBytes: 1024, clock, place },
    less: { operation: 'exchange', clock, place },
    metric,
    source: `${PAPER}, Table ${clock === '8' ? '5-1' : '5-2'}`,
  }
})

const FASTER_NETWORK = { clock: '8', network: 'eth10' }
const onFasterNetwork = {
  ...common,
  metric: 'exchangeMs',
  source: `${PAPER}, section 8 (we assume the 8 MHz processor)`,
  note: 'The section names the 8 MHz processor only for its first measurement; we assume it for all three.',
}

export const V_TRANSFERS: readonly SetRow[] = [
  ...loads,
  ...moves,
  {
    ...onFasterNetwork,
    ...prediction(5.72),
    id: 'v-page-read-10-mb',
    figure: 'Elapsed time for a page read at 10 Mb/s',
    parameters: { ...FASTER_NETWORK, operation: 'read' },
  },
  {
    ...onFasterNetwork,
    ...prediction(255),
    id: 'v-load-10-mb',
    figure: 'Elapsed time for a 64 KB load in units of 16 KB at 10 Mb/s',
    parameters: { ...FASTER_NETWORK, unitKB: 16 },
  },
]
