import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, isNot, type Lesson } from '../../../../document/shorthand.ts'

const END = { kind: 'runEnd' }
const show = { cards: false }
const GRAPH = { figure: 'wait-for', show }
const waits = (nth: number) => ({ kind: 'occamWaits', nth })
const CRASH = { label: 'Crash T3', action: 'crash', target: 'T3', at: waits(1) } as const
const MULTIPLY = { label: 'Multiply 3 × 3 matrices', set: { order: 'par', shape: 'grid', side: 3 } }
const FINISHED = { kind: 'occamFinished', nth: -1 }
const stuck = (limit: string) => ({ occurs: { kind: 'limit', where: { limit } } })
const BUFFER = { label: 'Add one buffer process', set: { buffers: 'one' } }

export const lesson: Lesson = {
  runs: [
    run('seq', 'SEQ: output, then input', { overrides: { order: 'output-first' } }),
    run('reversed', 'SEQ, but T1 inputs first', { overrides: { order: 'one-reversed' } }),
    run('par', 'PAR: output and input at once'),
  ],
  story: [
    step('problem', 'An output waits for its input', {
      aliases: ['waits'],
      run: 'reversed',
      from: waits(1),
      at: { kind: 'occamOutput', entity: 'T3.*' },
      show: {
        machines: ['T3', 'T4'],
        axis: 'time',
        cards: false,
        messages: ['T3: DATA', 'T4: ACK', 'T3: blocked*', 'T4: input*'],
      },
      text: 'T3 and T4 are Transputers, processors joined by a link. Occam’s **synchronous channels** have no buffer, so T3’s output is blocked until T4 inputs the value.\n\nThe DATA arrives before T4 is ready for it, so the link withholds its ACK until T4’s input.',
      highlight: ['T3: blocked*', 'ACK'],
      invariants: ['meet-together'],
    }),
    step('ask-seq', 'What if all output first?', {
      aliases: ['deadlock'],
      at: { ms: 0 },
      figures: ['ring'],
      show,
      compare: { at: { ms: 0 }, figures: ['code'], place: 'below' },
      text: 'In a ring of four, each Transputer runs a **SEQ**: it outputs to the next, and then inputs.',
      ask: 'all-output',
      suggestions: [BUFFER],
    }),
    step.withoutButtons('ask-reversed', 'What if one inputs first?', {
      ...GRAPH,
      at: waits(4),
      text: 'T1 now inputs first, while the other three still output first.',
      highlight: ['T1 input'],
      ask: 'reversed',
    }),
    step('par', 'PAR breaks the cycle everywhere', {
      aliases: ['buffer'],
      ...GRAPH,
      run: 'seq',
      at: END,
      compare: { run: 'par', at: waits(8), place: 'below' },
      text: 'In a **PAR**, the input and the output are separate, concurrent processes. No input waits for an output of its own Transputer.\n\nEvery blocked output therefore points at an input that is ready, and there is no cycle.',
      suggestions: [BUFFER],
    }),
    step('ack', 'All four transfers overlap', {
      run: 'reversed',
      from: waits(1),
      at: END,
      show: { ...show, axis: 'time', messages: ['blocked*'] },
      compare: { run: 'par', from: waits(1), at: END, place: 'below' },
      text: 'With one Transputer reversed, the outputs complete one after another.\n\nWith PAR, all four complete together, and the exchange takes about half as long.',
      suggestions: [MULTIPLY],
    }),
    step.withoutButtons('product', 'A systolic matrix product', {
      at: END,
      when: [is('order', 'par'), is('shape', 'grid'), is('rounds', 1)],
      figure: 'product',
      show,
      text: 'On a torus, one matrix moves along the rows and the other along the columns. Each Transputer multiplies each pair of values and adds: its result is one element of the product.',
    }),
  ],
  predictions: [
    {
      id: 'all-output',
      run: 'seq',
      question: 'How many of them stay blocked forever?',
      metric: 'processesDeadlocked',
      choices: [
        answer('All four', '=', 4),
        answer('Only the last', '=', 1),
        answer('None of them', '=', 0),
      ],
      because:
        'Each output waits for the neighbour’s input, which cannot start before the neighbour’s own output ends. In this **wait-for graph**, an arrow means “waits for”, and a cycle is a **deadlock**.',
      reveal: { to: END, ...GRAPH, highlight: ['T1 output', 'T2 input'] },
    },
    {
      id: 'reversed',
      run: 'reversed',
      question: 'How many of the four values get through?',
      metric: 'exchangesDone',
      choices: [
        answer('None of them', '=', 0),
        answer('Only the one for T1', '=', 1),
        answer('All four', '=', 4),
      ],
      because:
        'T1’s input releases T4, which can then input and release T3, and so on backwards round the ring.',
      reveal: {
        from: waits(1),
        to: END,
        figure: 'sequence',
        highlight: ['ACK'],
        invariants: ['channels-progress'],
      },
    },
  ],
  invariants: ['meet-together', 'channels-progress'],
  suggestions: [CRASH],
  outcomes: [
    outcome('No neighbour learns of the crash', {
      when: [{ occurs: { kind: 'crash' } }, stuck('process-gone')],
      witness: END,
      figures: ['wait-for'],
      show,
      text: 'These channels have no timeout. A process that needs the crashed Transputer stays blocked, and so does any that waits for that process.',
    }),
    outcome('A buffer breaks the cycle', {
      when: [is('order', 'output-first'), isNot('buffers', 'none'), is('shape', 'ring')],
      witness: FINISHED,
      figures: ['sequence'],
      show,
      highlight: ['T1: buffers*'],
      text: 'A **buffer process** inputs while its Transputer’s main process is blocked in an output. That releases the sender, which can then input in its turn.',
    }),
    outcome('The torus multiplies two matrices', {
      when: [is('shape', 'grid'), { never: { kind: 'intervention' } }],
      witness: FINISHED,
      figures: ['product'],
      show,
      text: 'One matrix moves along the rows and the other along the columns, in {metric:exchangesDone} transfers. Each Transputer computes one element of the product.',
    }),
  ],
  takeaway: {
    title: 'A cycle of waits is a deadlock',
    text: 'With synchronous channels, sending is waiting. Break the cycle by changing the order in one process, adding a buffer, or communicating concurrently.',
    picture: 'par',
    today:
      'Go’s unbuffered channels and MPI_Ssend block in the same way; select and MPI_Sendrecv avoid the cycle.',
    sources:
      'Mullender (1988) mentions Occam on networks of Transputers. The semantics of channels, SEQ, PAR and ALT are written from memory, and the switching time is illustrative.',
    omits:
      'Real links acknowledge each byte and have no header. Occam’s timers and priorities are left out.',
    next: 'computer-room',
  },
}
