/** The name of a lecture, a scenario or a challenge in its author's browser. */
export const newId = (): string => Math.random().toString(36).slice(2, 10) || 'own'
