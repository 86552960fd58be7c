// Divides the tests between `npm test` and `npm run test:slow`. See "The two tiers" in docs/testing.md.
import { readdirSync, readFileSync } from 'node:fs'

/** A unit test lies beside what it tests, in one of these folders. */
export const TESTED_FOLDERS = ['src', 'scripts', 'bench']

/** @returns {string[]} */
export const unitTestFiles = () =>
  TESTED_FOLDERS.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.test\.tsx?$/.test(file))
      .map((file) => `${folder}/${file.replaceAll('\\', '/')}`),
  )

/** @typedef {'fast' | 'slow'} Tier */

/**
 * Both tiers run unless scripts/test.mjs has chosen one.
 * @param {Tier} tier
 */
export const runsTier = (tier) => (process.env.ONE_MACHINE_TIER || tier) === tier

/** A unit test belongs to the slow tier if its file has this line. */
const SLOW_MARK = '// @slow'

/** @param {string} file */
export const runsFile = (file) =>
  runsTier(readFileSync(file, 'utf8').split(/\r?\n/).includes(SLOW_MARK) ? 'slow' : 'fast')

/**
 * Well above the time at which a file should be marked, because a file's time varies. For example, the first test
 * that needs a system's description pays for loading it, and for the compiler's warming up.
 */
const FAST_SECONDS_MAX = 3

/**
 * A sentence for each unit test that has outgrown the fast tier. It is no failure, because the machine may merely be busy.
 * @type {(times: import('./reports.mjs').FileTime[]) => string[]}
 */
export const outgrownFiles = (times) =>
  times
    .filter(({ testsMs = 0 }) => testsMs > FAST_SECONDS_MAX * 1000)
    .map(
      ({ file }) =>
        `${file} took more than ${FAST_SECONDS_MAX} s. Make it faster, or give it the line “${SLOW_MARK}”.`,
    )
