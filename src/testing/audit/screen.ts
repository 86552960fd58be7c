/** The words of an experiment's last step. This is the only file of the audit that reads an `Explanation`. */
import type {
  Cause,
  ComparisonRow,
  ExplainedRun,
  Explanation,
  ExplanationStep,
} from '../../explanation/explanation.ts'

export interface Screen extends Pick<Explanation, 'verdict' | 'subject' | 'label' | 'harms'> {
  /** Whether a written case stands above the headline, and may have chosen where the picture rests. */
  readonly isCase: boolean
  readonly headline: string
  readonly text: string
  /** The list, without markup. */
  readonly lines: readonly Cause[]
  readonly rows: readonly ComparisonRow[]
  /** The number of records that have happened. */
  readonly prefix: number
}

const plain = (text: string): string => text.replaceAll('**', '')

const withoutMarkup = <T extends { sentence: string }>(each: T): T => ({
  ...each,
  sentence: plain(each.sentence),
})

export function screenOf(explanation: Explanation, { model }: ExplainedRun): Screen {
  const { verdict, subject, label, harms, steps, comparison } = explanation
  const result = steps.at(-1) as ExplanationStep
  const { causes, picture } = result
  // A case is judged by its own sweep. The plain account, which unfolds beneath it, is judged here.
  const { title, text } = explanation.plain ?? result
  return {
    verdict,
    subject,
    label,
    harms,
    isCase: !!explanation.plain,
    headline: title,
    text: plain(text),
    rows: comparison,
    lines: causes.map((each) => ({
      ...withoutMarkup(each),
      repeats: each.repeats?.map(withoutMarkup),
    })),
    prefix: model.trace.prefix(picture.to),
  }
}
