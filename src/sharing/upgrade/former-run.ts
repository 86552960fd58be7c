/**
 * Before 1.7.0, a challenge on a Python protocol ignored the teacher's parameters, and used the defaults in the code.
 * If the teacher chose three servers and the code's default was five, students saw five. That is the *former run*.
 * This file recognises the answers that were made on it.
 */
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { setupFingerprint } from '../../scenario/document/binding/setup-fingerprint.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { type Values, valuesOf, withDefaults } from '../../scenario/document/parameters.ts'
import { withMachinesOf } from '../../scenario/document/protocol.ts'
import { orRefused } from '../../scenario/document/refusal.ts'
import type { LinkState } from '../links/state.ts'

export interface FormerRun {
  readonly document: ScenarioDocument
  /** False if the link does not show which of the two runs its student saw. */
  readonly isCertain: boolean
  /** The values that differ from the teacher's, as in `servers=5`. */
  readonly values: string
  readonly notice: string
}

function withFirstValues({ protocolDefaults, ...document }: ScenarioDocument): ScenarioDocument {
  const values = document.switches.flatMap((each) =>
    each.kind === 'choice' ? [[each.key, each.values[0]?.value]] : [],
  )
  return withDefaults(document, Object.fromEntries(values))
}

/** Whether the link has work on a challenge with the teacher's parameters, and no field that came with 1.7.0. */
function mayBeOldAnswer(link: LinkState, document: ScenarioDocument): boolean {
  const { challenge, run } = link.annotation ?? {}
  if (!challenge || !run || !document.protocolDefaults) return false
  if (challenge.fixesSeed || challenge.explanation || link.document?.protocolDefaults) return false
  const { interventions, seed } = link.inputs
  return (
    (interventions.length > 0 || seed !== defaultInputs(document).seed) &&
    Object.entries(document.protocolDefaults).every(
      ([key, value]) => `${run.switches[key]}` === `${value}`,
    )
  )
}

/** The first half of a fingerprint hashes the code, the parameters and the seed, so it needs no run. */
function hasSetupOf(link: LinkState, edition: ScenarioDocument, defaults: Values): boolean {
  const { parameters, revision, seed } = link.inputs
  // An early edition may lack one of the parameters.
  const copy = orRefused(() => ({ ok: true, document: withDefaults(edition, defaults) }) as const)
  const bind = copy.ok ? bindDocument({ ...copy.document, revision }, parameters) : copy
  return bind.ok && setupFingerprint(bind.bound, seed) === link.fingerprint?.split('.')[0]
}

/** The machines that the link's faults name and that this scenario has. A crash of S5 shows that the student saw more than three servers. */
function namedMachines({ inputs }: LinkState, document: ScenarioDocument): string[] {
  const names = inputs.interventions.flatMap(({ target }) => target.split(/[,@/.]/))
  const bind = bindDocument(withMachinesOf(document, inputs.parameters), inputs.parameters)
  return names.filter((name) => bind.ok && bind.bound.hosts.some((host) => host.name === name))
}

function recognise(
  link: LinkState,
  document: ScenarioDocument,
  editions: readonly ScenarioDocument[],
): FormerRun | null {
  const former = withFirstValues(document)
  const intended = valuesOf(document, link.inputs.parameters)
  const values = Object.entries(valuesOf(former, link.inputs.parameters))
    .flatMap(([key, value]) => (value === intended[key] ? [] : `${key}=${value}`))
    .join(', ')
  if (values === '') return null
  const hasChecksumWith = (defaults: Values = {}): boolean =>
    [former, ...editions].some((edition) => hasSetupOf(link, edition, defaults))
  const namesMachineOnlyOf = (one: ScenarioDocument, other: ScenarioDocument): boolean => {
    const others = namedMachines(link, other)
    return namedMachines(link, one).some((name) => !others.includes(name))
  }
  const evidence = [
    { isFormer: hasChecksumWith(), isIntended: hasChecksumWith(document.protocolDefaults) },
    {
      isFormer: namesMachineOnlyOf(former, document),
      isIntended: namesMachineOnlyOf(document, former),
    },
  ].find(({ isFormer, isIntended }) => isFormer !== isIntended)
  if (evidence?.isIntended) return null
  const notice = `This answer opens as its student saw it, with ${values}, because versions before 1.7.0 ignored the teacher’s parameters. For a new attempt, open the teacher’s link.`
  return { document: former, isCertain: evidence !== undefined, values, notice }
}

/** `document` is the teacher's challenge. Null if the link has no work, or was made with the teacher's parameters. */
export function formerRunOf(
  link: LinkState,
  document: ScenarioDocument,
  editions: readonly ScenarioDocument[],
): FormerRun | null {
  if (!mayBeOldAnswer(link, document)) return null
  // The run itself reports a parameter that the scenario refuses.
  const result = orRefused(() => ({ ok: true, run: recognise(link, document, editions) }) as const)
  return result.ok ? result.run : null
}
