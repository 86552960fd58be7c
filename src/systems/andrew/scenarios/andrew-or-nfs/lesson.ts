import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { atLeast, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Lesson } from '../../../../scenario/document/document.ts'
import { notes } from './notes.ts'

const read = (nth: number) => ({ kind: 'contentsRead', entity: 'R.reader', nth })
const DONE = { kind: 'benchmarkPhase', where: { phase: 'done' }, nth: -1 }
const UNDER_WAY = { ms: 90_000 }
const TWO_OPENS = { from: { kind: 'fileCallBegun', entity: 'R.reader' }, at: read(2) }
const READER = { machines: ['R', 'S'] }
const SHARERS = { machines: ['R', 'S', 'E'], lanes: ['R', 'S', 'E'] }
const NO_FAULT = { never: { kind: 'intervention' } }
const FAILED = { kind: 'fileCallEnded', where: { isSuccess: false } }
const REBOOT = {
  label: 'Reboot S between the opens',
  action: 'reboot',
  target: 'S',
  at: { ms: 11_000 },
} as const
const FASTER = { label: 'Make the server four times as fast', set: { serverSpeedup: 4 } }
const RESENT = { kind: 'packetOut', entity: 'R.reader/send*/REPLY.2' }
const STORED_REPLY = {
  title: 'Here the transport resends the reply',
  when: [is('design', 'nfs'), { never: FAILED }],
  witness: { kind: 'contentsRead', entity: 'R.reader', after: RESENT },
  show: READER,
  text: 'R’s request arrives again, and this model’s transport answers with a stored reply. A real NFS server would execute it again, which is safe because the request is **idempotent**.',
}
const BEGUN = { kind: 'benchmarkPhase' }

export const lesson: Lesson = {
  runs: [
    run('nfs', 'NFS', { overrides: { design: 'nfs' } }),
    run('afs', 'AFS-2'),
    run('partition', 'A partition', { overrides: { happens: 'partition' } }),
    run('nfs-ten', 'NFS, ten workstations', { overrides: { design: 'nfs', loadUnits: 10 } }),
    run('afs-ten', 'AFS-2, ten workstations', { overrides: { loadUnits: 10 } }),
  ],
  story: [
    step('getattr', 'NFS asks the server at every open', {
      aliases: ['problem', 'test-auth'],
      run: 'nfs',
      ...TWO_OPENS,
      show: SHARERS,
      text: 'R looks up a file on the NFS server S, and caches it block by block. S is **stateless**: it does not record who caches what. So at the next open, R must **validate** its copy with GETATTR, even though nothing has changed.',
      note: 'GETATTR returns the file’s attributes, including when it was last changed. If they match the cached ones, R may use its blocks.\n\nA stateless server has a simple recovery: it restarts, and clients resend their requests. It has nothing to clean up when a client crashes either. The price is that it cannot tell anyone about a change, since it does not know whom to tell.',
      highlight: ['GETATTR'],
      ties: [
        { sentence: 'S is', at: read(1), highlight: ['R: Version'] },
        {
          sentence: 'So at',
          at: { kind: 'fileServerCalled', entity: 'R.reader', where: { call: 'validate' } },
        },
      ],
      keywords: { GETATTR: 'GETATTR' },
      suggestions: [REBOOT],
    }),
    step('hit', 'AFS promises to call back', {
      aliases: ['fetch'],
      run: 'afs',
      ...TWO_OPENS,
      show: SHARERS,
      text: 'In the Andrew File System (AFS-2), R fetches the directory, and then the whole FILE. S records a **callback**, a promise to notify R of any change. In our model, the promise expires after an hour. While it holds, R can open the file again without a message.',
      assumes: [is('callbackSeconds', 3600)],
      highlight: ['cache hit*'],
      ties: [
        { sentence: 'S records', at: read(1), highlight: ['S: Callbacks'] },
        { sentence: 'While it', at: read(2) },
      ],
      keywords: { FILE: 'FILE' },
      suggestions: [REBOOT],
    }),
    step('break', 'A store breaks the callback', {
      run: 'afs',
      from: { ms: 13_900 },
      at: read(3),
      show: SHARERS,
      text: 'E edits the file. When it closes the file, it sends version 1 in a Store. Before S replies, it **breaks** the callback by notifying R. R’s next open therefore fetches the new version. AFS aims to let every open see the last closed version: **close-to-open consistency**.',
      note: 'This is weaker than sharing a file on one machine, where a read sees the latest write at once. In AFS, other workstations see nothing of E’s writes until E closes the file, and a program that already has it open keeps the old version. If two workstations write the file at the same time, the last to close it replaces the other’s work. AFS’s behaviour is called **session semantics**.',
      highlight: ['BreakCallback', 'read v1'],
      ties: [
        { sentence: 'Before S', at: { kind: 'callbackBroken' }, highlight: ['S: Callbacks'] },
        { sentence: 'R’s next', at: read(3), highlight: ['R: Version'] },
      ],
      keywords: { 'version 1': 'version 1', breaks: 'BreakCallback' },
      invariants: ['close-to-open'],
    }),
    step('partition', 'When a break cannot be delivered', {
      aliases: ['retried'],
      from: { ms: 21_000 },
      at: { ms: 23_000 },
      show: { ...SHARERS, messages: ['Store', 'BreakCallback', 'Fetch', '*read v*'] },
      text: 'E stores version 2 while a partition cuts R off. S will reply to E anyway, and try the break again later.',
      note: 'S had to choose between making E wait until the partition healed and letting R read old data. It keeps the file available for writing, and gives up consistency for a while. An NFS client would have asked the server at this open, so it would have got no answer instead of a stale one.',
      keywords: { 'version 2': 'version 2' },
      ask: 'partition',
      suggestions: [{ label: 'Let callbacks expire after 5 s', set: { callbackSeconds: 5 } }],
    }),
    step('calls', 'Callbacks remove most calls', {
      aliases: ['validation'],
      run: 'nfs',
      from: DONE,
      at: DONE,
      figure: 'calls',
      show: { cards: false },
      compare: { run: 'afs', from: DONE, at: DONE, highlight: ['Validate'] },
      text: 'In the **Andrew benchmark**, a workstation copies, reads and compiles a source tree. Under NFS it calls the server {metric:serverCalls@nfs} times, and over half of those calls only validate.\n\nUnder AFS-2 it makes {metric:serverCalls@afs} calls.',
      highlight: ['Validate'],
      suggestions: [{ label: 'Run AFS-1, which has no callbacks', set: { design: 'afs-1' } }],
    }),
    step('benchmark', 'AFS-2 moves work to the client', {
      run: 'nfs',
      from: BEGUN,
      at: DONE,
      figure: 'server-time',
      show: { cards: false },
      compare: { run: 'afs', from: BEGUN, at: DONE, highlight: ['Server busy'] },
      text: 'With one workstation, NFS finishes first, because an AFS-2 client does more of the work itself, outside the kernel. An AFS-2 call also costs the server more. But AFS-2 makes so few calls that NFS keeps the server busy for twice as long.',
      highlight: ['Server busy'],
      suggestions: [FASTER],
    }),
    step('nfs', 'Ten workstations share the server', {
      from: BEGUN,
      at: UNDER_WAY,
      figure: 'sharing',
      show: { cards: false },
      compare: { place: 'right', run: 'afs-ten', from: BEGUN, at: UNDER_WAY },
      text: 'One workstation needed 45 s under NFS, of which the server worked for 8 s. Under AFS-2 it needed 54 s, of which the server worked for 4 s.',
      note: 'Each new workstation brings its own processor, but they all share the server’s. If one client needs D seconds of the server’s time, N clients that start together cannot all finish in less than N × D seconds. For ten clients that is about 80 s under NFS, and 37 s under AFS-2. The design that scales better is the one with the smaller D, even if it is slower for one client.',
      ask: 'nfs',
      suggestions: [FASTER],
    }),
    step.withoutButtons('scaling', 'The curves cross', {
      aliases: ['load', 'slowdown'],
      run: 'nfs-ten',
      from: DONE,
      at: DONE,
      figures: ['plot:scaling'],
      show: { cards: false },
      text: 'The plot shows the mean time that a workstation needs for the benchmark.\n\nNFS is faster for a few workstations, but an NFS client loads the server twice as much as an AFS-2 client. From about four workstations on, AFS-2 is ahead.',
    }),
  ],
  predictions: [
    {
      id: 'partition',
      question:
        'R opens the file during the partition, and again well after it. Which opens return version 1?',
      run: 'partition',
      reveal: {
        historyFrom: { ms: 21_000 },
        from: { ms: 23_000 },
        to: read(5),
        show: { ...SHARERS, messages: ['Store', 'BreakCallback', 'Fetch', '*read v*', '* heals'] },
        highlight: ['stale read*', 'read v2'],
        ties: [
          { sentence: 'R still', at: read(4) },
          { sentence: 'After', at: read(5) },
        ],
      },
      metric: 'staleReads',
      choices: [
        answer(
          'Neither: the first one fails',
          '=',
          0,
          'R does not notice the partition, because with a callback it sends nothing when it opens the file.',
        ),
        answer('Only the first', '=', 1),
        answer(
          'Both: the callback has not expired',
          '>',
          1,
          'S repeats the break until R acknowledges it, so R need not wait for the callback to expire.',
        ),
      ],
      because:
        'R still trusts its callback, so its first read is stale. After the partition, a break arrives, and R fetches version 2.',
    },
    {
      id: 'nfs',
      question: 'Ten workstations have started together. How long does each need under NFS?',
      run: 'nfs-ten',
      reveal: {
        from: UNDER_WAY,
        to: DONE,
        compare: { place: 'right', run: 'afs-ten', from: UNDER_WAY, at: DONE },
      },
      metric: 'benchmarkSeconds',
      unit: 's',
      choices: [
        answer(
          'About as long as one alone',
          '<',
          60,
          'Each has its own processor, but together they need 80 s of work from the one server.',
        ),
        answerBetween('About twice as long', 60, 200),
        answer(
          'About ten times as long',
          '>',
          200,
          'Only the server’s 8 s must be done in turn, and the workstations do their own work in parallel.',
        ),
      ],
      because:
        'The workstations work in parallel, but the server’s work adds up: ten times 8 s. NFS needs {metric:benchmarkSeconds} on average.\n\nThe AFS-2 clients wait less, and need {metric:benchmarkSeconds@afs-ten}.',
    },
  ],
  invariants: ['close-to-open', 'whole-contents'],
  suggestions: [
    { label: 'Crash R before the store', action: 'crash', target: 'R', at: { ms: 13_000 } },
  ],
  outcomes: [
    outcome('An expired callback is not trusted', {
      when: [is('design', 'afs-2'), is('happens', 'partition'), is('callbackSeconds', 5)],
      witness: { ...FAILED, entity: 'R.reader' },
      show: READER,
      text: 'R must ask S again once its callback has expired. An open during the partition fails instead of returning stale data.',
    }),
    outcome('A store waits for a crashed client', {
      when: [
        { occurs: { kind: 'callbackDelayed' } },
        { never: { kind: 'reboot', entity: 'R' } },
        is('design', 'afs-2'),
        metricIs('staleReads', '=', 0),
      ],
      witness: {
        kind: 'contentsWritten',
        entity: 'E.editor',
        after: { kind: 'crash', entity: 'R' },
      },
      show: SHARERS,
      text: 'S cannot tell that R is down. It replies to E only after the break has timed out.',
    }),
    outcome('R must validate its copy again', {
      when: [is('design', 'afs-2')],
      witness: {
        kind: 'contentsRead',
        entity: 'R.reader',
        after: { kind: 'restartNoticed', entity: 'R.*' },
      },
      show: READER,
      text: 'The reboot erased S’s callback table. S tells its clients to drop their callbacks, so R’s next open asks the server.',
    }),
    outcome('A stateless server has nothing to recover', {
      when: [is('design', 'nfs')],
      witness: {
        kind: 'contentsRead',
        entity: 'R.reader',
        after: { kind: 'reboot', entity: 'S' },
      },
      show: READER,
      text: 'S kept no record of R, so it has lost none. R’s next open works as it always does.',
    }),
    outcome('A faster server shortens every call', {
      when: [atLeast('serverSpeedup', 2), NO_FAULT],
      witness: DONE,
      figures: ['server-time'],
      show: { cards: false },
      text: 'The server is now {metric:serverCpuPercent} busy. The workstations’ own work remains.',
    }),
    outcome('AFS-1 validates at every open', {
      when: [is('design', 'afs-1'), NO_FAULT],
      witness: DONE,
      figures: ['calls'],
      show: { cards: false },
      highlight: ['Validate'],
      text: 'AFS-1 caches whole files but has no callbacks. Like NFS, it asks at every open, so {metric:validationPercent} of its {metric:serverCalls} calls only validate.',
    }),

    STORED_REPLY,
  ],
  notes,
  takeaway: {
    title: 'Fewer calls let a server carry more clients',
    text: 'NFS clients ask the server at every open. AFS clients cache whole files and wait to be called back, so one server carries more of them. The price is server state, and stale reads if a break is lost.',
    picture: {
      run: 'nfs',
      waits: [],
      ...TWO_OPENS,
      show: { ...READER, cards: false },
      highlight: ['GETATTR'],
      compare: { run: 'afs', ...TWO_OPENS, highlight: ['cache hit*'] },
    },
    slider: {
      question: 'With how many workstations does NFS take twice as long as with one?',
      switch: 'loadUnits',
      step: 'benchmark',
    },
    today: 'OpenAFS still uses callbacks, but caches large files in pieces.',
    omits:
      'The benchmark’s total time is fitted, but its phases differ from the paper’s: with 70 files, compiling takes about 90 % of the time here, and under two thirds there. NFS sends 4.6 times as many packets as AFS-2 here, and 2.7 times there. The model omits volumes, access control and renaming. All three designs share one transport, which answers a repeated request with its stored reply. The NFS server of 1988 stored none: it executed the request again, so a repeated request that was not idempotent could fail. Real NFS clients also read ahead, wrote behind and trusted directories for 30 s, so their consistency was weaker than here.',
    sources:
      'The designs and the benchmark follow Howard et al., “Scale and performance in a distributed file system” (1988). The processor costs are fitted to its benchmark times. The lesson compiles 7 source files. The original has about 70, with which one workstation kept the real server 22 % busy under NFS and 3 % under AFS-2.',
  },
}
