import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  repairs,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, atMost, is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenRaised(
    'processors',
    [
      stays('makespanSeconds'),
      before(atLeast('processors', 24)),
      is('program', 'lesson'),
      atMost('files', 20),
      is('placement', 'asks'),
    ],
    'There is already a worker for every ready job. More cannot shorten the critical path, or the queue at the file server.',
  ),
  whenRaised(
    'processors',
    [falls('makespanSeconds')],
    'More ready jobs run at once. But the critical path is no shorter, and all workers share one file server. One more worker can even slow the build a little.',
  ),
  whenLowered(
    'processors',
    [rises('makespanSeconds')],
    'Fewer jobs run at once, so ready jobs wait in the master’s queue for a worker.',
  ),
  whenSet(
    'order',
    'longest-first',
    [falls('makespanSeconds'), is('program', 'lesson'), atLeast('biggestFactor', 2)],
    'big.o starts first, so the small jobs run beside it.',
  ),
  whenSet(
    'order',
    'as-given',
    [rises('makespanSeconds'), is('program', 'lesson'), atLeast('biggestFactor', 2)],
    'big.o starts late, so the other workers run out of jobs, and the link waits for this straggler.',
  ),
  whenSet(
    'graph',
    'missing',
    [breaks('prerequisites-first')],
    'make no longer knows that lexer.o needs tables.h, and starts it too early. The compiler reads the old contents, and nobody reports an error.',
  ),
  whenSet(
    'graph',
    'complete',
    [repairs('prerequisites-first')],
    'make knows that lexer.o needs tables.h, and holds that job back until the header has been built.',
  ),
  whenChanged(
    'biggestFactor',
    [follows('makespanSeconds'), follows('criticalPathSeconds')],
    'One worker compiles the biggest file alone, and the link must wait for it. No number of workers can shorten that path.',
  ),
  whenChanged(
    'biggestFactor',
    [stays('makespanSeconds'), follows('criticalPathSeconds'), is('order', 'longest-first')],
    'The biggest file starts first and the small jobs run beside it, so its length hardly matters until it outlasts them all.',
  ),
  whenSet(
    'answers',
    'when-begun',
    [breaks('virtual-processors'), is('placement', 'run-server')],
    'make takes the host’s early reply to mean that the target is built, so it starts further jobs while that one is still running.',
  ),
  whenSet(
    'answers',
    'when-done',
    [repairs('virtual-processors'), is('placement', 'run-server')],
    'A host replies only when its target is built, so a virtual processor takes its next job only after the last has ended.',
  ),
  whenChanged(
    'answers',
    [stays('makespanSeconds'), is('placement', 'asks')],
    'Only a host that the run server has chosen sends this reply. Self-scheduling workers always report when they are done.',
  ),
]
