/** Shows the progress of the unit tests, and writes their result for scripts/test.mjs. */
import { writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { normalizePath } from 'vite'
import type {
  Reporter,
  SerializedError,
  TestCase,
  TestModule,
  TestSpecification,
} from 'vitest/node'
import { root } from '../lib/project.mjs'
import type { Report } from '../lib/reports.mjs'

const PROGRESS_MS = 60_000
const MOST_FRAMES = 4

const inProject = (path: string): string => normalizePath(relative(root, path))

/** An error's own stack names places in the bundle, whereas `stacks` names source lines. */
function describe({ message, stacks = [] }: SerializedError): string {
  const frames = stacks
    .filter(({ file }) => !file.includes('node_modules'))
    .slice(0, MOST_FRAMES)
    .map(({ file, line }) => `${inProject(file)}:${line}`)
  return `at ${frames.join(', ')}\n${message}`
}

const fileOf = ({ VITEST_TEST_PATH: path }: SerializedError): string =>
  typeof path === 'string' ? inProject(path) : 'An unknown file'

function failuresOf(file: TestModule): string[] {
  const name = inProject(file.moduleId)
  const suites = [file, ...file.children.allSuites()]
  return [
    ...suites.flatMap((suite) => suite.errors()).map((error) => `${name}\n${describe(error)}`),
    ...[...file.children.allTests('failed')].map(
      (test) => `${name}: ${test.fullName}\n${test.result().errors?.map(describe)[0]}`,
    ),
  ]
}

export default class TestReport implements Reporter {
  private timer: NodeJS.Timeout | undefined
  private filesDone = 0
  private testsDone = 0

  onTestRunStart(files: readonly TestSpecification[]): void {
    let minutes = 0
    this.timer = setInterval(() => {
      const done = `${this.testsDone} tests and ${this.filesDone} of ${files.length} files`
      console.log(`After ${++minutes} min, ${done} have run.`)
    }, PROGRESS_MS)
  }

  onTestCaseResult(test: TestCase): void {
    if (test.result().state !== 'skipped') this.testsDone++
  }

  onTestModuleEnd(file: TestModule): void {
    this.filesDone++
    // The repair can begin while a long run goes on.
    for (const failure of failuresOf(file)) console.log(`Failed: ${failure.split('\n', 1)}`)
  }

  onTestRunEnd(files: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    clearInterval(this.timer)
    const count = (state: 'passed' | 'failed'): number =>
      files.flatMap((file) => [...file.children.allTests(state)]).length
    const report: Report = {
      passed: count('passed'),
      failed: count('failed'),
      failures: [
        ...files.flatMap(failuresOf),
        ...unhandled.map((error) => `${fileOf(error)}: an unhandled error\n${describe(error)}`),
      ],
      times: files.map((file) => {
        const { collectDuration, duration } = file.diagnostic()
        return { file: inProject(file.moduleId), ms: collectDuration + duration, testsMs: duration }
      }),
    }
    writeFileSync(String(process.env.ONE_MACHINE_REPORT), JSON.stringify(report))
  }
}
