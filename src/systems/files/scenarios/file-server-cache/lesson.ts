import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { above, below, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Lesson, StoryStep } from '../../../../scenario/document/document.ts'
import { notes } from './notes.ts'

const SAVING = { kind: 'writeBegun', entity: 'S.saver' }
const SAVED = { kind: 'writeDone', entity: 'S.saver' }
/** The smaller cache has long been evicting blocks, and the clients are about to finish. */
const LATE = { ms: 14_000 }
/** S has read its block back, and F has finished reading the next one ahead. */
const IDLE_AGAIN = { kind: 'diskClose', nth: -1 }
const READ_BACK = { kind: 'readDone', entity: 'S.saver', after: SAVED }
/** C1’s reads from the `first` to the `last`. Its 2nd and 10th are of the same block. */
const reads = (first: number, last = first) =>
  ({
    from: { kind: 'readBegun', entity: 'C1.user', nth: first },
    at: { kind: 'readDone', entity: 'C1.user', nth: last },
  }) satisfies Partial<StoryStep>
const toScale = (client: string): NonNullable<StoryStep['show']> => ({
  machines: ['F', client],
  lanes: ['F*', client],
  messages: ['READ', 'WRITE', 'disk *', 'hit', 'miss', 'evict*', 'block dirty'],
  axis: 'time',
})
const ONE_CLIENT = { clients: 1, power: 'stays' }
const TEN_CLIENTS = { clients: 10, power: 'stays' }
/** The hit ratio that would halve the misses of the smaller cache, in per cent. */
const HALF_THE_MISSES = 92
const NO_FAULT = { never: { kind: 'intervention' } }
const REBOOT = { kind: 'reboot', entity: 'F' }
const NOTHING_LOST = metricIs('bytesLost', '=', 0)
const WARMED = {
  witness: { kind: 'readDone', entity: 'C*', nth: -1 },
  figures: ['cache', 'hit-ratio'],
  show: { cards: false },
}
const SAVER = {
  machines: ['F', 'S'],
  lanes: ['F', 'S'],
  messages: ['WRITE', 'READ', '*dirty*', 'restart', '* data'],
}
const WARMING = { figures: ['cache', 'hit-ratio'], show: { cards: false } }

export const lesson: Lesson = {
  runs: [
    run('no-cache', 'No cache', { overrides: { ...ONE_CLIENT, cacheKB: 0 } }),
    run('first-read', 'The first read of a block', { overrides: ONE_CLIENT }),
    run('second-read', 'The second read of that block', { overrides: ONE_CLIENT }),
    run('tiny', 'A cache of 8 blocks', { overrides: { ...ONE_CLIENT, cacheKB: 32 } }),
    run('twelve', 'A cache of 12 blocks', { overrides: { ...ONE_CLIENT, cacheKB: 48 } }),
    run('small', 'A cache of 128 blocks', { overrides: TEN_CLIENTS }),
    run('large', 'A cache of 256 blocks', { overrides: { ...TEN_CLIENTS, cacheKB: 1024 } }),
    run('through', 'Write-through', { overrides: { clients: 1 } }),
    run('delayed', 'Delayed write', { overrides: { clients: 1, writes: 'delayed' } }),
  ],
  story: [
    step.withoutButtons('miss', 'A miss waits for the disk', {
      aliases: ['problem'],
      run: 'twelve',
      ...reads(2),
      show: toScale('C1'),
      text: 'The file server F keeps recently used disk blocks in a **cache** in its memory, here with room for 12. The client C1 sends a READ for block 79, which is not there: a **miss**. F waits for its disk, keeps the block, and returns it as DATA.',
      ties: [
        {
          sentence: 'The client',
          at: { kind: 'cacheMiss', where: { block: 79 } },
          highlight: ['miss'],
        },
        { sentence: 'F waits', at: reads(2).at, highlight: ['F: 79'] },
      ],
      keywords: { READ: 'READ', DATA: 'DATA' },
    }),
    step.withoutButtons('hit', 'A hit needs no disk access', {
      run: 'twelve',
      ...reads(10),
      show: toScale('C1'),
      text: 'More misses have filled the cache, and C1 reads block 79 again. This is a **hit**: the disk stays idle, and the block moves to the most recently used end.',
      highlight: ['F: 79'],
      ties: [{ sentence: 'This is', at: { kind: 'cacheHit' }, highlight: ['hit'] }],
    }),
    step.withoutButtons('hit-and-miss', 'A hit saves the disk’s time', {
      run: 'first-read',
      ...reads(2),
      show: { ...toScale('C1'), cards: false },
      compare: { run: 'second-read', ...reads(10), place: 'below' },
      text: 'Here are the two reads of block 79 on one time scale. The coloured band is the block on its way to C1. The miss takes 28 ms, most of it at the disk. The hit takes 10 ms.',
      note: 'If nine reads in ten are hits, a read takes 0.9 × 10 ms + 0.1 × 28 ms = 11.8 ms on average. In general, the mean is h × (time of a hit) + (1 − h) × (time of a miss), where h is the fraction of hits.\n\nEven a hit takes 10 ms, because the request and the block must still cross the network, and both processors must handle them. Only a cache at the client could save that.',
    }),
    step.withoutButtons('evict', 'A full cache evicts a block', {
      run: 'twelve',
      ...reads(12),
      show: toScale('C1'),
      text: 'Soon C1 asks for block 35. That is a miss, and the cache is full. F evicts the **least recently used** block, 80, from the left end, and 35 enters on the right. A block that is used again soon enough stays in the cache.',
      note: 'The best block to evict is the one that will not be needed for the longest time, but F cannot see the future. Least recently used (LRU) takes the recent past as its guide. That works when programs have **locality**, and return to what they have just used. It fails for a program that repeatedly scans more blocks than the cache holds, because each block is evicted before its next use.',
      ties: [
        {
          sentence: 'That is',
          at: { kind: 'cacheMiss', where: { block: 35 } },
          highlight: ['F: 80'],
        },
        { sentence: 'F evicts', at: { kind: 'blockEvicted' }, highlight: ['F: 35', 'evict*'] },
      ],
    }),
    step('warm', 'The cache warms up', {
      aliases: ['end'],
      run: 'small',
      from: { ms: 1000 },
      at: { ms: 8800 },
      ...WARMING,
      slider: { switch: 'cacheKB', metric: 'cacheHitPercent', min: 64, max: 512 },
      text: 'Now ten clients use 2 MB of data, and F’s cache has room for a quarter: 128 blocks (512 KB). The clients send over 80 % of their requests to the same 64 blocks (256 KB), their **working set**. These blocks mostly stay in the cache, so the **hit ratio** climbs above 80 %.',
      highlight: ['hit ratio'],
      ties: [{ sentence: 'These blocks', at: { kind: 'cacheHit', nth: 150 } }],
      suggestions: [
        { label: 'Shrink the cache to 128 KB', set: { cacheKB: 128 } },
        { label: 'Spread the reads evenly', set: { localityPercent: 0 } },
      ],
    }),
    step.withoutButtons('size', 'Would more memory help?', {
      from: { ms: 1000 },
      at: { ms: 2000 },
      ...WARMING,
      text: 'With 128 blocks, the hit ratio settled a little above 80 %. The same clients start again, with a cache of 256 blocks.',
      note: 'Of all requests, 80 % go to the working set, and 20 % to any of the 512 blocks that make up the 2 MB. On average, a full cache of 128 blocks can therefore serve at most 80 % + 20 % × 128/512 = 85 %, and one of 256 blocks at most 90 %. An LRU cache must be somewhat larger than the working set, because rarely used blocks pass through it too. Beyond that, more memory gains little.',
      ask: 'doubled',
    }),
    step.withoutButtons('on-disk', 'Write-through waits for the disk', {
      aliases: ['in-memory', 'at-risk'],
      run: 'through',
      from: SAVING,
      at: SAVED,
      show: toScale('S'),
      text: 'Now consider writes, with a cache of 128 blocks and two clients, C1 and S. The client S sends a WRITE. With **write-through**, F puts the block on its disk at once. Only then does it send the ACK, so the cache does not make writes faster.',
      highlight: ['disk write'],
      ties: [
        { sentence: 'With', at: { kind: 'diskOpen', after: SAVING } },
        { sentence: 'Only then', at: SAVED, highlight: ['S: Duration'] },
      ],
      keywords: { WRITE: 'WRITE', ACK: 'ACK' },
    }),
    step.withoutButtons('delayed-write', 'A delayed write is acknowledged at once', {
      run: 'delayed',
      from: SAVING,
      at: SAVED,
      show: toScale('S'),
      text: 'With a **delayed write**, F changes only its cache, and writes to disk up to 30 s later. Until then the block is **dirty**: newer than the disk’s copy. A star marks it. The other dirty blocks come from C1’s earlier writes. S gets its ACK after 10 ms instead of 30 ms, so this axis is shorter.',
      note: 'Delayed write is also called **write-back**. Besides answering sooner, it can save disk work: a block that is written ten times while it is dirty goes to the disk once, and a temporary file may be deleted before it gets there at all. A reader still gets the newest data, because every read looks in the same cache first.',
      ties: [
        {
          sentence: 'Until then',
          at: { kind: 'blockDirty', after: SAVING },
          highlight: ['block dirty'],
        },
        { sentence: 'S gets', at: SAVED, highlight: ['S: Duration'] },
      ],
      keywords: { ACK: 'ACK' },
    }),
    step('saved', 'What does an ACK guarantee?', {
      aliases: ['power', 'serves', 'there', 'gone', 'lucky', 'uncached', 'undelayed'],
      historyFrom: SAVING,
      from: SAVED,
      at: { ms: 14_000 },
      show: { ...SAVER, cards: false },
      text: 'F delays writes. It acknowledged the WRITE from S five seconds ago, and the block is still dirty.',
      note: 'S cannot repair this by retransmitting. It has its ACK, so it has no reason to think that anything is wrong. A shorter delay leaves fewer writes at risk, but a crash just after an ACK still loses that write. A program that must not lose its data therefore asks the server to write it to the disk, and waits. In Unix that call is fsync.\n\nAfter the reboot, block 547 is in the cache because F has read it ahead.',
      ask: 'lost',
      suggestions: [{ label: 'Flush within 2 s', set: { delaySeconds: 2 } }],
    }),
  ],
  predictions: [
    {
      id: 'doubled',
      question: 'What happens to the misses?',
      run: 'large',
      reveal: {
        from: { ms: 2000 },
        to: LATE,
        figures: ['hit-ratio'],
        highlight: ['hit ratio'],
        compare: { run: 'small', from: { ms: 2000 }, at: LATE, place: 'right' },
      },
      metric: 'cacheHitPercent',
      choices: [
        answer('Most of them remain', '<', HALF_THE_MISSES),
        answerBetween(
          'About three quarters disappear',
          HALF_THE_MISSES,
          97,
          'The remaining misses are spread over 448 rarely used blocks, and most of those still do not fit.',
        ),
        answer(
          'Almost all of them disappear',
          '>',
          97,
          'That would need nearly all the blocks in the cache, and even then the first read of each is a miss.',
        ),
      ],
      because:
        'The working set already fitted. The extra memory holds only blocks that are rarely used, so the hit ratio rises by just a few points.',
      unit: '%',
    },
    {
      id: 'lost',
      question: 'F now crashes and reboots. What does S get when it reads its block back?',
      run: 'delayed',
      reveal: {
        from: { ms: 14_000 },
        to: IDLE_AGAIN,
        show: { ...SAVER, cards: true },
        highlight: ['* dirty blocks lost', 'old data'],
        ties: [
          { sentence: 'Every', at: REBOOT },
          { sentence: 'S received', at: READ_BACK },
        ],
        keywords: { ACK: 'ACK', 'old data': 'old data' },
      },
      metric: 'readBack',
      choices: [
        answer(
          'The data that it wrote',
          '=',
          'new',
          'With delayed writes, an ACK says only that the block is in F’s memory.',
        ),
        answer('The data from before its write', '=', 'old'),
        answer(
          'An error: the block was lost',
          '=',
          'nothing',
          'Only F’s memory recorded that the block was dirty, so after the reboot F does not know that anything is missing.',
        ),
      ],
      because:
        'Every dirty block is lost with F’s memory. S received an ACK, yet it reads back the old data. Write-through would have lost nothing.',
    },
  ],
  invariants: ['answered-survives', 'last-write-read'],
  suggestions: [
    { label: 'Use write-through', when: [is('writes', 'delayed')], set: { writes: 'through' } },
  ],
  outcomes: [
    outcome('The crash loses no acknowledged write', {
      when: [NOTHING_LOST, { occurs: REBOOT }],
      witness: READ_BACK,
      figures: ['sequence'],
      show: SAVER,
      text: 'F loses its cache, but every acknowledged write had reached the disk by then.',
    }),
    outcome('There is no working set', {
      when: [is('localityPercent', 0), NO_FAULT],
      ...WARMED,
      text: 'Every block is equally likely to be read, so the hit ratio is only {metric:cacheHitPercent}.',
    }),
    outcome('The working set does not fit', {
      when: [below('cacheKB', 256), above('cacheKB', 32), NO_FAULT],
      ...WARMED,
      text: 'Its blocks evict one another, and the hit ratio is only {metric:cacheHitPercent}.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Memory is fast, but only the disk is safe',
    text: 'A cache that holds the working set avoids most disk reads. With delayed writes, writers do not wait for the disk either, but a crash can lose acknowledged data.',
    picture: 'saved',
    slider: {
      question: 'From what size does a larger cache add no hits?',
      switch: 'cacheKB',
      step: 'warm',
    },
    today:
      'Linux also caches file blocks and delays their writes. A program calls fsync to force them to disk.',
    omits: 'The model omits disk scheduling and battery-backed caches.',
    sources:
      'The server is modelled on V’s file server. The workload is our own. The costs of the third server setting are fitted to the measurements of Lazowska et al. (1986).',
  },
}
