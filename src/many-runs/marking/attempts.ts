/** Which answer counts, when a student has handed in several. */

export const ATTEMPT_POLICIES = ['last', 'first', 'best'] as const
export type AttemptPolicy = (typeof ATTEMPT_POLICIES)[number]

/** What a link or file holds, from the least to the most preferred. */
export const HOLDS = { nothing: 0, task: 1, damage: 2, otherWork: 3, work: 4 } as const

export interface Judged {
  readonly met: boolean
  readonly deservesCredit?: boolean | undefined
  readonly holds: number
  readonly reason: string
  readonly review: readonly string[]
}

const isAttempt = ({ holds }: Judged): boolean => holds >= HOLDS.damage
const solves = ({ met, deservesCredit = false }: Judged): boolean => met || deservesCredit
const disagree = (all: readonly Judged[]): boolean => new Set(all.map(solves)).size > 1

/** Among the links and files of one attempt. There is at least one. */
export function chooseAnswer<T extends Judged>(all: readonly T[]): T {
  const chosen = all.reduce((best, each) => (each.holds >= best.holds ? each : best))
  const rivals = all.filter(isAttempt)
  if (rivals.length < 2) return chosen
  const doubt = `Another link or file in this row is ${solves(chosen) ? 'not a' : 'a'} solution.`
  return {
    ...chosen,
    reason: `${chosen.reason} The row has ${rivals.length} links; the last that fits was marked.`,
    review: disagree(rivals) ? [...chosen.review, doubt] : chosen.review,
  }
}

/** `all` is in order, and not empty. The untouched task is no attempt. */
export function chooseAttempt<T extends Judged>(
  all: readonly T[],
  policy: AttemptPolicy,
  isUnordered = false,
): T & { readonly attempt: number | null; readonly attempts: number } {
  const attempts = all.filter(isAttempt)
  const preferred = {
    last: undefined,
    first: attempts[0],
    best: attempts.findLast(({ met }) => met) ?? attempts.findLast(solves),
  }
  const chosen = preferred[policy] ?? attempts.at(-1) ?? (all.at(-1) as T)
  const doubts = [
    `Another attempt is ${solves(chosen) ? 'not a' : 'a'} solution.`,
    ...(isUnordered ? ['The list does not say which came first, so its own order was used.'] : []),
  ]
  return {
    ...chosen,
    review: policy !== 'best' && disagree(attempts) ? [...chosen.review, ...doubts] : chosen.review,
    attempt: attempts.indexOf(chosen) + 1 || null,
    attempts: attempts.length,
  }
}
