/** The process that draws lessons for text-page-cache.ts. */
import { simulatedPage } from '../../src/ui/site/text-page/simulated-page.tsx'
import type { TextPageSource } from '../../src/ui/site/text-page/text-page.tsx'
import { articleOf } from './draw-article.ts'
import { drawStills } from './draw-stills.ts'

export interface DrawingRequest {
  readonly source: TextPageSource
  readonly hasStills: boolean
}

export interface DrawnLesson {
  readonly article: string
  /** The text of each still, by its path in the site. */
  readonly stills: Readonly<Record<string, string>>
}

export type DrawingReply = DrawnLesson | { readonly failure: string }

async function drawLesson({ source, hasStills }: DrawingRequest): Promise<DrawnLesson> {
  const page = await simulatedPage(source)
  const article = articleOf(page)
  return { article, stills: hasStills ? drawStills(source.document, page.props.lesson) : {} }
}

const send = (reply: DrawingReply): unknown => process.send?.(reply)

process.on('message', (request: DrawingRequest) =>
  drawLesson(request).then(send, (error: Error) => send({ failure: error.stack ?? String(error) })),
)
// The store's timers would otherwise keep this process alive.
process.on('disconnect', () => process.exit())
