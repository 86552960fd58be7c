/** The process that draws lessons for text-page-cache.ts. */
import { renderToStaticMarkup } from 'react-dom/server'
import { simulatedPage } from '../../src/ui/text-page/simulated-page.tsx'
import type { TextPageSource } from '../../src/ui/text-page/text-page.tsx'
import tokens from '../../src/ui/theme/tokens.css?raw'

export type TextPageReply = { readonly markup: string } | { readonly failure: string }

// The store asks for these parts of a browser. Node has a navigator only from version 21.
globalThis.requestAnimationFrame = () => 0
globalThis.navigator ??= {} as Navigator

/** Rounds the pictures' numbers, and drops the attributes that only scripts read. Quotes in text are escaped, so no text matches. */
const compact = (markup: string): string =>
  markup
    .replace(/ data-[\w-]+="[^"]*"/g, '')
    .replace(/ (?:d|x|y|rx|width|height|font-size)="[^"]*"/g, (attribute) =>
      attribute.replace(/(\.\d\d)\d+/g, '$1'),
    )

/**
 * A browser's reader view deletes whatever is hidden from screen readers, so here only the picture's role hides its shapes.
 * That view has no style sheet either, but a picture without a size of its own still takes the width of the text.
 */
const forReaderView = (markup: string): string =>
  markup
    .replaceAll('<g aria-hidden="true"', '<g')
    .replace(/ width="[^"]*" height="[^"]*"(?= viewBox=)/g, '')

/** Without the style sheet, every shape of a picture would be black. Each token falls back to the light theme, which is the first. */
function withFallbacks(markup: string): string {
  const declared = [...tokens.matchAll(/(--[\w-]+):\s+([^;]+);/g)]
  const values = new Map(declared.reverse().map(([, name, value]) => [name, value]))
  return markup.replace(/="var\((--[\w-]+)\)"/g, (_, name) => `="var(${name},${values.get(name)})"`)
}

export const draw = async (source: TextPageSource): Promise<string> =>
  withFallbacks(forReaderView(compact(renderToStaticMarkup(await simulatedPage(source)))))

const send = (reply: TextPageReply): unknown => process.send?.(reply)

process.on('message', (source: TextPageSource) =>
  draw(source).then(
    (markup) => send({ markup }),
    (error: Error) => send({ failure: error.stack ?? String(error) }),
  ),
)
// The store's timers would otherwise keep this process alive.
process.on('disconnect', () => process.exit())
