import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { challenges } from './challenges.ts'
import { notes } from './notes.ts'
import { ALL_RULES, rules } from './rules.ts'

const CALLBACK = is('policy', 'callback')
const opened = (nth: number) => ({ kind: 'fileOpened', entity: 'W2.user', nth })
const SAVED = { kind: 'fileSaved', entity: 'W1.user' }
const REBOOT = { kind: 'reboot', entity: 'F' }
const STALE = metricIs('staleReads', '>', 0)
const STORY = { opens: 0, fanOut: 'parallel' }
const ALONE = { workstations: 1, opens: 3, sharedPercent: 100, savePercent: 0 }
const SAVING = { kind: 'fileSaving' }
const THREE_OPENS = { from: { ms: 6900 }, at: { kind: 'fileOpened', nth: -1 } }
const FRESH = metricIs('staleReads', '=', 0)
const BEFORE_STORE = { target: 'W2', at: { ms: 1500 } }
const COMMITTED = { kind: 'fileCommitted' }
const openedByW3 = (nth: number) => ({ ...opened(nth), entity: 'W3.user' })
const ALL_LANES = { lanes: ['F', 'W*'] }
const ALL_NOTIFIED = { kind: 'believes', entity: 'W3*', after: REBOOT }

export const lesson: Lesson = {
  runs: [
    run('never', 'No validation', {
      overrides: { ...STORY, policy: 'none', timeoutSeconds: 1, workstations: 2 },
    }),
    run('callbacks', 'Callbacks', { overrides: STORY }),
    run('polling', 'Validate on every open', { overrides: { ...ALONE, policy: 'check-on-open' } }),
    run('waiting', 'Callbacks', { overrides: ALONE }),
    run('silent', 'Silent reboot', { overrides: { ...STORY, restart: 'silent' } }),
    run('announced', 'Announced reboot', { overrides: { ...STORY, restart: 'announced' } }),
    run('rules', 'One store, rule by rule', { overrides: ALL_RULES }),
    run('rules-after-failure', 'A restart, rule by rule', { overrides: ALL_RULES }),
  ],
  story: [
    step('problem', 'A cached copy goes stale', {
      aliases: [
        'copied-none',
        'copied-time-out',
        'copied-check-on-open',
        'not-told-none',
        'not-told-time-out',
        'not-told-check-on-open',
        'young-enough',
        'old-copy',
        'not-told',
      ],
      run: 'never',
      from: { ms: 1000 },
      at: opened(2),
      text: 'Workstations cache whole files from the server F. W2 fetches version 0, and keeps a copy. W1 fetches the file too, and stores version 1. Nobody tells W2, so its next open returns the old copy: a **stale read**.',
      highlight: ['stale read*'],
      ties: [
        { sentence: 'W2 fetches', at: opened(1), highlight: ['W2: Version'] },
        { sentence: 'W1 fetches', at: COMMITTED, highlight: ['F: Version'] },
        { sentence: 'Nobody', at: opened(2), highlight: ['W2: Version'] },
      ],
      keywords: { 'version 0': 'version 0', 'version 1': 'version 1' },
      suggestions: [
        { label: 'Validate on every open', set: { policy: 'check-on-open' } },
        { label: 'Trust a copy for one second', set: { policy: 'time-out' } },
      ],
    }),
    step.withoutButtons('promised', 'A fetch leaves a callback', {
      run: 'callbacks',
      from: { ms: 1000 },
      at: { ...opened(1), entity: 'W1.user' },
      show: ALL_LANES,
      assumes: [is('policy', 'callback')],
      text: 'We start again, with three workstations and a server that keeps track of copies. With each FETCH, F records a **callback**: a promise to tell that workstation when the file changes. While a workstation holds a callback, it opens its copy without asking F.',
      ties: [
        { sentence: 'With each', at: { kind: 'promiseGiven' }, highlight: ['F: Callback table'] },
        { sentence: 'While a', at: openedByW3(1), highlight: ['W*: Promise'] },
      ],
      keywords: { FETCH: 'FETCH' },
    }),
    step('told', 'A store invalidates the other copies', {
      run: 'callbacks',
      from: SAVING,
      at: SAVED,
      show: ALL_LANES,
      text: 'W1 stores version 1, which F writes to its disk. F sends an **invalidation** to W2 and W3, which give up their callbacks and no longer trust their copies. Only after both have replied does F send its ACK to W1.',
      note: 'If F acknowledged first, W1’s user could tell a colleague that the new version was ready, and the colleague could still open the old one. By waiting, F ensures that an open that begins after the ACK sees the new version, provided that the invalidations get through. The price is that a store is as slow as the slowest workstation that holds a callback.',
      highlight: ['INVALIDATE'],
      ties: [
        {
          sentence: 'F sends',
          at: { kind: 'believes', entity: 'W3*', after: SAVING },
          highlight: ['not trusted'],
        },
        { sentence: 'Only after', at: SAVED },
      ],
      keywords: { 'version 1': 'version 1', ACK: 'ACK' },
    }),
    step('fetched-again', 'The next open fetches the new version', {
      run: 'callbacks',
      historyFrom: SAVING,
      from: { ms: 3150 },
      at: opened(2),
      show: ALL_LANES,
      text: 'W2 opens the file again, and knows that its copy is out of date. It fetches version 1, and gets a new callback. W3 will do the same at its next open.',
      note: 'F could have sent the new version in place of the invalidation. That would save W2 this fetch, but F would ship the whole file after every store, even to workstations that never open it again. An invalidation is small, and is needed only once: W3 has no callback now, so further stores cost it no messages until it fetches the file again.',
      highlight: ['DATA v1'],
      ties: [{ sentence: 'It fetches', at: opened(2), highlight: ['W2: Version'] }],
      keywords: { 'version 1': 'version 1' },
      invariants: ['current-at-open'],
    }),
    step('state', 'Callbacks make the server stateful', {
      aliases: [
        'restarted',
        'restarted-silent-none',
        'restarted-silent-time-out',
        'restarted-silent-check-on-open',
        'saved-again',
      ],

      from: { ms: 3200 },
      at: { ms: 3899 },
      show: ALL_LANES,
      onPhone: 'machines',
      text: 'All three workstations now have version 1 and a callback. F is **stateful**: its memory holds a table of these callbacks.',
      note: 'A callback gives silence a meaning, and so anything else that causes silence misleads the workstation. F could keep the table on disk, but then each fetch would need a disk write. The alternative is to let a crash erase the table, and to make sure that the workstations then stop relying on their callbacks.',
      keywords: { 'version 1': 'version 1' },
      ask: 'silent',
      suggestions: [{ label: 'Validate on every open', set: { policy: 'check-on-open' } }],
    }),
    step('announced', 'F announces its restart', {
      aliases: [
        'restarted-announced-none',
        'restarted-announced-time-out',
        'restarted-announced-check-on-open',
      ],
      run: 'announced',
      from: { ms: 3900 },
      at: ALL_NOTIFIED,
      show: ALL_LANES,
      assumes: [is('policy', 'callback')],
      text: 'This time F tells everyone that it has lost its callbacks. It multicasts RESTARTED. Each workstation drops its callback, and no longer trusts its copy.',
      note: 'F no longer knows who holds a copy, so it cannot tell whether all have heard. It therefore repeats the notice later. A workstation that misses every copy, for example during a partition, goes on trusting its copy. A **lease** closes this gap. It is a callback that expires after a fixed time. A restarted server waits for that time before it accepts a store, and by then every promise that it has forgotten has run out. This requires clocks that run at nearly the same rate.',
      highlight: ['not trusted'],
      ties: [
        { sentence: 'It multicasts', at: { kind: 'packetOut', after: REBOOT } },
        { sentence: 'Each', at: ALL_NOTIFIED },
      ],
      keywords: { RESTARTED: 'RESTARTED' },
      suggestions: [],
    }),
    step.withoutButtons('revalidated', 'After the restart, W2 must validate', {
      run: 'announced',
      from: { ...SAVING, nth: 2 },
      at: opened(3),
      show: ALL_LANES,
      text: 'W1 has checked its copy with F, and stores version 2. F has forgotten whom to tell. But W2 no longer knows whether its copy is current, so at its next open it must **validate** it: it asks F for the latest version number. It learns of version 2, and fetches it.',
      highlight: ['DATA v2'],
      ties: [
        { sentence: 'But W2', at: { kind: 'fileChecking', entity: 'W2.user' } },
        { sentence: 'It learns', at: opened(3), highlight: ['W2: Version'] },
      ],
      keywords: { 'version 2': 'version 2' },
    }),
    step.withoutButtons('cost', 'With a callback, an open needs no message', {
      aliases: ['asked-again', 'end', 'unchanged'],
      run: 'polling',
      ...THREE_OPENS,
      show: { lanes: ['F', 'W1'], cards: false },
      compare: { run: 'waiting', ...THREE_OPENS },
      text: 'To compare the costs, let W1 open an unchanged file three times.\n\nWithout callbacks, W1 validates its copy at every open. That takes six messages.\n\nWith a callback, W1 sends no message.',
      note: 'Validation costs two messages for each open, whether or not the file has changed. Callbacks cost two messages for each other holder when the file is stored, and an entry in the server’s memory for each copy. So callbacks win when a file is opened much more often than it is changed. If it changes between most opens, they save little or nothing.',
      highlight: ['VALIDATE'],
    }),
    step.withoutButtons('rules', 'The rules of the normal case', {
      run: 'rules',
      from: { ms: 1000 },
      at: opened(2),
      figures: ['protocol-rules'],
      show: { rules: 'normal' },
      text: 'Once a store has its ACK, no later open gets an older version, as long as F stays up and can reach every holder in time.\n\nA workstation does one open or close at a time. The kernels match replies to requests, and deliver no request twice or out of order.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
    step.withoutButtons('rules-after-failure', 'The rules after a failure', {
      run: 'rules-after-failure',
      from: { ms: 3900 },
      at: ALL_NOTIFIED,
      figures: ['protocol-rules'],
      show: { rules: 'failure' },
      text: 'A workstation that is cut off can read a stale copy. No read is stale if each INVALIDATE or RESTARTED reaches the running workstations before F answers again.\n\nWe assume that no file is damaged, and that no message from before a crash arrives after the restart.',
    }),
  ],
  predictions: [
    {
      id: 'silent',
      question:
        'F crashes and restarts. W1 then stores version 2. What do W2 and W3 read at their next open?',
      run: 'silent',
      reveal: {
        historyFrom: { ms: 3899 },
        from: { ms: 3899 },
        to: { ms: 6500 },
        highlight: ['stale read*'],
        ties: [
          { sentence: 'F has', at: { ...SAVED, nth: 2 }, highlight: ['F: Callback table'] },
          { sentence: 'W2 and', at: openedByW3(3) },
        ],
      },
      metric: 'worstOpen',
      choices: [
        answer('Both read version 1', '=', 'stale'),
        answer(
          'Both get an error',
          '=',
          'failed',
          'W2 and W3 still trust their copies, so they ask F nothing, and do not notice its restart.',
        ),
        answer(
          'Both read version 2',
          '=',
          'current',
          'The file is on F’s disk, but the table of whom to notify was only in its memory.',
        ),
      ],
      because:
        'F has forgotten its promises, and sends no invalidation. W2 and W3 take the silence to mean “unchanged”.',
    },
  ],
  invariants: ['current-at-open', 'table-covers-belief'],
  suggestions: [
    { label: 'Isolate W2 before the store', action: 'isolate', ...BEFORE_STORE },
    { label: 'Crash W2 before the store', action: 'crash', ...BEFORE_STORE },
  ],
  outcomes: [
    outcome('An invalidation does not arrive', {
      when: [STALE],
      witness: {
        kind: 'limit',
        entity: '*current-at-open',
        where: { limit: 'invalidation-undelivered' },
      },
      highlight: ['stale read*'],
      text: 'F gives up, drops the callback and acknowledges the store. The workstation still trusts its copy, and reads the old version.',
    }),
    outcome('A store waits for a crashed workstation', {
      when: [FRESH, CALLBACK, metricIs('storeMs', '>', 200)],
      witness: { ...SAVED, after: { kind: 'crash', entity: 'W*' } },
      text: 'F acknowledges the store only after its invalidation has timed out. No read is stale, because the crash also erased the copy.',
    }),
    outcome('Validation needs no state at the server', {
      when: [FRESH, is('policy', 'check-on-open')],
      witness: { kind: 'fileOpened', entity: 'W2.user', after: REBOOT },
      show: ALL_LANES,
      text: 'W2 asks F for the latest version number at every open, so F’s reboot loses nothing that W2 depends on.',
    }),
    outcome('Validation prevents the stale read', {
      when: [FRESH, is('policy', 'check-on-open')],
      witness: opened(2),
      show: ALL_LANES,
      highlight: ['VALIDATE'],
      text: 'Each open asks F for the latest version number, and fetches the file again if its copy is older.',
    }),
    outcome('The copy expires in time', {
      when: [FRESH, is('policy', 'time-out'), is('timeoutSeconds', 1)],
      witness: opened(2),
      show: ALL_LANES,
      highlight: ['copy expired'],
      text: 'W2’s copy is older than its **time to live**, so W2 validates it. An open before the expiry could still have been stale.',
    }),
  ],
  rules,
  whatIf,
  notes,
  challenges,
  takeaway: {
    title: 'Validate, or be called back',
    picture: 'told',
    text: 'Either clients validate their copies, or the server calls back. With a callback, an open needs no message, but a crash can make the server forget its promises.',
    today:
      'An NFSv4 server also calls its clients back. But its promise is a lease, which expires unless the client renews it.',
    omits: 'The model omits callback expiry, cache eviction and directories.',
    sources:
      'Callbacks follow the Andrew File System (Howard et al. 1988). The messages, the workload and the times are our own.',
  },
}
