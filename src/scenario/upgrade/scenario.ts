/** Reads a scenario of any format, from a file or a link, and returns it in today's. */
import type { ScenarioDocument } from '../document/document.ts'
import { FORMAT } from '../document/format.ts'
import { withoutDefects } from './defect-argument.ts'
import { withCurrentLabels } from './former-labels.ts'
import { withQuotedEvidence } from './line-evidence.ts'
import { type Fields, type IgnoredField, withoutRetiredFields } from './retired-fields.ts'
import { storedFormat } from './stored-format.ts'

export interface UpgradedScenario {
  readonly document: ScenarioDocument
  /** A warning for each field that has no equivalent today. Absent if there is none. */
  readonly ignored?: readonly IgnoredField[]
}

/** `parse` applies today's schema, so a field that it lacks is converted before, and a value after. */
export function upgradeScenario(
  stored: Fields,
  parse: (fields: Fields) => ScenarioDocument,
): UpgradedScenario {
  const format = storedFormat(stored.format, 'this file')
  const { fields, ignored } =
    format < 2 ? withoutRetiredFields(stored) : { fields: stored, ignored: [] }
  const parsed = parse({ ...fields, format: FORMAT })
  const document = format < 2 ? withQuotedEvidence(withoutDefects(parsed)) : parsed
  return { document: withCurrentLabels(document, format), ...(ignored.length > 0 && { ignored }) }
}
