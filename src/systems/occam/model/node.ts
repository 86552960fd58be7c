/** Passes values round a ring, or multiplies two matrices on a torus by Cannon's algorithm. */
import {
  type Arguments,
  arg,
  Because,
  Compute,
  Emit,
  IfLost,
  openPort,
  type Pid,
  type Program,
} from '../../../simulation/kernel/api.ts'
import { FORMAT } from './extension.ts'
import { type Channel, type Occam, Transputer } from './transputer.ts'

export const NODE_ARGS = {
  order: arg.oneOf(['par', 'output-first', 'one-reversed'], 'order of output and input', 'par'),
  shape: arg.oneOf(['ring', 'grid'], 'exchange on a ring, or matrix product on a torus', 'ring'),
  side: arg.number('nodes along one side of the grid', 2),
  rounds: arg.number('repetitions', 1),
  computeMicros: arg.number('work of the last node before it communicates, µs', 0),
  buffers: arg.oneOf(
    ['none', 'one', 'all'],
    'buffer processes in each ring, row and column',
    'none',
  ),
  acknowledge: arg.oneOf(
    ['on-input', 'on-arrival'],
    'when a link acknowledges a value',
    'on-input',
  ),
}

/** One direction in which values travel. */
interface Flow {
  input: Channel
  readonly output: Channel
  /** This node is the first of its ring, row or column. */
  readonly first: boolean
  value: number
}

function* put(output: Channel, value: number): Occam {
  yield { output, value }
}

/** Inputs once from each flow, in the order in which they become ready. */
function* take(flows: readonly Flow[]): Occam {
  for (const open = [...flows]; open.length > 0;) {
    const [value, guard] = yield { alt: open.map(({ input }) => input) }
    for (const flow of open.splice(guard, 1)) flow.value = value
  }
}

function* shift(flows: readonly Flow[], order: 'par' | 'output-first' | 'one-reversed'): Occam {
  if (order === 'par') {
    yield { par: [...flows.map(({ output, value }) => put(output, value)), take(flows)] }
    return
  }
  for (const flow of flows) {
    const steps = [put(flow.output, flow.value), take([flow])]
    if (order === 'one-reversed' && flow.first) steps.reverse()
    for (const step of steps) yield* step
  }
}

function* buffer(input: Channel, output: Channel, values: number): Occam {
  for (let i = 0; i < values; i++) {
    const [value] = yield { alt: [input] }
    yield { output, value }
  }
}

function* parallel(par: readonly Occam[]): Occam {
  yield { par }
}

const ORDERS = {
  par: 'PAR lets it input while its output waits',
  'one-reversed': 'one Transputer in each ring inputs first, which breaks the cycle',
  'output-first': 'a buffer process inputs while the outputs wait',
}

export function* runNode(args: Arguments<typeof NODE_ARGS>, self: Pid): Program {
  yield* IfLost(() => ['produces no result', 'its process has died'])
  const port = yield* openPort(FORMAT, self, 'value')
  const transputer = new Transputer(port, args.acknowledge === 'on-arrival')
  const nodes = args.running('occam-node')
  const me = nodes.indexOf(self)
  const side = args.side
  const link = (from: number, to: number): Channel => {
    const name = from === 0 && to === 1 ? 'cable' : `T${from + 1}-T${to + 1}`
    const on = port.interfaces.find(({ network }) => network === name)?.number
    const peer = nodes[from === me ? to : from]
    if (!on || !peer) throw new Error(`Node ${me + 1} needs a link named “${name}”.`)
    return transputer.channel({ on, peer })
  }
  const along = (position: number, length: number, stride: number, value: number): Flow => {
    const neighbour = (by: number): number =>
      me + (((position + by + length) % length) - position) * stride
    return {
      input: link(neighbour(-1), me),
      output: link(me, neighbour(1)),
      first: position === 0,
      value,
    }
  }
  const [row, column] = [Math.floor(me / side), me % side]
  const skew = (row + column) % side
  const grid = args.shape === 'grid'
  // Both matrices hold 1, 2, 3, … row by row.
  const flows = grid
    ? [
        along(column, side, 1, row * side + skew + 1),
        along(row, side, side, skew * side + column + 1),
      ]
    : [along(me, nodes.length, 1, me + 1)]
  const shifts = args.rounds * (grid ? side : 1)
  const buffers = flows
    .filter(({ first }) => args.buffers === 'all' || (args.buffers === 'one' && first))
    .map((flow) => {
      const { input } = flow
      flow.input = transputer.channel()
      return buffer(input, flow.input, shifts)
    })
  let sum = 0
  function* work(): Occam {
    for (let i = 0; i < shifts; i++) {
      yield* shift(flows, args.order)
      sum += flows.reduce((product, { value }) => product * value, 1)
    }
  }
  if (me === nodes.length - 1 && args.computeMicros > 0) yield* Compute(args.computeMicros * 1000)
  yield* transputer.run(parallel([work(), ...buffers]))
  yield* Emit('occamFinished', { result: sum })
  yield* Because('finishes without deadlock', ORDERS[args.order])
}
