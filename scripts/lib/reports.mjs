// Summarises a run of the tests: what failed, and the time of each file.

/** @typedef {{ file: string, ms: number, testsMs?: number }} FileTime A unit test also has its time without its imports. */
/** @typedef {{ duration: number, errors: { message?: string }[] }} Result */
/** @typedef {{ title: string, file: string, ok: boolean, tests: { results: Result[] }[] }} Spec */
/** @typedef {{ file: string, suites?: Suite[], specs: Spec[] }} Suite */
/** @typedef {{ passed: number, failed: number, failures: string[], times: FileTime[] }} Report */

const FAILURES_IN_DETAIL = 10
const LINES_OF_A_FAILURE = 14

/** @type {(numbers: number[]) => number} */
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0)

/** @type {(suite: Suite) => Spec[]} */
const specsOf = ({ specs, suites = [] }) => [...specs, ...suites.flatMap(specsOf)]

/** @type {(spec: Spec) => Result[]} */
const resultsOf = ({ tests }) => tests.flatMap(({ results }) => results)

/** @type {(report: { suites: Suite[] }) => FileTime[]} */
const browserTimes = ({ suites }) =>
  suites.map((suite) => ({
    file: `e2e/${suite.file}`,
    ms: sum(specsOf(suite).flatMap((spec) => resultsOf(spec).map(({ duration }) => duration))),
  }))

/** @type {(report: { suites: Suite[] }) => string[]} */
const browserFailures = ({ suites }) =>
  suites
    .flatMap(specsOf)
    .filter(({ ok }) => !ok)
    .map((spec) => `e2e/${spec.file}: ${spec.title}\n${resultsOf(spec)[0]?.errors[0]?.message}`)

/**
 * Converts Playwright's report.
 * @type {(report: { suites: Suite[], stats: Record<'expected' | 'unexpected' | 'flaky', number> }) => Report}
 */
export const browserReport = (report) => ({
  passed: report.stats.expected,
  failed: report.stats.unexpected + report.stats.flaky,
  failures: browserFailures(report),
  times: browserTimes(report),
})

/**
 * A log that keeps only its end must still say what failed.
 * @param {string[]} failures
 */
export const failureList = (failures) =>
  failures
    .map((text, i) => text.split('\n', i < FAILURES_IN_DETAIL ? LINES_OF_A_FAILURE : 1))
    .map((lines) => lines.join('\n    '))
    .join('\n')

/**
 * One line for each file, with the slowest first.
 * @type {(times: FileTime[]) => string[]}
 */
export const timeTable = (times) =>
  times
    .toSorted((a, b) => b.ms - a.ms)
    .map(({ file, ms }) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${file}`)
