/** What a lesson's slides draw, for tests of a stage's state. */
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { SLIDE_SIZES, slidesOf } from './slides.ts'

/** The texts of a slide at rest, in the order of their drawing. */
export async function textsOfSlide(lesson: string, name: string): Promise<string> {
  const slide = (await slidesOf(libraryDocument(lesson))).find((each) => each.name === name)
  return sceneOf(slide.runs, undefined, SLIDE_SIZES[0])
    .flatMap(({ sketch }) => sketch.shapes.flatMap(({ text }) => text || []))
    .join(' | ')
}
