/** Reads a teacher's steps or challenge of any format, and returns them in today's. Only the stored form has a `format`. */
import type { ScenarioDocument } from '../document/document.ts'
import { type Annotation, annotation } from '../document/schema/annotation-schema.ts'
import { parseWithSchema } from '../document/schema/parse-with-schema.ts'
import type { RunInputs } from '../trace/run-inputs.ts'
import { annotationWithCurrentLabels } from './former-labels.ts'
import { withReleasedRules } from './released-rules.ts'
import { storedFormat } from './stored-format.ts'

/** `inputs` is the link's run, and `own` the scenario in the link, if it is not to one of the library's. */
export function upgradeAnnotation(
  { format, ...stored }: { readonly format?: unknown },
  inputs: RunInputs,
  own: ScenarioDocument | undefined,
): Annotation {
  const version = storedFormat(format, 'its steps')
  const parsed = annotationWithCurrentLabels(
    parseWithSchema(annotation, stored),
    version,
    own ?? inputs.scenario,
  )
  if (version >= 2) return parsed
  // A scenario in the link has its own rules, whose numbers have not changed.
  return own ? parsed : withReleasedRules(parsed, inputs)
}
