// @slow
import { describe, expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { message, Result } from '../../simulation/kernel/message.ts'
import {
  Allocate,
  MoveFrom,
  MoveTo,
  Note,
  Receive,
  Reply,
  Send,
} from '../../simulation/kernel/process/system-calls.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { failingExtremes } from '../../testing/runs/extremes.ts'
import { runPrograms } from '../../testing/runs/programs.ts'
import { exchange, records, trial } from '../../testing/runs/trial.ts'
import { trialDoubled } from '../../testing/runs/two-instances.ts'
import { marshal, unmarshal } from './model/stubs/marshal.ts'
import { parseSignature } from './model/stubs/signature.ts'

const run = (parameters, interventions = []) =>
  trial(libraryDocument('three-dialects'), { parameters, interventions })
const framesOf = (trace) =>
  records(trace, Kind.packetOut, /send/).map((i) => trace.nameOf(trace.entity(i)))

test.each([
  ['v', 'SEND REPLY SEND REPLY', 1000],
  ['amoeba', 'LOCATE HEREIS REQUEST REPLY ACK REQUEST REPLY ACK', 1],
  ['birrell-nelson', 'CALL RESULT CALL RESULT RESULT ACK', 101],
])('two calls under %s are %s, and a last reply is saved for %i ms', (dialect, packets, holdMs) => {
  expect(
    framesOf(run({ dialect }).trace)
      .map((name) => /(\w+)\.\d+$/.exec(name)[1])
      .join(' '),
  ).toBe(packets)
  expect(run({ dialect, requests: 1 }).summary.metrics.serverHoldMs).toBeCloseTo(holdMs, 0)
})

describe.each([
  ['v', 'V2'],
  ['amoeba', 'A2'],
  ['birrell-nelson', 'B2'],
])('%s', (dialect, server) => {
  test.each(['lose', 'duplicate'])(
    'masks the fault “%s” on each packet of a fragmented call',
    (action) => {
      const parameters = { dialect, requests: 1, messageBytes: 1500, echo: 'on' }
      for (const target of framesOf(run(parameters).trace)) {
        const { summary, trace } = run(parameters, [{ time: 0, action, target }])
        expect(summary, target).toMatchObject({
          violations: [],
          didNotApply: [],
          metrics: { executions: 1, rpcFailures: 0 },
        })
        expect(records(trace, Kind.rpcEnded), target).toHaveLength(1)
      }
    },
  )

  test('cannot tell a crash before execution from one after it', () => {
    const parameters = { dialect, requests: 1, serviceMs: 5 }
    const { trace } = run(parameters)
    const executedAt = trace.time(records(trace, Kind.executed)[0])
    for (const [time, executions] of [
      [executedAt - 1, 0],
      [executedAt + 1, 1],
    ])
      expect(
        run(parameters, [{ time, action: 'reboot', target: server }]).summary.metrics,
      ).toMatchObject({ executions, clientOutcomeState: 'maybe-executed' })
  })

  test('a server that is never found has surely executed nothing', () => {
    expect(
      run({ dialect, requests: 1 }, [{ time: 1, action: 'crash', target: server }]).summary.metrics,
    ).toMatchObject({ executions: 0, clientOutcomeState: 'surely-not-executed' })
  })

  test('calls take longer with size, and less time locally', () => {
    const times = (placement) =>
      [4, 100, 2000, 30_000].map(
        (messageBytes) => run({ dialect, placement, messageBytes }).summary.metrics.callMs,
      )
    const [local, remote] = [times('local'), times('remote')]
    for (const each of [local, remote])
      expect(each).toEqual([...new Set(each)].sort((a, b) => a - b))
    for (const [i, ms] of local.entries()) expect(ms).toBeLessThan(remote[i])
  })

  test('supports MoveFrom and MoveTo within the granted segment', () => {
    const programs = {
      *'S.copier'() {
        const { start } = yield* Allocate(2)
        const request = yield* Receive()
        const there = request.message.grant.start
        yield* MoveFrom(request.from, start, there + 1, 2)
        for (const offset of [0, 4, 5])
          yield* Note(yield* MoveTo(request.from, there + offset, start, 2))
        yield* Reply(message(Result.ok), request.from)
      },
      *'A.main'(pidOf) {
        const { bytes, start } = yield* Allocate(6)
        bytes.set([1, 2, 3, 4, 5, 6])
        yield* Send(pidOf('S.copier'), message(1, 0, '', { rights: 'both', start, length: 6 }))
        yield* Note(bytes.join(''))
      },
    }
    expect(runPrograms({ ...exchange(1), kernel: { dialect } }, programs).notes).toEqual([
      'done',
      'done',
      'refused',
      '233423',
    ])
  })
})

test.each([false, true])('every type survives marshalling (little-endian: %s)', (little) => {
  const { parameters } = parseSignature(
    'f(in a: bool, in b: int16, inout c: string, in d: bytes): int32',
  )
  for (const values of [
    [true, -32768, 'né 😀', Uint8Array.of(0, 255), 2 ** 31 - 1],
    [false, 32767, '', Uint8Array.of(), -(2 ** 31)],
  ]) {
    const bytes = Uint8Array.from(
      parameters.flatMap((each, i) => [...marshal(each, values[i], little).bytes]),
    )
    expect(unmarshal(parameters, bytes, little).map(({ value }) => value)).toEqual(values)
    expect(() => unmarshal(parameters, bytes.subarray(0, -1), little)).toThrow(
      'ends inside “result”',
    )
  }
})

test('back-to-back Amoeba calls stay within 10% of the null call', () => {
  expect(run({ dialect: 'amoeba', thinkMs: 0, requests: 9 }).summary.metrics.callMs).toBeLessThan(
    1.54,
  )
})

test('a bad signature is refused with its cause', () => {
  expect(() => parseSignature('f(in a: tree)')).toThrow('“in a: tree” needs')
  expect(() => parseSignature('f')).toThrow('not a signature')
})

describe.each([
  'circuit-or-messages',
  'three-dialects',
  'rpc-stubs',
  'secure-rpc',
  'forged-capability',
])('%s', (id) => {
  const document = libraryDocument(id)

  test('runs with each parameter at its extremes', () => {
    const mayViolate = (failure) =>
      document.switches.some(({ key, fix }) => fix && failure.startsWith(`${key}=`))
    const inspect = ({ summary }, setting) => expect(summary.endReason, setting).toBe('quiescent')
    expect(failingExtremes(document, { inspect }).filter((each) => !mayViolate(each))).toEqual([])
  })

  test('two instances in one run violate nothing', () => {
    expect(trialDoubled(document, {}, { offsetMs: 1 }).summary.violations).toEqual([])
  })
})
