/** Labels for the values of state fields. */

/** Labels for a transaction's state on one machine. */
export const BRANCH_WORDS: Readonly<Record<string, string>> = {
  none: 'unknown here',
  active: 'active',
  prepared: 'prepared, in doubt',
  committed: 'committed',
  aborted: 'aborted',
}
/** Labels for the state of a server's copy of a file. */
export const COPY_STATE_WORDS: Readonly<Record<string, string>> = {
  away: 'unavailable: its server is down',
  'catching-up': '**catching up**: not yet readable',
  serving: '**available**',
}
