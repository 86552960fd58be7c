import type { Checker } from '../../../simulation/checks/api.ts'
import { bothCopiesLost, type StablePage, watchStablePages } from './stable-pages.ts'

export const oldOrNew: Checker = {
  id: 'old-or-new',
  label: 'Atomicity: the old value or the new',
  says: 'A block holds the last value written or the one being written, never a mixture. Assumes that both copies do not fail before a Cleanup.',
  start(context, verdict) {
    const judge = (page: StablePage, content: number | null, index: number): void => {
      verdict.exercised()
      if (content === null) {
        if (page.isUnrecoverable) verdict.assumptionFailed(bothCopiesLost(page))
        else verdict.broken(`No good copy of ${page.name} is left.`, index, page.lostAt)
      } else if (!page.allowed.includes(content))
        verdict.broken(`${page.name} holds neither the old nor the new value.`, index)
    }
    watchStablePages(context, {
      got: judge,
      cleaned: (pages, index) => {
        for (const page of pages)
          judge(page, page.copies.find(({ state }) => state === 'good')?.content ?? null, index)
      },
    })
  },
}
