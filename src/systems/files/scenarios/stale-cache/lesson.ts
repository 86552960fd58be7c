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

const CALLBACK = is('policy', 'callback')
const SHARING = atLeast('workstations', 2)
const opened = (nth: number): StoryStep['at'] => ({ kind: 'fileOpened', entity: 'W2.user', nth })
const SAVED = { kind: 'fileSaved', entity: 'W1.user' }
const REBOOT = { kind: 'reboot', entity: 'F' }
const STALE = metricIs('staleReads', '>', 0)

export const lesson: Lesson = {
  story: [
    step('problem', 'Cache consistency', {
      at: { ms: 0 },
      text: 'Workstations cache whole files from the server F. When one of them changes a shared file, the other copies become stale. How do their owners find out?',
      highlight: ['F: File', 'W*: Cache'],
    }),
    step('promised', 'A fetch leaves a callback', {
      at: opened(1),
      when: [CALLBACK, SHARING],
      text: 'W2 fetches version 0. F records a **callback**: it undertakes to notify W2 when the file changes.',
      highlight: ['W2: FETCH', 'DATA v0', 'F: Callbacks', 'W2: Cache'],
    }),
    step('told', 'A store invalidates the other copies', {
      at: SAVED,
      when: [CALLBACK, SHARING],
      text: 'W1 stores version 1. F sends an **invalidation** to every other holder of a callback, and only then acknowledges the store.',
      highlight: ['STORE', 'INVALIDATE', 'F: ACK', '* untrusted'],
    }),
    step('not-told', 'A stateless server notifies nobody', {
      at: SAVED,
      when: [{ ...CALLBACK, is: '!=' }],
      text: 'W1 stores version 1. F keeps no callbacks, so any other cached copy is now stale.',
      highlight: ['STORE', 'F: File', 'W*: Cache'],
    }),
    step('fetched-again', 'The next open fetches the new version', {
      at: opened(2),
      when: [CALLBACK, SHARING],
      text: 'W2’s copy was invalidated, so it fetches version 1 and gets a new callback. It trusts its cache for as long as it holds one.',
      highlight: ['W2: FETCH', 'DATA v1', 'W2: Cache'],
    }),
    step('asked-again', 'Validate on every open', {
      at: opened(2),
      when: [is('policy', 'check-on-open'), SHARING],
      text: 'W2 asks F for the latest version number. Its copy is older, so it fetches the file again.',
      highlight: ['W2: VALIDATE', 'DATA v1'],
    }),
    step('young-enough', 'A time to live bounds staleness', {
      at: opened(2),
      when: [is('policy', 'time-out'), SHARING],
      text: 'W2 trusts its copy for a **time to live** of {switch:timeoutSeconds}, and validates it only after that.',
      highlight: ['W2: Cache', 'F: File'],
    }),
    step('old-copy', 'A stale read', {
      at: { kind: 'violation', entity: 'current-at-open', where: { explanation: 'W2.user*' } },
      when: [is('policy', 'none'), SHARING],
      text: 'F has version 1, but W2 reads version 0 from its cache. Without validation or invalidation it never finds out.',
      highlight: ['W2: Cache', 'F: File'],
    }),
    step('cost', 'The cost of consistency', {
      at: { ms: 3800 },
      text: 'Most opens find the file unchanged.',
      highlight: ['W*: Cache'],
      ask: 'unchanged',
    }),
    step('state', 'Callbacks make the server stateful', {
      at: { ms: 3900 },
      text: 'The file is on disk, but the callback table is only in memory.',
      highlight: ['F: Callbacks'],
      ask: 'silent',
    }),
    step('restarted', 'F reboots silently', {
      at: { ms: 4900 },
      when: [is('restart', 'silent'), CALLBACK],
      text: 'F’s callback table is empty, but the workstations still rely on their callbacks.',
      highlight: ['F: Callbacks', 'holds callback'],
    }),
    step('announced', 'F announces its restart', {
      at: { ms: 4900 },
      when: [is('restart', 'announced'), CALLBACK],
      text: 'F multicasts RESTARTED. Each workstation drops its callbacks, and will validate a copy before using it.',
      highlight: ['RESTARTED', 'no callback'],
    }),
    step('end', 'The whole workload', {
      at: { kind: 'runEnd' },
      text: 'The users go on to open shared and private files, {metric:filesOpened} times in all.\n\nValidation frames: {metric:validationFrames}. Invalidations: {metric:callbacksBroken}. Stale reads: **{metric:staleReads}**.',
      highlight: ['F: File', 'W*: Cache'],
    }),
  ],
  predictions: [
    {
      id: 'unchanged',
      question:
        'With callbacks, W1 opens a file 100 times and nobody else changes it. How often does it validate its copy?',
      ...assuming({
        policy: 'callback',
        restart: 'none',
        workstations: 1,
        opens: 98,
        sharedPercent: 100,
        savePercent: 0,
      }),
      reveal: {
        from: { ms: 6000 },
        to: { kind: 'fileOpened', nth: 100 },
        highlight: ['cache hit*', 'holds callback'],
      },
      metric: 'validationFrames',
      choices: [
        answer('Never', '=', 0),
        answerBetween('Now and then', 1, 140),
        answer('On every open', '>', 140),
      ],
      because:
        'While W1 holds the callback, an open is a cache hit and sends nothing. Validating on every open would cost a request and a reply each time.',
    },
    {
      id: 'silent',
      question:
        'F reboots without telling anyone. Then W1 stores version 2. What do W2 and W3, which hold callbacks, read next?',
      overrides: { policy: 'callback', restart: 'silent', workstations: 3, opens: 0 },
      premise: [
        { occurs: { ...SAVED, where: { version: 2 }, after: REBOOT } },
        { occurs: { kind: 'fileOpened', entity: 'W3.user', after: REBOOT } },
      ],
      reveal: {
        from: { ms: 3900 },
        to: { ms: 6500 },
        highlight: ['STORE', 'stale read*', 'F: Callbacks'],
      },
      metric: 'staleReads',
      choices: [
        answer('Version 2, from F', '=', 0),
        answer('Version 1, from their caches', '>', 0),
      ],
      because:
        'F lost its table, so it sends no invalidation, and silence looks like “unchanged”. A server must announce its restart, or callbacks must expire like a **lease**.',
    },
  ],
  invariants: ['current-at-open', 'table-covers-belief'],
  suggestions: [
    {
      label: 'Cut off W2 and W3 before the store',
      action: 'cut',
      target: 'cable',
      amount: 95,
      at: { ms: 1500 },
      when: [is('workstations', 3)],
    },
    { label: 'Reboot F with a restart notice', set: { restart: 'announced', policy: 'callback' } },
    { label: 'Validate on every open', set: { policy: 'check-on-open' } },
  ],
  outcomes: [
    outcome('An invalidation does not arrive', {
      when: [STALE, { occurs: { kind: 'limit', where: { limit: 'invalidation-undelivered' } } }],
      text: 'F times out, presumes the workstation dead and acknowledges the store. The workstation still trusts its callback. Stale reads: **{metric:staleReads}**.',
    }),
    outcome('The callback table is lost', {
      when: [STALE, CALLBACK, { occurs: REBOOT }],
      text: 'F rebooted and forgot who caches the file. Stale reads: **{metric:staleReads}**.',
    }),
    outcome('A workstation reads stale data', {
      when: [STALE],
      text: 'Opens that returned an older version than the last acknowledged one: **{metric:staleReads}**.',
    }),
    outcome('Some requests fail', {
      when: [{ occurs: { kind: 'note', entity: 'W*' } }],
      text: 'A workstation could not fetch or store a file and reported an error. No open returned stale data.',
    }),
    outcome('The caches stay consistent', { when: [], text: 'No open returned stale data.' }),
  ],
  takeaway: {
    text: 'Either clients poll or the server calls back. Callbacks cost nothing until a file changes, but a crash or a partition can lose them.',
    today:
      'NFSv4 delegations and SMB leases are callbacks. HTTP caches use a time to live and validation.',
    omits: 'Callback expiry, cache eviction and directories.',
    next: 'andrew-or-nfs',
  },
}
