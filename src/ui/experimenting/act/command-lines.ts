/** Writes the lines that the menus' forms type. Whatever the user has entered stays text. */

/** As one word of the shell, with the fewest quotes that a person would use. */
function quoted(text: string): string {
  if (/^[\p{L}\p{N}_./:+,=%-]+$/u.test(text)) return text
  if (text.includes("'") && !/["$`\\]/.test(text)) return `"${text}"`
  return `'${text.replaceAll("'", "'\\''")}'`
}

/** `-n` would be read as an option, and `&1` as a stream, even in quotes. */
const fileWord = (name: string): string => quoted(name.trim().replace(/^[-&]/, './$&'))

export function writeLine(file: string, contents: string): string {
  // echo takes `-n` for an option, and has no `--`, so the hyphen is written separately.
  if (/^-[neE]+$/.test(contents))
    return `echo -n - > ${fileWord(file)} && echo ${contents.slice(1)} >> ${fileWord(file)}`
  return `echo ${quoted(contents)} > ${fileWord(file)}`
}

export const readLine = (file: string): string => `cat ${fileWord(file)}`

export const sendLine = (group: string, text: string, awaitsAll: boolean): string =>
  `group send ${awaitsAll ? '-a ' : ''}${quoted(group)} ${quoted(text)}`

export const joinLine = (group: string, hosts: readonly string[]): string =>
  ['group join', quoted(group.trim()), ...hosts].join(' ')
