/** Prints a page of text for the installed package's server. Its argument names a file that packed-text-pages.ts has written. */
import { readFileSync } from 'node:fs'
import { simulatedPage } from '../../src/ui/site/text-page/simulated-page.tsx'
import type { TextPageSource } from '../../src/ui/site/text-page/text-page.tsx'
import { articleOf } from './draw-article.ts'

export interface PackedPage {
  readonly source: TextPageSource
  /** The markup before and after the article. */
  readonly frame: readonly string[]
}

const { source, frame }: PackedPage = JSON.parse(readFileSync(process.argv[2] as string, 'utf8'))
// The store's timers would otherwise keep this process alive.
process.stdout.write(frame.join(articleOf(await simulatedPage(source))), () => process.exit())
