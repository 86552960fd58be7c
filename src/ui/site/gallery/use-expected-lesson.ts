import { type RefObject, useEffect, useRef } from 'react'
import { useAppStore } from '../../store/context.ts'

/** A card that leaves the screen sooner was only scrolled past. */
const VISIBLE_MS = 250

/** Has a lesson simulated once the link that gets the returned ref has come into view. */
export function useExpectedLesson(id: string): RefObject<HTMLAnchorElement | null> {
  const store = useAppStore()
  const ref = useRef<HTMLAnchorElement>(null)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const observer = new IntersectionObserver((changes) => {
      clearTimeout(timer)
      if (changes.at(-1)?.isIntersecting)
        timer = setTimeout(() => store.getState().expectLesson(id), VISIBLE_MS)
    })
    if (ref.current) observer.observe(ref.current)
    return () => {
      clearTimeout(timer)
      observer.disconnect()
    }
  }, [id, store])
  return ref
}
