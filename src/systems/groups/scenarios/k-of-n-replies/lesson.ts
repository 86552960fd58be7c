import {
  answer,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

export const lesson: Lesson = {
  story: [
    step('problem', 'How reliable must a multicast be?', {
      at: { ms: 0 },
      when: [is('about', 'counter')],
      text: 'Client A updates a counter x on a group of replicas. The kernel guarantees only one reply.\n\nA multicast is **k-reliable** if at least k members are known to have received it. The application has to build that itself.',
      highlight: ['A', 'Replica group'],
      look: ['A.client'],
    }),
    step('clocks', 'Clock synchronisation in a group', {
      at: { ms: 0 },
      when: [is('about', 'time')],
      text: 'Each replica’s clock is off by up to 50 ms. Client A can ask for the time and take the **median** reply, or announce its own time and wait for no reply.',
      highlight: ['A', 'Replica group'],
      look: ['A.client'],
    }),
    step('sent', 'The multicast may miss some replicas', {
      at: { kind: 'received', entity: 'A.client/send1', nth: -1 },
      when: [is('about', 'counter'), isNot('class', '0')],
      text: 'Client A multicasts UPDATE #1. Each interface loses {switch:lossPercent} of the frames, so A cannot assume that every replica has it.',
      highlight: ['UPDATE #1'],
      look: ['A.client'],
    }),
    step('superseded', '0-reliable: wait for nobody', {
      at: { kind: 'received', entity: 'A.client/send1', nth: -1 },
      when: [is('class', '0')],
      text: 'Client A multicasts its whole current state, and no replica replies. One that misses this message is corrected by the next. This is called **soft state**.',
      highlight: ['A', 'Replica group'],
      look: ['A.client'],
    }),
    step('one', '1-reliable: the first reply', {
      at: { kind: 'change:text', entity: 'A.client/outcome' },
      when: [is('class', '1')],
      text: 'One reply is all that the kernel guarantees, and all that this client wants. It ignores the others.',
      highlight: ['A'],
      look: ['A.client'],
    }),
    step('first', 'The client counts replies', {
      at: { kind: 'change:value', entity: 'A.client/replies' },
      when: [isNot('class', '0'), isNot('class', '1')],
      text: 'Send returns with the first reply. A then calls **GetReply** in a loop to collect more, for up to {switch:deadlineMs}.',
      highlight: ['A: Replies'],
      look: ['A.client'],
    }),
    step('deadline', 'Too few replies by the deadline', {
      at: { kind: 'gotReply', entity: 'A.client/send1', where: { replier: -1 } },
      when: [is('class', 'k')],
      text: 'A times out with fewer than k = {switch:k} replies. It cannot tell whether its request or the replies were lost, so it will multicast the request again.',
      highlight: ['timeout', 'A: Replies'],
      look: ['A.client'],
    }),
    step('enough', 'k-reliable: k different members', {
      at: { kind: 'change:text', entity: 'A.client/outcome' },
      when: [is('class', 'k'), is('counts', 'members')],
      text: 'Client A reports OK once k = {switch:k} **different** replicas have replied. One that answers both the request and a resend counts once. After three attempts, A reports failure instead.',
      highlight: ['A: Replies', 'A: OK'],
      look: ['A.client'],
    }),
    step('any-replies', 'Counting replies is not enough', {
      at: { kind: 'change:text', entity: 'A.client/outcome' },
      when: [is('class', 'k'), is('counts', 'replies')],
      text: 'This client counts replies without checking who sent them. After a resend one replica can count twice, so k replies no longer mean k replicas.',
      highlight: ['A: Replies'],
      look: ['A.client'],
    }),
    step('all', 'All-reliable needs a member list', {
      at: { kind: 'change:text', entity: 'A.client/outcome' },
      when: [is('class', 'all')],
      text: 'A checks each reply against its own list of replicas. After the deadline it repeats the request by **unicast** to each one that is missing.',
      highlight: ['A: Replies'],
      look: ['A.client'],
    }),
    step('result', 'k replicas, not always the same ones', {
      at: { kind: 'runEnd' },
      when: [is('about', 'counter'), is('class', 'k')],
      text: 'Each update that A reports as OK was acknowledged k times. Any other replica may have missed it, so the values of x can still differ.\n\nReplicas reply whether or not A is still counting: an update took {metric:framesPerQuery} frames on average.',
      highlight: ['A', 'x = *'],
      look: ['A.client'],
      figure: 'updates',
    }),
    step('clock-error', 'How accurate is the clock?', {
      at: { kind: 'runEnd' },
      when: [is('about', 'time')],
      text: 'A clock set in this way is off by about {metric:clockErrorMs}. A median of several replies discards outliers, but nothing here corrects for message delay.',
      highlight: ['A', 'Replica group'],
      look: ['A.client'],
    }),
    step('resend', 'Is it safe to resend?', {
      at: { kind: 'runEnd' },
      text: 'To the kernel, the application’s second multicast is a new message.',
      highlight: ['A'],
      look: ['A.client'],
      ask: 'twice',
    }),
    step('end', 'What if a replica crashes?', {
      at: { kind: 'runEnd' },
      text: 'To wait for all replicas, A needs its own list of them.',
      highlight: ['R1'],
      look: ['A.client'],
      ask: 'crashed',
    }),
  ],
  predictions: [
    {
      id: 'twice',
      question:
        'A needs 3 of 3 replies. R1 misses UPDATE #1, so A multicasts it again. The replicas do not check update numbers. What do R2 and R3 do?',
      overrides: {
        about: 'counter',
        class: 'k',
        k: 3,
        members: 3,
        lossPercent: 0,
        resend: 'not',
        deadlineMs: 50,
        counts: 'members',
      },
      interventions: [{ time: 0, action: 'lose', target: 'A.client/send1/SEND.1@R1' }],
      premise: [
        { occurs: { kind: 'lost', where: { receiver: 'R1' } } },
        metricIs('timeouts', '=', 1),
      ],
      reveal: {
        to: { kind: 'change:value', entity: 'A.client/query', where: { after: 2 } },
        highlight: ['UPDATE #1', 'timeout', 'x = 2'],
      },
      metric: 'duplicateUpdates',
      choices: [
        answer('They ignore it: the kernel filters duplicates', '=', 0),
        answer('They apply the update a second time', '>', 0),
      ],
      because:
        'The kernel filters only its own retransmissions, so x reaches 2 after one update. An application that resends must make its updates **idempotent**, for example by numbering them.',
    },
    {
      id: 'crashed',
      question:
        'A waits for all three replicas on its list, but R1 has crashed and stays down. How does an update end?',
      overrides: { about: 'counter', class: 'all', members: 3, lossPercent: 0, deadlineMs: 50 },
      interventions: [{ time: 1_000_000, action: 'crash', target: 'R1' }],
      premise: [
        {
          occurs: {
            kind: 'sendOpen',
            entity: 'A.client/send1',
            after: { kind: 'crash', entity: 'R1' },
          },
        },
      ],
      reveal: {
        to: { kind: 'change:text', entity: 'A.client/outcome' },
        highlight: ['R1', 'A: failed', 'ACK'],
      },
      metric: 'outcomeState',
      choices: [
        answer('OK: R1 is no longer a member', '=', 'all-heard'),
        answer('It fails, although R2 and R3 applied it', '=', 'some-missing'),
        answer('It never ends: A waits forever', '=', 'waiting'),
        answer('Nobody replies', '=', 'no-answer'),
      ],
      because:
        'Nobody tells A about the crash. It retries R1 by unicast and gives up, and nothing undoes the update at R2 and R3. Waiting for all tolerates no crash; waiting for k tolerates n\u00a0−\u00a0k.',
    },
  ],
  invariants: ['k-distinct', 'counts-each-once', 'queries-finish'],
  suggestions: [
    { label: 'Crash R1 now', action: 'crash', target: 'R1' },
    { label: 'Partition the network after R3', action: 'cut', target: 'cable', amount: 110 },
    { label: 'Wait for all replicas', set: { class: 'all' } },
  ],
  outcomes: [
    outcome('The client crashes', {
      when: [{ occurs: { kind: 'crash', entity: 'A' } }],
      text: 'A loses its count of replies. The members are not told, and anything that they have already done stays done.',
      lesson: 'lost-reply',
    }),
    outcome('Fewer than k replicas reply', {
      when: [{ occurs: { kind: 'change:text', where: { after: 'too-few' } } }],
      text: 'At least one request fails after three attempts. Any replica that did receive it has still executed it.',
      lesson: 'price-of-consistency',
    }),
    outcome('A replica on the list does not reply', {
      when: [{ occurs: { kind: 'change:text', where: { after: 'some-missing' } } }],
      text: 'A retries it by unicast and then reports failure. The request is not undone at the other replicas.',
      lesson: 'two-phase-commit',
    }),
    outcome('No replica replies', {
      when: [{ occurs: { kind: 'change:text', where: { after: 'no-answer' } } }],
      text: 'At least one Send times out. A cannot tell whether any replica received it.',
      lesson: 'first-reply',
    }),
    outcome('The client notices nothing', {
      when: [is('class', '0')],
      text: 'A waits for no replica, so it cannot detect a loss or a crash.',
    }),
    outcome('Enough replicas still reply', {
      when: [
        {
          occurs: {
            kind: 'change:text',
            entity: 'A.client/outcome',
            after: { kind: 'change:value', entity: 'A.client/query', where: { after: 4 } },
            nth: 2,
          },
        },
      ],
      text: 'All four requests get the replies that A waits for, at {metric:framesPerQuery} frames each on average.',
    }),
  ],
  takeaway: {
    text: 'The kernel provides one reply; the application counts more, resends and filters its own duplicates. This is the **end-to-end argument**.',
    today: 'Cassandra’s consistency levels ONE, QUORUM and ALL, and Kafka’s acks setting.',
    omits:
      'Repair of replicas that missed an update. That a Send waits for a slow first reply, even past the deadline, is our design choice.',
    next: 'reply-implosion',
  },
}
