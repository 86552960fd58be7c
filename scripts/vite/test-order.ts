import { BaseSequencer, type TestSpecification } from 'vitest/node'

const isLibraryTest = ({ moduleId }: TestSpecification): boolean =>
  /\/systems\/[^/]+\/library\.test\.ts$/.test(moduleId)

/**
 * In a fresh clone Vitest starts the largest files first. A system's library.test.ts is the smallest and takes the longest,
 * so it would keep one core busy at the end while the others wait.
 */
export class LibraryFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    // Isolated files stay at the front, so that the other files keep their workers and loaded modules.
    const isEarly = (file: TestSpecification): boolean =>
      file.project.config.isolate || isLibraryTest(file)
    return [...sorted.filter(isEarly), ...sorted.filter((file) => !isEarly(file))]
  }
}
