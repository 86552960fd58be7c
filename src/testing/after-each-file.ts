// A store loads the code that builds its models by itself. A file's environment must not be torn down meanwhile.
import { afterAll, vi } from 'vitest'

afterAll(() => vi.dynamicImportSettled(), 120_000)
