import {
  before,
  differs,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, atMost, is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'dialect',
    'amoeba',
    [falls('serverHoldMs')],
    'Amoeba’s client acknowledges every reply. That costs a packet, and frees the saved reply at once.',
  ),
  whenSet(
    'dialect',
    'v',
    [rises('serverHoldMs')],
    'In V, nothing acknowledges a reply. That saves packets, but the server must keep the reply until the client’s next request, or until a long timeout.',
  ),
  whenSet(
    'dialect',
    'birrell-nelson',
    [rises('serverHoldMs'), before(is('dialect', 'amoeba'))],
    'The next CALL serves as the acknowledgement of a RESULT, so the server saves the result for longer than Amoeba’s does.',
  ),
  whenSet(
    'dialect',
    'birrell-nelson',
    [falls('serverHoldMs'), before(is('dialect', 'v'))],
    'If no further CALL comes, the server repeats its RESULT and gets an ACK. V’s server can only wait for a long timeout.',
  ),
  whenChanged(
    'dialect',
    [differs('callMs'), stays('packetsPerCall'), stays('serverHoldMs')],
    'Each protocol runs on the processors on which it was measured, so the call times compare machines as well as protocols.',
  ),
  whenChanged(
    'requests',
    [opposes('serverHoldMs'), isNot('dialect', 'amoeba')],
    'A client’s next call acknowledges the reply to its previous one, and frees it. Only the last reply must wait for a timeout.',
  ),
  whenChanged(
    'requests',
    [opposes('packetsPerCall'), is('dialect', 'amoeba')],
    'Only the first call must locate the server. The later ones find its address in the port cache.',
  ),
  whenRaised(
    'thinkMs',
    [rises('packetsPerCall'), is('dialect', 'birrell-nelson')],
    'The next CALL now comes too late to acknowledge the RESULT. The server repeats it, and the client sends an ACK: two more packets.',
  ),
  whenChanged(
    'thinkMs',
    [follows('serverHoldMs'), isNot('dialect', 'amoeba')],
    'In V and Birrell–Nelson, it is the client’s next call that frees a saved reply, so the reply is kept through the pause.',
  ),
  whenChanged(
    'thinkMs',
    [stays('packetsPerCall'), is('dialect', 'amoeba'), atLeast('requests', 2)],
    'Amoeba acknowledges every reply at once, so it does not matter when the next call comes.',
  ),
  whenChanged(
    'thinkMs',
    [stays('packetsPerCall'), is('requests', 1)],
    'This run has only one call, and so no pause between calls.',
  ),
  whenRaised(
    'moveAfter',
    [rises('rpcFailures'), before(is('moveAfter', 0))],
    'V and Birrell–Nelson address one particular server. When the service moves, the client gets an error, and must look it up again.',
  ),
  whenRaised(
    'moveAfter',
    [rises('locateFrames'), is('dialect', 'amoeba'), before(is('moveAfter', 0))],
    'Amoeba addresses a port. The old machine answers NOT-HERE, and the client’s kernel locates the port again, so no call fails.',
  ),
  whenChanged(
    'moveAfter',
    [stays('rpcFailures'), atMost('requests', 2), atLeast('moveAfter', 2)],
    'A client makes no call after that many in this run, so it never meets the move.',
  ),
]
