/** Makes the runs of a page of text. It turns the lesson's pages in the live page's store, as a handout does. */
import type { ComponentProps, ReactElement } from 'react'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { linkOf } from '../../store/links/link.ts'
import { figuresHere } from '../../store/pictures/step-focus.ts'
import { loadPlots, plotsOf } from '../../store/pictures/sweep-plots.ts'
import { visitAnswer, walkLesson } from '../../teaching/share/walk-lesson.ts'
import { TextPage, type TextPageSource } from './text-page.tsx'

export async function simulatedPage(
  source: TextPageSource,
): Promise<ReactElement<ComponentProps<typeof TextPage>>> {
  const { document } = source
  const { signal } = new AbortController()
  const opening = { document, authored: false, inputs: defaultInputs(document) }
  const lesson = await walkLesson(opening, true, signal)
  const experiments = new Map<string, string>()
  for (const asked of document.notes?.questions ?? [])
    if (asked.suggestion) experiments.set(asked.question, linkOf(await visitAnswer(asked, signal)))
  const shown = lesson.steps.flatMap(({ state, answer }) => [state, answer ?? state])
  const figures = [...shown, lesson.end].flatMap(figuresHere)
  await loadPlots(document, figures)
  // The live page draws a plot's error in its place.
  for (const [name, plot] of plotsOf(document, figures))
    if (plot.type === 'message') throw new Error(`${name} failed: ${plot.fields[0]?.text}`)
  return <TextPage {...source} lesson={lesson} experiments={experiments} />
}
