/** Record kinds of systems/naming. */
import { flag, number, oneOf, point } from '../../simulation/trace/declaration.ts'

export const records = {
  // Names
  nameHeld: point(220, 'message', 'process', {
    entry: number('the name'),
    isManager: flag('whether it manages the name from now on'),
  }),
  nameAnswered: point(221, 'message', 'process', {
    entry: number('the name'),
    answer: oneOf(['claimed', 'opened'], 'it replies that it has the name, or opens it'),
  }),
  nameSought: point(222, 'message', 'process', {
    entry: number('the name'),
    method: oneOf(['hint', 'multicast'], 'it uses its cached hint, or multicasts a query'),
  }),
  nameOpened: point(223, 'message', 'process', {
    entry: number('the name'),
    outcome: oneOf(['failed', 'opened', 'hintFailed']),
  }),
}
