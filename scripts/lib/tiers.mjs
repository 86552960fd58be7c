// Divides the tests between `npm test` and `npm run test:slow`. See "The two tiers" in docs/testing.md.

/** The unit tests of the slow tier, by the start of their path below src. */
export const SLOW = [
  'analysis/inside/message.',
  'analysis/invariants.',
  'analysis/wording/transaction-names.',
  'build.',
  'changed.',
  'checks/history/history.',
  'checks/runs.',
  'cli/check.',
  'cli/input.',
  'cli/long-runs.',
  'cli/mark.',
  'cli/what-if.',
  'document/annotation/annotation.',
  'document/loading/load-anything.',
  'experiment/',
  'films.',
  'hardware/ethernet/edge-oracle.',
  'hardware/ethernet/oracle-access.',
  'kernel/migration/frozen-',
  'kernel/process/program-definition.',
  'lab/curves.',
  'lab/plot-plan.',
  'marking/exercise.',
  'marking/former-run.',
  'marking/layout.',
  'marking/long-outage.',
  'protocol/faults.',
  'ui/parameters/',
  'ui/protocol/session.',
  'ui/share/leaks.',
  'ui/store/story/shared-work.',
  'protocol/invariants.',
  'protocol/linearizability/',
  'protocol/ordinary-python.',
  'python/limits.',
  'runner/failing-program.',
  'runner/lab.',
  'runner/missing-steps.',
  'runner/sources.',
  'runner/staged-questions.',
  'runner/store-guide.',
  'runner/trailing-run.',
  'search/',
  'setup.',
  'share/edited-lesson.',
  'upgrade/editions.',
  'upgrade/exercises/',
  'swallowed-options.',
  'systems/',
  'testing/audit/audit.',
  'testing/curve-sheet/',
  'testing/fixtures/lessons/',
  'testing/groups/',
  'testing/kernel-search/',
  'testing/library/bounds.',
  'testing/library/challenge-explanations.',
  'testing/library/indistinguishable-runs.',
  'testing/library/measured-statements.',
  'testing/library/phone-pictures.',
  'testing/library/run-claims.',
  'testing/library/stage-state.',
  'testing/reference/reference.',
  'testing/release/',
  'testing/transactions/',
  'testing/users-work/',
  'text-pages.',
  'tidy.',
  'trace/named-record.',
  'ui/act/session-commands.',
  'ui/gallery/search.',
  'ui/inspector/',
  'ui/lecture/',
  'ui/picture/experiment-picture.',
  'ui/picture/machines/',
  'ui/picture/sequence/diagram.',
  'ui/picture/sequence/history.',
  'ui/picture/sequence/instants.',
  'ui/picture/stage/stage.',
  'ui/picture/steady-machines.',
  'ui/picture/trimmed-height.',
  'ui/picture/words/',
  'ui/presenter/cues.',
  'ui/sandbox/column.',
  'ui/sandbox/resting.',
  'ui/share/exported-rules.',
  'ui/share/handout.',
  'ui/share/outputs.',
  'ui/store/',
  'ui/timeline/',
  'ui/what-if/window-places.',
  'what-if/',
  'worker/',
]

/** These files represent the slow folders in the fast tier. */
export const QUICK = [
  'experiment/harms.',
  'search/crash-points.',
  'systems/rpc/library.',
  'testing/release/default-runs.',
  'ui/store/runs/comparison.',
]

/** @type {(starts: string[], file: string) => boolean} */
const isListed = (starts, file) => starts.some((start) => file.startsWith(`src/${start}`))

/** @typedef {'fast' | 'slow'} Tier */

/**
 * Both tiers run unless scripts/test.mjs has chosen one.
 * @param {Tier} tier
 */
export const runsTier = (tier) => (process.env.ONE_MACHINE_TIER || tier) === tier

/** @param {string} file */
export const runsFile = (file) =>
  runsTier(isListed(SLOW, file) && !isListed(QUICK, file) ? 'slow' : 'fast')
