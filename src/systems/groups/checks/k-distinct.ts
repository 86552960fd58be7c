import {
  type Checker,
  type EntityId,
  groupSends,
  programOf,
} from '../../../simulation/checks/api.ts'

/** Compares the client's reported success with the replies that its kernel delivered. */
export const kDistinct: Checker = {
  id: 'k-distinct',
  label: 'the k replies come from k members',
  says: 'A client reports success only after replies from k different members.',
  start(context, verdict) {
    const sends = groupSends(context)
    const repliers = new Map<EntityId, Set<EntityId>>()
    const took = (exchange: EntityId, replier: EntityId) =>
      repliers.get(context.parentOf(exchange))?.add(replier)
    context.on('replyQueued', ({ entity, replier, rank }) => {
      if (rank === 1 && sends.has(entity)) took(entity, replier)
    })
    context.on('gotReply', ({ entity, replier }) => {
      if (replier >= 0) took(entity, replier)
    })
    context.on('change:value', ({ entity }) => {
      if (context.localName(entity) === 'query') repliers.set(context.parentOf(entity), new Set())
    })
    context.on('change:text', ({ entity, after, index }) => {
      if (context.localName(entity) !== 'outcome' || after !== 'enough') return
      verdict.exercised()
      const k = Number(
        programOf(context, context.parentOf(entity))?.args.k ?? context.parameters.k ?? 1,
      )
      const had = repliers.get(context.parentOf(entity))?.size ?? 0
      if (had >= k) return
      const who = context.nameOf(context.parentOf(entity))
      verdict.broken(
        `${who} reported success with replies from ${had} members instead of ${k}.`,
        index,
      )
    })
  },
}
