import { NEWER_VERSION } from '../../scenario/document/refusal.ts'

/** Whether a link to a revision opens in this build, and whether the scenario has been revised since. */
export type ResolvedRevision =
  | { readonly ok: true; readonly isRevised: boolean }
  | { readonly ok: false; readonly sentence: string }

export function resolveRevision(linkRevision: number, currentRevision: number): ResolvedRevision {
  if (!Number.isInteger(linkRevision) || linkRevision < 1)
    return {
      ok: false,
      sentence: `This scenario is at revision ${currentRevision}; a revision ${linkRevision} never existed.`,
    }
  if (linkRevision > currentRevision)
    return {
      ok: false,
      sentence: `This link needs ${NEWER_VERSION}: it is to revision ${linkRevision} of the scenario, and this version has revision ${currentRevision}.`,
    }
  return { ok: true, isRevised: linkRevision < currentRevision }
}
