import type { ScenarioDocument } from '../document.ts'

/** What a lesson says besides its steps' titles and captions. */
export function proseBesideCaptions({
  story,
  predictions,
  takeaway,
  notes = {},
  rules,
}: ScenarioDocument): string[] {
  const { problem, prerequisites, assumptions, history, questions = [], readings = [] } = notes
  const { title, text, today, omits, sources } = takeaway ?? {}
  const { roles = [], details = [] } = rules ?? {}
  return [
    ...story.map(({ note }) => note),
    ...predictions.flatMap(({ question, because, choices }) => [
      question,
      because,
      ...choices.map(({ feedback }) => feedback),
    ]),
    ...[title, text, today, omits, sources, problem, prerequisites, assumptions, history],
    ...questions.flatMap(({ question, answer }) => [question, answer]),
    ...readings.flatMap(({ citation, why }) => [citation, why]),
    ...[...roles.flatMap((role) => role.rules), ...details].map((rule) => rule.text),
  ].flatMap((each) => each ?? [])
}
