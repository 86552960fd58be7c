/** Reads a teacher's steps or challenge of any format, and returns them in today's. Only the stored form has a `format`. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { type Annotation, annotation } from '../../scenario/document/schema/annotation-schema.ts'
import { parseWithSchema } from '../../scenario/document/schema/parse-with-schema.ts'
import { annotationWithCurrentLabels } from '../../scenario/upgrade/former-labels.ts'
import { storedFormat } from '../../scenario/upgrade/stored-format.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { withReleasedRules } from './released-rules.ts'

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
