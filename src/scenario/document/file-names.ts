/** The names of the files that are saved from a scenario. */
import type { ScenarioDocument } from './document.ts'

/** A title as part of a file name. */
export const slugOf = (title: string): string =>
  title
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu)
    ?.join('-') ?? 'untitled'

/** A scenario without an id of its own, such as a Python file, is named after its title. */
export const fileStemOf = ({ id, title }: ScenarioDocument): string =>
  id === 'untitled' || id === 'protocol' ? slugOf(title) : id
