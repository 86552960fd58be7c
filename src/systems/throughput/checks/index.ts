import {
  type Checker,
  type EntityId,
  livenessCheck,
  networksOf,
} from '../../../simulation/checks/api.ts'

const inOrder: Checker = {
  id: 'bulk-in-order',
  label: 'the file arrives whole and in order',
  says: 'Packets are delivered once and in order, and a completed transfer has delivered every byte.',
  start(context, verdict) {
    const transfers = new Map<EntityId, { next: number; missing: number }>()
    context.on('bulkStarted', ({ entity, recipient, bytes }) => {
      const transfer = { next: 1, missing: bytes }
      transfers.set(entity, transfer).set(recipient, transfer)
    })
    context.on('bulkDelivered', ({ entity, packet, bytes, index }) => {
      const transfer = transfers.get(entity)
      if (!transfer) return
      verdict.exercised()
      if (packet !== transfer.next)
        verdict.broken(
          `${context.nameOf(entity)} delivers packet ${packet} instead of ${transfer.next}.`,
          index,
        )
      transfer.next = packet + 1
      transfer.missing -= bytes
    })
    context.on('bulkEnded', ({ entity, isComplete, index }) => {
      const missing = transfers.get(entity)?.missing
      if (isComplete && missing)
        verdict.broken(
          `${context.nameOf(entity)} reports success with ${missing} bytes missing.`,
          index,
        )
    })
  },
}

const tokenGap: Checker = {
  id: 'token-gap',
  label: 'the token returns within 2 × TTRT',
  says: 'On an intact timed-token ring, no rotation takes longer than twice the target token rotation time.',
  start(context, verdict) {
    const targets = new Map(networksOf(context.setup).map(({ entity, ttrtNs }) => [entity, ttrtNs]))
    context.on('tokenCaptured', ({ entity, ring, rotationUs, index }) => {
      const target = targets.get(ring)
      if (!target) return
      verdict.exercised()
      if (rotationUs * 1000 > 2 * target)
        verdict.broken(
          `The token took ${rotationUs / 1000} ms to return to ${context.nameOf(entity)}.`,
          index,
        )
    })
  },
}

const finishes = livenessCheck({
  id: 'bulk-finishes',
  label: 'every file transfer ends',
  says: 'Every file transfer completes or reports an error.',
  deadlineMs: 60_000,
  track(context, operations, faults) {
    const hostName = (entity: EntityId): string => context.nameOf(faults.hostOf(entity))
    context.on('bulkStarted', (at) => {
      const { entity, recipient } = at
      // A cut ring has no token, so the sender blocks in its interface.
      operations.begin([entity], at, {
        what: 'the transfer',
        limit: () =>
          faults.arePartitioned(entity, recipient)
            ? {
                limit: 'partitioned',
                says: `A partition still separates ${hostName(entity)} from ${hostName(recipient)}.`,
              }
            : null,
      })
    })
    context.on('bulkEnded', ({ entity }) => operations.finish([entity]))
  },
})

export const checkers: readonly Checker[] = [inOrder, tokenGap, finishes]
