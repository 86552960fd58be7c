import {
  breaks,
  type Effect,
  falls,
  rises,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'algorithm',
    'ring',
    [falls('leaders'), breaks('agreed')],
    'This ring algorithm assumes that nothing fails. It neither watches its leader nor skips a failed process or link, so it cannot replace a leader that has crashed.',
  ),
  whenSet(
    'algorithm',
    'ring',
    [falls('cost'), metricIs('leaders', '=', 1)],
    'Each process sends only to its successor, and lower numbers are dropped on the way, so only the highest goes all round the ring. Nobody has to ask every process above it.',
  ),
  whenSet(
    'algorithm',
    'bully',
    [rises('cost'), metricIs('leaders', '=', 1)],
    'Each process that joins the election asks all those above it, and each of them answers. That costs more messages, but needs no intact ring.',
  ),
]
