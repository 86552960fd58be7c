import {
  type Checker,
  type EntityId,
  hex48,
  oneWay,
  servesCalls,
} from '../../../simulation/checks/api.ts'

const onlyKeyHolders: Checker = {
  id: 'only-key-holders',
  label: 'no replay or forgery is accepted',
  says: 'Every accepted call or result was sent by a holder of the key, and is accepted once.',
  start(context, verdict) {
    const authored = new Set<string>()
    const accepted = new Set<string>()
    context.on('secureAuthored', ({ conversation, message }) =>
      authored.add(`${conversation} ${message}`),
    )
    context.on('secureAccepted', ({ entity, conversation, message, index }) => {
      verdict.exercised()
      const key = `${conversation} ${message}`
      const what = `${context.nameOf(entity)} accepted “${message}”`
      if (!authored.has(key)) verdict.broken(`${what}, which no key holder sent.`, index)
      else if (accepted.has(key)) verdict.broken(`${what} a second time.`, index)
      accepted.add(key)
    })
  },
}

const keysStaySecret: Checker = {
  id: 'keys-stay-secret',
  label: 'no key is sent in clear',
  says: 'No packet contains a conversation key in clear.',
  start(context, verdict) {
    const keys = new Set<string>()
    context.on('conversationKey', ({ key }) => keys.add(key))
    context.on('secureBytes', ({ entity, body, index }) => {
      if (keys.size > 0) verdict.exercised()
      const key = body.match(/.{8}/g)?.find((word) => keys.has(word))
      if (key) verdict.broken(`${context.nameOf(entity)} sent the key ${key} in clear.`, index)
    })
  },
}

const rightsShrink: Checker = {
  id: 'rights-shrink',
  label: 'rights can only shrink',
  says: 'Every accepted capability was issued by its server, with no right that its parent lacks.',
  start(context, verdict) {
    const issued = new Set<string>()
    const held = new Set<string>()
    context.on('capabilityHeld', ({ entity, capability }) => {
      for (const holder of [entity, context.parentOf(entity)]) held.add(`${holder} ${capability}`)
    })
    // A user's calls present what any process of that machine was given.
    const holderOf = (client: EntityId): EntityId =>
      servesCalls(context.nameOf(client)) ? context.parentOf(client) : client
    context.on('capabilityIssued', ({ entity, parentRights, capability, index }) => {
      // The issuer is the machine, whose files may outlive a server process.
      issued.add(`${context.parentOf(entity)} ${capability}`)
      const rights = Number.parseInt(capability.split(' ')[2] ?? '', 16)
      if ((rights & ~parentRights) !== 0)
        verdict.broken(
          `${context.nameOf(entity)} issued a right that the parent capability lacks.`,
          index,
        )
    })
    context.on('capabilityAccepted', ({ entity, client, capability, index }) => {
      verdict.exercised()
      if (!issued.has(`${context.parentOf(entity)} ${capability}`))
        verdict.broken(
          `${context.nameOf(entity)} accepted a capability from ${context.nameOf(client)} that it never issued.`,
          index,
        )
      else if (!held.has(`${holderOf(client)} ${capability}`))
        verdict.assumptionFailed({
          limit: 'capability-copied',
          says: `${context.nameOf(client)} used a copy of a genuine capability. Capabilities must be kept secret.`,
          because: index,
        })
    })
  },
}

const portMatches: Checker = {
  id: 'port-matches',
  label: 'no impostor receives on the server’s port',
  says: 'A request for put-port P reaches only a process that gave a get-port G with F(G) = P.',
  start(context, verdict) {
    const proven = new Set<`${EntityId} ${string}`>()
    context.on('portListening', ({ entity, ports }) =>
      proven.add(`${entity} ${hex48(oneWay(Number.parseInt(ports, 16)))}`),
    )
    context.on('portDelivery', ({ recipient, port, index }) => {
      verdict.exercised()
      if (!proven.has(`${recipient} ${port}`))
        verdict.broken(
          `${context.nameOf(recipient)} received a request without knowing the get-port.`,
          index,
        )
    })
  },
}

export const checkers: readonly Checker[] = [
  onlyKeyHolders,
  keysStaySecret,
  rightsShrink,
  portMatches,
]
