/** Tells a scenario's text from the other files that users bring, and finds its system. */
import { nearest } from '../../base/nearest.ts'
import { isProtocol } from '../document/loading/input-file.ts'
import { parseText, systemIn } from './parse.ts'
import { problemAt, type TextProblem } from './parsed-text.ts'

/**
 * Whatever its name, a file is a text if a line names one of the library's lessons. With any other word there, it is a text
 * with a mistake, unless the line may be a makefile's rule or recipe, or part of a Python file.
 */
export function isTextFile(name: string, text: string, lessons: readonly string[]): boolean {
  const id = systemIn(text)
  if (id === undefined) return false
  return lessons.includes(id) || !(isProtocol(name, text) || /^\t|^ *system *:/im.test(text))
}

/** Null if the `system` line names one of the lessons that have a Sandbox, or if there is no such line. */
export function systemProblem(
  text: string,
  lessons: readonly { readonly id: string; readonly hasSandbox?: boolean }[],
): TextProblem | null {
  const { system } = parseText(text)
  const lesson = lessons.find(({ id }) => id === system?.text.toLowerCase())
  if (!system || lesson?.hasSandbox) return null
  const sandboxes = lessons.flatMap(({ id, hasSandbox }) => (hasSandbox ? id : []))
  const all = `; the systems are ${sandboxes.join(', ')}`
  return problemAt(
    system.line.number,
    lesson
      ? `the lesson “${lesson.id}” has no Sandbox, so a scenario cannot use it${all}`
      : `there is no system “${system.text}”${nearest(system.text, sandboxes) || all}`,
  )
}
