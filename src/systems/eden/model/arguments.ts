/** The arguments of this system's programs. */
import { arg } from '../../../simulation/kernel/api.ts'

const nodes = arg.processes('the nodes on which the object can run')

export const CHECKSITE_ARGS = {
  nodes,
  omit: arg.oneOf(['nothing', 'epoch-test', 'second-block'], 'a safeguard to leave out', 'nothing'),
}

const capability = arg.text('the object’s location-independent name', 'mailbox')

export const CLIENT_ARGS = {
  nodes,
  capability,
  deliveries: arg.number('messages to deliver, at most 250', 0),
  moveAfter: arg.number('the delivery after which it moves the object; 0 for none', 0),
  readAtMs: arg.number('when it reads the mailbox', 0),
  fallback: arg.number('index of the first node to try after a failure', 1),
  redirects: arg.oneOf(['followed', 'ignored'], 'whether it updates its location hint', 'followed'),
}

export const NODE_ARGS = {
  nodes,
  capability,
  checksite: arg.process('the checkpoint store'),
  checkpoint: arg.oneOf(
    ['every', 'each', 'never'],
    'after every k deliveries, after each, or never',
    'every',
  ),
  k: arg.number('deliveries between checkpoints', 2),
}
