/** The arguments of this system's programs. */
import { arg } from '../../../simulation/kernel/api.ts'

const group = arg.process('the multicast group of all sites')
const call = arg.oneOf(['send', 'rpc'], 'asynchronous send or RPC', 'send')
const addressing = arg.oneOf(
  ['port', 'broadcast', 'functional', 'associative', 'exclusive'],
  'the port, or a mode of the port group',
  'port',
)

export const CLIENT_ARGS = {
  group,
  call,
  addressing,
  messages: arg.number('messages to send, at most 250', 6),
  sendsPerSecond: arg.number('their rate', 100),
}

export const NUCLEUS_ARGS = {
  group,
  call,
  sites: arg.processes('all nuclei; the port moves from the first to the second'),
  client: arg.process('the client'),
  serviceMs: arg.number('the actor’s time per message', 25),
  migration: arg.oneOf(['taken', 'left'], 'what happens to a migrating port’s queue', 'taken'),
  omit: arg.oneOf(
    ['nothing', 'detach', 'queue', 'site-test'],
    'a protocol step to leave out',
    'nothing',
  ),
}

export const OPERATOR_ARGS = {
  addressing,
  site: arg.process('the nucleus at which the port is created'),
  migrateAtMs: arg.number('when the port migrates; 0 for never', 0),
  removeAtMs: arg.number('when the site leaves the port group; 0 for never', 0),
}
