/** What a user can do with a capability: use it, pass on a restricted one, edit its rights, or revoke all. */
import type {
  Arguments,
  Call,
  Fate,
  Offer,
  Operations,
  Pid,
  Step,
} from '../../../../simulation/kernel/api.ts'
import {
  Allocate,
  done,
  Emit,
  failed,
  offer,
  optional,
  Refuse,
  StableMemory,
} from '../../../../simulation/kernel/api.ts'
import type { USER } from '../arguments.ts'
import { Code } from '../protocol.ts'
import { type Capability, Rights, WIRE_BYTES } from './capability.ts'
import { newCapabilityStore, User } from './users.ts'

type UserArguments = Arguments<typeof USER>

interface Request {
  readonly call: Call
  readonly user: User
  /** The name of the user's machine. */
  readonly name: string
  readonly held: Capability | null
}

interface Action {
  readonly offer: Offer
  readonly perform: (request: Request) => Step<Fate>
}

const MASKS: Readonly<Record<string, number>> = {
  'read-only': Rights.read,
  'read-write': Rights.read | Rights.write,
}
const VALUE = optional('value', 7, { range: [0, 9999] })

/** Without a reply, the caller cannot tell whether its request was carried out. */
const failure = (subject: string, outcome: string): Fate =>
  outcome === 'refused'
    ? failed('refused', `${subject} is refused`)
    : failed('no reply', `${subject} gets no reply`)

const withCapability = (
  offer: Offer,
  perform: (request: Request, held: Capability) => Step<Fate>,
): Action => ({
  offer,
  perform: (request) =>
    request.held
      ? perform(request, request.held)
      : Refuse(request.call, 'no capability', 'nobody has given it a capability'),
})

const read = withCapability(offer('read', 'Read the file'), function* ({ user, name }, held) {
  const outcome = yield* user.use(held, Code.read)
  if (outcome !== 'ok') return failure(`${name}’s read`, outcome)
  return done(`reads ${user.value}`, `${name} reads ${user.value}`)
})

const write = withCapability(
  offer('write', 'Write the file', VALUE),
  function* ({ call, user, name }, held) {
    const outcome = yield* user.use(held, Code.write, Number(call.args[0]))
    if (outcome !== 'ok') return failure(`${name}’s write`, outcome)
    return done('written', `${name} writes ${user.value}`)
  },
)

const forge = withCapability(
  offer('forge', 'Forge the right to write'),
  function* ({ call, user, name }, held) {
    if (held.rights & Rights.write)
      return yield* Refuse(
        call,
        'nothing to forge',
        'the capability already has the right to write',
      )
    yield* Emit('attackTried', { attempt: 1, attack: 'set write bit' })
    const outcome = yield* user.use({ ...held, rights: held.rights | Rights.write }, Code.write)
    if (outcome !== 'ok') return failure(`${name}’s forged write`, outcome)
    return { ...done('overwrites the file', `${name}’s forged write succeeds`), isWrong: true }
  },
)

const revoke = withCapability(
  offer('revoke', 'Revoke all capabilities'),
  function* ({ user, name }, held) {
    const outcome = yield* user.use(held, Code.revokeCapabilities)
    if (outcome !== 'ok' || !(yield* user.keep())) return failure(`${name}’s revocation`, outcome)
    return done('R is changed', `${name} gets a new capability, with the new secret R`)
  },
)

function give(recipients: ReadonlyMap<string, Pid>): Action {
  const choices = [...recipients.keys()]
  const to = optional('to', choices[0] ?? '', { choices })
  const rights = optional('rights', 'read-only', { choices: Object.keys(MASKS) })
  return withCapability(
    {
      ...offer('give', 'Restrict and give', to, rights),
      summary: 'Give {to} a {rights} capability',
    },
    function* ({ call, user, name }, held) {
      const [recipient = '', mask = ''] = call.args
      const outcome = yield* user.use(held, Code.restrictCapability, MASKS[mask])
      const restricted = outcome === 'ok' && (yield* user.take())
      if (!restricted) return failure(`${name}’s restriction of rights`, outcome)
      const given = yield* user.give(restricted, recipients.get(recipient) as Pid)
      if (given !== 'ok') return failure(`${name}’s message to ${recipient}`, given)
      const words = restricted.rights & Rights.write ? 'read and write' : 'only read'
      return done(
        `${recipient} may ${words}`,
        `With the capability from ${name}, ${recipient} may ${words}`,
      )
    },
  )
}

function operationsOf(args: UserArguments, self: Pid, ...own: Action[]): Operations {
  const nameOf = (pid: Pid): string => args.namesOf(pid)[0] ?? ''
  const others = [...args.running('capability-friend'), ...args.running('capability-intruder')]
  const recipients = new Map(others.filter((pid) => pid !== self).map((pid) => [nameOf(pid), pid]))
  const actions = [read, write, ...(recipients.size > 0 ? [give(recipients)] : []), ...own]
  return {
    offers: actions.map((each) => each.offer),
    start(process) {
      let user: User | undefined
      return function* (call) {
        user ??= new User(args, process, yield* Allocate(WIRE_BYTES))
        const { capability: held } = yield* StableMemory(newCapabilityStore)
        const { perform } = actions.find((each) => each.offer.name === call.name) as Action
        return yield* perform({ call, user, name: nameOf(self), held })
      }
    },
  }
}

export const userOperations = (args: UserArguments, self: Pid): Operations =>
  operationsOf(args, self)

export const ownerOperations = (args: UserArguments, self: Pid): Operations =>
  operationsOf(args, self, ...(args.byHand ? [revoke] : []))

export const intruderOperations = (args: UserArguments, self: Pid): Operations =>
  operationsOf(args, self, forge)
