// The time of each test file and the failed tests, from the JSON reports of Vitest and Playwright.
import { relative } from 'node:path'
import { root } from './project.mjs'

/** @typedef {{ file: string, ms: number }} FileTime */
/** @typedef {{ duration: number, errors: { message?: string }[] }} Result */
/** @typedef {{ title: string, file: string, ok: boolean, tests: { results: Result[] }[] }} Spec */
/** @typedef {{ file: string, suites?: Suite[], specs: Spec[] }} Suite */
/** @typedef {{ fullName: string, status: string, failureMessages: string[] }} UnitTest */
/** @typedef {{ name: string, message: string, startTime: number, endTime: number, assertionResults: UnitTest[] }} UnitFile */

const MOST_FAILURES = 10
const LINES_OF_A_FAILURE = 14

/** @type {(numbers: number[]) => number} */
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0)

/** @type {(path: string) => string} */
const inProject = (path) => relative(root, path).replaceAll('\\', '/')

/** @type {(report: { testResults: UnitFile[] }) => FileTime[]} */
export const unitTimes = ({ testResults }) =>
  testResults.map(({ name, startTime, endTime }) => ({
    file: inProject(name),
    ms: endTime - startTime,
  }))

/** @type {(report: { testResults: UnitFile[] }) => string[]} */
export const unitFailures = ({ testResults }) =>
  testResults.flatMap(({ name, message, assertionResults }) => [
    ...(message ? [`${inProject(name)}\n${message}`] : []),
    ...assertionResults
      .filter(({ status }) => status === 'failed')
      .map((test) => `${inProject(name)}: ${test.fullName}\n${test.failureMessages[0]}`),
  ])

/** @type {(suite: Suite) => Spec[]} */
const specsOf = ({ specs, suites = [] }) => [...specs, ...suites.flatMap(specsOf)]

/** @type {(spec: Spec) => Result[]} */
const resultsOf = ({ tests }) => tests.flatMap(({ results }) => results)

/** @type {(report: { suites: Suite[] }) => FileTime[]} */
export const browserTimes = ({ suites }) =>
  suites.map((suite) => ({
    file: `e2e/${suite.file}`,
    ms: sum(specsOf(suite).flatMap((spec) => resultsOf(spec).map(({ duration }) => duration))),
  }))

/** @type {(report: { suites: Suite[] }) => string[]} */
export const browserFailures = ({ suites }) =>
  suites
    .flatMap(specsOf)
    .filter(({ ok }) => !ok)
    .map((spec) => `e2e/${spec.file}: ${spec.title}\n${resultsOf(spec)[0]?.errors[0]?.message}`)

/**
 * A log that keeps only its end must still say what failed.
 * @param {string[]} failures
 */
export function failureList(failures) {
  const shown = failures
    .slice(0, MOST_FAILURES)
    .map((text) => text.split('\n').slice(0, LINES_OF_A_FAILURE).join('\n    '))
  const rest = failures.length - shown.length
  return [...shown, ...(rest > 0 ? [`and ${rest} more`] : [])].join('\n\n')
}

/**
 * The slowest files come last, where a terminal still shows them.
 * @param {FileTime[]} times
 */
export function timeTable(times) {
  const total = { file: 'in all; files run side by side', ms: sum(times.map(({ ms }) => ms)) }
  return [...times.toSorted((a, b) => a.ms - b.ms), total]
    .map(({ file, ms }) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${file}`)
    .join('\n')
}
