/** Known limits that the file systems share. */

import type {
  Damage,
  DamageKind,
  EntityId,
  FoldContext,
  KnownLimit,
  Verdict,
} from '../../../simulation/checks/api.ts'
import { DiskDamage, NONE, programOf } from '../../../simulation/checks/api.ts'

export const hostOf = (context: FoldContext, entity: EntityId): string =>
  context.nameOf(entity).replace(/[./].*/, '')

export const serverOf = (context: FoldContext, client: EntityId): string =>
  String(programOf(context, client)?.args.server)

/** A violation, unless a known limit explains it. */
export function report(
  verdict: Verdict,
  known: KnownLimit | null | undefined,
  sentence: string,
  because?: number,
  since?: number,
): void {
  if (known) verdict.assumptionFailed({ limit: known.limit, says: `${sentence} ${known.says}` })
  else verdict.broken(sentence, because, since)
}

export const hostNamed = (context: FoldContext, name: string): EntityId =>
  context.setup.hosts.find((host) => host.name === name.replace(/\..*/, ''))?.entity ?? NONE

/** The data that the disk of a named host, or of a named process's host, has lost. */
export function diskDamage(
  context: FoldContext,
  kinds?: readonly DamageKind[],
  which: 'found' | 'present' = 'found',
): (name: string, concerns?: (damage: Damage) => boolean) => KnownLimit | null {
  const damage = new DiskDamage(context, kinds)
  return (name, concerns = () => true) => {
    const last = damage[which](hostNamed(context, name)).findLast(concerns)
    return last ? { limit: 'only-copy-lost', says: `${last.says}, and there is no replica.` } : null
  }
}

/** Most runs have only file 0, whose number the picture does not show. */
export const fileName = (file: number): string => (file === 0 ? 'the file' : `file ${file}`)
