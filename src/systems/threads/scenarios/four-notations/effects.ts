import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  measured,
  opposes,
  stays,
  whenChanged,
  whenLowered,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'notation',
    'ada',
    [falls('bufferUsers')],
    'One task owns the buffer, so no lock is needed. Every put and take is a rendezvous with that task, which costs further context switches.',
  ),
  whenSet(
    'notation',
    'algol68',
    [falls('underflows')],
    'A semaphore remembers its signals. One V lets exactly one P through, so the item is reserved for the consumer that is woken.',
  ),
  whenSet(
    'notation',
    'algol68',
    [differs('contextSwitches'), before(isNot('notation', 'implicit'))],
    'Semaphores count the items and the free slots, so a consumer that is woken always finds its item, and need not test again.',
  ),
  whenSet(
    'notation',
    'modula',
    [
      differs('contextSwitches'),
      before(isNot('notation', 'implicit')),
      metricIs('underflows', '=', 0),
    ],
    'The threads take turns in the monitor themselves. A signal reserves nothing, so a woken consumer may find the buffer empty, and must wait again.',
  ),
  whenSet(
    'notation',
    'implicit',
    [falls('bufferUsers')],
    'There is no buffer to guard: the evaluator splits a sum among the processors by itself, and pays for each fork.',
  ),
  whenSet(
    'waitingTest',
    'if',
    [breaks('buffer-bounds')],
    'Signal does not hand over the lock, so another consumer takes the item first. The woken one goes on without testing, and finds the buffer empty.',
  ),
  whenSet(
    'waitingTest',
    'while',
    [falls('underflows')],
    'A woken consumer tests the buffer again. If another has taken the item meanwhile, it goes back to waiting.',
  ),
  whenLowered(
    'consumers',
    [falls('underflows'), is('consumers', 1)],
    'Nobody can overtake a single consumer, so it always finds the item for which it was signalled, even with IF.',
  ),
  whenChanged(
    'consumers',
    [follows('contextSwitches'), isNot('notation', 'implicit')],
    'The consumers compete for the same items, so the more there are, the more often one must block and be woken again.',
  ),
  whenChanged(
    'grain',
    [measured('speedupRatio'), opposes('contextSwitches'), is('notation', 'implicit')],
    'Each fork costs as much as 20 additions. The smaller the pieces, the more forks and context switches the same sum needs. But with fewer pieces than processors, some processors stay idle.',
  ),
  whenChanged(
    'grain',
    [stays('contextSwitches'), isNot('notation', 'implicit')],
    'Only implicit parallelism divides a sum into pieces, and this run uses another notation.',
  ),
]
