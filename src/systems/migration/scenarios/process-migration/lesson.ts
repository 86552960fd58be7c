import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { atLeast, is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const SMALL = { addressSpaceKB: 256 }
const FROZEN = { kind: 'guestFrozen' }
const MOVED = { kind: 'migrationEnded', where: { outcome: 'moved' } }
const ON_NEW = metricIs('runningCopyState', '=', 'New')
const NOWHERE = metricIs('runningCopyState', '=', 'nowhere')
const GIVES_UP = { kind: 'change:text', entity: 'C.client/heard' }
const OLD_CRASHES = { kind: 'crash', entity: 'Old' }
const END = { kind: 'runEnd' }
const WHERE = { figures: ['timeline'] }
const CRASH_OLD = { label: 'Crash Old now', action: 'crash', target: 'Old' } as const
const CRASH_FROZEN = { ...CRASH_OLD, label: 'Crash Old during the freeze', at: FROZEN }
const DIRTY_FASTER = { label: 'Dirty pages faster', set: { dirtyKBps: 600 } }
const TIMELINE = { figures: ['timeline'], show: { cards: false } }

export const lesson: Lesson = {
  runs: [
    run('pre-copy', 'Pre-copy', { overrides: SMALL }),
    run('stop-and-copy', 'Stop-and-copy', { overrides: { ...SMALL, method: 'freeze-and-copy' } }),
    run('crash', 'New crashes', { overrides: { ...SMALL, happens: 'new-dies' } }),
  ],
  story: [
    step.withoutButtons('problem', 'A running program must move', {
      aliases: ['steady', 'back', 'room'],
      run: 'pre-copy',
      from: { kind: 'sendOpen', entity: 'C.client/send2' },
      at: { kind: 'change:value', entity: 'C.client/heard', nth: 3 },
      text: 'A program on Old counts the ADD requests of its client C. Old’s owner wants the machine back, so the program must **migrate** to New with its 256 KB of memory.\n\nC should notice only a short pause.',
      show: { messages: ['ADD'] },
      highlight: ['Old: To copy', 'New'],
    }),
    step('team', 'A team shares one address space', {
      run: 'pre-copy',
      at: { kind: 'change:value', entity: 'C.client/heard', nth: 5 },
      text: 'In V, processes that share an address space form a **team**; today we call them threads. Here the counter serves C, while the worker keeps writing to its **working set**.\n\nBoth use the same memory, so the whole team must move together.',
      figures: ['team'],
      show: { cards: false },
      highlight: ['counter', 'worker'],
      suggestions: [{ label: 'Double the address space', set: { addressSpaceKB: 512 } }],
    }),
    step('round', 'Pre-copy: copy while the program runs', {
      run: 'pre-copy',
      at: { kind: 'moveClose', entity: 'New.room/send*/move*', where: { result: 'done' }, nth: 20 },
      text: 'Old copies the memory to New while the program keeps serving C.\n\nA page that the program modifies meanwhile is **dirty**: New’s copy may be out of date, so the page must be sent again.',
      figures: ['memory'],
      highlight: ['Old: Dirty', 'Old: running'],
      suggestions: [CRASH_OLD, DIRTY_FASTER],
    }),
    step('turned-back', 'Dirty pages are copied again', {
      aliases: ['one-round', 'hardly-changed'],
      run: 'pre-copy',
      at: { kind: 'roundBegun', where: { round: 0 } },
      text: 'Each round copies only the pages dirtied during the round before. A shorter round leaves less time to dirty pages, so the rounds shrink.\n\nOld then **freezes** the program and copies the few pages that remain.',
      figures: ['rounds'],
      highlight: ['final copy', 'Old: frozen'],
    }),
    step('thawed', 'The handover', {
      aliases: [
        'frozen',
        'waits',
        'thawed-old',
        'here',
        'asks-everybody',
        'asked-again',
        'done-twice',
        'deleted',
        'two',
      ],
      run: 'pre-copy',
      from: FROZEN,
      at: { kind: 'countHeard', after: MOVED },
      text: 'During the freeze, REPLY-PENDING tells C to wait. Old sends the kernel state and TAKE OVER.\n\nNew resumes the program with the **same process identifiers** and broadcasts its location, so C retransmits there. Old deletes its copy only when New confirms.',
      show: {
        messages: ['freeze', 'PAGES', 'KERNEL STATE', 'TAKE OVER', 'resume', 'NEW LOCATION', 'ADD'],
      },
      highlight: ['TAKE OVER', 'NEW LOCATION'],
      invariants: ['one-copy-runs', 'counted-in-order'],
      suggestions: [
        { ...CRASH_OLD, label: 'Crash Old after the handover' },
        { label: 'Lose the handover’s reply', set: { happens: 'word-lost' } },
      ],
    }),
    step('ask-freeze', 'What if Old freezes first?', {
      aliases: ['frozen-first', 'frozen-bare', 'taken-for-dead', 'end'],
      at: { kind: 'roundBegun' },
      text: 'Pre-copy froze the program for {metric:freezeMs@pre-copy}. **Stop-and-copy** freezes it first and sends each page only once, at about 300 KB per second.',
      figures: ['memory'],
      highlight: ['Old: frozen'],
      ask: 'freeze',
      suggestions: [{ ...CRASH_FROZEN, at: { ms: 750 } }],
    }),
    step.withoutButtons('ask-crash', 'What if the destination crashes?', {
      aliases: [
        'new-dies',
        'dies-with-new',
        'dies-after-a-round',
        'stays',
        'in-doubt',
        'in-doubt-word-lost',
        'in-doubt-call-lost',
        'in-doubt-dies-in-doubt',
        'it-does',
        'it-does-not',
        'nobody-can-say',
        'two-in-doubt',
        'none-in-doubt',
        'old-dies',
        'stuck',
      ],
      at: { ms: 1550 },
      text: 'Pre-copy has finished round 1, so New has a version of every page. Round 2 is sending the dirty pages again.',
      figures: ['rounds'],
      highlight: ['New'],
      ask: 'crash',
    }),
  ],
  predictions: [
    {
      id: 'freeze',
      question: 'How long is the freeze now?',
      run: 'stop-and-copy',
      unit: 'ms',
      reveal: {
        to: { ms: 2300 },
        ...TIMELINE,
        highlight: ['frozen*'],
        compare: { run: 'pre-copy', at: { ms: 2300 }, highlight: ['frozen*'], place: 'below' },
      },
      metric: 'freezeMs',
      choices: [
        answer('Under 100 ms', '<', 100),
        answerBetween('From 100 to 500 ms', 100, 500),
        answer('Over 500 ms', '>', 500),
      ],
      because:
        'The program is frozen while all 256 KB are copied: **{metric:freezeMs}** instead of {metric:freezeMs@pre-copy}. The migration ends sooner than with pre-copy, but C gets no service during it.',
    },
    {
      id: 'crash',
      question: 'New crashes during round 2. Where does the program run afterwards?',
      run: 'crash',
      reveal: {
        to: { ms: 2500 },
        figures: ['timeline'],
        highlight: ['Old: running'],
        invariants: ['program-kept'],
      },
      metric: 'runningCopyState',
      choices: [
        answer('On Old, as before', '=', 'Old'),
        answer('Nowhere, because it is lost', '=', 'nowhere'),
        answer('On New, after a restart', '=', 'New'),
      ],
      because:
        'Until the handover, New holds only copies. The transfer times out, and the program keeps running on Old without a freeze.',
    },
  ],
  invariants: ['one-copy-runs', 'program-kept', 'counted-in-order'],
  suggestions: [CRASH_FROZEN, DIRTY_FASTER],
  outcomes: [
    outcome('The program is lost with Old', {
      when: [
        NOWHERE,
        { occurs: OLD_CRASHES },
        { never: { kind: 'guestThawed', where: { hasMoved: true } } },
      ],
      witness: GIVES_UP,
      ...WHERE,
      text: 'Old crashed before the handover. Any pages that New has received are not enough to resume the program. Migration is not replication.',
    }),
    outcome('Old asks before it decides', {
      when: [ON_NEW, is('inDoubt', 'asks'), { occurs: { kind: 'moveInDoubt' } }],
      witness: MOVED,
      show: {
        lanes: ['Old', 'New'],
        messages: ['TAKE OVER', 'STATUS?', 'resume', 'in doubt', 'delete copy'],
      },
      text: 'TAKE OVER got no reply. Resuming might run two copies, and deleting might leave none. So Old keeps its copy frozen, and asks New.',
      lesson: 'coordinator-in-doubt',
    }),
    outcome('The program no longer needs Old', {
      when: [ON_NEW, is('leans', 'no'), { occurs: { ...OLD_CRASHES, after: MOVED } }],
      witness: END,
      ...WHERE,
      text: 'Old crashed after the handover. The program left no **residual dependency** there, so it keeps running on New.',
    }),
    outcome('Fast writes defeat pre-copy', {
      when: [
        ON_NEW,
        metricIs('precopyRounds', '>=', 2),
        atLeast('dirtyKBps', 500),
        atLeast('workingSetKB', 64),
      ],
      witness: MOVED,
      figures: ['rounds'],
      highlight: ['final copy'],
      text: 'The program dirties its working set faster than Old can copy it, so the rounds stop shrinking. The freeze takes {metric:freezeMs}.',
    }),
    outcome('The program moves to New', {
      when: [ON_NEW, { never: { kind: 'crash' } }],
      witness: { kind: 'countHeard', after: MOVED, nth: 8 },
      ...WHERE,
      highlight: ['frozen*'],
      text: 'Old copied {metric:copiedKB} in all, and the program was frozen for {metric:freezeMs}. The freeze depends on what is left to copy, not on how much was copied before it.',
    }),
  ],
  takeaway: {
    title: 'Pre-copy keeps the freeze short',
    picture: 'ask-freeze',
    sources:
      'Teams follow descriptions of V; each program here is one team. Pre-copy follows Theimer, Lantz and Cheriton, “Preemptable Remote Execution Facilities for the V-System” (1985). The costs of copying kernel state are written from memory of the paper and not checked against it. The costs of copying pages are fitted.',
    text: 'Pre-copy transfers more data in exchange for a short freeze. The source keeps its copy until the destination confirms, so a failed transfer can be aborted.',
    today: 'Live migration of virtual machines in Xen, KVM and VMware.',
    omits: 'The model has no devices, paging or post-copy migration. The workload is invented.',
    next: 'parallel-make',
  },
  // A source in doubt retries indefinitely.
  challenges: [
    {
      id: 'lose-the-program',
      goal: 'Lose the program by crashing Old after the third pre-copy round has begun.',
      hint: 'Until the migration commits, the copy on New is not allowed to run.',
      budget: { faults: 1, actions: ['crash', 'reboot'], at: ['Old'] },
      metWhen: [metricIs('precopyRounds', '>=', 3), metricIs('runningCopyState', '=', 'nowhere')],
    },
  ],
}
