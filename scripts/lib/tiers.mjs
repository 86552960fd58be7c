// Divides the tests between `npm test` and `npm run test:slow`. See "The two tiers" in docs/testing.md.
import { readdirSync } from 'node:fs'

/** A unit test lies beside what it tests, in one of these folders. */
export const TESTED_FOLDERS = ['src', 'scripts', 'bench']

/** @returns {string[]} */
export const unitTestFiles = () =>
  TESTED_FOLDERS.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.test\.tsx?$/.test(file))
      .map((file) => `${folder}/${file.replaceAll('\\', '/')}`),
  )

/** The unit tests of the slow tier, by the start of their path. */
export const SLOW = [
  'scripts/lib/changed.',
  'scripts/lib/setup.',
  'scripts/lib/swallowed-options.',
  'scripts/vite/build.',
  'scripts/vite/films.',
  'scripts/vite/text-pages.',
  'src/analysis/inside/message.',
  'src/analysis/invariants.',
  'src/analysis/wording/transaction-names.',
  'src/cli/check.',
  'src/cli/draw.',
  'src/cli/input.',
  'src/cli/long-runs.',
  'src/cli/mark.',
  'src/cli/what-if.',
  'src/explanation/',
  'src/many-runs/lab/curves.',
  'src/many-runs/lab/lab.',
  'src/many-runs/lab/plot-plan.',
  'src/many-runs/marking/exercise.',
  'src/many-runs/marking/former-run.',
  'src/many-runs/marking/layout.',
  'src/many-runs/marking/long-outage.',
  'src/many-runs/search/',
  'src/many-runs/text/blackboard.',
  'src/many-runs/text/random-sessions.',
  'src/many-runs/text/random-texts.',
  'src/many-runs/text/resolve.',
  'src/many-runs/text/textbook.',
  'src/many-runs/what-if/',
  'src/scenario/examples/',
  'src/scenario/document/annotation/annotation.',
  'src/scenario/document/loading/load-anything.',
  'src/scenario/runner/failing-program.',
  'src/scenario/runner/missing-steps.',
  'src/scenario/runner/sources.',
  'src/scenario/runner/staged-questions.',
  'src/scenario/runner/store-guide.',
  'src/scenario/runner/trailing-run.',
  'src/sharing/links/edited-lesson.',
  'src/sharing/upgrade/editions.',
  'src/sharing/upgrade/exercises/',
  'src/simulation/checks/history/history.',
  'src/simulation/checks/runs.',
  'src/simulation/hardware/ethernet/edge-oracle.',
  'src/simulation/hardware/ethernet/oracle-access.',
  'src/simulation/kernel/migration/frozen-',
  'src/simulation/kernel/process/program-definition.',
  'src/simulation/protocol/faults.',
  'src/simulation/protocol/invariants.',
  'src/simulation/protocol/linearizability/',
  'src/simulation/protocol/ordinary-python.',
  'src/simulation/python/limits.',
  'src/simulation/trace/named-record.',
  'src/systems/',
  'src/testing/audit/audit.',
  'src/testing/curve-sheet/',
  'src/testing/fixtures/lessons/',
  'src/testing/groups/',
  'src/testing/kernel-search/',
  'src/testing/library/bounds.',
  'src/testing/library/challenge-explanations.',
  'src/testing/library/indistinguishable-runs.',
  'src/testing/library/measured-statements.',
  'src/testing/library/phone-pictures.',
  'src/testing/library/run-claims.',
  'src/testing/library/stage-state.',
  'src/testing/reference/reference.',
  'src/testing/release/',
  'src/testing/source/tidy.',
  'src/testing/transactions/',
  'src/testing/users-work/',
  'src/ui/authoring/protocol/session.',
  'src/ui/drawing/picture/experiment-picture.',
  'src/ui/drawing/picture/machines/',
  'src/ui/drawing/picture/sequence/diagram.',
  'src/ui/drawing/picture/sequence/history.',
  'src/ui/drawing/picture/sequence/instants.',
  'src/ui/drawing/picture/stage/stage.',
  'src/ui/drawing/picture/steady-machines.',
  'src/ui/drawing/picture/trimmed-height.',
  'src/ui/drawing/picture/words/',
  'src/ui/experimenting/act/session-commands.',
  'src/ui/experimenting/parameters/',
  'src/ui/lesson/course/invitations.',
  'src/ui/experimenting/sandbox/column.',
  'src/ui/experimenting/sandbox/resting.',
  'src/ui/experimenting/what-if/window-places.',
  'src/ui/site/gallery/search.',
  'src/ui/store/',
  'src/ui/store/story/shared-work.',
  'src/ui/teaching/lecture/',
  'src/ui/teaching/presenter/cues.',
  'src/ui/teaching/share/exported-rules.',
  'src/ui/teaching/share/handout.',
  'src/ui/authoring/own-scenario/every-system.',
  'src/ui/authoring/scenario-text/',
  'src/ui/teaching/share/leaks.',
  'src/ui/teaching/share/outputs.',
  'src/ui/views/inspector/',
  'src/ui/views/timeline/',
  'src/worker/',
]

/** These files represent the slow folders in the fast tier. */
export const QUICK = [
  'src/explanation/harms.',
  'src/many-runs/search/crash-points.',
  'src/systems/rpc/library.',
  'src/testing/release/default-runs.',
  'src/ui/store/runs/comparison.',
]

/** @type {(starts: string[], file: string) => boolean} */
const isListed = (starts, file) => starts.some((start) => file.startsWith(start))

/** @typedef {'fast' | 'slow'} Tier */

/**
 * Both tiers run unless scripts/test.mjs has chosen one.
 * @param {Tier} tier
 */
export const runsTier = (tier) => (process.env.ONE_MACHINE_TIER || tier) === tier

/** @param {string} file */
export const runsFile = (file) =>
  runsTier(isListed(SLOW, file) && !isListed(QUICK, file) ? 'slow' : 'fast')
