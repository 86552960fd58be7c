import type { StoryStep } from '../../../../document/document.ts'
import {
  answer,
  answerBetween,
  assuming,
  is,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

/** Pages in one pass through a file. */
export const PAGES = 60

const SEQUENTIAL = is('access', 'sequential')
const remotePage = (nth: number): StoryStep['at'] => ({ kind: 'readDone', entity: 'D.remote', nth })
const COLD_READ = {
  remoteDiskMs: 20,
  readAhead: 'on',
  access: 'sequential',
  cache: 'cold',
  network: 'eth3',
  cacheKB: 512,
}

export const lesson: Lesson = {
  story: [
    step('both-begin', 'Local disk or file server?', {
      at: { ms: 0 },
      text: 'W has its own disk, which takes {switch:localDiskMs} per page. D is a **diskless workstation**: it reads over the Ethernet from F, whose disk takes {switch:remoteDiskMs}. Which reads a file faster?',
      highlight: ['W', 'D', 'F'],
    }),
    step('first-page', 'A remote read costs disk plus network', {
      at: remotePage(1),
      text: 'D sends READ. The page is not in F’s cache, so F reads its disk and then replies with DATA.',
      highlight: ['D: READ', 'F disk: disk read', 'F: DATA'],
    }),
    step('ahead', 'Read-ahead overlaps the two', {
      at: remotePage(2),
      when: [is('readAhead', 'on'), SEQUENTIAL],
      text: 'D reads sequentially, so F starts on the next page before D asks for it. During this **read-ahead**, the previous DATA and the next READ cross the network.',
      highlight: ['F disk: read-ahead', 'D: READ'],
    }),
    step('waits', 'Disk and network take turns', {
      at: remotePage(2),
      when: [is('readAhead', 'off'), SEQUENTIAL],
      text: 'Without read-ahead, F starts each disk read only when the READ has arrived.',
      highlight: ['F disk: disk read', 'D: READ'],
    }),
    step('anywhere', 'Random reads cannot be prefetched', {
      at: remotePage(2),
      when: [is('access', 'random')],
      text: 'F cannot predict the next READ, so every cache miss costs disk time plus network time.',
      highlight: ['D: READ'],
    }),
    step('rate', 'The time per page', {
      at: remotePage(3),
      text: 'The pattern repeats for every page.',
      highlight: ['F: DATA'],
      ask: 'page',
    }),
    ...Object.entries({ cold: 1, warm: 2 }).map(
      ([cache, passes]): StoryStep =>
        step(`remote-done-${cache}`, 'D has read its file', {
          at: remotePage(passes * PAGES),
          when: [is('cache', cache)],
          text: 'D needs **{metric:pageMs}** per page over the network. W needs **{metric:localPageMs}** locally. The steeper line is the faster reader.',
          figure: 'progress',
          highlight: ['D', 'W'],
        }),
    ),
    step('end', 'A server is shared', {
      at: { kind: 'runEnd' },
      text: 'F’s disk was busy {metric:diskBusyPercent} of the time.',
      figure: 'progress',
      highlight: ['F'],
      ask: 'crossover',
    }),
  ],
  predictions: [
    {
      id: 'page',
      question:
        'The disk takes 20 ms per page and the network exchange about 6 ms. With read-ahead, how long does D need per page?',
      ...assuming({ ...COLD_READ, clients: 1 }),
      reveal: { from: remotePage(1), to: remotePage(4), highlight: ['F disk: read-ahead'] },
      metric: 'pageMs',
      unit: 'ms',
      choices: [
        answer('About 6 ms: the network time', '<', 10),
        answerBetween('A little over 20 ms: the disk time', 10, 23.5),
        answer('About 26 ms: their sum', '>', 23.5),
      ],
      because:
        'Disk and network work in parallel, so the slower one sets the pace. F’s disk pauses only while F handles a request.',
    },
    {
      id: 'crossover',
      question:
        'Nine more clients each read about five pages a second from F. Who is faster now: D with F’s 20 ms disk, or W with its own 40 ms disk?',
      ...assuming({
        clients: 10,
        localDiskMs: 40,
        neighbourPagesPerSecond: 5,
        neighboursAtMs: 700,
        ...COLD_READ,
      }),
      reveal: {
        to: { kind: 'readDone', entity: 'W.local', nth: PAGES },
        figure: 'progress',
        highlight: ['D', 'W'],
      },
      metric: 'remoteToLocalRatio',
      choices: [answer('D, over the network', '<=', 1), answer('W, with its local disk', '>', 1)],
      because:
        'D’s requests now queue behind those of the other clients. W’s disk is slower, but it is not shared.',
    },
  ],
  invariants: ['not-faster-than-disk', 'file-requests-finish'],
  suggestions: [
    { label: 'Crash F during the read', action: 'crash', target: 'F', at: remotePage(5) },
    { label: 'Turn read-ahead off', set: { readAhead: 'off', access: 'sequential' } },
  ],
  outcomes: [
    outcome('D cannot read its file', {
      when: [{ occurs: { kind: 'note', entity: 'D.remote' } }],
      text: 'A request to F failed, and D reported an error. A diskless workstation depends on both the server and the network.',
      lesson: 'price-of-consistency',
    }),
    outcome('D still reads its file', {
      when: [{ occurs: { kind: 'readDone', entity: 'D.remote', nth: PAGES } }],
      text: 'D needs {metric:pageMs} per page in this run.',
    }),
    outcome('D does not finish its file', {
      when: [],
      text: 'The reader on D stops before the last page. W has its own disk and does not depend on D or F.',
    }),
  ],
  takeaway: {
    text: 'A remote disk beats a local one if it saves more time than the network adds. Read-ahead widens its lead. The advantage ends when clients queue for the server.',
    today: 'Cloud block storage, iSCSI and network boot.',
    omits: 'Seek times, which are constant here, and client caches.',
    next: 'hundred-workstations',
  },
}
