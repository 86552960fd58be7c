import { answer, is, type Lesson, metricIs, outcome, step } from '../../../../document/shorthand.ts'

export const lesson: Lesson = {
  story: [
    step('problem', 'Best-effort multicast', {
      at: { ms: 0 },
      text: 'Each replica keeps a copy of a counter x. Client A multicasts updates that add 1 to it, and each interface loses {switch:lossPercent} of the frames.\n\nWhen a **group Send** succeeds, which replicas have the update?',
      highlight: ['A', 'Replica group'],
      look: ['A.client'],
    }),
    step('sent', 'The client multicasts an update', {
      at: { kind: 'received', entity: 'A.client/send1', nth: -1 },
      text: 'A sends UPDATE #1 and blocks. Its kernel will retransmit for as long as **no** replica has answered, up to five times.\n\nA replica at which the frame is lost does not know that it missed anything.',
      highlight: ['UPDATE #1'],
      look: ['A.client'],
    }),
    step('first', 'The first reply ends the Send', {
      at: { kind: 'change:text', entity: 'A.client/outcome', where: { after: 'one-heard' } },
      text: 'One replica applies the update and sends ACK. The Send returns OK, and the kernel stops retransmitting.\n\nIt has no list of members, so it cannot know whose ACK is missing.',
      highlight: ['ACK', 'A: OK'],
      look: ['A.client'],
    }),
    step('predict', 'What about a replica that missed it?', {
      at: { kind: 'change:text', entity: 'A.client/outcome', where: { after: 'one-heard' } },
      text: 'A goes on to its next update.',
      highlight: ['Replica group'],
      look: ['A.client'],
      ask: 'missed',
    }),
    step('late-accepted', 'Late replies are misattributed', {
      at: { kind: 'sendOpen', entity: 'A.client/send2' },
      when: [is('lateReplies', 'accepted')],
      text: 'This kernel ignores the **sequence number** in a reply. A late ACK for one update can therefore complete the next, which perhaps no replica has received.',
      highlight: ['ACK'],
      look: ['A.client'],
    }),
    step('half-way', 'Success does not mean agreement', {
      at: { kind: 'change:value', entity: 'A.client/query', where: { after: 11 } },
      text: 'The top row is all that A knows after ten updates. The other rows show what happened.\n\nEach loss leaves that replica’s x one too low, and nothing ever repairs it.',
      highlight: ['A', 'x = *'],
      look: ['A.client'],
      figure: 'updates',
    }),
    step('end', 'What if the group is only slow?', {
      at: { kind: 'packetOut', entity: 'A.client/send11/SEND.1' },
      text: 'A retransmission carries the same sequence number as the original.',
      highlight: ['A'],
      look: ['A.client'],
      figure: 'updates',
      ask: 'slow',
    }),
  ],
  predictions: [
    {
      id: 'missed',
      question:
        'There are five replicas. UPDATE #1 is lost at S5, and nothing else is lost. When does S5 get it?',
      overrides: { lossPercent: 0, members: 5, serviceSpreadMs: 10, nextSendMs: 30 },
      interventions: [{ time: 0, action: 'lose', target: 'A.client/send1/SEND.1@S5' }],
      premise: [
        { occurs: { kind: 'lost', where: { receiver: 'S5' } } },
        { never: { kind: 'lost', nth: 2 } },
      ],
      reveal: {
        to: { kind: 'updateApplied', where: { update: 2 }, nth: -1 },
        highlight: ['S5', 'UPDATE #1', 'UPDATE #2'],
      },
      metric: 'membersMissedPercent',
      unit: '%',
      choices: [
        answer('After a timeout: the kernel retransmits it', '=', 0),
        answer('Never: S5 stays one update behind', '>', 0),
      ],
      because:
        'Another replica’s ACK ends the Send, so there is no retransmission. S5 applies UPDATE #2 without noticing the gap, and the replicas have **diverged**.',
    },
    {
      id: 'slow',
      question:
        'Suppose the only replica takes longer than A’s 20 ms timeout, so A retransmits an update. How often is it applied?',
      overrides: {
        lossPercent: 0,
        members: 1,
        serviceSpreadMs: 50,
        retransmitMs: 20,
        duplicates: 'volatile',
        lateReplies: 'discarded',
      },
      premise: [metricIs('retransmissions', '>', 0), { never: { kind: 'lost' } }],
      reveal: {
        to: { kind: 'change:text', entity: 'A.client/outcome', after: { kind: 'duplicate' } },
        figure: 'sequence',
        highlight: ['REPLY-PENDING', 'duplicate'],
      },
      metric: 'memberState',
      choices: [
        answer('Never: the Send fails', '<', 20),
        answer('Once, and A waits for the ACK', '=', 20),
        answer('Once per transmission', '>', 20),
      ],
      because:
        'The replica’s kernel recognises the duplicate and answers REPLY-PENDING, so A waits however slow the replica is. Doing so for groups is **our design choice**: we have no source for what V did.',
    },
  ],
  invariants: ['quiet-after-first-reply', 'member-at-most-once', 'queries-finish'],
  suggestions: [
    { label: 'Crash S1 now', action: 'crash', target: 'S1' },
    { label: 'Partition A from the group', action: 'cut', target: 'cable', amount: 40 },
    { label: 'Turn off frame loss', set: { lossPercent: 0 } },
  ],
  outcomes: [
    outcome('The client crashes', {
      when: [{ occurs: { kind: 'crash', entity: 'A' } }],
      text: 'A loses its count of replies. The members are not told, and anything that they have already done stays done.',
      lesson: 'lost-reply',
    }),
    outcome('A group Send fails', {
      when: [{ occurs: { kind: 'sendClose', where: { result: 'noAnswer' } } }],
      text: 'For at least one update no ACK arrives, and A gives up after five retransmissions. It cannot tell whether the update or only the replies were lost.',
      lesson: 'lost-reply',
    }),
    outcome('The client does not notice the crash', {
      when: [{ occurs: { kind: 'crash', entity: 'S*' } }],
      text: 'A replica crashes and loses its counter, yet no Send fails: one ACK from any replica is enough.',
      lesson: 'k-of-n-replies',
    }),
    outcome('Replicas miss updates', {
      when: [metricIs('membersMissedPercent', '>', 0)],
      text: 'No Send times out, yet the replicas miss {metric:membersMissedPercent} of the updates.',
      lesson: 'k-of-n-replies',
    }),
    outcome('No update is missed', {
      when: [metricIs('membersMissedPercent', '=', 0)],
      text: 'Every update reaches every current member. The client cannot know that from one ACK.',
    }),
  ],
  takeaway: {
    text: 'A successful group Send proves that one member received the message. That is enough to find a server, but not to keep replicas consistent.',
    today:
      'DHCP clients and hedged requests take the first reply. IP multicast is best-effort too.',
    omits:
      'Bursts of loss: here each interface loses frames independently, and far more often than on a real LAN.',
    next: 'k-of-n-replies',
  },
  challenges: [
    {
      id: 'miss-unnoticed',
      goal: 'Make a member miss an update with one network partition, without causing a retransmission.',
      hint: 'A group Send returns with the first reply, so A needs to reach only one member.',
      set: { lossPercent: 0 },
      budget: { faults: 1, actions: ['cut', 'heal'] },
      metWhen: [metricIs('membersMissedPercent', '>', 0), metricIs('retransmissions', '=', 0)],
    },
  ],
}
