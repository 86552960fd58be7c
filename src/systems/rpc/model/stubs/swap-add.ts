/** One procedure, called both locally and through generated stubs. */

import type {
  Arguments,
  Pid,
  Program,
  ProgramDefinition,
  Step,
} from '../../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Because,
  Compute,
  Delay,
  defineProgram,
  Emit,
  fromMs,
} from '../../../../simulation/kernel/api.ts'
import { parseSignature } from './signature.ts'
import { clientStub, type StubContext, serverStub, type Variable } from './stubs.ts'

const MODES = {
  copy: 'in',
  'copy-restore': 'inout',
  reference: 'ref',
}
const PAUSE_NS = 50e6

/** Swaps a and b without a temporary, and returns their sum. `data` only makes the call larger. */
function swapAdd(variables: readonly Variable[]): void {
  const [a, b, , result] = variables as readonly [Variable, Variable, Variable, Variable]
  a.value = (Number(a.value) + Number(b.value)) | 0
  result.value = a.value
  b.value = (a.value - Number(b.value)) | 0
  a.value = (a.value - b.value) | 0
}

function* contextOf(args: Arguments<typeof SHARED>): Step<StubContext> {
  const mode = MODES[args.passing]
  const type = args.integer
  return {
    signature: parseSignature(
      `swapAdd(${mode} a: ${type}, ${mode} b: ${type}, in data: bytes): int32`,
    ),
    buffer: yield* Allocate(args.argumentBytes + 12),
    littleEndian: args.conversion === 'off' && args.byteOrder === 'little',
  }
}

function variablesOf(args: Arguments<typeof CALLER_ARGS>): {
  readonly list: Variable[]
  readonly text: () => string
} {
  const [x, y, sum] = [{ value: 1 }, { value: 255 }, { value: 0 }]
  const data = { value: Uint8Array.from({ length: args.argumentBytes }, (_, i) => i + 1) }
  return {
    list: [x, args.aliased ? x : y, data, sum],
    text: () => `x = ${x.value}; y = ${y.value}; sum = ${sum.value}`,
  }
}

function* caller(args: Arguments<typeof CALLER_ARGS>, self: Pid): Program {
  const stub = clientStub(yield* contextOf(args), self, args.callee)
  let outcome = 'unbound'
  for (let n = 1; n <= args.calls; n++) {
    const [local, remote] = [variablesOf(args), variablesOf(args)]
    yield* Emit('callerVariables', { moment: 'before', values: remote.text() })
    yield* Emit('rpcBegun', {
      call: n,
      procedure: args.aliased ? 'swapAdd(x, x)' : 'swapAdd(x, y)',
    })
    if (outcome !== 'ok') outcome = yield* stub.bind()
    yield* Delay(PAUSE_NS)
    if (outcome === 'ok') outcome = yield* stub.call(remote.list)
    if (outcome === 'ok') {
      swapAdd(local.list)
      yield* Emit('callerVariables', { moment: 'afterLocal', values: local.text() })
      yield* Emit('callerVariables', { moment: 'afterRemote', values: remote.text() })
    }
    yield* Emit('rpcEnded', { call: n, outcome })
    if (outcome !== 'ok') continue
    if (args.passing === 'copy')
      yield* Because(
        'sees no change in its variables',
        'with call by value the server changes only its own copies',
      )
    else if (args.aliased)
      yield* Because(
        'overwrites x twice',
        'with copy/restore, passing x twice gives the server two separate copies',
      )
  }
}

function* callee(args: Arguments<typeof CALLEE_ARGS>): Program {
  function* procedure(stack: readonly Variable[]): Step {
    yield* Compute(fromMs(args.calleeMs))
    swapAdd(stack)
  }
  yield* serverStub(yield* contextOf(args), procedure, args.bindingCheck === 'on')
}

const SHARED = {
  passing: arg.keyOf(MODES, 'how a and b are passed', 'copy-restore'),
  integer: arg.oneOf(['int16', 'int32'], 'the type of a and b', 'int32'),
  byteOrder: arg.oneOf(['little', 'big'], 'of this machine', 'big'),
  conversion: arg.oneOf(['off', 'on'], 'conversion to and from big-endian', 'on'),
  argumentBytes: arg.number('size of the array argument', 64),
}

const CALLER_ARGS = {
  ...SHARED,
  callee: arg.process('the stub-callee'),
  aliased: arg.flag('passes x twice', 'no'),
  calls: arg.number('number of calls', 1),
}

const CALLEE_ARGS = {
  ...SHARED,
  calleeMs: arg.number('processor time per call', 0),
  bindingCheck: arg.oneOf(['off', 'on'], 'compares exporter ids', 'on'),
}

export const STUB_PROGRAMS: readonly ProgramDefinition[] = [
  defineProgram({ name: 'stub-caller', args: CALLER_ARGS, create: caller }),
  defineProgram({ name: 'stub-callee', args: CALLEE_ARGS, create: callee }),
]
