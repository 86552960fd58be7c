/** Tells a teacher's files from a student's, where no platform's name says who wrote a file. */
import { quoteEntry } from './entry.ts'
import type { Placed } from './layout.ts'

const COMMENT =
  'feedback\\p{L}*|comments?|coment[aá]rios?|commentaires?|comment[io]|kommentare?|rückmeldung(en)?|retroalimentación|rétroactions?'
/** The file has no other name, or follows the student's: `Quill, Ada(aquill)_comments.txt`. */
const COMMENT_FILE = new RegExp(`(^|\\)_+)(${COMMENT})(\\.\\w+)?$`, 'iu')
const COMMENT_FOLDER = new RegExp(`(?<!\\p{L})(${COMMENT})(?!\\p{L})`, 'iu')
const SUBMISSION_FOLDER = /submission|entrega|env[ií]o|abgabe|soumission|remise|提出|提交/i

/** `top` is the first level at which the export's paths differ. */
export const isFeedback = (names: readonly string[], top: number, isExport: boolean): boolean =>
  names.some((name) => name.includes('_assignfeedback_')) ||
  names.slice(isExport ? 1 : top).some((name) => /^feedback/i.test(name))

/** A student may use such a name too, so a comment with an answer flags its row. */
export const isComment = ({ names }: Placed, top: number): boolean =>
  COMMENT_FILE.test(names.at(-1)?.normalize() ?? '') ||
  names
    .slice(top, -1)
    .some((name) => !/\.zip$/i.test(name) && COMMENT_FOLDER.test(name.normalize()))

/** Whether a platform has written this file into one student's folder, as Sakai does. */
function isRecord(name: string, folder: string): boolean {
  const own = folder.replace(/\.zip$/i, '')
  return name === `${own}_submissionText.html` || (name === 'timestamp.txt' && /\(.+\)$/.test(own))
}

const pathOf = (root: string, names: readonly string[]): string => [root, ...names].join('/')

/** For each file within a folder that has such a record, the path of that folder. */
export function recordedFolders<T extends Placed>(
  files: readonly T[],
  root: string,
): [T, string][] {
  const folders = new Set(
    files
      .filter(({ names }) => isRecord(names.at(-1) ?? '', names.at(-2) ?? root))
      .map(({ names }) => pathOf(root, names.slice(0, -1))),
  )
  if (folders.size === 0) return []
  return files.flatMap((file): [T, string][] => {
    const folder = file.names
      .map((_, level) => pathOf(root, file.names.slice(0, level)))
      .find((path) => folders.has(path))
    return folder === undefined ? [] : [[file, folder]]
  })
}

/** Sentences on those answers among one student's files that may be the teacher's. */
export function commentDoubts<T extends Placed>(
  files: readonly T[],
  comments: ReadonlySet<T>,
  root: string,
): string[] {
  const recorded = new Map(recordedFolders(files, root))
  return files.flatMap((file) => {
    if (!file.hasAnswer) return []
    const name = quoteEntry(file.names.slice(-2).join('/'), 150)
    if (comments.has(file))
      return `The answer in ${name} was not marked, because it may be the teacher’s.`
    // Such a folder has a subfolder for each side, named in the site's language.
    const folder = recorded.get(file)
    const inner = pathOf(root, file.names).slice(folder?.length).split('/').slice(1, -1)
    return folder !== undefined && inner[0] && !SUBMISSION_FOLDER.test(inner[0])
      ? `The answer in ${name} may be the teacher’s.`
      : []
  })
}
