import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, isNot, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const END = { kind: 'runEnd' }
const show = { cards: false }
const GRAPH = { figure: 'wait-for', show }
const STAGE = { figures: ['topology'] }
const BLOCKED = { blocked: 'output*blocked' }
const input = (host: string) => ({ kind: 'occamInput', entity: `${host}.*` })
const waits = (nth: number) => ({ kind: 'occamWaits', nth })
/** T3’s DATA has arrived, and T4 is still computing. */
const STILL_BLOCKED = { ms: 0.035 }
const CRASH = { label: 'Crash T3', action: 'crash', target: 'T3', at: waits(1) } as const
const MULTIPLY = { label: 'Multiply 3 × 3 matrices', set: { order: 'par', shape: 'grid', side: 3 } }
const FINISHED = { kind: 'occamFinished', nth: -1 }
const stuck = (limit: string) => ({ occurs: { kind: 'limit', where: { limit } } })
const BUFFER = { label: 'Add one buffer process', set: { buffers: 'one' } }

export const lesson: Lesson = {
  runs: [
    run('busy', 'T4 computes first', { overrides: { computeMicros: 40 } }),
    run('seq', 'SEQ: output, then input', { overrides: { order: 'output-first' } }),
    run('reversed', 'SEQ, but T1 inputs first', { overrides: { order: 'one-reversed' } }),
    run('par', 'PAR: output and input at once'),
  ],
  story: [
    step('problem', 'An output waits for its input', {
      aliases: ['waits'],
      ...STAGE,
      run: 'busy',
      from: waits(1),
      at: STILL_BLOCKED,
      show: { machines: ['T3', 'T4'] },
      assumes: [is('buffers', 'none')],
      text: 'Four processors, called Transputers, run Occam programs in a ring. Each **outputs** (sends) a value and **inputs** (receives) one, here in parallel. T3 outputs DATA to T4. But T4 is still computing. On a **synchronous channel**, T3’s output stays blocked until T4 takes the value.',
      highlight: ['DATA', 'T3: output*'],
      ties: [{ sentence: 'But T4', at: STILL_BLOCKED }],
      keywords: { ...BLOCKED, DATA: 'DATA' },
    }),
    step('input', 'The input releases the sender', {
      ...STAGE,
      run: 'busy',
      historyFrom: waits(1),
      from: STILL_BLOCKED,
      at: { kind: 'occamOutput', entity: 'T3.*' },
      show: { machines: ['T1', 'T3', 'T4'] },
      assumes: [is('buffers', 'none')],
      text: 'T4 finishes its work, and reaches its input. It takes the value, and sends an ACK. Only then is T3’s output done. Such a meeting of sender and receiver is called a **rendezvous**. T4’s own value is still on its way to T1.',
      note: 'The ACK means that the receiving process has taken the value, not merely that the value has arrived. A completed output thus tells the sender how far the receiver has got: the channel synchronizes the two as well as carrying data. A sender can never run ahead, so there is no queue to allocate and none that can overflow.',
      highlight: ['T3: DATA', 'T4: ACK'],
      ties: [
        { sentence: 'It takes', at: input('T4') },
        {
          sentence: 'Only then',
          at: { kind: 'occamOutput', entity: 'T3.*' },
          highlight: ['T3: output*'],
        },
      ],
      keywords: { ACK: 'ACK' },
      invariants: ['meet-together'],
    }),
    step('ask-seq', 'What if all output first?', {
      aliases: ['deadlock'],
      at: { ms: 0 },
      ...STAGE,
      text: 'Now each Transputer first outputs to the next one, and only then inputs from the previous one. Occam calls such a sequence of statements a **SEQ**.',
      ask: 'all-output',
      suggestions: [BUFFER],
    }),
    step('cycle', 'The waits form a cycle', {
      ...GRAPH,
      run: 'seq',
      from: END,
      at: END,
      text: 'In a **wait-for graph**, an arrow means “waits for”. T1’s output waits for T2’s input. Because of the SEQ, that input waits for T2’s output, and so on.\n\nThe arrows form a cycle, so none of the eight statements can ever end.',
      note: 'Each statement here waits for exactly one other, and cannot be interrupted. A cycle is then a deadlock: each member could end only after the next, and so only after itself. No message was lost, and no machine has failed. Faster links would not help either, because the cycle follows from the order of the statements and not from their timing.',
      highlight: ['T1 output', 'T2 input'],
      suggestions: [BUFFER],
    }),
    step.withoutButtons('ask-reversed', 'What if one process reverses the order?', {
      ...STAGE,
      at: waits(4),
      text: 'T1 does its input first and its output second. The other three still begin with their output.',
      note: 'The cycle needed every input to wait for an output on the same Transputer. T1’s input now waits for no such output, so the cycle becomes a chain, which unwinds from that end. The price is time: the outputs complete one after another, so a larger ring takes longer. If all four did their input first, they would deadlock again.',
      highlight: ['T1: input*'],
      ask: 'reversed',
    }),
    step('par', 'PAR breaks the cycle everywhere', {
      aliases: ['buffer'],
      ...STAGE,
      run: 'par',
      from: { ms: 0 },
      at: END,
      assumes: [is('order', 'par')],
      text: 'In a **PAR**, as at the start, the input and the output are concurrent processes. Every input is ready even while the output is blocked, so there is no cycle. All four Transputers take their DATA at once, and each sends its ACK.',
      suggestions: [],
      highlight: ['DATA', 'ACK'],
      ties: [
        { sentence: 'Every input', at: waits(8) },
        { sentence: 'All four', at: input('T1') },
      ],
      keywords: { ...BLOCKED, DATA: 'DATA', ACK: 'ACK' },
    }),
    step('ack', 'With PAR, all four finish together', {
      run: 'reversed',
      from: waits(1),
      at: END,
      figure: 'outputs',
      show,
      compare: { run: 'par', from: waits(1), at: END, place: 'below' },
      text: 'With one Transputer reversed, the outputs complete one after another.\n\nWith PAR, all four complete together, and the exchange takes about half as long.',
      suggestions: [MULTIPLY, CRASH],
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
      question: 'How many of the four outputs complete?',
      metric: 'exchangesDone',
      choices: [
        answer('None of them', '=', 0),
        answer(
          'Only the first',
          '=',
          1,
          'Being first does not help, because the receiver begins with its own output and not with an input.',
        ),
        answer(
          'All but the last',
          '=',
          3,
          'A ring has no last member: each Transputer’s receiver is itself blocked in an output.',
        ),
        answer(
          'All four',
          '=',
          4,
          'That would need a buffer somewhere in the ring, but here an output ends only when the neighbour inputs.',
        ),
      ],
      because:
        'Each output is blocked until the neighbour inputs. But no input can start before its own Transputer’s output ends. This is a **deadlock**.',
      reveal: {
        to: END,
        highlight: ['DATA'],
        ties: [
          { sentence: 'Each output', at: waits(4) },
          { sentence: 'But no', at: { ms: 0.01 } },
        ],
        keywords: { ...BLOCKED, deadlock: 'deadlocked' },
      },
    },
    {
      id: 'reversed',
      run: 'reversed',
      question: 'How many of the four values get through?',
      metric: 'exchangesDone',
      choices: [
        answer(
          'None of them',
          '=',
          0,
          'Three outputs are blocked at first, but T1 is ready to input, so the waits no longer form a cycle.',
        ),
        answer(
          'Only the one for T1',
          '=',
          1,
          'That transfer also ends T4’s output, so T4 moves on to its own input.',
        ),
        answer('All four', '=', 4),
      ],
      because:
        'T1’s input releases T4 with an ACK. T4 can then input, and releases T3. So it goes on, backwards round the ring.',
      reveal: {
        to: END,
        highlight: ['ACK'],
        ties: [
          { sentence: 'T1’s', at: input('T1') },
          { sentence: 'T4 can', at: input('T4') },
          { sentence: 'So it', at: input('T3') },
        ],
        keywords: { ACK: 'ACK' },
      },
    },
  ],
  invariants: ['meet-together', 'channels-progress'],
  suggestions: [CRASH],
  outcomes: [
    outcome('No neighbour learns of the crash', {
      when: [{ occurs: { kind: 'crash' } }, stuck('process-gone')],
      witness: END,
      ...STAGE,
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
  notes,
  takeaway: {
    title: 'A cycle of waits is a deadlock',
    text: 'With synchronous channels, sending is waiting. Break the cycle by changing the order in one process, adding a buffer, or communicating concurrently.',
    picture: { ...STAGE, run: 'seq', from: { ms: 0 }, at: END, highlight: ['DATA'] },
    today:
      'In Go, a send on an unbuffered channel also waits for the receiver, so the same cycle causes a deadlock.',
    sources:
      'Mullender (1988) mentions Occam on networks of Transputers. The semantics of channels, SEQ, PAR and ALT are written from memory, and the switching time is illustrative.',
    omits:
      'Real links acknowledge each byte and have no header. Occam’s timers and priorities are left out.',
  },
}
