import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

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
const heard = (nth: number) => ({ kind: 'change:value', entity: 'C.client/heard', nth })
const roundEnded = (nth: number) => ({ kind: 'roundEnded', nth })
const copied = (nth: number) => ({
  kind: 'moveClose',
  entity: 'New.room/send*/move*',
  where: { result: 'done' },
  nth,
})
const FIRST_ADD = { kind: 'sendOpen', entity: 'C.client/send2' }
const RESUMED = { kind: 'guestThawed' }
const AFTERWARDS = { ms: 2300 }
const ADDS = { lanes: ['C', 'Old', 'New'], messages: ['ADD'] }
const COPYING = { ...WHERE, show: { messages: ['PAGES'] } }

export const lesson: Lesson = {
  runs: [
    run('pre-copy', 'Pre-copy', { overrides: SMALL }),
    run('stop-and-copy', 'Stop-and-copy', { overrides: { ...SMALL, method: 'freeze-and-copy' } }),
    run('crash', 'New crashes', { overrides: { ...SMALL, happens: 'new-dies' } }),
    run('crash-frozen', 'New crashes during the freeze', {
      overrides: SMALL,
      interventions: [{ time: 1.79e9, action: 'crash', target: 'New' }],
    }),
    run('rules', 'One migration, rule by rule', { overrides: SMALL }),
    run('rules-after-failure', 'A lost TAKE OVER, rule by rule', {
      overrides: { ...SMALL, happens: 'call-lost' },
    }),
  ],
  story: [
    step.withoutButtons('problem', 'A running program must move', {
      aliases: ['steady', 'back', 'room'],
      run: 'pre-copy',
      from: FIRST_ADD,
      at: heard(3),
      show: ADDS,
      text: 'A program on Old counts the ADD requests of its client C. Old’s owner wants the machine back, so the program must **migrate** to New. C should notice only a short pause.',
      keywords: { ADD: 'ADD' },
    }),
    step('team', 'A team shares one address space', {
      run: 'pre-copy',
      from: heard(3),
      at: heard(6),
      figures: ['team'],
      show: { messages: ['ADD'] },
      text: 'The program has two processes: the counter serves C, and the worker computes. Both write to one address space, drawn as Old’s blue cells. The V system calls the two processes a **team**; today we would call them threads of one process. The whole team must move with its memory.\n\nThe part that the worker keeps changing is its **working set**.',
      ties: [{ sentence: 'Both write', at: heard(4), highlight: ['Old: Amount'] }],
      keywords: { cells: 'Old: Memory 1' },
      suggestions: [{ label: 'Double the address space', set: { addressSpaceKB: 512 } }],
    }),
    step('round', 'Pre-copy: copy while the program runs', {
      run: 'pre-copy',
      from: { ms: 300 },
      at: copied(20),
      ...COPYING,
      assumes: [is('method', 'pre-copy')],
      text: 'Old copies the memory to New, while the program keeps serving C. A page that the program changes meanwhile is **dirty** (marked ×). New’s copy of it is out of date, so it must be sent again.',
      ties: [{ sentence: 'A page', at: copied(8), highlight: ['Old: Amount'] }],
      keywords: { 'marked ×': '×' },
      suggestions: [CRASH_OLD, DIRTY_FASTER],
    }),
    step('turned-back', 'Dirty pages are copied again', {
      aliases: ['one-round', 'hardly-changed'],
      run: 'pre-copy',
      from: copied(20),
      at: FROZEN,
      ...COPYING,
      assumes: [atLeast('dirtyKBps', 1)],
      text: 'Each later round copies the pages dirtied during the one before. Round 1 leaves 40 KB. Round 2 is shorter, so it leaves only 11 KB. After round 3, Old **freezes** the program, with just 5 KB still to send.',
      note: 'The rounds shrink because Old copies pages faster than the program dirties them. If it dirties them at a fifth of the copying rate, each round has roughly a fifth as much to send as the one before, or less if the same pages are written repeatedly. Some pages are dirtied during even the shortest round, so a running program must be frozen for the last copy.',
      ties: [
        { sentence: 'Round 1', at: roundEnded(1), highlight: ['Old: Amount'] },
        { sentence: 'Round 2', at: roundEnded(2), highlight: ['Old: Amount'] },
        { sentence: 'After round', at: FROZEN, highlight: ['Amount'] },
      ],
      keywords: { '5 KB': '×' },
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
      at: MOVED,
      show: {
        ...ADDS,
        messages: ['freeze', 'PAGES', 'KERNEL STATE', 'TAKE OVER', 'resume', 'delete copy'],
      },
      waits: [
        {
          lane: 'New',
          from: copied(-2),
          to: { kind: 'moveOpen', entity: 'New.room/send*/move*', nth: -1 },
        },
      ],
      text: 'Old sends the last PAGES, and the kernel’s state of the processes. New waits while Old collects that state, and that wait is part of the freeze of {metric:freezeMs}. On TAKE OVER, New resumes the program, with the **same process identifiers**. Old deletes its copy when New confirms that it is RUNNING.',
      note: 'The order of these steps keeps two copies from running at once: Old freezes its copy before New may start. The kernel’s state includes the replies that it has stored to recognise duplicate requests. Without them, a request that C resends across the move could be counted twice.',
      highlight: ['TAKE OVER'],
      ties: [
        { sentence: 'On TAKE', at: RESUMED },
        { sentence: 'Old deletes', at: MOVED },
      ],
      keywords: { PAGES: 'PAGES', 'TAKE OVER': 'TAKE OVER', RUNNING: 'RUNNING' },
      invariants: ['one-copy-runs'],
      suggestions: [
        {
          ...CRASH_OLD,
          label: 'Crash Old after the handover',
          at: { kind: 'countHeard', after: MOVED },
        },
        { label: 'Lose the handover’s reply', set: { happens: 'word-lost' } },
      ],
    }),
    step.withoutButtons('client', 'The client finds the program again', {
      run: 'pre-copy',
      historyFrom: FROZEN,
      from: MOVED,
      at: { kind: 'countHeard', after: MOVED },
      show: { ...ADDS, messages: ['freeze', 'resume', 'NEW LOCATION', 'ADD'] },
      text: 'C sent an ADD during the freeze, and REPLY-PENDING told it to wait. New has since broadcast the NEW LOCATION. When C next resends its ADD, it goes to New, and the count goes on from 39 to 40.',
      note: 'C addresses the program by its process identifier, and its kernel only caches where that process was last seen. If C misses the announcement, its kernel times out and searches by broadcast. Old could forward C’s requests instead, but the program would then depend on Old for as long as it ran. Such a tie to the former host is called a **residual dependency**.',
      ties: [
        {
          sentence: 'When C',
          at: { kind: 'countHeard', after: MOVED },
          highlight: ['C: Last reply'],
        },
      ],
      keywords: { ADD: 'ADD', 'REPLY-PENDING': 'REPLY-PENDING', 'NEW LOCATION': 'NEW LOCATION' },
      invariants: ['counted-in-order'],
    }),
    step('ask-freeze', 'What if Old freezes first?', {
      aliases: ['frozen-first', 'frozen-bare', 'taken-for-dead', 'end'],
      from: { ms: 250 },
      at: { kind: 'roundBegun' },
      ...COPYING,
      text: 'Pre-copy froze the program for {metric:freezeMs@pre-copy}. **Stop-and-copy** freezes it first and sends each page only once, at about 300 KB per second.',
      note: 'Stop-and-copy finishes the move sooner and sends less: {metric:copiedKB@stop-and-copy}, against {metric:copiedKB@pre-copy} with pre-copy. But its freeze, also called the **downtime**, grows with the size of the memory. With pre-copy, the last dirty pages take only {metric:finalCopyMs@pre-copy}. The rest of either freeze is a fixed cost, mostly for moving the kernel’s state.\n\nPre-copy’s first round takes longer than this copy of the same pages, because the running program uses part of Old’s processor.',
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
      from: { ms: 1300 },
      at: FROZEN,
      ...COPYING,
      text: 'We return to pre-copy. Old has just frozen the program, and only 5 KB are still to be sent.',
      note: 'Until Old sends TAKE OVER, it may abort the move by itself, because New is not allowed to run its copy. A crash during an earlier round is even less harmful: the program is never frozen. Once TAKE OVER is on its way, New may be running the program, so Old can no longer decide alone.',
      ask: 'crash',
    }),
    step.withoutButtons('rules', 'The rules of the normal case', {
      run: 'rules',
      from: { ms: 300 },
      at: MOVED,
      figures: ['protocol-rules'],
      show: {
        rules: 'normal',
        messages: [
          'ALLOCATE MEMORY',
          'PAGES',
          'freeze',
          'KERNEL STATE',
          'TAKE OVER',
          'resume',
          'NEW LOCATION',
          'delete copy',
        ],
      },
      text: 'If nothing fails, the program goes on at the destination exactly where it was frozen. We assume that the kernels resend lost messages, and discard repeated or outdated ones.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
    step.withoutButtons('rules-after-failure', 'The rules after a failure', {
      run: 'rules-after-failure',
      from: FROZEN,
      at: { kind: 'migrationEnded' },
      figures: ['protocol-rules'],
      show: { rules: 'failure' },
      text: 'Two copies never run at once, even if messages are lost or a machine crashes. But a crash erases that machine’s copy, and can lose the program. After TAKE OVER, the source’s copy stays frozen until the destination answers.',
      try: '\n\nHere TAKE OVER is lost, so Old asks, and then resumes its copy.',
    }),
  ],
  predictions: [
    {
      id: 'freeze',
      question: 'How long is the freeze now?',
      run: 'stop-and-copy',
      unit: 'ms',
      reveal: {
        from: FROZEN,
        to: AFTERWARDS,
        highlight: ['frozen*'],
        ties: [{ sentence: 'The freeze lasts', at: RESUMED }],
        keywords: { frozen: 'frozen*' },
      },
      metric: 'freezeMs',
      choices: [
        answer(
          'Under 100 ms',
          '<',
          100,
          'Sending each page only once shortens the whole move, but all of the copying now falls inside the freeze.',
        ),
        answerBetween(
          'From 100 to 500 ms',
          100,
          500,
          'At 300 KB per second, half a second moves only 150 KB, and the program has 256 KB.',
        ),
        answer('Over 500 ms', '>', 500),
      ],
      because:
        'The program is frozen while all 256 KB are copied. The freeze lasts **{metric:freezeMs}**, and C waits throughout.',
    },
    {
      id: 'crash',
      question: 'The machine New crashes during this copy. Where does the program run afterwards?',
      run: 'crash-frozen',
      reveal: {
        from: FROZEN,
        to: { kind: 'countHeard', after: RESUMED, nth: 6 },
        highlight: ['frozen*'],
        ties: [
          { sentence: 'Old has not', at: { kind: 'crash' } },
          { sentence: 'When the', at: RESUMED },
        ],
      },
      metric: 'runningCopyState',
      choices: [
        answer(
          'Nowhere: Old must keep it frozen',
          '=',
          'nowhere',
          'New may run the program only after TAKE OVER, and Old knows that it has not sent that message.',
        ),
        answer('On Old, which resumes it', '=', 'Old'),
        answer(
          'On New, after a restart',
          '=',
          'New',
          'New’s pages were incomplete and only in memory, and it never received the processes’ state.',
        ),
      ],
      because:
        'Old has not sent TAKE OVER, so New cannot be running the program. When the transfer times out, Old resumes its own copy. C notices only a long pause.',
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
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'Pre-copy keeps the freeze short',
    picture: {
      run: 'stop-and-copy',
      at: AFTERWARDS,
      ...TIMELINE,
      highlight: ['frozen*'],
      compare: { run: 'pre-copy', at: AFTERWARDS, highlight: ['frozen*'], place: 'below' },
    },
    sources:
      'Teams follow descriptions of V; each program here is one team. Pre-copy follows Theimer, Lantz and Cheriton, “Preemptable Remote Execution Facilities for the V-System” (1985). The handover is our own: New resumes the program on TAKE OVER, whereas in Xen it waits until the source has acknowledged that the copy is complete. The costs of copying kernel state are written from memory of the paper and not checked against it. The costs of copying pages are fitted.',
    text: 'Pre-copy transfers more data in exchange for a short freeze. Until the handover begins, the source can abort a failed transfer and resume its own copy.',
    slider: {
      question: 'How fast must the program write to double its freeze?',
      switch: 'dirtyKBps',
      step: 'thawed',
    },
    today: 'Xen moves a whole virtual machine by pre-copy, and freezes it only for the last round.',
    omits:
      'The model has no devices, paging or post-copy migration. Nothing is kept on disk, so the program is lost if Old crashes before the handover, or New during or after it. The workload is invented. The picture shows how many pages are dirty, but not which.',
  },
  // A source in doubt retries indefinitely.
  challenges: [
    {
      id: 'lose-the-program',
      goal: 'Lose the program by crashing Old after the third pre-copy round has begun.',
      hint: 'Until the migration commits, the copy on New is not allowed to run.',
      budget: { faults: 1, actions: ['crash', 'reboot'], at: ['Old'] },
      metWhen: [
        { ...metricIs('precopyRounds', '>=', 3), says: 'The third pre-copy round begins.' },
        {
          ...metricIs('runningCopyState', '=', 'nowhere'),
          says: 'In the end, the program runs nowhere.',
        },
      ],
      explanation:
        'Old crashed before it had handed the program over. However much New has received, its copy may not run until the migration commits, or else two copies could run at once. Migration moves a program, but does not protect it from a crash.',
    },
  ],
}
