/** One procedure, called both locally and through generated stubs. */
import type { Arguments, Pid, Program, ProgramDefinition, Step } from '../../../../kernel/api.ts'
import { Allocate, Compute, Delay, Emit } from '../../../../kernel/api.ts'
import { Kind } from '../../../../trace/kinds.ts'
import { parseSignature } from './signature.ts'
import { clientStub, type StubContext, serverStub, type Variable } from './stubs.ts'

const MODES: Readonly<Record<string, string>> = {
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

function* contextOf(args: Arguments): Step<StubContext> {
  const mode = MODES[args.word('passing')]
  const type = args.word('integer')
  return {
    signature: parseSignature(
      `swapAdd(${mode} a: ${type}, ${mode} b: ${type}, in data: bytes): int32`,
    ),
    buffer: yield* Allocate(args.number('argumentBytes') + 12),
    littleEndian: args.word('conversion') === 'off' && args.word('byteOrder') === 'little',
  }
}

function variablesOf(args: Arguments): { readonly list: Variable[]; readonly text: () => string } {
  const [x, y, sum] = [{ value: 1 }, { value: 255 }, { value: 0 }]
  const data = { value: Uint8Array.from({ length: args.number('argumentBytes') }, (_, i) => i + 1) }
  return {
    list: [x, args.word('aliased') === 'yes' ? x : y, data, sum],
    text: () => `x = ${x.value}; y = ${y.value}; sum = ${sum.value}`,
  }
}

function* caller(args: Arguments, self: Pid): Program {
  const stub = clientStub(yield* contextOf(args), self, args.process('callee'))
  let outcome = 'unbound'
  for (let n = 1; n <= args.number('calls'); n++) {
    const [local, remote] = [variablesOf(args), variablesOf(args)]
    yield* Emit(Kind.callerVariables, null, 0, remote.text())
    yield* Emit(
      Kind.rpcBegun,
      null,
      n,
      args.word('aliased') === 'yes' ? 'swapAdd(x, x)' : 'swapAdd(x, y)',
    )
    if (outcome !== 'ok') outcome = yield* stub.bind()
    yield* Delay(PAUSE_NS)
    if (outcome === 'ok') outcome = yield* stub.call(remote.list)
    if (outcome === 'ok') {
      swapAdd(local.list)
      yield* Emit(Kind.callerVariables, null, 1, local.text())
      yield* Emit(Kind.callerVariables, null, 2, remote.text())
    }
    yield* Emit(Kind.rpcEnded, null, n, outcome)
  }
}

function* callee(args: Arguments): Program {
  function* procedure(stack: readonly Variable[]): Step {
    yield* Compute(Math.round(args.number('calleeMs') * 1e6))
    swapAdd(stack)
  }
  yield* serverStub(yield* contextOf(args), procedure, args.word('bindingCheck') === 'on')
}

const SHARED: ProgramDefinition['args'] = {
  passing: {
    type: 'word',
    words: Object.keys(MODES),
    default: 'copy-restore',
    says: 'how a and b are passed',
  },
  integer: {
    type: 'word',
    words: ['int16', 'int32'],
    default: 'int32',
    says: 'the type of a and b',
  },
  byteOrder: { type: 'word', words: ['little', 'big'], default: 'big', says: 'of this machine' },
  conversion: {
    type: 'word',
    words: ['off', 'on'],
    default: 'on',
    says: 'conversion to and from big-endian',
  },
  argumentBytes: { type: 'number', default: 64, says: 'size of the array argument' },
}

export const STUB_PROGRAMS: readonly ProgramDefinition[] = [
  {
    name: 'stub-caller',
    args: {
      ...SHARED,
      callee: { type: 'process', says: 'the stub-callee' },
      aliased: { type: 'word', words: ['no', 'yes'], default: 'no', says: 'passes x twice' },
      calls: { type: 'number', default: 1, says: 'number of calls' },
    },
    create: caller,
  },
  {
    name: 'stub-callee',
    args: {
      ...SHARED,
      calleeMs: { type: 'number', default: 0, says: 'processor time per call' },
      bindingCheck: {
        type: 'word',
        words: ['off', 'on'],
        default: 'on',
        says: 'compares exporter ids',
      },
    },
    create: callee,
  },
]
