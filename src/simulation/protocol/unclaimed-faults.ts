/** The kinds of fault that a protocol does not claim to survive, or cannot claim to. Check tries none of them. */
import { joinWithAnd } from '../../base/words.ts'
import type { NodeClass, Protocol } from './model.ts'

export function notClaimed({ claims, classes }: Protocol): string[] {
  const { loss, duplication, reordering, delayNs, reboot, pause, crash, reliable } = claims
  const all = classes.filter(({ nodes }) => nodes.length > 0)
  const names = (kinds: readonly NodeClass[]): string =>
    joinWithAnd(kinds.map(({ cls }) => cls.name))
  const sparing = (fault: string, struck: readonly NodeClass[]): string | false => {
    const spared = all.filter((kind) => !struck.includes(kind))
    return spared.length === all.length
      ? fault
      : spared.length > 0 && `${fault} of ${names(spared)}`
  }
  const crashing = all.filter((kind) => (crash.get(kind) ?? 0) > 0)
  return [
    delayNs === 0 && 'delays',
    delayNs > 0 && Number.isFinite(delayNs) && 'longer delays',
    !loss && 'lost messages',
    !loss && !claims.partialPartitions && claims.links === 0 && 'partitions',
    !duplication && 'duplicates',
    !reordering && 'reordering',
    reliable.length > 0 && `faults on the links of ${names(reliable)}`,
    sparing('lasting crashes', crashing),
    sparing('reboots', reboot),
    sparing('pauses', pause),
    claims.drift === 0 && claims.jumpNs === 0 && 'clock faults',
    // Where handlers are atomic, only the loss of some of their messages has the same effect.
    claims.atomicHandlers &&
      crashing.length + reboot.length > 0 &&
      `a crash between the sends of one handler${loss ? ' (except as lost messages)' : ''}`,
  ].filter((each) => each !== false)
}
