/** The kinds of fault that Check leaves out, about which a clean result says nothing. */
import { joinWithAnd } from '../../base/words.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import type { NodeClass, Protocol } from '../../protocol/model.ts'
import { either } from '../../trace/calls.ts'

/** The common faults, each with the names under which a scenario may tolerate it. */
const COMMON_FAULTS: Readonly<Record<string, readonly string[]>> = {
  'lost messages': ['lose'],
  duplicates: ['duplicate'],
  delays: ['delay', 'hold'],
  partitions: ['cut', 'isolate', 'disconnect'],
  crashes: ['crash', 'halt', 'reboot'],
  pauses: ['pause', 'stall'],
}

export const notTolerated = ({ tolerates = [] }: ScenarioDocument): string[] =>
  Object.entries(COMMON_FAULTS).flatMap(([words, names]) =>
    tolerates.some(({ fault }) => names.includes(fault)) ? [] : words,
  )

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
    // A handler is atomic. Only the loss of some of its messages has the same effect.
    `a crash between the sends of one handler${loss && crashing.length + reboot.length > 0 ? ' (except as lost messages)' : ''}`,
  ].filter((each) => each !== false)
}

export const faultsNotTriedSentence = (faults: readonly string[]): string =>
  faults.length > 0 ? `Check did not try ${either(faults)}.` : ''
