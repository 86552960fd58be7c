import {
  breaks,
  type Effect,
  falls,
  rises,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'fencing',
    'off',
    [breaks('one_copy')],
    'S2 acknowledges a FORWARD from the old view, so the deposed primary answers from its stale copy.',
  ),
  whenSet(
    'fencing',
    'on',
    [falls('stale_reads')],
    'S2 rejects a FORWARD from the old view, so the deposed primary steps down instead of answering.',
  ),
  whenSet(
    'reads',
    'local',
    [breaks('one_copy')],
    'The partitioned primary does not know that it has been replaced, and answers reads from its stale copy without asking the backup.',
  ),
  whenSet(
    'reads',
    'forwarded',
    [breaks('answered'), falls('stale_reads')],
    'A primary answers a read only after its backup’s ACK. The deposed one cannot get that, so its client waits instead of reading stale data.',
  ),
  whenSet(
    'reads',
    'forwarded',
    [falls('stale_reads')],
    'A primary answers a read only after its backup’s ACK, which a deposed one cannot get.',
  ),
  whenSet(
    'reads',
    'local',
    [falls('messagesSent')],
    'The primary answers a read without the round trip to its backup. That is safe only as long as it really is the primary.',
  ),
  whenSet(
    'failover',
    'off',
    [breaks('answered')],
    'The primary can complete a write only together with its backup, and nobody replaces the server that is out of reach.',
  ),
  whenSet(
    'failover',
    'on',
    [rises('last_view')],
    'V notices that a server’s pings have stopped, and starts a new view without it.',
  ),
  whenSet(
    'failover',
    'off',
    [falls('last_view')],
    'V keeps the first view, although a server’s pings have stopped, so no other server takes its place.',
  ),
]
