/** Opens an answer from before 1.7.0 on the run that its student saw. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { LinkState } from '../links/state.ts'
import { type FormerRun, formerRunOf } from './former-run.ts'

/** `document` is the teacher's challenge. The editions are large, and today's code decides most links, so few need a promise. */
export function findFormerRun(
  link: LinkState,
  document: ScenarioDocument,
): FormerRun | null | Promise<FormerRun | null> {
  const former = formerRunOf(link, document, [])
  if (!former || former.isCertain || !link.fingerprint) return former
  return import('./editions.ts').then(({ editionsOf }) =>
    formerRunOf(link, document, editionsOf(document.id)),
  )
}

interface Opened {
  readonly opening: { readonly document: ScenarioDocument }
  readonly ignored: string
}

/** The annotation keeps the teacher's parameters, so the link that the page writes is recognised in the same way. */
export function withFormerRun<Result extends Opened>(
  link: LinkState,
  result: Result,
): Result | Promise<Result> {
  const { opening, ignored } = result
  const open = (former: FormerRun | null): Result => {
    if (!former?.isCertain) return result
    const { document, notice } = former
    return { ...result, opening: { ...opening, document }, ignored: `${notice} ${ignored}`.trim() }
  }
  const found = findFormerRun(link, opening.document)
  return found instanceof Promise ? found.then(open) : open(found)
}
