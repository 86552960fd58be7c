/** A file server that keeps one secret per file and no list of users. A file holds one number. */

import type { Arguments, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Allocate,
  Because,
  Emit,
  IfLost,
  machineOf,
  message,
  Random,
  Reply,
  Result,
  StableMemory,
} from '../../../../simulation/kernel/api.ts'
import { hex48, oneWay } from '../../../../simulation/trace/one-way.ts'
import { type Incoming, receiveBytes, replyBytes } from '../../../rpc/model/buffers.ts'
import { ListenOnPort } from '../../../rpc/model/transport/ports.ts'
import type { CAPABILITY_SERVER_ARGS } from '../arguments.ts'
import { Code } from '../protocol.ts'
import {
  type Capability,
  checkFor,
  decode,
  encode,
  pairKey,
  Rights,
  textOf,
  WIRE_BYTES,
} from './capability.ts'

interface File {
  secret: number
  value: number
}

const NEEDED: Readonly<Record<number, number>> = {
  [Code.read]: Rights.read,
  [Code.write]: Rights.write,
  [Code.restrictCapability]: 0,
  [Code.revokeCapabilities]: Rights.all,
}

const REFUSALS = {
  'wrong key': 'the capability was not encrypted with this sender’s key',
  'no such file': 'it has no file with the capability’s number',
  'bad check': 'the capability’s check field does not match its rights and the secret',
  'missing right': 'the capability lacks the right for this request',
}

/** Returns the reason for refusal, if there is one. */
function* verify(
  args: Arguments<typeof CAPABILITY_SERVER_ARGS>,
  request: Incoming,
  capability: Capability | null,
  file: File | undefined,
): Step<keyof typeof REFUSALS | null> {
  if (!capability) return 'wrong key'
  if (!file) return 'no such file'
  const client = request.from
  const expected = checkFor(file.secret, capability.rights, args.checkBits)
  yield* Emit('capabilityPresented', {
    client,
    capability: `${textOf(capability)} ${hex48(expected)}`,
  })
  if (args.checkField && capability.check !== expected) return 'bad check'
  const needed = NEEDED[request.message.code]
  if (needed === undefined || (capability.rights & needed) !== needed) return 'missing right'
  yield* Emit('capabilityAccepted', { client, capability: textOf(capability) })
  yield* Because(
    `accepts ${machineOf(client)}’s request`,
    args.checkField
      ? 'the capability’s check field is valid, whoever presents it'
      : 'it trusts the rights without verifying the check field',
  )
  return null
}

function* newSecret(): Step<number> {
  return (yield* Random(0x1000000)) * 0x1000000 + (yield* Random(0x1000000))
}

const noFiles = (): File[] => []

export function* fileServer(args: Arguments<typeof CAPABILITY_SERVER_ARGS>, self: Pid): Program {
  const buffer = yield* Allocate(WIRE_BYTES)
  const files = args.byHand ? yield* StableMemory(noFiles) : noFiles()
  const port = oneWay(args.getPort)
  const keyFor = ({ from }: Incoming): number | null =>
    args.transfer === 'encrypted' ? pairKey(self, from) : null
  function* issue(request: Incoming, object: number, parentRights: number, mask: number): Step {
    const rights = parentRights & mask
    const capability = {
      port,
      object,
      rights,
      check: checkFor((files[object - 1] as File).secret, rights, args.checkBits),
    }
    yield* Emit('capabilityIssued', { parentRights, capability: textOf(capability) })
    yield* Because('issues a capability', 'it can compute the check field from the file’s secret')
    yield* replyBytes(buffer, request, message(Result.ok), encode(capability, keyFor(request)))
  }
  yield* IfLost(
    () =>
      !args.byHand &&
      files.length > 0 && ['loses the file', 'it kept the file and its secret only in memory'],
  )
  yield* ListenOnPort(args.getPort)
  for (;;) {
    const request = yield* receiveBytes(buffer)
    const { code, value } = request.message
    if (code === Code.createObject && request.data.length === WIRE_BYTES) {
      files.push({ secret: yield* newSecret(), value })
      yield* Emit('objectStored', { object: files.length, value })
      yield* issue(request, files.length, Rights.all, Rights.all)
      continue
    }
    const capability = decode(request.data, keyFor(request))
    const file = capability?.port === port ? files[capability.object - 1] : undefined
    const refusal = yield* verify(args, request, capability, file)
    if (refusal || !capability || !file) {
      yield* Emit('capabilityRefused', { client: request.from, reason: refusal ?? '' })
      if (refusal) yield* Because(`refuses ${machineOf(request.from)}’s request`, REFUSALS[refusal])
      yield* Reply(message(Result.refused), request.from)
    } else if (code === Code.restrictCapability)
      yield* issue(request, capability.object, capability.rights, value)
    else if (code === Code.revokeCapabilities) {
      file.secret = yield* newSecret()
      yield* Because('chooses a new secret R', 'every check that came from the old one then fails')
      yield* issue(request, capability.object, Rights.all, Rights.all)
    } else {
      if (code === Code.write) {
        file.value = value
        yield* Emit('objectStored', { object: capability.object, value })
      }
      yield* Reply(message(Result.ok, file.value), request.from)
    }
  }
}
