/** The entry point of the simulation worker. */

import { judgeAttempt } from '../many-runs/search/attempt.ts'
import { ChallengeSearch } from '../many-runs/search/challenge-search.ts'
import { Check } from '../many-runs/search/check.ts'
import { derivedMetrics } from '../many-runs/search/derive.ts'
import type { AttemptQuestion } from '../many-runs/search/results/challenge.ts'
import { WHOLE } from '../scenario/registry/simulation.ts'
import type { CheckRequest, SearchRequest } from './messages.ts'
import { post, serve } from './serve.ts'

const sentenceOf = (error: unknown): string =>
  error instanceof Error ? error.message : 'The run failed.'

function search({ document, challenge, slice, slices }: SearchRequest): void {
  try {
    const searcher = new ChallengeSearch(document, challenge)
    for (let i = slice; i < searcher.attempts; i += slices) {
      const solution = searcher.attempt(i)
      if (solution) return post({ type: 'search-done', solution })
      post({ type: 'attempted', attempts: searcher.attempts })
    }
    post({ type: 'search-done', solution: null })
  } catch (error) {
    post({ type: 'search-failed', sentence: sentenceOf(error) })
  }
}

const PROGRESS_MS = 100

function check({ document, inputs, runs, near, slice, slices }: CheckRequest): void {
  let next = slice
  try {
    const searcher = new Check(document, inputs)
    const { tried } = searcher.trials
    const again = near && slice === 0 && searcher.near(near)
    if (again) return post({ type: 'check-found', found: again })
    for (let reportAt = 0; next < runs; next += slices) {
      if (performance.now() >= reportAt) {
        post({ type: 'checked', next, tried, tally: searcher.tally })
        reportAt = performance.now() + PROGRESS_MS
      }
      const found = searcher.attempt(next)
      if (found) return post({ type: 'check-found', found })
      if (searcher.isTooSlow) return post({ type: 'check-too-slow', index: next })
    }
    post({ type: 'checked', next, tried, tally: searcher.tally })
  } catch (error) {
    post({ type: 'check-failed', index: next, sentence: sentenceOf(error) })
  }
}

function judge(request: AttemptQuestion): void {
  try {
    post({ type: 'judged', verdict: judgeAttempt(request) })
  } catch (error) {
    post({ type: 'judge-failed', sentence: sentenceOf(error) })
  }
}

serve({ registry: WHOLE, judge, derivedMetrics, search, check })
