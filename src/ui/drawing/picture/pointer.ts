import type { Point } from './sketch.ts'

/** Where the pointer is, in the coordinates of an element of the picture. */
export function pointIn(
  element: SVGGraphicsElement,
  { clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>,
): Point {
  const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(element.getScreenCTM()?.inverse())
  return [x, y]
}
