import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  above,
  atLeast,
  atMost,
  is,
  type Lesson,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const SHARED = { streams: 2, streamKbps: 2400, bulk: 'on' }
const FAST = { streamKbps: 3400, blocks: 8 }
const playing = (block: number) => ({ kind: 'filmPlaying', entity: 'V1.viewer', where: { block } })
const ELEVATOR = { label: 'Use the elevator algorithm', set: { scheduler: 'elevator' } }
const LARGER_BLOCKS = { label: 'Use 128 KB blocks', set: { blockKB: 128 } }
const delay = (target: string, ms: number) => ({
  time: 0,
  action: 'delay' as const,
  target,
  amount: ms * 1000,
})
/** V2 starts later than V1, and yet its READ arrives first. */
const CROSSED = [delay('F.server/block/ADMIT.2', 20), delay('V1.viewer/block1/READ.1', 30)]
const STARVED = { kind: 'filmStarved' }
const CHART = { figures: ['streams'] }

export const lesson: Lesson = {
  runs: [
    run('fifo', 'First in, first out (FIFO)', { overrides: { ...SHARED, scheduler: 'fifo' } }),
    run('edf', 'Earliest deadline first (EDF)', { overrides: SHARED }),
    run('fifo-queue', 'First in, first out (FIFO)', {
      overrides: { ...SHARED, scheduler: 'fifo' },
      interventions: CROSSED,
    }),
    run('edf-queue', 'Earliest deadline first (EDF)', {
      overrides: SHARED,
      interventions: CROSSED,
    }),
    run('two', 'Two viewers', { overrides: { streams: 2, streamKbps: 3400 } }),
    run('overload', 'Without admission control', { overrides: { ...FAST, admission: 'off' } }),
    run('slow', 'Four streams of 1.5 Mb/s'),
    run('fast', 'With admission control', { overrides: FAST }),
  ],
  story: [
    step('buffers', 'Every read has a deadline', {
      run: 'two',
      from: { ms: 0 },
      at: { ms: 305 },
      text: 'The viewers V1 and V2 play films from the disk of the server F. While V1 plays block #1, the disk reads its next block. The **deadline** of that read is the moment when #1 runs out. Deadlines are one **period** apart, here 154 ms. Block #1 is due one period after its request.',
      note: 'Each viewer has two buffers: it plays from one while the other is filled. This is **double buffering**. The period is the time for which a block lasts, which is its size divided by the film’s bit rate. Here, 64 KB at 3.4 Mb/s last 154 ms. A block is no better for being early, but a late one freezes the film.',
      ties: [
        { sentence: 'While V1', at: playing(1) },
        { sentence: 'The **deadline**', at: { ms: 270 }, highlight: ['V1 #2'] },
      ],
      keywords: { deadline: 'V1 #2 due', 'next block': 'disk: V1 #2' },
    }),
    step('problem', 'A late block holds up the film', {
      aliases: ['screen'],
      run: 'fifo',
      from: { ms: 0 },
      at: { ms: 420 },
      assumes: [atLeast('streams', 2), atLeast('streamKbps', 2400), is('blockKB', 64)],
      text: 'Now the films have a lower bit rate, and the period is 218 ms. But a bulk reader, such as a backup, shares the disk. The disk serves its queue in order of arrival (**FIFO**). The viewers’ reads join the back of the queue. They are still waiting when they are due, so neither film can start.',
      invariants: [],
      suggestions: [ELEVATOR, { label: 'Stop the bulk reader', set: { bulk: 'off' } }],
      ties: [
        { sentence: 'The viewers’', at: { ms: 60 }, highlight: ['F: V1', 'F: V2'] },
        { sentence: 'They are', at: { ...STARVED, nth: 2 }, highlight: ['F: V1', 'F: V2'] },
      ],
      keywords: { 'neither film can start': 'cannot start', due: 'V1 #1 due' },
    }),
    step.withoutButtons('bulk', 'Earliest deadline first', {
      run: 'edf-queue',
      from: { ms: 40 },
      at: { ms: 85 },
      assumes: [is('scheduler', 'edf')],
      text: '**Earliest deadline first** (EDF) serves the most urgent request. This time V2 starts 20 ms later, and V1’s request is delayed. It arrives last, but is due first: at 266 ms, against V2’s 286 ms. So it will be served next, ahead of V2’s request and of the bulk reads, which have no deadline.',
      ties: [{ sentence: 'It arrives', at: { ms: 85 }, highlight: ['F: V1'] }],
      keywords: { due: 'V1 #1 due' },
    }),
    step.withoutButtons('edf', 'EDF meets the deadlines', {
      run: 'edf-queue',
      at: { ms: 478 },
      assumes: [is('scheduler', 'edf'), atMost('streams', 2), atMost('streamKbps', 2400)],
      text: 'The disk reads for V1 next, and then for V2. It is as busy as it was under FIFO. But block #1 is ready when it is due. In each period, EDF reads the viewers’ blocks first, and gives the rest of the time to the bulk reader.',
      note: 'Why serve the earliest deadline first? Suppose that two waiting reads take equally long, and the less urgent goes first. Swapping them cannot make either late if both were in time before: the urgent one ends sooner, and the other ends when the urgent one used to. A read that has begun cannot be interrupted, however, so an urgent one may still wait for one bulk read.',
      invariants: [],
      ties: [
        { sentence: 'But block', at: playing(1) },
        { sentence: 'In each', at: { kind: 'filmReadBegan', nth: 9 } },
      ],
      keywords: { due: 'V1 #1 due', 'viewers’ blocks': 'disk: V*' },
    }),
    step.withoutButtons('ask-overload', 'Is EDF enough?', {
      from: { ms: 150 },
      at: { ms: 355 },
      text: 'F accepts four viewers. Each needs a block every 154 ms, and a read takes about 48 ms.',
      note: 'Four reads need about 4 × 48 = 192 ms, and a period has only 154 ms. The order of the reads cannot create the missing time. EDF even spreads the damage: a read that is already late has the earliest deadline, so it goes first and makes the next one late too. This is called the **domino effect**.',
      ask: 'overload',
    }),
    step('admission', 'Admission control', {
      aliases: ['refused'],
      run: 'slow',
      from: { ms: 0 },
      at: { ms: 340 },
      figure: 'budget',
      assumes: [is('admission', 'on')],
      text: '**Admission control** accepts a stream only if all reads fit in one period. For each stream, F reserves a worst-case read of 63 ms. V1’s bar also includes 7 ms for the network, which F reserves only once. Films of only 1.5 Mb/s have a period of 350 ms, so all four fit.',
      highlight: ['period*'],
      suggestions: [{ label: 'Let six viewers ask', set: { streams: 6 } }],
      invariants: ['reservation-fits'],
      ties: [
        { sentence: 'For each', at: { kind: 'filmAdmitted' } },
        { sentence: 'Films of', at: { kind: 'filmAdmitted', nth: 4 } },
      ],
      keywords: { period: 'period*' },
    }),
    step('ask-admitted', 'How many streams fit?', {
      at: { ms: 20 },
      figure: 'budget',
      text: 'Films of 3.4 Mb/s have a period of only 154 ms.',
      note: 'Two streams reserve 7 + 2 × 63 = 133 ms, and a third would bring that to 196 ms, which exceeds the period. A read’s time depends on how far the arm must move and how long it waits for the disk to turn. The server cannot know that when it admits a stream. Admitting by the average would serve more viewers, but a few slow reads in a row could then freeze a film.\n\nWith a bulk reader, F also reserves one read for it, because an urgent read may have to wait for one that has begun.',
      ask: 'admitted',
      suggestions: [LARGER_BLOCKS],
      keywords: { period: 'period*' },
    }),
  ],
  predictions: [
    {
      id: 'overload',
      run: 'overload',
      question: 'The disk uses EDF and has no other work. Whose film, if any, will freeze?',
      metric: 'streamsGlitched',
      choices: [
        answer(
          'No viewer’s film',
          '=',
          0,
          'EDF only chooses the order of the reads, and four of them do not fit into one period in any order.',
        ),
        answerBetween(
          'Only V4’s film',
          1,
          1,
          'EDF does not favour those who came first: a late read is the most urgent, so it pushes the others back.',
        ),
        answer('Every viewer’s film', '=', 4),
      ],
      because:
        'Four reads take longer than a period, so a film is soon frozen. Each late read delays the next, until all freeze in turn. No order of reads can cure an **overload**.',
      reveal: {
        to: { ms: 1199.9 },
        invariants: ['admitted-never-starves'],
        ties: [
          { sentence: 'Four reads', at: STARVED },
          { sentence: 'Each late', at: { ...STARVED, entity: 'V2.*' } },
        ],
        keywords: { frozen: 'frozen' },
      },
    },
    {
      id: 'admitted',
      run: 'fast',
      question: 'V1 has been admitted, and three more viewers ask. How many are admitted in all?',
      metric: 'streamsAdmitted',
      choices: [
        answer('Two viewers', '=', 2),
        answer(
          'Three viewers',
          '=',
          3,
          'Three reads fit if each takes the typical 48 ms, but F reserves the worst case, 63 ms, for each.',
        ),
        answer(
          'Four viewers',
          '=',
          4,
          'Four fitted into the longer period of the lower bit rate, but a read takes just as long when the period is shorter.',
        ),
      ],
      because:
        'Three typical reads of 48 ms would fit, but a guarantee must cover the worst case. The server refuses V3 and V4.',
      reveal: {
        to: { ms: 150 },
        highlight: ['period*'],
        ties: [{ sentence: 'The server', at: { kind: 'filmClosed', nth: 2 } }],
        keywords: { refuses: 'refused' },
      },
    },
  ],
  invariants: ['admitted-never-starves', 'reservation-fits'],
  suggestions: [
    {
      label: 'Lose a packet for V1',
      action: 'lose',
      target: 'V1.viewer/block2/DATA.1',
      at: playing(1),
    },
  ],
  outcomes: [
    outcome('A lost packet freezes a film', {
      when: [
        is('scheduler', 'edf'),
        is('admission', 'on'),
        { occurs: { ...STARVED, after: { kind: 'lost', where: { reason: 'intervention' } } } },
      ],
      witness: { kind: 'filmPlaying', nth: 2, after: STARVED },
      ...CHART,
      text: 'A reservation covers disk time, not failures. The viewer asks again only after a timeout, long after the deadline.',
    }),
    outcome('A lost packet holds up V1’s film', {
      when: [{ occurs: STARVED }, { never: { kind: 'lost', entity: '*/OPEN.*' } }],
      witness: {
        kind: 'filmPlaying',
        entity: 'V1.*',
        after: { kind: 'lost', entity: 'V1.*', where: { reason: 'intervention' } },
      },
      ...CHART,
      text: 'V1 asks again only after a timeout of more than a second, and its screen stays frozen until the block arrives.',
    }),
    outcome('The elevator ignores deadlines', {
      when: [is('scheduler', 'elevator')],
      witness: { kind: 'filmPlaying', after: STARVED },
      ...CHART,
      text: 'It chooses the next read so as to shorten the seek, not by its deadline. Urgent reads still wait behind bulk reads, so a block is late.',
    }),
    outcome('Larger blocks need fewer seeks', {
      when: [above('blockKB', 64), is('admission', 'on')],
      witness: { kind: 'filmPlaying' },
      figures: ['budget'],
      text: 'The period grows with the block, but a read still needs only one seek. The server admits {metric:streamsAdmitted} of the viewers, at the price of larger buffers.',
    }),
    outcome('The server refuses what does not fit', {
      when: [{ occurs: { kind: 'filmClosed', where: { outcome: 'refused' } } }],
      witness: { kind: 'filmPlaying' },
      figures: ['budget'],
      text: 'The period has room for the worst-case reads of only {metric:streamsAdmitted} of the {switch:streams} viewers.',
    }),
    outcome('Every block is in time', {
      when: [{ never: STARVED }, { never: { kind: 'intervention' } }],
      witness: playing(3),
      ...CHART,
      text: 'No viewer has to wait for the disk.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Schedule by deadline, and admit only what fits',
    text: 'Scheduling decides who goes first; only admission control ensures that there is time for everyone. Its price is that some viewers are refused while the disk is partly idle.',
    picture: {
      run: 'overload',
      at: { ms: 1160 },
      show: { cards: false },
      invariants: [],
      highlight: ['frozen'],
      compare: { run: 'fast', at: { ms: 1160 }, place: 'below' },
    },
    slider: {
      question: 'How many viewers does the server admit at most?',
      switch: 'streams',
      step: 'admission',
    },
    today:
      'Linux’s SCHED_DEADLINE does the same for processors: it serves the earliest deadline, and refuses a task that would not fit.',
    sources:
      'Mullender (1988) calls for real-time file systems. EDF and the admission test follow the usual textbook account, from memory. The disk’s figures are illustrative, not measured.',
    omits:
      'The model omits variable bit rates, caching, striping and processor time. In the steps on EDF, two delayed messages give the viewers different deadlines.',
  },
}
