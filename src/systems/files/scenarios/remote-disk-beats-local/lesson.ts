import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { atLeast, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Lesson, StoryStep } from '../../../../scenario/document/document.ts'
import type { RecordPredicate } from '../../../../simulation/trace/predicate.ts'
import { notes } from './notes.ts'

/** Pages in one pass through a file. */
export const PAGES = 60

const remotePage = (nth: number): RecordPredicate => ({ kind: 'readDone', entity: 'D.remote', nth })
const localPage = (nth: number): StoryStep['at'] => ({ kind: 'readDone', entity: 'W.local', nth })
const START = { kind: 'readBegun' }
const NO_FAULT = { never: { kind: 'intervention' } }
const RANDOM = { label: 'Read the pages at random', set: { access: 'random' } }
const BOTH_READ = { witness: { kind: 'runEnd' }, figures: ['page-time'] }
const READS = {
  lanes: ['W disk', 'D', 'F*'],
  axis: 'time',
  messages: ['D: READ', 'disk read', 'read-ahead', 'ahead for N*', 'read for N*'],
} as const
const REMOTE = { ...READS, lanes: ['D', 'F*'] }
const WITHOUT_READ_AHEAD = { run: 'plain', from: START, at: remotePage(4), place: 'below' } as const

export const lesson: Lesson = {
  runs: [
    run('plain', 'Without read-ahead', { overrides: { readAhead: 'off' } }),
    run('ahead', 'With read-ahead'),
    run('alone', 'D has the server to itself'),
    run('shared', 'Ten clients share the server', { overrides: { clients: 10 } }),
  ],
  story: [
    step('both-begin', 'Local disk or file server?', {
      run: 'plain',
      from: START,
      at: localPage(2),
      show: READS,
      text: 'W reads a file from its own small disk, which takes 40 ms a page. The **diskless workstation** D asks the file server F, whose large disk takes 20 ms. D has three pages when W has two.',
      ties: [
        { sentence: 'The', at: { kind: 'cacheMiss', entity: 'F.files' }, highlight: ['D'] },
        { sentence: 'D has', at: localPage(2), highlight: ['Pages read'] },
      ],
      keywords: { asks: 'READ' },
    }),
    step('first-page', 'A remote read costs disk plus network', {
      aliases: ['waits', 'local-first'],
      run: 'plain',
      from: START,
      at: remotePage(2),
      show: REMOTE,
      text: 'Look closer at D. Its READ travels to F, the disk works for 20 ms, and the DATA travels back. The messages add about 6 ms, which is less than the faster disk saves. But while they travel, the disk is idle.',
      note: 'A remote page takes the server’s disk time plus the time for the messages, here 20 + 6 = 26 ms. A local page takes a little over 40 ms. The server would still win with any disk that needs less than about 35 ms.\n\nThe server can have the better disk because many workstations share its cost.',
      ties: [
        { sentence: 'The messages', at: remotePage(1), highlight: ['D: Pace'] },
        { sentence: 'But while', at: remotePage(2), highlight: ['D: Pace', 'F: Disk activity'] },
      ],
      keywords: { READ: 'READ', DATA: 'DATA' },
      suggestions: [{ label: 'Crash F', action: 'crash', target: 'F' }],
    }),
    step('ahead', 'The server reads ahead', {
      aliases: ['ahead-of-many', 'anywhere'],
      from: START,
      at: remotePage(1),
      show: { ...REMOTE, cards: false },
      compare: WITHOUT_READ_AHEAD,
      text: 'With **read-ahead**, F starts to read the next page as soon as it has sent one, before D asks for it.',
      note: 'When two stages overlap, the slower one sets the pace, so a page takes about the larger of the two times instead of their sum. The remaining 2 ms is the server’s own work between two disk accesses.\n\nRead-ahead is a guess that the client reads in order. A wrong guess uses the disk for a page that nobody wants.',
      keywords: { 'read the next page': 'read-ahead' },
      ask: 'page',
      suggestions: [RANDOM],
    }),
    step('remote-done-cold', 'The remote reader finishes first', {
      aliases: ['remote-done-warm', 'rate'],
      run: 'ahead',
      from: remotePage(4),
      at: localPage(PAGES),
      figure: 'progress',
      note: 'Read-ahead saves W less than half a millisecond a page. Its requests do not cross the network, so its disk was hardly ever idle.',
      assumes: [atLeast('localDiskMs', 40)],
      text: 'Both read the first 60 pages of their files, and W now reads ahead too. D finishes first, although every page crosses the network. W needs almost twice as long with its own disk.',
      ties: [
        { sentence: 'D finishes', at: remotePage(PAGES), highlight: ['D: Pace'] },
        { sentence: 'W needs', at: localPage(PAGES), highlight: ['Pace'] },
      ],
    }),
    step('end', 'A server is shared', {
      from: START,
      at: { ms: 720 },
      figure: 'progress',
      text: 'D alone kept F’s disk about 90 % busy. Now nine more clients read from F for three seconds. Each pauses for about 200 ms between pages.',
      note: 'F’s disk delivers at most 50 pages a second, and W gets almost 25 from its own. So D keeps up with W only while it has about half of F’s disk.\n\nEach of the nine others reads three to four pages a second, which makes more than 30 in all. That leaves fewer than 20 for D.',
      ask: 'crossover',
      suggestions: [
        { label: 'Let the others pause five times as long', set: { neighbourPagesPerSecond: 1 } },
      ],
    }),
    step.withoutButtons('queue', 'Requests queue at the shared server', {
      run: 'shared',
      from: { ...START, entity: 'D.remote', nth: 20 },
      at: remotePage(20),
      show: REMOTE,
      text: 'F serves one request at a time, and waits whenever its disk is reading. The leftmost read-ahead brings D’s page into memory. But D’s READ waits while F reads ahead for two other clients. The DATA is late because of this queue, not because of the network.',
      note: 'Every disk access takes the same time. The leftmost read-ahead looks shorter only because it began before the picture does.',
      highlight: ['ahead for N*'],
      ties: [{ sentence: 'The DATA', at: remotePage(20) }],
      keywords: { READ: 'READ', DATA: 'DATA' },
    }),
  ],
  predictions: [
    {
      id: 'page',
      question:
        'The disk takes 20 ms per page, and the messages about 6 ms. How long does D need for each further page?',
      run: 'ahead',
      reveal: {
        historyFrom: START,
        from: remotePage(1),
        to: remotePage(4),
        ties: [
          { sentence: 'The disk', at: remotePage(2) },
          { sentence: 'A page', at: remotePage(4) },
        ],
      },
      metric: 'pageMs',
      unit: 'ms',
      choices: [
        answerBetween('Little more than the disk’s time', 10, 23.5),
        answer(
          'Little more than the messages’ time',
          '<',
          10,
          'Read-ahead starts each disk access earlier, but the disk still delivers only one page every 20 ms.',
        ),
        answer(
          'The sum of the two times',
          '>',
          23.5,
          'The times add up only if the disk waits for each READ, and now it works while the messages travel.',
        ),
      ],
      because:
        'The disk now works while the messages travel, so its gaps almost close. A page takes 22 ms instead of 26 ms.',
    },
    {
      id: 'crossover',
      question: 'Which reads its file faster now: D from the server, or W from its own disk?',
      run: 'shared',
      reveal: {
        from: { ms: 720 },
        to: remotePage(PAGES),
        highlight: ['Pace'],
        ties: [
          { sentence: 'W’s disk', at: localPage(PAGES) },
          { sentence: 'D falls', at: remotePage(PAGES) },
        ],
      },
      metric: 'remoteToLocalRatio',
      choices: [
        answer(
          'D is still clearly faster',
          '<',
          0.85,
          'That compares only the access times, but D’s requests must now also wait for those of nine other clients.',
        ),
        answerBetween(
          'They are about equally fast',
          0.85,
          1.15,
          'That would need half of the disk’s time for D, but the nine others together take more than half.',
        ),
        answer('W is now clearly faster', '>', 1.15),
      ],
      because:
        'W’s disk is slower, but it is not shared, and W finishes first. D falls behind, and speeds up only when the others stop, after about three seconds.',
    },
  ],
  invariants: ['not-faster-than-disk', 'file-requests-finish'],
  suggestions: [{ label: 'Give W an equally fast disk', set: { localDiskMs: 20 } }],
  outcomes: [
    outcome('D cannot read its file', {
      witness: { kind: 'note', entity: 'D.remote' },
      show: { machines: ['W', 'D', 'F'], lanes: ['D', 'F'] },
      text: 'A request to F fails, and D reports an error. A diskless workstation depends on both the server and the network.',
    }),
    outcome('Random reads cannot be read ahead', {
      when: [is('access', 'random'), NO_FAULT],
      ...BOTH_READ,
      text: 'F cannot predict the next READ, so a page costs disk time plus network time, unless it is read twice and is still in F’s memory. D now needs {metric:pageMs} per page.',
    }),
    outcome('The local disk is faster', {
      when: [metricIs('remoteToLocalRatio', '>', 1), NO_FAULT],
      ...BOTH_READ,
      text: 'The server does not save as much time as it adds. Over the whole file, D needs {metric:pageMs} per page, and W needs {metric:localPageMs}.',
    }),
    outcome('The server is faster', {
      when: [metricIs('remoteToLocalRatio', '<', 1), NO_FAULT],
      ...BOTH_READ,
      text: 'Its disk saves more time than the network and any queue add. Over the whole file, D needs {metric:pageMs} per page, and W needs {metric:localPageMs}.',
    }),
  ],
  notes,
  takeaway: {
    title: 'A fast remote disk can beat a slow local one',
    picture: 'both-begin',
    text: 'A remote disk beats a local one if it saves more time than the network adds. Read-ahead widens its lead. The advantage ends when the server’s queue grows long.',
    slider: {
      question: 'With how many clients does a remote page take over 40 ms?',
      switch: 'clients',
      step: 'remote-done-cold',
    },
    today: 'Amazon’s Elastic Block Store also puts a machine’s disk on servers across a network.',
    omits: 'Every disk access takes the same time here, and clients have no caches.',
    sources:
      'The time per remote page is compared with the measurements of Cheriton and Zwaenepoel (1983) on 10 MHz SUN workstations and a 3 Mb/s Ethernet. The speed of the local disk and the load of the other clients are our own choices.',
  },
}
