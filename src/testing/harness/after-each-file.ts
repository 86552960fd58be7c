import { afterAll, vi } from 'vitest'
import { fileCleanups } from './file-cleanups.ts'
import { importsSettled } from './pending-imports.ts'

afterAll(async () => {
  // A store loads the code that builds its models by itself. A file's environment must not be torn down meanwhile.
  await importsSettled()
  // Vitest keeps the arguments of every spy's calls, even after it has restored the method.
  vi.clearAllMocks()
  vi.restoreAllMocks()
  for (const cleanUp of fileCleanups) cleanUp()
  fileCleanups.clear()
}, 120_000)
