import type { StoryStep } from '../../../../document/document.ts'
import {
  answer,
  answerBetween,
  assuming,
  atLeast,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const AFS2 = is('design', 'afs-2')
const read = (nth: number): StoryStep['at'] => ({ kind: 'contentsRead', entity: 'R.reader', nth })
const DONE = { kind: 'benchmarkPhase', where: { phase: 'done' }, nth: -1 }
const USUAL = {
  files: 7,
  cache: 'cold',
  commonStart: 'on',
  serverSpeedup: 1,
  machine: 'sun3',
  callbackSeconds: 3600,
  happens: 'nothing',
}

export const lesson: Lesson = {
  story: [
    step('problem', 'Scaling a distributed file system', {
      at: { ms: 0 },
      text: 'Every call costs the server S processor time, so a design scales by avoiding calls. First R and E share one file. Then W1 runs a benchmark.',
      highlight: ['S'],
    }),
    step('fetch', 'AFS version 2 fetches whole files', {
      at: read(1),
      when: [AFS2],
      text: 'R fetches the directory, looks up the name itself, and fetches the file into its cache. S records a **callback**: it will notify R of any change.',
      highlight: ['DIRECTORY', 'FILE', 'S: Callbacks', 'R: Cache'],
    }),
    step('hit', 'A second open sends nothing', {
      at: read(2),
      when: [AFS2],
      text: 'R holds a callback, so it uses its copy. AFS-1 and NFS have no callbacks: they ask the server at every open.',
      highlight: ['cache hit*'],
    }),
    step('test-auth', 'AFS-1 validates at every open', {
      at: read(2),
      when: [is('design', 'afs-1')],
      text: 'R has cached the whole file, but must send TestAuth before using it again. S resolves the full path name each time.',
      highlight: ['TestAuth', 'R: Cache'],
    }),
    step('getattr', 'NFS checks attributes at every open', {
      at: read(2),
      when: [is('design', 'nfs')],
      text: 'R reads and caches single blocks. S keeps no state about its clients, so R sends GETATTR to learn whether the file has changed.',
      highlight: ['READ', 'GETATTR'],
    }),
    step('break', 'A store breaks the callback', {
      at: read(3),
      when: [AFS2],
      text: 'E stores version 1, and S breaks R’s callback before it replies. R’s next open fetches the new version: **close-to-open consistency**.',
      highlight: ['Store', 'BreakCallback', 'read v1'],
    }),
    step('partition', 'When a break cannot be delivered', {
      at: { ms: 19_000 },
      text: 'An AFS-2 server remembers a failed break and retries it later.',
      highlight: ['R: Cache', 'S: File'],
      ask: 'partition',
    }),
    step('retried', 'The break is retried', {
      at: { ms: 52_000 },
      when: [AFS2, is('happens', 'partition'), atLeast('callbackSeconds', 60)],
      text: 'After the partition heals, S’s next retry reaches R, which then reads version 2.',
      highlight: ['BreakCallback', 'read v2'],
    }),
    step('benchmark', 'The Andrew benchmark', {
      at: DONE,
      text: 'W1 creates directories, copies source files, examines them, reads them and compiles them, in {metric:benchmarkSeconds}. One such workstation is a **load unit**.',
      figure: 'phases',
      highlight: ['W1'],
    }),
    step('calls', 'What the server sees', {
      at: DONE,
      text: 'The benchmark made {metric:serverCalls} calls. A call that **validates** only asks whether a cached copy is still current.',
      figure: 'calls',
      highlight: ['Validate'],
      ask: 'validation',
    }),
    step('load', 'More load', {
      at: DONE,
      text: 'Workstations compile in parallel, but their calls queue for the same server.',
      figure: 'phases',
      ask: 'slowdown',
    }),
    step('nfs', 'AFS-2 against NFS', {
      at: { kind: 'runEnd' },
      text: 'An NFS call is cheaper, but the stateless server must be asked at every open and for every uncached block.',
      figure: 'calls',
      ask: 'nfs',
    }),
  ],
  predictions: [
    {
      id: 'partition',
      question:
        'Under AFS-2, a partition cuts R off, and E stores version 2. R opens the file once during the partition and once 15 s after it heals. Which reads are stale?',
      overrides: { ...USUAL, design: 'afs-2', happens: 'partition', loadUnits: 1 },
      premise: [
        { occurs: { kind: 'callbackDelayed' } },
        { occurs: { kind: 'contentsRead', entity: 'R.reader', after: { kind: 'cableHealed' } } },
      ],
      reveal: {
        from: { ms: 19_000 },
        to: { ms: 52_000 },
        highlight: ['stale read*', 'BreakCallback', 'read v2'],
      },
      metric: 'staleReads',
      choices: [
        answer('Neither', '=', 0),
        answer('Only the first', '=', 1),
        answer('Both', '>', 1),
      ],
      because:
        'R still trusts its callback and reads version 1. S retries the break until it gets through. In a longer partition the callback would expire.',
    },
    {
      id: 'validation',
      question:
        'AFS-1 caches whole files too, but asks the server at every open. What share of its calls only validate?',
      ...assuming({ design: 'afs-1', loadUnits: 1, ...USUAL }),
      reveal: { from: { ms: 80_000 }, to: DONE, figure: 'calls', highlight: ['Validate'] },
      metric: 'validationPercent',
      unit: '%',
      choices: [
        answer('Hardly any', '<', 15),
        answerBetween('About a third', 15, 55),
        answer('Most', '>', 55),
      ],
      because:
        'The compiler opens the same headers again and again, and each time the server answers “unchanged”. Callbacks remove these calls.',
    },
    {
      id: 'slowdown',
      question:
        'Under AFS-1, the benchmark takes about 70 s on one workstation. How long does it take when ten run it at once?',
      ...assuming({ design: 'afs-1', loadUnits: 10, ...USUAL }),
      reveal: { from: { ms: 80_000 }, to: DONE, figure: 'phases', highlight: ['Make'] },
      metric: 'benchmarkSeconds',
      unit: 's',
      choices: [
        answer('Less than twice as long', '<', 140),
        answerBetween('Two to five times as long', 140, 350),
        answer('About ten times as long', '>', 350),
      ],
      because:
        'Compiling still runs in parallel, but validations saturate the server. Its process per client also makes each call more expensive as clients are added.',
    },
    {
      id: 'nfs',
      question:
        'On one workstation, NFS finishes the benchmark before AFS-2. Which is faster on ten at once?',
      ...assuming({ design: 'nfs', loadUnits: 10, ...USUAL }),
      reveal: { from: { ms: 80_000 }, to: DONE, figure: 'calls', highlight: ['Validate'] },
      metric: 'afsRatio',
      choices: [answer('Still NFS', '<', 1), answer('AFS-2', '>=', 1)],
      because:
        'NFS makes several times as many calls, and half of them only validate. They bring its server close to saturation while the AFS-2 server still has time to spare.',
    },
  ],
  invariants: ['close-to-open', 'whole-contents'],
  suggestions: [
    { label: 'Switch to NFS', set: { design: 'nfs' } },
    { label: 'Reboot S after the first store', action: 'reboot', target: 'S', at: { ms: 18_000 } },
    { label: 'Run ten load units', set: { loadUnits: 10 } },
  ],
  outcomes: [
    outcome('A client reads a stale copy', {
      when: [metricIs('staleReads', '>', 0)],
      text: 'Reads that missed a completed store: {metric:staleReads}.',
      lesson: 'stale-cache',
    }),
    outcome('No benchmark finishes', {
      when: [metricIs('benchmarkSeconds', '=', 'none')],
      text: 'A benchmark needs its workstation, the network and the only server. A cache does not replace them.',
      lesson: 'price-of-consistency',
    }),
    outcome('Clients drop their callbacks', {
      when: [{ occurs: { kind: 'restartNoticed' } }],
      text: 'The reboot erased S’s callback table. Clients that learn of it validate their copies again, and no read is stale.',
    }),
    outcome('No read is stale', {
      when: [],
      text: 'The benchmark takes {metric:benchmarkSeconds} in this run.',
    }),
  ],
  takeaway: {
    text: 'AFS scales by moving work to the clients: whole-file caching, local name lookup and callbacks. The price is server state, which must be repaired after a crash or a partition.',
    today: 'OpenAFS, and the delegations that NFS added in version 4.',
    omits:
      'Volumes, access control, renaming and NFS read-ahead. Processor costs are fitted to recalled measurements.',
    next: 'whole-file-or-pages',
  },
}
