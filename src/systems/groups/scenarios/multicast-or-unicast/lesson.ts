import {
  answer,
  answerBetween,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

export const lesson: Lesson = {
  story: [
    step('problem', 'Group communication', {
      at: { ms: 0 },
      text: 'Client A needs an answer from every member of a **process group**. The bystanders share the Ethernet but belong to other groups.\n\nA can send one **unicast** to each member, or a single **multicast** to the group.',
      highlight: ['A', 'Process group', 'Bystanders'],
      look: ['A.client'],
    }),
    step('one-frame', 'One frame reaches every member', {
      at: { kind: 'received', entity: 'A.client/send2', nth: -1 },
      when: [is('transport', 'group'), is('network', 'eth10')],
      text: 'A sends QUERY once, to the group’s **multicast address**. The frame passes every machine on the cable, and each member’s network interface accepts it.\n\nA does not have to say who the members are.',
      highlight: ['QUERY', 'Process group'],
      look: ['A.client'],
    }),
    step('broadcast', 'Multicast by broadcast', {
      at: { kind: 'received', entity: 'A.client/send2', nth: -1 },
      when: [is('transport', 'group'), is('network', 'eth3')],
      text: 'This network has no multicast addresses, so QUERY is a **broadcast**. Every interface accepts it, and each bystander’s kernel has to discard it.',
      highlight: ['QUERY', 'Bystanders'],
      look: ['A.client'],
    }),
    step('unicast', 'One exchange per member', {
      at: { kind: 'sendClose', entity: 'A.client/send2', where: { result: 'replied' } },
      when: [is('transport', 'unicast')],
      text: 'A sends QUERY to M1 alone and blocks until the REPLY arrives. Only then can it query the next member.',
      highlight: ['QUERY', 'REPLY', 'M1'],
      look: ['A.client'],
    }),
    step('first', 'Replies are still unicast', {
      at: { kind: 'change:value', entity: 'A.client/replies' },
      when: [is('transport', 'group')],
      text: 'Each member sends its own REPLY. The replies compete for the one cable and for A’s processor.\n\nA’s Send returns with the first of them, after {metric:firstReplyMs}.',
      highlight: ['A: Replies', 'REPLY'],
      look: ['A.client'],
    }),
    step('last', '1 + n frames', {
      at: { kind: 'change:value', entity: 'A.client/replies', nth: -1 },
      when: [is('transport', 'group')],
      text: 'A collects the other replies with **GetReply**.\n\nThe single QUERY and all the replies took {metric:framesPerQuery} frames and {metric:allRepliesMs}.',
      highlight: ['QUERY', 'A: Replies'],
      look: ['A.client'],
    }),
    step('last-unicast', '2n frames', {
      at: { kind: 'change:value', entity: 'A.client/replies', nth: -1 },
      when: [is('transport', 'unicast')],
      text: 'One QUERY and one REPLY for each member took {metric:framesPerQuery} frames and {metric:allRepliesMs}.',
      highlight: ['QUERY', 'A: Replies'],
      look: ['A.client'],
    }),
    step('compare', 'What does unicast cost?', {
      at: { kind: 'runEnd' },
      text: 'A unicast frame has one destination.',
      highlight: ['Process group'],
      look: ['A.client'],
      ask: 'frames',
    }),
    step('end', 'Who else pays?', {
      at: { kind: 'runEnd' },
      text: 'An interface with an address filter drops other groups’ frames in hardware.',
      highlight: ['Bystanders'],
      look: ['A.client'],
      ask: 'bystander',
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question:
        'A queries eight members by unicast, and nothing is lost. How many frames does that take?',
      overrides: { members: 8, transport: 'unicast' },
      premise: [is('members', 8), is('transport', 'unicast')],
      reveal: {
        from: { kind: 'sendOpen', entity: 'A.client/send2' },
        to: { kind: 'runEnd' },
        highlight: ['QUERY', 'A: Replies'],
      },
      metric: 'framesPerQuery',
      choices: [
        answer('Two: one query and one reply', '=', 2),
        answerBetween('Nine: one query and eight replies', 3, 9),
        answer('Sixteen: eight queries and eight replies', '>', 9),
      ],
      because:
        'Unicast takes 2n frames and n round trips, one after the other. Multicast takes 1 + n frames, and the members work in parallel.',
    },
    {
      id: 'bystander',
      question:
        'Client A multicasts, but the interfaces cannot tell one group from another. What does the query cost each bystander?',
      overrides: {
        filter: 'none',
        bystanders: 8,
        transport: 'group',
        nack: 'never',
        match: 'identifier',
      },
      premise: [is('filter', 'none'), is('transport', 'group')],
      reveal: {
        from: { kind: 'sendOpen', entity: 'A.client/send2' },
        to: { kind: 'received', entity: 'A.client/send2', nth: -1 },
        highlight: ['QUERY', 'Bystanders'],
      },
      metric: 'bystanderCpuMs',
      unit: 'ms',
      choices: [
        answer('Nothing: it is not a member', '=', 0),
        answerBetween('Some CPU time, to read the frame and discard it', 0.001, 0.8),
        answer('As much as a member: it has to reply', '>', 0.8),
      ],
      because:
        'Each bystander’s kernel must copy the frame out of the interface and read its header before it can discard it. Without hardware filtering, a multicast costs as much as a broadcast.',
    },
  ],
  invariants: ['members-only', 'queries-finish'],
  suggestions: [
    {
      label: 'Drop the QUERY at M1',
      action: 'lose',
      target: 'A.client/send2/SEND.1@M1',
      at: { kind: 'sendOpen', entity: 'A.client/send2' },
    },
    { label: 'Use unicast', set: { transport: 'unicast' }, when: [is('transport', 'group')] },
    { label: 'Remove the address filters', set: { filter: 'none' } },
  ],
  outcomes: [
    outcome('The client crashes', {
      when: [{ occurs: { kind: 'crash', entity: 'A' } }],
      text: 'A loses its count of replies. The members are not told, and anything that they have already done stays done.',
      lesson: 'lost-reply',
    }),
    outcome('The query gets no reply', {
      when: [metricIs('firstReplyMs', '=', 'none')],
      text: 'No REPLY reaches the client. It cannot tell a crashed member from an unreachable one.',
      lesson: 'slow-or-dead',
    }),
    outcome('A reply is missing', {
      when: [{ occurs: { kind: 'gotReply', where: { replier: -1 } } }],
      text: 'A times out while it waits for a further REPLY. Its kernel does not retransmit a multicast once any member has replied.',
      lesson: 'first-reply',
    }),
    outcome('A member does not reply', {
      when: [metricIs('allRepliesMs', '=', 'none')],
      text: 'A’s Send to at least one member fails, so the query remains incomplete.',
      lesson: 'slow-or-dead',
    }),
    outcome('The query is answered', {
      when: [],
      text: 'The first reply arrives after {metric:firstReplyMs} and the last after {metric:allRepliesMs}. The query takes {metric:framesPerQuery} frames.',
    }),
  ],
  takeaway: {
    text: 'Multicast cuts a query to n members from 2n frames to 1 + n. It is free for other machines only if their interfaces filter by address.',
    today: 'IP multicast for market data and IPTV; IPv6 neighbour discovery.',
    omits:
      'Switches and multicast routing. An initial query, from which A learns the members’ addresses, is shown only in Details.',
    next: 'first-reply',
  },
}
