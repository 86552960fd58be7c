import type { FoldContext, Verdict } from '../../../simulation/checks/api.ts'
import { watchTransactions } from './transactions.ts'

/** Compares the pages on disk whenever a transaction ends or is recovered. */
export function watchTransactionOutcomes(context: FoldContext, verdict: Verdict): void {
  watchTransactions(context, {
    lost: ({ host }, page) =>
      verdict.assumptionFailed({
        limit: 'both-copies-lost',
        says: `${context.nameOf(host)} lost both copies of block ${page}. An intentions list assumes that stable storage survives.`,
      }),
    settled: ({ name, operations, reported }, pages, index) => {
      if (operations.length === 0) return
      verdict.exercised()
      // An update that changes nothing fits both outcomes.
      const lastByPage = new Map(operations.map((operation) => [operation.page, operation]))
      const real = [...lastByPage.values()].filter(({ before, after }) => before !== after)
      const done = real.filter(({ page, after }) => after !== null && pages(page) === after).length
      const undone = real.filter(({ page, before }) => pages(page) === before).length
      const isAfter = done === real.length
      const isBefore = undone === real.length
      if (!isAfter && !isBefore) {
        const strange = real.length - done - undone
        const neither = strange > 0 ? `, and ${strange} neither` : ''
        verdict.broken(
          `${name}: ${done} of ${real.length} pages are new, ${undone} old${neither}.`,
          index,
        )
      } else if (real.length === 0) return
      else if (reported === 'committed' && !isAfter)
        verdict.broken(`${name} was reported as committed, but had no effect.`, index)
      else if (reported === 'aborted' && !isBefore)
        verdict.broken(`${name} was reported as aborted, but took effect.`, index)
    },
  })
}
