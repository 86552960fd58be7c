/** Words for a transaction's bar that is not divided, and so also covers the time before its latest phase. */

const ENDINGS: Readonly<Record<string, string>> = {
  committed: 'ends in commit',
  provisional: 'ends in provisional commit',
  aborted: 'ends in abort',
  interrupted: 'ends in a crash',
  inconsistent: 'ends inconsistently',
}

/** `phase` is a word such as `voting` or `aborted`, which a reason may follow after a colon. */
export function overWholeBar(phase: string, isFirst = false): string {
  const [word = ''] = phase.split(':')
  const ending = ENDINGS[word]
  if (ending) return phase.replace(word, ending)
  return isFirst ? phase : `now ${phase}`
}
