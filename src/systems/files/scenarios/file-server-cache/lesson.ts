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

const CACHED = atLeast('cacheKB', 64)
const SAVED = { kind: 'writeDone', entity: 'S.saver' }
const CRASH = { kind: 'crash', entity: 'F', after: SAVED }
const READ_BACK = { kind: 'readDone', entity: 'S.saver', after: SAVED }
const WORKLOAD = {
  clients: 4,
  localityPercent: 80,
  blockKB: 4,
  machine: 'm68020',
  cpuSpeedup: 1,
  recovery: 'scan',
  delaySeconds: 30,
}

export const lesson: Lesson = {
  story: [
    step('problem', 'File server caching', {
      at: { ms: 0 },
      text: 'All clients share the disk of the server F. F keeps up to {switch:cacheKB} of recently used blocks in memory. What does this cache gain, and what does it put at risk?',
      figure: 'cache',
      highlight: ['F'],
    }),
    step('miss', 'A miss waits for the disk', {
      at: { kind: 'readDone' },
      text: 'The block is not in the cache: a **cache miss**. F reads its disk before it replies with DATA, and other requests wait.',
      highlight: ['miss', 'disk read', 'DATA'],
    }),
    step('hit', 'A hit needs no disk access', {
      at: { kind: 'readDone', after: { kind: 'cacheHit' }, nth: 2 },
      when: [CACHED],
      text: 'This block is already in memory: a **cache hit**. F replies with DATA at once, while every miss before it needed a disk read.',
      highlight: ['hit', 'F: Cache hits'],
    }),
    step('warm', 'The cache warms up', {
      at: { ms: 8800 },
      when: [CACHED],
      text: 'The cache starts empty, so the first reads miss. Leaving out the first three seconds, the **hit ratio** is {metric:cacheHitPercent}.\n\nOnce the cache is full, a new block evicts the least recently used one.',
      figure: 'hit-ratio',
      highlight: ['hit ratio'],
    }),
    step('size', 'Would more memory help?', {
      at: { ms: 8900 },
      text: 'Hits come from the **working set**: the blocks that clients read again and again.',
      figure: 'cache',
      highlight: ['F: Cache hits'],
      ask: 'doubled',
    }),
    step('on-disk', 'Write-through', {
      at: SAVED,
      when: [is('writes', 'through')],
      text: 'S writes a block. With **write-through**, F sends the ACK only after the disk write. No block is ever **dirty**, that is, newer in memory than on disk.',
      highlight: ['S: WRITE', 'disk write', 'ACK', 'F: Dirty'],
    }),
    step('in-memory', 'Delayed write', {
      at: SAVED,
      when: [is('writes', 'delayed'), CACHED, atLeast('delaySeconds', 1)],
      text: 'S writes a block, and F sends the ACK as soon as it is in the cache. The block stays **dirty**, newer than the disk, for up to {switch:delaySeconds}.',
      highlight: ['S: WRITE', 'ACK', 'F: Dirty'],
    }),
    step('at-risk', 'Dirty blocks accumulate', {
      at: { ms: 13_900 },
      when: [is('writes', 'delayed'), CACHED, atLeast('delaySeconds', 10)],
      text: 'Each dirty block holds an acknowledged write that exists only in F’s memory. F flushes it when it is due or evicted.',
      figure: 'cache',
      highlight: ['F: Dirty'],
    }),
    step('saved', 'What does an ACK guarantee?', {
      at: { ms: 14_000 },
      text: 'A **delayed write** is acknowledged before it reaches the disk.',
      highlight: ['S'],
      ask: 'lost',
    }),
    step('power', 'A crash empties the cache', {
      at: { kind: 'reboot', entity: 'F', after: SAVED },
      when: [is('power', 'cut')],
      text: 'F crashes and reboots. Only what is on its disk survives.',
      figure: 'cache',
      highlight: ['F'],
    }),
    step('there', 'Write-through loses nothing', {
      at: READ_BACK,
      when: [is('writes', 'through')],
      text: 'S reads back the new data. The price is that every write waited for the disk.',
      highlight: ['S: READ', 'read new data'],
    }),
    step('gone', 'S reads its block back', {
      at: READ_BACK,
      when: [is('writes', 'delayed')],
      text: 'A crash loses every block that is still dirty. Acknowledged data lost in this run: **{metric:bytesLost}**.',
      highlight: ['S'],
    }),
  ],
  predictions: [
    {
      id: 'doubled',
      question:
        '80% of requests go to 256 KB of files. What happens to the read time if the cache grows from 512 KB to 1,024 KB?',
      ...assuming({ cacheKB: 1024, ...WORKLOAD, writes: 'through' }),
      reveal: {
        from: { ms: 1000 },
        to: { ms: 8900 },
        figure: 'cache',
        highlight: ['F: Cache hits'],
      },
      metric: 'doubledReadRatio',
      choices: [
        answer('It halves', '<', 0.6),
        answerBetween('It falls noticeably', 0.6, 0.92),
        answer('It hardly changes', '>', 0.92),
      ],
      because:
        'The working set already fitted in the cache. The other blocks are rarely read twice, so the extra memory adds few hits, and much of it stays free.',
    },
    {
      id: 'lost',
      question:
        'Suppose F delays writes for up to 30 s, and crashes 5 s after acknowledging S’s write. Which acknowledged writes are lost?',
      overrides: { ...WORKLOAD, cacheKB: 1024, writes: 'delayed', power: 'cut' },
      premise: [{ occurs: CRASH }, { occurs: { kind: 'blockDirty' } }],
      reveal: {
        from: { ms: 8900 },
        to: READ_BACK,
        highlight: ['S: WRITE', '* dirty blocks lost', 'read old data'],
      },
      metric: 'bytesLost',
      unit: 'bytes',
      choices: [
        answer('None', '=', 0),
        answerBetween('Only S’s write', 1, 4096),
        answer('S’s write and many earlier ones', '>', 4096),
      ],
      because:
        'Every dirty block is lost with F’s memory. S received an ACK, yet it reads back the old data.',
    },
  ],
  invariants: ['answered-survives', 'last-write-read'],
  suggestions: [
    { label: 'Use delayed writes', set: { writes: 'delayed' } },
    { label: 'Reboot F now', action: 'reboot', target: 'F' },
    { label: 'Remove the cache', set: { cacheKB: 0 } },
  ],
  outcomes: [
    outcome('The only disk fails', {
      when: [{ occurs: { kind: 'diskLost' } }],
      text: 'No write policy protects against the loss of the disk itself.',
      lesson: 'stable-storage',
    }),
    outcome('Acknowledged writes are lost', {
      when: [metricIs('bytesLost', '>', 0)],
      text: '**{metric:bytesLost}** of acknowledged data are not intact on F’s disk.',
      lesson: 'stable-storage',
    }),
    outcome('The crash loses no acknowledged write', {
      when: [{ occurs: { kind: 'crash', entity: 'F' } }],
      text: 'F lost its cache, but every acknowledged write had reached the disk.',
    }),
    outcome('F does not crash', {
      when: [],
      text: 'Its cache survives this fault. The hit ratio is {metric:cacheHitPercent}.',
    }),
  ],
  takeaway: {
    text: 'A cache that holds the working set avoids most disk reads. Delaying writes avoids disk writes too, but a crash then loses acknowledged data.',
    today: 'Every operating system’s page cache; fsync forces dirty blocks to disk.',
    omits: 'Disk scheduling and battery-backed caches.',
    next: 'stale-cache',
  },
}
