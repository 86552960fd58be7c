import {
  answer,
  answerBetween,
  atLeast,
  atMost,
  defaultsOf,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { parameters } from './parameters.ts'

/** The explanations describe the default workload, so the questions fix it. */
const DEFAULTS = defaultsOf(parameters)

export const lesson: Lesson = {
  story: [
    step('problem', 'Pipeline parallelism', {
      at: { ms: 0 },
      text: 'Every record passes through four **stages**: read, format, check and print.\n\nWith a processor for each stage, is the **pipeline** four times as fast?',
      highlight: ['read', 'format', 'check', 'print'],
    }),
    step('first', 'Buffers connect the stages', {
      at: { kind: 'sendClose', entity: 'A.read/send2' },
      when: [is('processors', 4), atLeast('bufferRecords', 1)],
      text: 'Read sends each RECORD to a **bounded buffer** on B, which holds {switch:bufferRecords}. The ACK means “buffered”, not “processed”, and lets read continue.',
      figure: 'sequence',
      highlight: ['RECORD', 'ACK', 'B: Buffer'],
      look: ['*'],
    }),
    step('first-direct', 'No buffer: a rendezvous', {
      at: { kind: 'recordTaken', entity: '*.format' },
      when: [is('bufferRecords', 0)],
      text: 'Read must wait until format takes each record.',
      highlight: ['read', 'format'],
      look: ['*'],
    }),
    step('staircase', 'The stages overlap', {
      at: { kind: 'recordPassed', entity: '*.print' },
      text: 'Record #1 has passed through all four stages in turn. Meanwhile the earlier stages have started on later records.',
      highlight: ['#1'],
      look: ['*'],
    }),
    step('full', 'Backpressure', {
      at: { kind: 'recordPassed', entity: '*.format', nth: 7 },
      when: [
        is('processors', 4),
        atLeast('formatMs', 30),

        atMost('recordBytes', 1024),
        is('bufferRecords', 4),
        atLeast('records', 20),
        is('recordsPerMessage', 1),
        atMost('readMs', 10),
      ],
      text: 'Read is faster than format, so B’s buffer fills up. B then withholds its ACK, and read is **blocked** until there is room. This is **backpressure**.',
      highlight: ['blocked', 'B: Buffer'],
      look: ['*'],
    }),
    step('pace', 'The slowest stage is the bottleneck', {
      at: { kind: 'recordPassed', entity: '*.format', nth: 10 },
      when: [
        is('processors', 4),
        atLeast('formatMs', 30),
        atMost('readMs', 20),
        atMost('checkMs', 20),
        atMost('printMs', 20),
        atMost('recordBytes', 1024),
      ],
      text: 'Format needs {switch:formatMs} per record and is almost never idle. The gaps show check and print waiting for it.\n\nThe **bottleneck** sets the throughput of the whole pipeline.',
      highlight: ['format'],
      look: ['*'],
    }),
    step('restart', 'Check restarts', {
      at: { kind: 'reboot', entity: 'C' },
      when: [is('happens', 'check-restarts'), is('processors', 4)],
      text: 'Any records in C’s memory are lost. They were already acknowledged, so format does not resend them.',
      highlight: ['C'],
      look: ['*'],
    }),
    step('gone', 'A broken pipe propagates upstream', {
      at: { kind: 'pipeBroken', entity: '*.read' },
      when: [is('happens', 'print-goes'), is('processors', 4)],
      text: 'D has crashed. Check times out and closes its input, which stops format and then read.',
      highlight: ['D', 'broken pipe'],
      look: ['*'],
    }),
    step('cut', 'A timeout aborts the stream', {
      at: { kind: 'streamCut', entity: '*.print' },
      when: [is('happens', 'format-unheard')],
      text: 'Format cannot tell whether its record arrived, and stops. Later stages get an **error**, so they do not mistake a partial stream for a complete one.',
      highlight: ['broken pipe', 'input aborted'],
      look: ['*'],
    }),
    step('short', 'Both sides detect the partition', {
      at: { kind: 'streamCut', entity: '*.print' },
      when: [is('happens', 'cable-cut'), is('processors', 4)],
      text: 'Format times out while sending. Check is only waiting, so its host probes format and aborts the input when that times out.',
      highlight: ['partition', 'input aborted'],
      look: ['*'],
    }),
    step('end', 'The speedup', {
      at: { kind: 'streamEnded', entity: '*.print' },
      when: [is('happens', 'nothing'), is('processors', 4)],
      text: 'One processor would do the total work in sequence, so the **speedup** is about total work ÷ elapsed time.\n\nThe stream cannot finish sooner than its busiest stage. The speedup approaches four only if the stages are balanced.',
      figure: 'work',
      highlight: ['Total work', 'Elapsed time'],
      look: ['*'],
    }),
    step('end-shared', 'Stages that share a processor take turns', {
      at: { kind: 'streamEnded', entity: '*.print' },
      when: [is('happens', 'nothing'), atMost('processors', 3)],
      text: 'Their work adds up instead of overlapping. The stream of {switch:records} records took **{metric:makespanMs}**.',
      highlight: ['print'],
      look: ['*'],
    }),
    step('ask-faster', 'What if the other stages get faster?', {
      at: { kind: 'runEnd' },
      text: 'By default, format takes 30 ms per record and the others 10 ms each.',
      highlight: ['read', 'check', 'print'],
      ask: 'makespan',
    }),
    step('ask-restart', 'What if a stage restarts?', {
      at: { kind: 'runEnd' },
      text: 'Records are kept only in memory.',
      highlight: ['check'],
      ask: 'restart',
    }),
  ],
  predictions: [
    {
      id: 'makespan',
      question:
        'Read, check and print become twice as fast. Format still takes 30 ms. How long do 100 records take?',
      overrides: { ...DEFAULTS, readMs: 5, checkMs: 5, printMs: 5 },
      unit: 'ms',
      premise: [is('formatMs', 30), is('readMs', 5), is('records', 100)],
      reveal: {
        from: { ms: 0 },
        to: { kind: 'streamEnded', entity: '*.print' },
        figure: 'work',
        highlight: ['format', 'Elapsed time'],
      },
      metric: 'makespanMs',
      choices: [
        answer('About half as long', '<', 2200),
        answerBetween('About a quarter less', 2200, 3000),
        answer('As long as before: over 3 s', '>', 3000),
      ],
      because: 'Format still needs 100 × 30 ms. The faster stages only wait longer.',
    },
    {
      id: 'restart',
      question: 'C reboots while check is working on a record. What is missing from the output?',
      overrides: { ...DEFAULTS, happens: 'check-restarts' },
      premise: [
        {
          occurs: {
            kind: 'reboot',
            entity: 'C',
            after: { kind: 'recordTaken', entity: 'C.check', where: { item: 45 } },
          },
        },
        { never: { kind: 'recordTaken', entity: 'D.print', where: { item: 45 } } },
      ],
      reveal: { from: { ms: 1400 }, to: { ms: 1650 }, highlight: ['check: #45', 'down'] },
      metric: 'recordsLost',
      choices: [
        answer('Nothing: format resends the record', '=', 0),
        answerBetween('Only what was in C’s memory', 1, 20),
        answer('Everything after the reboot', '>', 20),
      ],
      because:
        'Record #45 never reaches print. C had acknowledged it, so format does not resend it. Detecting the loss needs an **end-to-end** check.',
    },
  ],
  invariants: ['stream-whole', 'buffer-bounds', 'stages-finish'],
  suggestions: [
    {
      label: 'Crash the last stage',
      action: 'crash',
      target: 'D',
      at: { kind: 'recordPassed', entity: '*.print', nth: 5 },
      when: [is('processors', 4)],
    },
    { label: 'Balance the stages', set: { formatMs: 10 } },
    { label: 'Use one processor', set: { processors: 1 } },
  ],
  outcomes: [
    outcome('The stream completes', {
      when: [
        { occurs: { kind: 'streamEnded', entity: '*.print*' } },
        metricIs('recordsLost', '=', 0),
      ],
      text: 'As many records were printed as were read, in {metric:makespanMs}.',
    }),
    outcome('The output is silently wrong', {
      when: [{ occurs: { kind: 'streamEnded', entity: '*.print*' } }],
      text: 'The stream ended normally, but the number of records printed differs from the number read. Each acknowledgement covers only one hop.',
      lesson: 'lost-reply',
    }),
    outcome('The pipe is broken', {
      when: [{ occurs: { kind: 'pipeBroken' } }],
      text: 'A stage could not deliver its output and stopped. Records read but never printed: {metric:recordsLost}.',
      lesson: 'slow-or-dead',
    }),
    outcome('The stream is aborted', {
      when: [{ occurs: { kind: 'streamCut' } }],
      text: 'A stage lost its input and reported an error instead of a normal end.',
      lesson: 'slow-or-dead',
    }),
    outcome('The stream does not finish', {
      when: [{ never: { kind: 'streamEnded', entity: '*.print*' } }],
      text: 'The last stage never saw the end of the stream.',
    }),
  ],
  takeaway: {
    text: 'A pipeline runs at the speed of its slowest stage. Bounded buffers absorb variation and slow the producer down, but cannot remove a bottleneck.',
    today: 'Unix pipes, TCP flow control and stream processors such as Flink.',
    omits:
      'Replay after a crash. Stage times are invented, and the failure timeout is scaled down for teaching: 10 s, where Amoeba waited 220 s.',
    next: 'parallel-make',
  },
}
