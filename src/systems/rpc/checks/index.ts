import { type Checker, type EntityId, livenessCheck } from '../../../simulation/checks/api.ts'

const rpcReturns = livenessCheck({
  id: 'rpc-returns',
  label: 'every call returns',
  says: 'Every call by a surviving client returns a result or an error.',
  deadlineMs: 600_000,
  track(context, operations) {
    context.on('rpcBegun', (at) =>
      operations.begin([at.entity, at.call], at, { what: at.procedure }),
    )
    context.on('rpcEnded', ({ entity, call }) => operations.finish([entity, call]))
  },
})

const repliesReleased = livenessCheck({
  id: 'replies-released',
  label: 'saved replies are freed',
  says: 'An Amoeba or Birrell–Nelson server frees each saved reply, even if the client never acknowledges it.',
  deadlineMs: 12_000,
  track(context, operations) {
    const what = (exchange: EntityId): string => `freeing the reply to ${context.nameOf(exchange)}`
    context.on('replyHeld', (at) =>
      operations.begin([at.machine, at.entity], at, { client: at.machine, what: what(at.entity) }),
    )
    context.on('replyReleased', ({ entity, machine }) => operations.finish([machine, entity]))
  },
})

const probesKeepCall: Checker = {
  id: 'probes-keep-call',
  label: 'no timeout while the callee answers',
  says: 'A caller does not give up if its latest probe was answered.',
  start(context, verdict) {
    const answers = new Set<EntityId>()
    const answered = new Set<EntityId>()
    const answeredAtTimeout = new Map<EntityId, boolean>()
    context.on('packetOut', ({ entity, packetType }) => {
      if (packetType === 'ALIVE') answers.add(entity)
    })
    context.on('packetIn', ({ entity }) => {
      if (!answers.delete(entity)) return
      verdict.exercised()
      answered.add(context.parentOf(entity))
    })
    context.on('timerEnd', ({ entity, outcome }) => {
      const call = context.parentOf(entity)
      if (outcome === 'fired') answeredAtTimeout.set(call, answered.delete(call))
    })
    context.on('sendClose', ({ entity, result, index }) => {
      if (result === 'noAnswer' && answeredAtTimeout.get(entity))
        verdict.broken(
          `${context.nameOf(entity)} timed out although its last probe was answered.`,
          index,
        )
    })
  },
}

const roundTrip: Checker = {
  id: 'round-trip',
  label: 'values arrive unchanged',
  says: 'The values that a stub unmarshals are those that the other stub marshalled.',
  start(context, verdict) {
    const sent = new Map<string, string>()
    const valuesOf = (fields: string): string => fields.replace(/ as [^;]*/g, '')
    // By name, because a call may outlive the caller that made it.
    const callerOf = (process: EntityId): string => context.nameOf(process).replace(/#\d+$/, '')
    context.on('marshalled', ({ entity, caller, fields }) =>
      sent.set(`${callerOf(caller)} ${entity === caller}`, valuesOf(fields)),
    )
    context.on('unmarshalled', ({ entity, caller, fields, index }) => {
      verdict.exercised()
      const expected = sent.get(`${callerOf(caller)} ${entity !== caller}`)?.split('; ') ?? []
      const values = valuesOf(fields).split('; ')
      const wrong = values.findIndex((value, i) => value !== expected[i])
      if (wrong >= 0)
        verdict.broken(
          `${context.nameOf(entity)} read ${values[wrong]}, but ${expected[wrong] ?? 'nothing'} was sent.`,
          index,
        )
    })
  },
}

const bindingCurrent: Checker = {
  id: 'binding-current',
  label: 'a stale binding never executes',
  says: 'A call is executed only by the server instance that its caller bound to.',
  start(context, verdict) {
    const ids = new Map<EntityId, number | undefined>()
    context.on('bindingRefused', () => verdict.exercised())
    context.on(['interfaceExported', 'interfaceBound'], ({ entity, exporter }) =>
      ids.set(entity, exporter),
    )
    context.on('sendOpen', ({ entity }) => ids.set(entity, ids.get(context.parentOf(entity))))
    context.on('executed', ({ entity, server, index }) => {
      if (!ids.has(server)) return
      verdict.exercised()
      if (ids.get(entity) !== ids.get(server))
        verdict.broken(
          `${context.nameOf(server)} has exporter id ${ids.get(server)}, but executed a call bound to ${ids.get(entity)}.`,
          index,
        )
    })
  },
}

export const checkers: readonly Checker[] = [
  rpcReturns,
  repliesReleased,
  probesKeepCall,
  roundTrip,
  bindingCurrent,
]
