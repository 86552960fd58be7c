/** The members of named groups: that they join, and what they do with the multicasts that reach them. */

import {
  type Checker,
  type EntityId,
  type FoldContext,
  livenessCheck,
} from '../../../simulation/checks/api.ts'

function membersIn(context: FoldContext): ReadonlySet<EntityId> {
  const members = new Set<EntityId>()
  context.on('processCreated', ({ entity, program }) => {
    if (program === 'sh-member') members.add(entity)
  })
  return members
}

export const textsTakenOnce: Checker = {
  id: 'texts-taken-once',
  label: 'a member takes each text once',
  says: 'A member takes the text of a group Send at most once, and replies only after it has taken it.',
  added: true,
  start(context, verdict) {
    const members = membersIn(context)
    const senders = new Set<EntityId>()
    /** By member: the Send that it is serving. */
    const serving = new Map<EntityId, EntityId>()
    const taken = new Set<string>()
    context.on('groupAddressed', ({ entity, action }) => {
      if (action === 'send') senders.add(entity)
    })
    context.on('received', ({ entity, receiver }) => {
      if (members.has(receiver)) serving.set(receiver, entity)
    })
    context.on('textReceived', ({ entity, text, index }) => {
      const key = `${entity} ${serving.get(entity)}`
      verdict.exercised()
      if (taken.has(key))
        verdict.broken(`${context.nameOf(entity)} takes “${text}” a second time.`, index)
      taken.add(key)
    })
    context.on('replied', ({ entity, replier, index }) => {
      const isText = members.has(replier) && senders.has(context.parentOf(entity))
      if (isText && !taken.has(`${replier} ${entity}`))
        verdict.broken(`${context.nameOf(replier)} replies without having taken the text.`, index)
    })
  },
}

export const membersAnswer: Checker = {
  ...livenessCheck({
    id: 'members-answer',
    label: 'every member answers',
    says: 'A surviving member of a named group replies to every request that it receives.',
    deadlineMs: 5000,
    track(context, operations) {
      const members = membersIn(context)
      context.on('received', (at) => {
        if (members.has(at.receiver))
          operations.begin([at.receiver, at.entity], at, { client: at.receiver, what: 'its reply' })
      })
      context.on('replied', ({ entity, replier }) => {
        if (members.has(replier)) operations.finish([replier, entity])
      })
    },
  }),
  added: true,
}

export const membersJoin: Checker = {
  ...livenessCheck({
    id: 'members-join',
    label: 'every member joins its group',
    says: 'A process that is started as a member of a named group joins that group, or is ended.',
    deadlineMs: 5000,
    track(context, operations) {
      const members = membersIn(context)
      context.on('processCreated', (at) => {
        if (members.has(at.entity))
          operations.begin([at.entity], at, {
            what: 'joining',
            unfinished: `${context.nameOf(at.entity)} counts as a member, but is in no group.`,
          })
      })
      context.on('joined', ({ member }) => operations.finish([member]))
    },
  }),
  added: true,
}
