import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { atLeast, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Lesson } from '../../../../scenario/document/document.ts'
import { notes } from './notes.ts'

const SMALL = { members: 4, bystanders: 3 }
const QUERY = { kind: 'sendOpen', entity: 'A.client/send2' }
const ANSWERED = { kind: 'change:value', entity: 'A.client/replies', nth: -1 }
const MEMBERS = { lanes: ['A', 'M*'], messages: ['QUERY', 'REPLY'] }
const ONE_SCALE = {
  from: QUERY,
  figures: ['waiting'],
  show: { ...MEMBERS, machines: MEMBERS.lanes, cards: false },
  compare: { run: 'unicast', from: QUERY, at: ANSWERED, place: 'below' },
} as const
const DELIVERED = { kind: 'received', entity: 'A.client/send2', nth: -1 }
const FIRST_REPLY = { kind: 'sendClose', entity: 'A.client/send2' }

export const lesson: Lesson = {
  runs: [
    run('unicast', 'Unicast', { overrides: { ...SMALL, transport: 'unicast' } }),
    run('multicast', 'Multicast', { overrides: SMALL }),
    run('unfiltered', 'The interfaces accept every multicast', {
      overrides: { ...SMALL, filter: 'none' },
    }),
  ],
  story: [
    step('problem', 'One exchange per member', {
      aliases: ['greeted', 'each-by-itself', 'next-one', 'unicast', 'last-unicast'],
      run: 'unicast',
      from: QUERY,
      at: ANSWERED,
      text: 'Client A needs an answer from all four members of a **process group**. With **unicast**, it sends a QUERY to one member. Its Send blocks until the REPLY arrives, and only then can it ask the next. That takes four round trips and {metric:framesPerQuery} frames.',
      show: MEMBERS,
      ties: [
        { sentence: 'With', at: FIRST_REPLY },
        { sentence: 'That takes', at: ANSWERED, highlight: ['A: Frames'] },
      ],
      keywords: { QUERY: 'QUERY', REPLY: 'REPLY' },
    }),
    step('one-frame', 'One frame reaches every member', {
      aliases: ['heard', 'first', 'last', 'frames'],
      run: 'multicast',
      from: QUERY,
      at: ANSWERED,
      slider: { switch: 'members', metric: 'framesPerQuery', max: 8 },
      text: 'With **multicast**, A sends one QUERY to the group’s address: the four arrows are one frame. The members accept it, and the other machines, the **bystanders**, filter it out. With a REPLY from each member, that is {metric:framesPerQuery@multicast} frames instead of {metric:framesPerQuery@unicast}.',
      note: 'On a shared Ethernet, every frame passes every interface anyway. A unicast frame is accepted by one interface, and a multicast frame by each interface that has been told to listen to the group’s address. Reaching more members therefore takes no more time on the cable.\n\nThe replies cannot be shared in this way, because each comes from a different machine. They are also ready at the same moment, so some collide on the cable and must be sent again.',
      show: MEMBERS,
      keywords: { QUERY: 'QUERY', REPLY: 'REPLY' },
      ties: [
        { sentence: 'The members', at: DELIVERED },
        { sentence: 'With a', at: ANSWERED, highlight: ['A: Frames'] },
      ],
    }),
    step('compare', 'How much time does it save?', {
      ...ONE_SCALE,
      text: 'With unicast, four round trips of 2.3 ms follow one another. In each, A’s CPU spends about 0.5 ms on the reply.',
      note: 'With n members, unicast takes n round trips. Multicast takes one round trip, plus the time that A needs for the other n − 1 replies. Both times grow with the group, but here a further member adds about 0.5 ms instead of 2.3 ms.\n\nEven the first reply reaches A’s program later than with unicast, because the other replies interrupt the CPU before the program can run.',
      at: QUERY,
      ask: 'time',
    }),
    step('filtered', 'The bystanders pay nothing', {
      run: 'multicast',
      from: QUERY,
      at: ANSWERED,
      figures: ['processor-time'],
      assumes: [is('filter', 'exact'), atLeast('bystanders', 1)],
      text: 'What does the multicast QUERY cost the seven other machines? A bystander’s interface filters it out in hardware, without interrupting the CPU. Of these seven, only the members spend CPU time, to receive it and to reply.',
      ties: [
        { sentence: 'A bystander', at: DELIVERED },
        { sentence: 'Of these', at: FIRST_REPLY },
      ],
      keywords: { QUERY: 'QUERY', reply: 'REPLY' },
    }),
    step('end', 'What if there is no filter?', {
      aliases: ['broadcast'],
      from: QUERY,
      at: QUERY,
      text: 'Suppose that the interfaces have no filter, and pass every multicast on to their kernels. The query still costs each member 1.8 ms of CPU time.',
      note: 'One discarded frame costs a bystander only {metric:bystanderCpuMs@unfiltered}. But every machine pays that for every multicast of every group, so the cost grows with the whole network instead of with the group.\n\nMany interfaces compare only a hash of the address. They let a few foreign frames through, so the kernel must check the group in any case.',
      figures: ['processor-time'],
      ask: 'bystander',
    }),
  ],
  predictions: [
    {
      id: 'time',
      run: 'multicast',
      question: 'With multicast, how long does A wait for all four replies?',
      metric: 'allRepliesMs',
      unit: 'ms',
      choices: [
        answer(
          'About 2.3 ms',
          '<',
          3,
          'That is one round trip, but A has only one CPU, which cannot handle four replies at the same time.',
        ),
        answerBetween('About 4 ms', 3, 4.8),
        answerBetween(
          'About 5.8 ms',
          4.801,
          7,
          'That is five eighths of the unicast time, but the time does not follow the number of frames, because the work overlaps.',
        ),
        answer(
          'About 9.2 ms',
          '>',
          7,
          'That is four round trips in a row, but no member now has to wait until another has replied.',
        ),
      ],
      because:
        'The round trips overlap. But A’s one CPU must take in all four replies before its program can collect them.',
      reveal: {
        to: ANSWERED,
        ties: [{ sentence: 'But A’s', at: FIRST_REPLY }],
        keywords: { replies: 'REPLY' },
      },
    },
    {
      id: 'bystander',
      run: 'unfiltered',
      question: 'What does it cost each bystander?',
      metric: 'bystanderCpuMs',
      unit: 'ms',
      choices: [
        answer(
          'Nothing, since it is not a member',
          '=',
          0,
          'Without a filter, a machine finds out that the frame is not meant for it only after its CPU has read the frame.',
        ),
        answerBetween('Some time, but less than half as much', 0.001, 0.9),
        answer(
          'About as much as a member',
          '>',
          0.9,
          'A kernel without members wakes no process and sends no reply, and those make up most of a member’s cost.',
        ),
      ],
      because:
        'Each bystander’s kernel must copy the frame and read its header before it can discard the frame. Without filtering in hardware, a multicast costs as much as a broadcast.',
      reveal: {
        to: ANSWERED,
        ties: [{ sentence: 'Each', at: DELIVERED }],
        keywords: { discard: 'discarded' },
      },
    },
  ],
  invariants: ['members-only', 'queries-finish'],
  suggestions: [
    {
      label: 'Drop the QUERY at M1',
      action: 'lose',
      target: 'A.client/send2/SEND.1@M1',
      at: QUERY,
    },
    { label: 'Query eight members', set: { members: 8 } },
  ],
  outcomes: [
    outcome('A reply is missing', {
      witness: { kind: 'gotReply', where: { replier: -1 } },
      text: 'A times out while it waits for a further REPLY. Its kernel does not retransmit a multicast once any member has replied.',
      figures: ['sequence'],
      highlight: ['timeout', 'A: Replies'],
      lesson: 'first-reply',
    }),
  ],
  notes,
  takeaway: {
    title: 'One frame instead of n',
    text: 'Multicast cuts a query to n members from 2n frames to 1 + n, because one frame reaches them all. It is free for other machines only if their interfaces filter by address.',
    picture: 'one-frame',
    slider: {
      question: 'How many frames does each further member add?',
      switch: 'members',
      step: 'one-frame',
    },
    today:
      'IPv6 finds a neighbour’s Ethernet address by multicast, so that most other interfaces can filter the query out.',
    sources:
      'Send to a group and GetReply follow Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel” (1985), from memory.',
    omits:
      'The model has no switches and no multicast routing. An initial query, from which A learns the members’ addresses, is shown only in the list of events. Bystander H1 differs from the others only if the interfaces filter by a hash: its own group has the same hash as the queried one.',
  },
}
