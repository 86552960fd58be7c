/** Makes the markup of a page of text, for the build and for the installed package. */
import type { ReactElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { lightValue } from '../../src/ui/drawing/theme/light-values.ts'
import { compact } from './compact-svg.ts'

// The store asks for these parts of a browser. Node has a navigator only from version 21.
globalThis.requestAnimationFrame = () => 0
globalThis.navigator ??= {} as Navigator

/**
 * A browser's reader view deletes whatever is hidden from screen readers, so here only the picture's role hides its shapes.
 * That view has no style sheet either, but a picture without a size of its own still takes the width of the text.
 */
const forReaderView = (markup: string): string =>
  markup
    .replaceAll('<g aria-hidden="true"', '<g')
    .replace(/ width="[^"]*" height="[^"]*"(?= viewBox=)/g, '')

/** Without the style sheet, every shape of a picture would be black. */
const withFallbacks = (markup: string): string =>
  markup.replace(/="var\(--([\w-]+)\)"/g, (_, name) => `="var(--${name},${lightValue(name)})"`)

export const articleOf = (page: ReactElement): string =>
  withFallbacks(forReaderView(compact(renderToStaticMarkup(page))))
