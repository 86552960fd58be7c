/**
 * The instants at which the library's steps and demonstrations used to rest, and the runs that it no longer offers.
 * Suppose that a step has moved from 61.5 ms to 70 ms, and an old link has the crash that it suggested at 61.5 ms.
 * Moving that crash would change the link's run, so the link stays as it is, and the lesson must recognise the old instant.
 * The catalogue therefore adds these entries to the lessons, in fields such as `formerlyAt`, which a user's file can have too.
 */
import type { ScenarioDocument, StoryStep } from '../../scenario/document/document.ts'
import type { Rule, RuleNeed } from '../../scenario/document/schema/rule-schema.ts'
import type { RecordPredicate } from '../../simulation/trace/predicate.ts'

type Instant = StoryStep['at']

const handled = (entity: string, handler: string, nth = 1): RecordPredicate => ({
  kind: 'handlerRan',
  entity,
  where: { handler },
  nth,
})

/** By `lesson/step`. A link to a fault that the step suggested there keeps its written outcome. */
export const STEP_INSTANTS: Readonly<Record<string, readonly Instant[]>> = {
  'apollo-store/lock': [{ kind: 'homeUpdated' }],
  'circuit-or-messages/window': [{ kind: 'packetIn', entity: 'A.writer/link1/DATA.6' }],
  'ethernet-collision/same-wait': [{ kind: 'backoffOpen', entity: 'S1/frame1' }],
  'ethernet-under-load/all-at-once': [{ kind: 'frameDone', where: { outcome: 'sent' }, nth: 3 }],
  'file-server-cache/saved': [
    { kind: 'readDone', entity: 'S.saver', after: { kind: 'writeDone', entity: 'S.saver' } },
  ],
  'forged-capability/restrict': [{ kind: 'capabilityHeld', nth: 2 }],
  'half-done-work/power': [{ ms: 335 }],
  'half-done-work/write-back': [{ kind: 'runEnd' }],
  'how-much-of-the-wire/idle': [{ ms: 9.6 }],
  'hundred-workstations/problem': [{ ms: 585 }],
  'hundred-workstations/utilization': [{ kind: 'runEnd' }],
  'intentions-list/again': [{ kind: 'transactionClose' }],
  'intentions-list/intended': [{ kind: 'commitAsked' }],
  'leader-election/ring': [handled('P5', 'on_election')],
  'lost-reply/lost': [{ kind: 'lost', entity: 'A.client/send1/REPLY.1' }],
  'message-exchange/send': [{ kind: 'sendOpen', entity: 'A.client/send1' }],
  'mutual-exclusion/release': [{ ms: 18 }],
  'mutual-exclusion/request': [{ ms: 2.5 }],
  'mutual-exclusion/ring': [{ ms: 18 }],
  'nobody-holds-the-list/end': [{ kind: 'joined', where: { member: 'D.*' } }, { ms: 1210 }],
  'parallel-make/ask-crash': [{ ms: 21_500 }],
  'raft-election/candidate': [{ ms: 178 }],
  'raft-election/election': [{ ms: 204 }],
  'raft-log/commit': [{ ms: 61.5 }],
  'rpc-stubs/alias': [{ kind: 'unmarshalled' }],
  'slow-or-dead/done-unheard': [{ kind: 'sendClose', entity: 'A.client/send1' }],
  'stable-storage/cleanup': [{ ms: 524 }],
  'stale-cache/state': [{ ms: 4900 }],
  'three-dialects/next-call': [{ kind: 'replyReleased', nth: -1 }],
}

/** By `lesson/rule/ending`. A link to that instant of the rule's demonstration still shows the result. */
export const ENDING_INSTANTS: Readonly<Record<string, Instant>> = {
  'leader-election/answer/harm': { ms: 37 },
  'leader-election/win/harm': { kind: 'violation', entity: 'unique' },
  'mutual-exclusion/defer/harm': handled('P2', 'on_reply', 2),
  'mutual-exclusion/defer/otherwise': handled('P2', 'on_reply'),
  'mutual-exclusion/request/harm': handled('P2', 'on_reply', 2),
  'mutual-exclusion/request/otherwise': handled('P2', 'on_reply'),
}

/** By `lesson/rule`. Links to their runs keep their words and pictures. */
export const NEEDS: Readonly<Record<string, readonly RuleNeed[]>> = {
  'mutual-exclusion/choose-time': [
    {
      seed: 54,
      overrides: { entries: '1' },
      without: { bug: 'no-clock' },
      harm: {
        title: 'P1 and P2 are both inside',
        text: 'P1 replies to P2’s REQUEST 1.2, and then asks with the lower stamp 1.1. P2 has entered by the time that this arrives, but it gives way to a lower stamp, and replies.',
        at: handled('P1', 'on_reply', 2),
      },
      otherwise: {
        title: 'P2 enters, and P1 waits',
        text: 'P1 has received the time 1, so it asks with the stamp 2.1. P2 and P3 have lower stamps, and defer their replies.',
        at: handled('P3', 'on_request', 2),
      },
    },
  ],
  'paxos/decide': [
    {
      seed: 6,
      interventions: [{ time: 0, action: 'isolate', target: 'A3,P2' }],
      without: { quorum: '1' },
      harm: {
        title: 'Each side of a partition decides its own value',
        text: 'P2 is cut off with A3, which has never heard of X. One acceptor is enough for P2, so it decides Y after P1 has decided X.',
        at: { kind: 'nodeMarked', where: { label: 'decides*' }, nth: 2 },
      },
      otherwise: {
        title: 'Only the side with a majority decides',
        text: 'P1 reaches A1 and A2, and decides X. P2 gets only A3’s promise, so it can do nothing but try again.',
        at: handled('P2', 'on_promise', 2),
      },
    },
  ],
}

/** By lesson. A link to a scene that has these parameters still opens as that scene. */
const SESSION_PARAMETERS: Readonly<Record<string, ScenarioDocument['formerSessionParameters']>> = {
  'whole-system': [{ fanOut: 'parallel' }],
}

function withFormerNeeds(lesson: string, rule: Rule): Rule {
  const [key, { need }] = [`${lesson}/${rule.id}`, rule]
  const ending = (own: RuleNeed, name: 'harm' | 'otherwise'): RuleNeed['harm'] => {
    const formerlyAt = ENDING_INSTANTS[`${key}/${name}`]
    return { ...own[name], ...(formerlyAt && { formerlyAt }) }
  }
  return {
    ...rule,
    ...(need && {
      need: { ...need, harm: ending(need, 'harm'), otherwise: ending(need, 'otherwise') },
    }),
    ...(NEEDS[key] && { formerNeeds: NEEDS[key] }),
  }
}

const KEYS = [STEP_INSTANTS, ENDING_INSTANTS, NEEDS, SESSION_PARAMETERS].flatMap(Object.keys)

/** Returns the lesson itself if the tables have nothing for it. */
export function withFormerPlaces(lesson: ScenarioDocument): ScenarioDocument {
  const { id, story, rules } = lesson
  if (!KEYS.some((key) => key.split('/')[0] === id)) return lesson
  const roles = rules?.roles.map((role) => ({
    ...role,
    rules: role.rules.map((rule) => withFormerNeeds(id, rule)),
  }))
  return {
    ...lesson,
    story: story.map((step) => {
      const formerlyAt = STEP_INSTANTS[`${id}/${step.id}`]
      return formerlyAt ? { ...step, formerlyAt } : step
    }),
    ...(rules && roles && { rules: { ...rules, roles } }),
    ...(SESSION_PARAMETERS[id] && { formerSessionParameters: SESSION_PARAMETERS[id] }),
  }
}
