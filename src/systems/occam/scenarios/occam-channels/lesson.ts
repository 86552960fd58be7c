import { answer, is, isNot, type Lesson, outcome, step } from '../../../../document/shorthand.ts'

const RING = { shape: 'ring', side: 2, buffers: 'none', rounds: 1 }
const END = { kind: 'runEnd' }
const premise = [is('side', 2), is('buffers', 'none')]
const when = [is('order', 'par'), is('shape', 'ring')]

export const lesson: Lesson = {
  story: [
    step('problem', 'Synchronous channels', {
      at: { ms: 0 },
      text: 'Each Transputer must pass a value to its neighbour over a link. Occam uses **synchronous channels**: they have no buffer, so an output blocks until the other process inputs.',
      highlight: ['T*'],
    }),
    step('waits', 'An output waits', {
      at: { kind: 'occamWaits', where: { direction: 'output' } },
      text: 'The outputs start and block. In the **wait-for graph**, an arrow leads to the Transputer that must act next. The arrows form a cycle, which is harmless only if some Transputer on it can still input.',
      figure: 'wait-for',
      highlight: ['T*'],
    }),
    step('par', 'PAR inputs and outputs concurrently', {
      at: { kind: 'occamInput', nth: 4 },
      when,
      text: 'Each Transputer runs its input beside its output, in a **PAR**. So when DATA arrives, a process is ready to input it.',
      highlight: ['DATA', 'input *', 'T*: PAR'],
    }),
    step('ack', 'The ACK releases the sender', {
      at: { kind: 'occamFinished', nth: -1 },
      when,
      text: 'A link sends its ACK only once the value has been input. That completes the **rendezvous**, and the sender continues.',
      highlight: ['ACK'],
    }),
    step('deadlock', 'Deadlock', {
      at: END,
      when: [is('order', 'output-first'), is('buffers', 'none')],
      text: 'Every process is blocked in its output. The wait-for graph has a cycle that no running process can break.',
      figure: 'wait-for',
      highlight: ['deadlocked'],
    }),
    step('buffer', 'A buffer breaks the cycle', {
      at: END,
      when: [is('order', 'output-first'), isNot('buffers', 'none')],
      text: 'A **buffer process** on T1 inputs while T1’s main process is blocked in its output. That releases the sender, which can then input in its turn. One buffer in each ring is enough.',
      highlight: ['T1', 'ACK'],
    }),
    step('product', 'A systolic matrix product', {
      at: END,
      when: [is('order', 'par'), is('shape', 'grid'), is('rounds', 1)],
      text: 'One matrix moves along the rows and the other along the columns. With an **ALT**, a Transputer inputs whichever value comes first. It multiplies each pair and adds: its result is one element of the product.',
      figure: 'product',
      highlight: ['T*'],
    }),
    step('ask-seq', 'What if all output first?', {
      at: END,
      text: 'Replace PAR by **SEQ**, which runs its steps one after the other.',
      ask: 'all-output',
    }),
    step('ask-reversed', 'What if one inputs first?', {
      at: END,
      text: 'A deadlock needs a complete cycle.',
      ask: 'reversed',
    }),
  ],
  predictions: [
    {
      id: 'all-output',
      question: 'In a ring of four, every process outputs and then inputs. How many block forever?',
      overrides: { ...RING, order: 'output-first' },
      premise,
      metric: 'processesDeadlocked',
      choices: [
        answer('None', '=', 0),
        answer('Only the last', '=', 1),
        answer('All four', '=', 4),
      ],
      because:
        'Each waits for its neighbour to input, but the neighbour is blocked in its own output. This cycle is a **deadlock**.',
      reveal: { to: END, figure: 'wait-for', highlight: ['deadlocked'] },
    },
    {
      id: 'reversed',
      question: 'T1 inputs first; the other three still output first. How many values get through?',
      overrides: { ...RING, order: 'one-reversed' },
      premise,
      metric: 'exchangesDone',
      choices: [
        answer('None', '=', 0),
        answer('Only the one for T1', '=', 1),
        answer('All four', '=', 4),
      ],
      because:
        'T1 releases T4, which can then input and release T3, and so on backwards round the ring.',
      reveal: { to: END, highlight: ['T1: SEQ', 'ACK'] },
    },
  ],
  invariants: ['meet-together', 'channels-progress'],
  suggestions: [
    { label: 'Output first, with one buffer', set: { order: 'output-first', buffers: 'one' } },
    { label: 'Crash T3', action: 'crash', target: 'T3', at: { kind: 'occamWaits' } },
    { label: 'Multiply 3 × 3 matrices', set: { shape: 'grid', side: 3 } },
  ],
  outcomes: [
    outcome('A Transputer stops', {
      when: [{ occurs: { kind: 'crash' } }],
      text: 'These channels have no timeout, so any process that still needs it waits forever. Values transferred: {metric:exchangesDone}.',
    }),
    outcome('A link loses data', {
      when: [{ occurs: { kind: 'lost' } }],
      text: 'Links are assumed to be reliable. Nothing is retransmitted, and the sender stays blocked.',
    }),
  ],
  takeaway: {
    text: 'With synchronous channels, sending is waiting, and a cycle of blocked processes is a deadlock. Break it by changing the order, adding a buffer, or communicating concurrently.',
    today: 'Go’s unbuffered channels and select; MPI_Ssend and MPI_Sendrecv.',
    omits:
      'Real links acknowledge each byte and have no header. Occam’s timers and priorities are left out.',
    next: 'computer-room',
  },
}
