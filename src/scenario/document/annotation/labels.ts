import { LIMITS } from '../limits.ts'

/** A comma in brackets, as in `ACCEPT(11, X)`, is part of a label, unless that would be too long for one. */
export const labelsOf = (highlight = ''): string[] =>
  highlight
    .split(/,(?![^(]*\)|[^[]*\])/)
    .flatMap((label) => (label.trim().length > LIMITS.titleCharacters ? label.split(',') : label))
    .map((label) => label.trim())
    .filter(Boolean)
