/** Opens an answer from before 1.7.0 on the run that its student saw. */
import type { FormerRun } from '../../../share/former-run.ts'
import type { Carrier } from '../../../share/payloads.ts'
import type { LinkState } from '../../../share/state.ts'
import { loadFailure } from '../load-failure.ts'
import type { LinkResult } from './link.ts'

/** The annotation keeps the teacher's parameters, so the link that the page writes is recognised in the same way. */
export function withFormerRun(
  carrier: Carrier | null,
  link: LinkState,
  result: LinkResult,
): LinkResult | Promise<LinkResult> {
  if (!carrier || !result.ok) return result
  const { opening, ignored } = result
  const open = (former: FormerRun | null): LinkResult => {
    if (!former?.isCertain) return result
    const { document, notice } = former
    return { ...result, opening: { ...opening, document }, ignored: `${notice} ${ignored}`.trim() }
  }
  // The editions are large, and today's code decides most links.
  const former = carrier.formerRunOf(link, opening.document, [])
  if (!former || former.isCertain || !link.fingerprint) return open(former)
  return import('../../../share/editions.ts').then(
    ({ editionsOf }) =>
      open(carrier.formerRunOf(link, opening.document, editionsOf(link.inputs.scenario))),
    () => ({ ok: false, ...loadFailure('The lesson’s earlier edition') }),
  )
}
