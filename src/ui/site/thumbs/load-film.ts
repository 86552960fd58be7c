/** Loads the gallery's pictures a few at a time, beginning with those in view. */
import { films } from 'virtual:library'
import type { Film } from './film.ts'

/**
 * After the first `npm start` a request waits until its picture is drawn. A browser makes only six requests at once, and
 * the others must stay free for opening a lesson.
 */
const AT_ONCE = 4

interface Wanted {
  readonly id: string
  readonly place: Element
  readonly show: (film: Film | undefined) => void
}

const waiting = new Set<Wanted>()
let loading = 0

/** The distance from the screen in px, which is 0 for a picture in view. */
function distanceOf({ place }: Wanted): number {
  const { top, bottom } = place.getBoundingClientRect()
  return Math.max(0, top - innerHeight, -bottom)
}

function loadNext(): void {
  const nearest = [...waiting].sort((one, other) => distanceOf(one) - distanceOf(other))
  for (const wanted of nearest.slice(0, AT_ONCE - loading)) {
    waiting.delete(wanted)
    loading++
    films()
      .then(async (all) => wanted.show((await all.default[wanted.id]?.())?.default))
      // A card works without its picture.
      .catch(() => undefined)
      .finally(() => {
        loading--
        loadNext()
      })
  }
}

/** Returns a function that withdraws the request, unless it has been sent. */
export function loadFilm(id: string, place: Element, show: Wanted['show']): () => void {
  const wanted = { id, place, show }
  waiting.add(wanted)
  // The other cards that have just come near the screen ask first.
  queueMicrotask(loadNext)
  return () => waiting.delete(wanted)
}
