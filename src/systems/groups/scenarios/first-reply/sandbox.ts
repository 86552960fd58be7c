import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  readyMs: 5,
  unused: ['lossPercent', 'nextSendMs'],
  values: { restart: 'on' },
  buttons: [{ label: 'Send an update to the group', calls: ['A:send'] }],
  reasons: ['reports OK', 'reports failure', 'waits for no reply', 'gives up'],
  questions: [
    {
      question: 'Does the sender notice that a member has crashed?',
      answer:
        'No. A group Send ends at the first reply, so A reports OK although S2 has missed the update.',
      steps: ['crash:S2; A:send'],
      shows: ['OK, missed by S2', '↳*ends at the first reply'],
    },
    {
      question: 'Does a restarted member get the updates that it has missed?',
      answer:
        'No. S2 joins the group again and gets the second update, but nobody repeats the first. Its x stays behind the others’.',
      steps: ['crash:S2; A:send', 'reboot:S2', 'A:send'],
      shows: ['OK, missed by S2', 'OK, reaches every member', 'Nobody repeats a missed update'],
    },
  ],
  deadEnds: [
    {
      when: 'reports OK, but * miss',
      afterRepair: true,
      says: 'Nobody repeats a missed update, because A does not know of it. To find out, A would need a list of the members, and a reply from each.',
    },
  ],
}
