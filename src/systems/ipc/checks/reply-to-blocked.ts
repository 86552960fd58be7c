import type { Checker, EntityId } from '../../../simulation/checks/api.ts'

interface RequestState {
  /** Processes that have received this message and neither answered it nor passed it on, once for each time. */
  readonly by: EntityId[]
  /** Times that it was received, and not from a process that passed it on. */
  receipts: number
  /** Copies of it that its sender's kernel sent while the sender was blocked. */
  copies: number
  answered: boolean
}

/** A retransmission may arrive after the client has its reply, so each copy allows one more Reply. */
export const replyToBlocked: Checker = {
  id: 'reply-to-blocked',
  label: 'replies go only to waiting clients',
  says: 'A process replies only to a client that is waiting for its reply, or has died or given up since it asked.',
  start(context, verdict) {
    const exchanges = new Map<EntityId, RequestState>()
    const asked = (entity: EntityId): RequestState => {
      const known = exchanges.get(entity)
      if (known) return known
      const made = { by: [], receipts: 0, copies: 0, answered: false }
      exchanges.set(entity, made)
      return made
    }
    context.on('packetOut', ({ entity, packetType }) => {
      if (packetType !== 'SEND') return
      const exchange = asked(context.parentOf(entity))
      if (!exchange.answered) exchange.copies++
    })
    context.on('received', ({ entity, receiver }) => {
      const exchange = asked(entity)
      exchange.by.push(receiver)
      exchange.receipts++
    })
    context.on('forwarded', ({ entity, forwarder }) => {
      const exchange = asked(entity)
      const at = exchange.by.indexOf(forwarder)
      if (at >= 0) exchange.by.splice(at, 1)
      exchange.receipts--
    })
    context.on('sendClose', ({ entity, result }) => {
      if (result === 'replied') asked(entity).answered = true
    })
    context.on('replied', ({ entity, replier, index }) => {
      verdict.exercised()
      const exchange = asked(entity)
      const at = exchange.by.indexOf(replier)
      if (at < 0) {
        verdict.broken(
          `${context.nameOf(replier)} replied to ${context.nameOf(entity)}, which it has not received or has answered before.`,
          index,
        )
        return
      }
      exchange.by.splice(at, 1)
      if (!exchange.answered || exchange.receipts <= exchange.copies) return
      verdict.broken(
        `${context.nameOf(replier)} replied to ${context.nameOf(entity)}, whose sender has its answer and is not blocked on it.`,
        index,
      )
    })
  },
}
