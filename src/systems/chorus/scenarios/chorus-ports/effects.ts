import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'migration',
    'left',
    [breaks('queue-migrates')],
    'S1 has already accepted the queued messages, and discards them when the port leaves. C expects no reply, so it does not resend them.',
  ),
  whenSet(
    'migration',
    'taken',
    [falls('requestsLost')],
    'The queue moves with the port, so the new actor goes on with the messages that were waiting.',
  ),
  whenSet(
    'addressing',
    'broadcast',
    [rises('deliveriesPerMessage'), atLeast('members', 2)],
    'In broadcast mode, every port in the group receives each message.',
  ),
  whenSet(
    'addressing',
    'functional',
    [falls('deliveriesPerMessage'), before(is('addressing', 'broadcast'))],
    'In functional mode, only one member gets each message: the first that answers the kernel’s LOCATE.',
  ),
  whenSet(
    'addressing',
    'functional',
    [falls('requestsLost'), before(is('addressing', 'associative'))],
    'Any member will do, so when the port on S1 leaves the group, C’s kernel locates another.',
  ),
  whenSet(
    'addressing',
    'associative',
    [rises('requestsLost')],
    'Only a member on S1 qualifies. Once that port has left the group, the messages have no receiver, although other members exist.',
  ),
  whenSet(
    'addressing',
    ['port', 'associative', 'exclusive'],
    [
      falls('deliveriesPerMessage'),
      before(is('addressing', 'broadcast')),
      metricIs('requestsLost', '=', 0),
    ],
    'Each message now goes to one port only, instead of to every member of the group.',
  ),
  whenSet(
    'call',
    'rpc',
    [falls('queueAtMove'), is('addressing', 'port')],
    'C waits for each RESULT before it sends again, so its messages never queue behind one another at the port.',
  ),
  whenSet(
    'addressing',
    ['functional', 'associative', 'exclusive'],
    [differs('migrationMs'), before(is('addressing', 'port')), metricIs('requestsLost', '=', 0)],
    'C now names the port group, and its kernel picks one member that the mode allows. No port has to migrate.',
  ),
  whenSet(
    'call',
    'send',
    [rises('queueAtMove'), is('addressing', 'port')],
    'C sends without waiting, faster than the actor works, so its messages queue at the port.',
  ),
  whenChanged(
    'members',
    [follows('deliveriesPerMessage'), is('addressing', 'broadcast')],
    'A broadcast goes to every port in the group, so each further site is one more delivery.',
  ),
  whenLowered(
    'members',
    [rises('requestsLost'), is('addressing', 'functional'), is('members', 1)],
    'When the only port leaves the group, no other member can take its messages.',
  ),
  whenChanged(
    'removeAtMs',
    [rises('requestsLost'), is('addressing', 'associative')],
    'C asks for the member on S1. Once that port has left the group, no other qualifies, and the remaining messages are lost.',
  ),
  whenChanged(
    'removeAtMs',
    [falls('requestsLost'), is('addressing', 'associative')],
    'The port on S1 now leaves the group later or never, so more of C’s messages find the member that they ask for.',
  ),
  whenChanged(
    'removeAtMs',
    [differs('deliveriesPerMessage'), is('addressing', 'broadcast')],
    'A broadcast reaches only the ports that are in the group at the time, so S1 gets no message after it has left.',
  ),
  whenChanged(
    'removeAtMs',
    [stays('requestsLost'), is('addressing', 'port')],
    'C sends to one port in this run, so it does not matter which ports are in the group.',
  ),
  whenChanged(
    'removeAtMs',
    [
      stays('requestsLost'),
      is('addressing', 'functional'),
      atLeast('members', 2),
      metricIs('requestsLost', '=', 0),
    ],
    'Any member of the group may take a message, so another one serves C when the port on S1 has left.',
  ),
]
