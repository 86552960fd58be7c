/** The notices for a link whose run this version simulates differently, or may. */
export const RUN_DIFFERS = 'This run has changed since the link was made.'
export const RUN_MAY_DIFFER =
  'This scenario has been corrected since the link was made, so the run may have changed.'

/**
 * Whether a link's checksum shows that this version runs it differently. The first half hashes the setup, and the second
 * the records. A lesson's Python code may be edited within a revision only if its messages and handlers stay the same,
 * which the baseline enforces. Such an edit changes the first half, and a new mark the second too, so they prove nothing.
 */
export function runsDiffer(ours: string, theirs: string, mayBeEdited: boolean): boolean {
  const [[ourSetup, ourRecords], [theirSetup, theirRecords]] = [ours.split('.'), theirs.split('.')]
  return ourRecords !== theirRecords && !(mayBeEdited && ourSetup !== theirSetup)
}

/** A link separates the two halves of a fingerprint with an ASCII dot. */
export const linkFingerprint = (fingerprint: string): string => fingerprint.replace('·', '.')
