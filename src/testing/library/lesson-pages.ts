/** The words, runs and pictures of one lesson of the library, for tests of what it states. */
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { type Panel, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { type Trial, trial } from '../runs/trial.ts'
import { inputsOf, SLIDE_SIZES, type Slide, slidesOf } from './slides.ts'

export const textOf = (id: string, step: string): string | undefined =>
  libraryDocument(id).story.find((each) => each.id === step)?.text

export const runOf = (id: string, run: string): Trial =>
  trial(libraryDocument(id), inputsOf(libraryDocument(id), run))

/** A step's slide, and that of its answer if it asks a question. */
export function slidesOfStep(id: string, step: string): Promise<Slide[]> {
  const { takeaway: _, ...document } = libraryDocument(id)
  return slidesOf({ ...document, story: document.story.filter((each) => each.id === step) })
}

export const slideOf = async (id: string, step: string): Promise<Slide | undefined> =>
  (await slidesOfStep(id, step))[0]

export const panelsOf = ({ runs }: Pick<Slide, 'runs'>): readonly Panel[] =>
  sceneOf(runs, undefined, SLIDE_SIZES[0] as (typeof SLIDE_SIZES)[number])
