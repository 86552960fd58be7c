import {
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenChanged(
    'computeMicros',
    [follows('makespanMs')],
    'A channel makes the earlier of its two ends wait, so one Transputer’s work also holds up its neighbours.',
  ),
  whenSet(
    'order',
    'output-first',
    [breaks('channels-progress')],
    'Each output waits for the neighbour’s input, which cannot start before that neighbour’s own output ends. The waits form a cycle.',
  ),
  whenSet(
    'order',
    'one-reversed',
    [falls('processesDeadlocked')],
    'One Transputer inputs first, which releases its neighbour. That one can then input in its turn, and so on round the ring.',
  ),
  whenSet(
    'order',
    'one-reversed',
    [rises('makespanMs')],
    'Each output completes only when the neighbour has finished its own, so the transfers happen one after another instead of together.',
  ),
  whenSet(
    'order',
    'par',
    [differs('linkBusyPercent'), metricIs('processesDeadlocked', '=', 0)],
    'Input and output are concurrent, so every input is ready even while the output is blocked. All transfers happen at once.',
  ),
  whenSet(
    'shape',
    'grid',
    [rises('exchangesDone')],
    'On the torus, one matrix moves along the rows and the other along the columns, so each Transputer exchanges two values in every step.',
  ),
  whenSet(
    'shape',
    'ring',
    [falls('exchangesDone')],
    'On the ring, each Transputer passes just one value to one neighbour.',
  ),
  whenChanged(
    'side',
    [follows('makespanMs'), is('order', 'one-reversed'), is('shape', 'ring')],
    'The outputs complete one after another round the ring, so the time grows with the number of Transputers.',
  ),
  whenChanged(
    'side',
    [follows('exchangesDone'), stays('makespanMs'), is('order', 'par')],
    'Each pair of neighbours has a link of its own, so all transfers happen at once, however many Transputers there are.',
  ),
  whenChanged(
    'side',
    [follows('processesDeadlocked')],
    'The cycle of waits runs through the whole ring, so every Transputer in it is deadlocked.',
  ),
  whenSet(
    'buffers',
    ['one', 'all'],
    [falls('processesDeadlocked')],
    'A buffer process inputs while its Transputer’s main process is blocked in an output. That releases the sender, and breaks the cycle.',
  ),
  whenSet(
    'buffers',
    'all',
    [falls('makespanMs')],
    'A buffer takes each value at once, so no output has to wait for the neighbour to reach its input.',
  ),
  whenSet(
    'buffers',
    'none',
    [breaks('channels-progress')],
    'Without a buffer, each output waits for the neighbour’s input, which cannot start before that neighbour’s own output ends.',
  ),
  whenChanged(
    'rounds',
    [follows('exchangesDone')],
    'Every round makes the same transfers again, and a Transputer begins its next round as soon as it has finished its own part.',
  ),
]
