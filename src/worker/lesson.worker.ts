/**
 * The entry point of a worker that only makes one lesson's runs. scripts/vite/lesson-workers.ts builds it without the
 * systems that the lesson does not use.
 */
import { WHOLE } from '../scenario/registry/simulation.ts'
import { serve } from './serve.ts'

// The map's worker makes its runs with this simulator.
export * from '../scenario/runner/run.ts'

serve({ registry: WHOLE })
