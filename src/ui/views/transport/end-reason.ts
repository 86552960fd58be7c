import type { RunSummary } from '../../../simulation/trace/setup.ts'

const REASONS: Readonly<Record<string, string>> = {
  quiescent: 'The run ends with no events left',
  time: 'The run stops at its time limit',
  eventsAtOneInstant: 'Livelock: a program loops without taking time',
  eventBudget: 'The run stops at the event limit',
}

/** Why the run ended. */
export function endedWords({ endReason, unanswered }: RunSummary): string {
  const [waiting] = unanswered ?? []
  if (waiting !== undefined) return `At the time limit, ${waiting} still has no reply`
  return REASONS[unanswered ? 'time' : endReason] ?? 'The simulator stopped with an internal error'
}
