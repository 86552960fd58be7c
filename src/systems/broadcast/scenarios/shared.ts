/** The outcomes that the sequencer and the token site have in common. */
import { metricIs, type Outcome, outcome } from '../../../document/shorthand.ts'

export const LAST_DELIVERY = { kind: 'logged', nth: -1 }
const LOGS = ['delivery-logs']
const NO_MAJORITY =
  'A member can reach no more than half of the group, itself included. For all it knows, the rest are ordering messages without it, so it finally leaves.'

/** `minority` is the picture of a member that gives up. */
export const failures = (minority: Pick<Outcome, 'figures' | 'show'>): Outcome[] => [
  outcome('A member cannot rejoin', {
    when: [],
    witness: { kind: 'memberStopped', where: { reason: 'diverged' } },
    text: 'While disconnected, it delivered a message that the others do not have at that position. A delivery cannot be undone, so it leaves the group.',
    figures: LOGS,
    lesson: 'raft-log',
  }),
  ...[true, false].map((hasRestart) =>
    outcome('Without a majority, a member stops', {
      when: hasRestart ? [{ occurs: { kind: 'reboot' } }] : [],
      witness: { kind: 'memberStopped', where: { reason: 'noMajority' } },
      text: hasRestart ? `${NO_MAJORITY} A restarted machine is no longer a member.` : NO_MAJORITY,
      ...minority,
      lesson: 'price-of-consistency',
    }),
  ),
  outcome('Delivery is not atomic', {
    when: [metricIs('messagesLost', '>', 0)],
    witness: LAST_DELIVERY,
    text: 'One member has delivered a message that another, which is still running, never delivers.',
    figures: LOGS,
  }),
]
