/** The lecture being followed. It is kept in the address as `?path=`, so it survives a reload and travels with a link. */
import { lectures } from 'virtual:library'
import { create } from 'zustand'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { SHORT_COURSE } from '../../../scenario/registry/lectures.ts'
import { cardsOf } from '../loading/library.ts'

export type Path = (typeof lectures)[number]

export const shortCourse: Path = {
  id: SHORT_COURSE.id,
  title: SHORT_COURSE.title,
  inClass: SHORT_COURSE.lessons,
  afterClass: [],
  related: [],
}

const pathById = (id: string | null): Path | null =>
  [shortCourse, ...lectures].find((path) => path.id === id) ?? null
const pathInAddress = (): Path | null =>
  pathById(new URLSearchParams(globalThis.location?.search).get('path'))

export const usePath = create<Path | null>(pathInAddress)
globalThis.addEventListener?.('popstate', () => usePath.setState(pathInAddress(), true))

export function selectPath(id: string | null): void {
  usePath.setState(pathById(id), true)
  try {
    const url = new URL(location.href)
    if (id === null) url.searchParams.delete('path')
    else url.searchParams.set('path', id)
    history.replaceState(history.state, '', url)
  } catch {
    // A sandboxed frame may not change its query; the path still holds until a reload.
  }
}

export const lessonsOf = (path: Path): string[] => [...path.inClass, ...path.afterClass]

function lessonsInPath(): string[] {
  const path = usePath.getState()
  return path ? lessonsOf(path) : []
}

export interface PlaceInPath {
  readonly title: string
  /** From 0. */
  readonly index: number
  readonly length: number
  readonly isAfterClass: boolean
}

/** Null when no lecture is selected or the lesson is not part of it. */
export function placeInPath(id: string): PlaceInPath | null {
  const path = usePath.getState()
  const lessons = lessonsInPath()
  const index = lessons.indexOf(id)
  if (!path || index < 0) return null
  const isAfterClass = path.afterClass.includes(id)
  return { title: path.title, index, length: lessons.length, isAfterClass }
}

/** Whether the short course is being followed, and has this lesson. */
export const isInCourse = (id: string): boolean =>
  usePath.getState() === shortCourse && placeInPath(id) !== null

/** In the selected lecture if it has this lesson, otherwise in the whole course; null at the end. */
export function nextLesson(id: string): GalleryEntry | null {
  const cards = cardsOf(placeInPath(id) ? lessonsInPath() : lectures.flatMap(lessonsOf))
  const index = cards.findIndex((card) => card.id === id)
  return index < 0 ? null : (cards[index + 1] ?? null)
}
