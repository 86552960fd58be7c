/** The link of each step, question, answer and takeaway. pages.test.ts shows that the page writes the same links. */

import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import type { LessonPage } from '../../../scenario/document/story/pages.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { linkTo } from './links.ts'

export interface RecordedPage {
  readonly scenario: string
  readonly kind: 'step' | 'question' | 'answer' | 'takeaway'
  readonly step?: string
  readonly question?: string
  readonly link: string
}

export function recordPages(document: ScenarioDocument): RecordedPage[] {
  const scenario = document.id
  const link = (page: LessonPage): string =>
    linkTo({ ...defaultInputs(document), seed: 1 }, { page })
  const steps = activeSteps(document).flatMap(({ id: step, ask: question }): RecordedPage[] =>
    question
      ? [
          { scenario, kind: 'question', step, question, link: link({ step, question }) },
          {
            scenario,
            kind: 'answer',
            step,
            question,
            link: link({ step, question, isAnswer: true }),
          },
        ]
      : [{ scenario, kind: 'step', step, link: link({ step }) }],
  )
  return [...steps, { scenario, kind: 'takeaway', link: link({ step: TAKEAWAY }) }]
}
