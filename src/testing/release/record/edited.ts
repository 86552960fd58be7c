/** Links to lightly edited copies of the library's protocols, with what each opened. */
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { caseStudies, library } from '../../../scenario/registry/catalogue.ts'
import { documentForLink, editedCopy } from '../../../sharing/links/edited-lesson.ts'
import { trial } from '../../runs/trial.ts'
import { digestOfText } from '../digest.ts'
import { linkTo } from './links.ts'

export function recordEdited() {
  return [...library, ...caseStudies].flatMap((lesson) => {
    if (lesson.protocol === undefined) return []
    const protocol = lesson.protocol.replace('(Node):', '(Node):  # Mine')
    const copy = editedCopy(lesson, protocol, true)
    if (!copy.ok) throw new Error(`${lesson.id}: ${copy.problem.message}`)
    const { document } = copy
    const inputs = defaultInputs(document)
    const { fingerprint, metrics } = trial(document, inputs).summary
    return {
      scenario: lesson.id,
      link: linkTo(inputs, {
        ...documentForLink(document),
        fingerprint: fingerprint.replace('·', '.'),
      }),
      code: digestOfText(protocol),
      display: digestOfText(document.protocolDisplay ?? ''),
      steps: document.story.map(({ id }) => id),
      fingerprint,
      metrics,
    }
  })
}
