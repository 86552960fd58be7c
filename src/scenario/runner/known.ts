/** The names that this build knows: what a document may cast, measure and check. */

import type { Known } from '../document/validate/validate.ts'
import { WHOLE } from '../registry/simulation.ts'

export function knownNames(): Known {
  return {
    programs: Object.fromEntries(
      [...WHOLE.programs].map(([name, part]) => [name, Object.keys(part.args)]),
    ),
    metrics: [...Object.keys(WHOLE.metrics), 'invariantViolations'],
    checks: Object.keys(WHOLE.checkers),
  }
}
