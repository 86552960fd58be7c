/** Own steps are stored as they are typed. One that has a mistake is shown without the part that has it. */
import { cached } from '../../../base/cached.ts'
import type { ScenarioDocument } from '../document.ts'
import type { Load } from '../loading/load.ts'
import type { AnnotatedStep, Annotation } from '../schema/annotation-schema.ts'
import { tieProblem } from './annotated-ties.ts'
import { applyAnnotation } from './annotation.ts'

/** An invisible character after the brace keeps typed text from being read as a placeholder. */
export const asPlainText = (typed: string): string =>
  typed.replace(/\{(?=(metric|switch|rule):)/gi, '{\u2060')

type Reduction = readonly [effect: string, step: AnnotatedStep]

/** The step without the next part that may be at fault. Null if only its words are left. */
function reduced(step: AnnotatedStep): Reduction | null {
  const { ties, ...untied } = step
  const { question, ...unasked } = step
  if (tieProblem(step)) return ['The caption appears all at once', untied]
  if (question) return ['The question is not asked yet', unasked]
  const { time, title, text, note = '', run } = step
  const words = { title, text: asPlainText(text), note: asPlainText(note) }
  const plain = { time, ...words, ...(run !== undefined && { run }) }
  return JSON.stringify(plain) === JSON.stringify(step)
    ? null
    : ['The page has only its words and the usual picture', plain]
}

/** `problems` has a sentence for each step, which is empty if nothing is left out of it. */
type Applied = Load & { readonly problems: readonly string[] }

function apply(base: ScenarioDocument, annotation: Annotation): Applied {
  const steps = [...annotation.steps]
  const problems = steps.map(() => '')
  for (;;) {
    const load = applyAnnotation(base, { ...annotation, steps })
    const [, number, cause = ''] = (!load.ok && /^Step (\d+)\W+(.*)/s.exec(load.sentence)) || []
    const index = Number(number) - 1
    const [effect, step] = (steps[index] && reduced(steps[index])) ?? []
    if (!step) return { ...load, problems }
    steps[index] = step
    problems[index] = `${effect}: ${cause.replace(/\.$/, '')}.`
  }
}

const applied = cached((base: ScenarioDocument) =>
  cached((annotation: Annotation) => apply(base, annotation)),
)

export const applyFinishedParts = (base: ScenarioDocument, annotation: Annotation): Applied =>
  applied(base)(annotation)
