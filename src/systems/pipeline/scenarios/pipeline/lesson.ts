import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  atMost,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const PRINTED = { kind: 'streamEnded', entity: '*.print' }
const COMPLETE = [
  { occurs: { kind: 'streamEnded', entity: '*.print*' } },
  metricIs('recordsLost', '=', 0),
]
const STAGES = { figures: ['schedule'] }
const taken = (stage: string, item: number) => ({
  kind: 'recordTaken',
  entity: `*.${stage}*`,
  where: { item },
})
const WITHHELD = { kind: 'sendOpen', entity: 'A.read/send8' }
const ERRORS = { show: { messages: ['RECORD', 'ABORT STREAM', 'timeout', 'stop'] } }
const PRINT_ENDS = { kind: 'streamEnded', entity: '*.print*' }

export const lesson: Lesson = {
  runs: [
    run('balanced', 'Every stage takes 10 ms', { overrides: { records: 10, formatMs: 10 } }),
    run('short', 'Format takes 30 ms', { overrides: { records: 10 } }),
    run('usual', 'The other stages take 10 ms'),
    run('faster', 'The other stages take 5 ms', {
      overrides: { readMs: 5, checkMs: 5, printMs: 5 },
    }),
    run('restart', 'C reboots', { overrides: { happens: 'check-restarts' } }),
  ],
  story: [
    step('staircase', 'The stages of a pipeline overlap', {
      aliases: ['first', 'problem'],
      run: 'balanced',
      from: { ms: 0 },
      at: { ms: 94.5 },
      text: 'Every record passes through four **stages**, each on its own processor: read, format, check and print. Each takes 10 ms. While record #1 moves on, read starts on #2. Once the **pipeline** is full, all four work at once. The gaps are spent on the messages that pass the records on.',
      note: 'A pipeline does not shorten the **latency** of one record, which still needs 40 ms of work. It raises the **throughput**, the number of records per second. One processor would need 400 ms for these ten records. The pipeline needs {metric:makespanMs@balanced}, or 130 ms if messages were free. In general, n records pass through k stages of time t each in (n + k − 1) × t, so the speedup approaches k only if n is much larger than k.',
      ...STAGES,
      highlight: ['#1'],
      suggestions: [
        { label: 'Make check twice as slow', set: { checkMs: 20 } },
        { label: 'Crash the last stage', action: 'crash', target: 'D', at: { ms: 70 } },
      ],
      ties: [
        { sentence: 'While', at: taken('format', 1) },
        { sentence: 'Once', at: taken('print', 1) },
      ],
    }),
    step.withoutButtons('pace', 'The slowest stage is the bottleneck', {
      aliases: ['pace-1', 'pace-2', 'pace-3', 'pace-4', 'pace-5', 'pace-6'],
      run: 'short',
      from: { ms: 10 },
      at: { ms: 87 },
      ...STAGES,
      text: 'Now format needs 30 ms for each record. The records from read pile up in its buffer. Check and print are mostly idle. Format is the **bottleneck**: it sets the throughput of the whole pipeline.',
      ties: [
        { sentence: 'The records', at: { ms: 35 }, highlight: ['B: records'] },
        { sentence: 'Check and', at: taken('check', 2) },
      ],
      keywords: { 'records from read': 'B: records' },
    }),
    step('full', 'A full buffer slows the producer down', {
      aliases: ['first-direct', 'waits-for-format'],
      run: 'short',
      at: { ms: 129.9 },
      assumes: [atLeast('bufferRecords', 1)],
      text: 'Format’s **bounded buffer**, on machine B, holds four records and is full. B delays each acknowledgement, so the read stage is blocked. It can go on only when format takes a record from the buffer. This **backpressure** slows it to format’s pace.',
      note: 'Why bound the buffer at all? The read stage can produce about three records for each one that format consumes. With a long input, an unbounded buffer would therefore grow until memory ran out, and the output would come no sooner. Withholding the acknowledgement needs no extra message and no knowledge of the other stages’ speeds.',
      ...STAGES,
      highlight: ['B: Buffer'],
      suggestions: [{ label: 'Enlarge the buffers', set: { bufferRecords: 16 } }],
      invariants: ['buffer-bounds'],
      ties: [
        { sentence: 'B delays', at: { ms: 96 } },
        { sentence: 'It can go', at: taken('format', 4) },
      ],
      keywords: { full: 'B: Buffer' },
    }),
    step.withoutButtons('withheld', 'The ACK is withheld', {
      run: 'short',
      from: { ms: 61 },
      at: { ms: 116 },
      text: 'A runs the read stage, and B the format stage. While the buffer has room, each RECORD gets its ACK at once. Record #8 finds it full, so A must wait until format takes #4 out.',
      figures: ['sequence'],
      show: { lanes: ['A', 'B'], messages: ['A: RECORD', 'B: takes *'], axis: 'time' },
      waits: [{ lane: 'A', from: WITHHELD, to: { ...WITHHELD, kind: 'sendClose' } }],
      keywords: { RECORD: 'RECORD', ACK: 'ACK' },
    }),
    step('end', 'Four processors are not four times as fast', {
      aliases: ['end-with-print', 'end-on-one-side', 'end-shared'],
      run: 'usual',
      from: { ms: 130 },
      at: PRINTED,
      text: 'Over 100 records, format works three times as long as any other stage. One processor would need 6 s for all the work. The pipeline needs 3.3 s, which is a **speedup** of only 1.8. The speedup approaches four only if the stages are balanced and messages take little time.',
      note: 'Each record needs 10 + 30 + 10 + 10 = 60 ms of work, and format can deliver at best one record every 30 ms. So the speedup cannot exceed 60 ÷ 30 = 2, although there are four processors. The time for messages lowers it a little further.',
      figures: ['work'],
      show: { cards: false },
      highlight: ['Total work', 'Elapsed time'],
      ties: [{ sentence: 'One processor', at: taken('print', 100) }],
    }),
    step('ask-faster', 'What if the other stages get faster?', {
      from: { ms: 0 },
      at: { ms: 12 },
      text: 'Read, check and print are now twice as fast. Before, 100 records took {metric:makespanMs@usual}.',
      ...STAGES,
      ask: 'makespan',
      suggestions: [{ label: 'Make format twice as fast too', set: { formatMs: 15 } }],
    }),
    step.withoutButtons('ask-restart', 'What if a stage restarts?', {
      aliases: ['restart', 'gone', 'unheard', 'severed', 'silent', 'cut', 'short'],
      from: { ms: 1496 },
      at: { ms: 1499 },
      text: 'The stages have their earlier speeds again. Machine C runs check. It acknowledges record #45, and then reboots before print has that record. The reboot takes under a millisecond, and the pipes reconnect.',
      note: 'An acknowledgement covers one hop: it says that the next machine has the record in memory, not that the record has been printed. Only the two ends can tell whether the whole job was done. To detect the loss, print could check the records’ numbers. To repair it, the source would have to keep each record until print had confirmed it.',
      ...STAGES,
      highlight: ['check: #45'],
      ask: 'restart',
    }),
  ],
  predictions: [
    {
      id: 'makespan',
      question: 'How long do the 100 records take now?',
      run: 'faster',
      unit: 'ms',
      reveal: {
        to: { ms: 129.9 },
        highlight: ['format'],
        ties: [{ sentence: 'The faster', at: taken('check', 2) }],
      },
      metric: 'makespanMs',
      choices: [
        answer('About as long as before', '>', 3000),
        answerBetween(
          'About a quarter less',
          2200,
          3000,
          'The total work does fall by a quarter, but the stages overlap, so the elapsed time is not the sum of their times.',
        ),
        answer(
          'About half as long',
          '<',
          2200,
          'Three stages are twice as fast, but every record must still pass through format, which is unchanged.',
        ),
      ],
      because:
        'Format still needs 30 ms for each record, and about 3 ms for its messages. So the 100 records take {metric:makespanMs@faster}. The faster stages are only idle or blocked for longer.',
    },
    {
      id: 'restart',
      question: 'What is missing from the output?',
      run: 'restart',
      reveal: {
        to: { ms: 1546 },
        invariants: [],
        highlight: ['check: #45'],
        ties: [
          {
            sentence: 'Print goes',
            at: taken('print', 46),
            highlight: ['print: #44', 'print: #46'],
          },
        ],
      },
      metric: 'recordsLost',
      choices: [
        answer(
          'Nothing, because format resends',
          '=',
          0,
          'A sender resends only what has not been acknowledged, and it cannot see what becomes of a record afterwards.',
        ),
        answerBetween('Only what was in C’s memory', 1, 20),
        answer(
          'Everything after the reboot',
          '>',
          20,
          'The check stage restarts and accepts new records, so the stream goes on, and nothing marks the gap.',
        ),
      ],
      because:
        'C had acknowledged #45, so format does not resend it. Print goes from #44 to #46. Detecting the loss needs an **end-to-end check**.',
    },
  ],
  invariants: ['stream-whole', 'buffer-bounds', 'stages-finish'],
  suggestions: [
    { label: 'Balance the stages', set: { formatMs: 10 } },
    { label: 'Use one processor', set: { processors: 1 } },
  ],
  outcomes: [
    outcome('Stages that share a processor take turns', {
      when: [...COMPLETE, atMost('processors', 3)],
      witness: PRINT_ENDS,
      figures: ['work'],
      show: { cards: false },
      text: 'Their work adds up instead of overlapping. The {switch:records} records took **{metric:makespanMs}**.',
    }),
    outcome('Larger buffers do not remove the bottleneck', {
      when: [...COMPLETE, atLeast('bufferRecords', 16), is('variationPercent', 0)],
      witness: PRINT_ENDS,
      figures: ['stages'],
      text: 'A fast stage can run further ahead, but its records only wait in the buffer. The {switch:records} records take **{metric:makespanMs}**.',
    }),
    outcome('The busiest stage sets the pace', {
      when: [
        ...COMPLETE,
        metricIs('stageBusyPercent', '>', 70),
        { never: { kind: 'intervention' } },
      ],
      text: 'The {switch:records} records took **{metric:makespanMs}**. The busiest stage worked for {metric:stageBusyPercent} of that time, and spent the rest on messages and waiting.',
    }),
    outcome('The pipe is broken', {
      when: [{ occurs: { kind: 'pipeBroken' } }],
      witness: { kind: 'pipeBroken', entity: '*.read*' },
      ...ERRORS,
      text: 'A stage that cannot deliver its output stops, and so does every stage before it. No more records are read.',
      lesson: 'slow-or-dead',
    }),
    outcome('The pipe is broken', {
      when: [{ occurs: { kind: 'pipeBroken' } }],
      witness: { kind: 'pipeBroken', nth: -1 },
      ...ERRORS,
      text: 'A stage cannot deliver its output, so it stops and reports an error.',
      lesson: 'slow-or-dead',
    }),
  ],
  notes,
  takeaway: {
    title: 'The slowest stage sets the pace',
    picture: 'full',
    sources:
      'A pipe is a server process with a bounded buffer, which delays its reply while the buffer is full. The stage times are invented.',
    text: 'A pipeline runs at the speed of its slowest stage. Bounded buffers absorb variation and slow the producer down, but cannot remove a bottleneck.',
    slider: {
      question: 'How slow may the read stage be before it sets the pace?',
      switch: 'readMs',
      step: 'pace',
    },
    today:
      'A Linux pipe is also a bounded buffer: the writer blocks while it is full, and the reader while it is empty.',
    omits:
      'Records are not replayed after a crash. The failure timeout is scaled down for teaching: 10 s, where Amoeba waited 220 s.',
  },
}
