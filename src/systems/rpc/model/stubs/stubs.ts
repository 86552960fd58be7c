/** Generates the client and server stubs of a signature. */

import type { Pid, Program, Segment, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Compute,
  contentHash,
  Emit,
  Executed,
  GetTime,
  hashText,
  message,
  Reply,
  Result,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { resultWords } from '../../../../simulation/trace/send-results.ts'
import { hexOf } from '../../records.ts'
import { receiveBytes, replyBytes, sendBytes } from '../buffers.ts'
import { Code } from '../protocol.ts'
import { type Field, marshal, unmarshal, type Value } from './marshal.ts'
import type { Signature } from './signature.ts'

export interface Variable {
  value: Value
}

export interface StubContext {
  readonly signature: Signature
  readonly buffer: Segment
  /** The byte order that this stub writes, and assumes when reading. */
  readonly littleEndian: boolean
}

/** An estimate, from how a local Cedar call grows with its arguments. */
const STUB_NS_PER_BYTE = 220
const SHOWN_BYTES = 8

/** The mode that does not travel: `out` in a call, `in` in a result. */
type Omitted = 'in' | 'out'

function* charge(kind: 'marshalled' | 'unmarshalled', caller: Pid, fields: readonly Field[]): Step {
  const nanos = STUB_NS_PER_BYTE * fields.reduce((sum, { bytes }) => sum + bytes.length, 0)
  yield* Compute(nanos)
  yield* Emit('stubTime', { durationNs: nanos })
  const lines = fields.map(({ name, value, bytes }) => {
    const shown =
      typeof value === 'object' ? `${value.length} bytes #${contentHash(value) >>> 0}` : value
    return `${name} = ${shown} as ${hexOf(bytes.subarray(0, SHOWN_BYTES))}${bytes.length > SHOWN_BYTES ? '…' : ''}`
  })
  yield* Emit(kind, { caller, fields: lines.join('; ') })
}

function fieldsOf(
  { signature, littleEndian }: StubContext,
  omitted: Omitted,
  variables: readonly Variable[],
): Field[] {
  return signature.parameters.flatMap((parameter, i) =>
    parameter.mode === omitted
      ? []
      : [marshal(parameter, (variables[i] as Variable).value, littleEndian)],
  )
}

function* pack(
  context: StubContext,
  caller: Pid,
  omitted: Omitted,
  variables: readonly Variable[],
): Step<Uint8Array> {
  const fields = fieldsOf(context, omitted, variables)
  yield* charge('marshalled', caller, fields)
  return Uint8Array.from(fields.flatMap(({ bytes }) => [...bytes]))
}

function* unpack(
  { signature, buffer, littleEndian }: StubContext,
  caller: Pid,
  omitted: Omitted,
  variables: readonly Variable[],
): Step {
  const { parameters } = signature
  const fields = unmarshal(
    parameters.filter(({ mode }) => mode !== omitted),
    buffer.bytes,
    littleEndian,
  )
  const targets = variables.filter((_, i) => parameters[i]?.mode !== omitted)
  for (const [i, target] of targets.entries()) target.value = (fields[i] as Field).value
  yield* charge('unmarshalled', caller, fields)
}

/** Both operations return `ok` or the reason for failure. */
export interface ClientStub {
  bind(): Step<string>
  /** An `out` variable must already be as large as its result. */
  call(variables: readonly Variable[]): Step<string>
}

export function clientStub(context: StubContext, self: Pid, server: Pid): ClientStub {
  const { signature, buffer } = context
  let exporterId = 0
  return {
    *bind() {
      if (signature.parameters.some(({ mode }) => mode === 'ref')) {
        yield* Because(
          'refuses the call',
          'an address in its memory means nothing on another machine',
        )
        return 'reference refused'
      }
      const answer = yield* Send(server, message(Code.bindInterface, hashText(signature.text, 0)))
      if (!answer.message) return resultWords(answer.result)
      if (answer.message.code !== Result.ok) return 'wrong interface'
      exporterId = answer.message.value
      yield* Emit('interfaceBound', { exporter: exporterId })
      return 'ok'
    },
    *call(variables) {
      const data = yield* pack(context, self, 'out', variables)
      const room = fieldsOf(context, 'in', variables).reduce(
        (sum, { bytes }) => sum + bytes.length,
        0,
      )
      const answer = yield* sendBytes(
        buffer,
        server,
        message(Code.callProcedure, exporterId),
        data,
        room,
      )
      if (!answer.message) return resultWords(answer.result)
      if (answer.message.code !== Result.ok)
        return answer.message.code === Code.staleExporter ? 'stale binding' : 'transfer failed'
      yield* unpack(context, self, 'in', variables)
      return 'ok'
    },
  }
}

export function* serverStub(
  context: StubContext,
  procedure: (stack: readonly Variable[]) => Step,
  checksBinding: boolean,
): Program {
  const { signature, buffer } = context
  // From the clock, in tenths of a millisecond, so that a restarted server has a new one.
  const exporterId = Math.ceil((yield* GetTime()) / 1e5) | 0
  yield* Emit('interfaceExported', { exporter: exporterId, signature: signature.text })
  for (;;) {
    const request = yield* receiveBytes(buffer)
    const { from } = request
    const { code, value } = request.message
    const isBind = code === Code.bindInterface
    if (
      isBind ? value !== (hashText(signature.text, 0) | 0) : checksBinding && value !== exporterId
    ) {
      yield* Emit('bindingRefused', {
        caller: from,
        reason: isBind ? 'wrong interface' : 'stale binding',
      })
      yield* isBind
        ? Because('refuses to bind', 'the caller was compiled for another version of the interface')
        : Because('refuses the call', 'the caller’s binding dates from before the restart')
      yield* Reply(message(isBind ? Code.wrongInterface : Code.staleExporter), from)
    } else if (isBind) yield* Reply(message(Result.ok, exporterId), from)
    else {
      yield* value === exporterId
        ? Because('accepts the call', 'the caller’s binding is still valid')
        : Because(
            'accepts a stale binding',
            'it does not check whether the binding dates from before its restart',
          )
      const stack = signature.parameters.map((): Variable => ({ value: 0 }))
      yield* unpack(context, from, 'out', stack)
      yield* procedure(stack)
      yield* Executed(from)
      yield* replyBytes(
        buffer,
        request,
        message(Result.ok),
        yield* pack(context, from, 'in', stack),
      )
    }
  }
}
