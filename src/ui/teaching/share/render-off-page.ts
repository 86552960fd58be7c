import type { ReactElement } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'

/** Draws a picture outside the page. */
export function renderOffPage(picture: ReactElement): Element {
  const holder = document.createElement('div')
  const root = createRoot(holder)
  flushSync(() => root.render(picture))
  const svg = holder.firstElementChild?.cloneNode(true) as Element
  root.unmount()
  return svg
}
