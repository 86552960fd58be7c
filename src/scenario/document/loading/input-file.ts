/** Recognises the files that users bring: their kind and wrapping. */
export const MAKEFILE_BYTES_MAX = 1_000_000

const NAMES = /^(?:gnu)?makefile(?:\.[\w.-]+)?$|\.ma?k$/i

const FORMATS: readonly (readonly [ending: RegExp, format: string])[] = [
  [/\.ya?ml$/i, 'YAML'],
  [/\.toml$/i, 'TOML'],
  [/\.(?:xml|html?|svg)$/i, 'XML or HTML'],
  [/\.[ct]sv$/i, 'a table'],
  [/\.(?:[cm]?js|ts)$/i, 'a program'],
]

/** Keys of a scenario at the start of a line, with items below them and no recipe. */
export const looksLikeYaml = (text: string): boolean =>
  /^(?:hosts|processes) *:/m.test(text) &&
  /^(?: *- +[\w{"]|(?:hosts|processes) *: *\[)/m.test(text) &&
  !/^\t/m.test(text)

export const looksLikePython = (text: string): boolean =>
  !/^\s*\{/.test(withoutFence(text)) && /^\ufeff?class\s+\w+\s*\(\s*Node\s*\)/m.test(text)

export const isProtocol = (name: string, text: string): boolean =>
  /\.py$/i.test(name) ? !/^\s*\{/.test(text) : looksLikePython(text)

/** Begins the comment in which a downloaded answer keeps its exercise. */
export const EXERCISE_COMMENT = '# Keep this line, from which One Machine restores the exercise: '

const EXERCISE_LINE = new RegExp(`\\n${EXERCISE_COMMENT.trim()} ?(.*)\\n?`)

/** The packed exercise of a Python file, if it has one. */
export const packedExerciseIn = (text: string): string | undefined =>
  EXERCISE_LINE.exec(text)?.[1]?.trim()

export const isLecture = (text: string): boolean => /"format"\s*:\s*"one-machine-lecture/.test(text)

/** The document that a Python file stands for. */
export const protocolFile = (text: string): { id: string; protocol: string } => ({
  id: 'protocol',
  protocol: withoutFence(text.replace(/^\ufeff/, ''))
    .replace(/\r\n?/g, '\n')
    .replace(EXERCISE_LINE, ''),
})

export const notJson = (format: string): string =>
  `This looks like ${format}; a scenario must be JSON.`

/** Why a file is neither a scenario nor a makefile; null if it may be one. JSON is welcome under any name. */
export function formatProblem(name: string, text: string): string | null {
  if (/^\s*\{/.test(withoutFence(text)) || isProtocol(name, text)) return null
  const byName = FORMATS.find(([ending]) => ending.test(name))?.[1]
  if (NAMES.test(name) && byName !== 'YAML') return null
  return byName || looksLikeYaml(text) ? notJson(byName ?? 'YAML') : null
}

/** Decides by name, or else by content: a file that does not look like a scenario is taken for a makefile. */
export function isMakefile(name: string, text: string): boolean {
  if (/\.(?:json|py)$/i.test(name) || looksLikePython(text)) return false
  return NAMES.test(name) || !/^\s*(?:[{["]|\/[/*])/.test(withoutFence(text))
}

/** The content of a Markdown code block, with its line numbers unchanged. */
export function withoutFence(text: string): string {
  if (!text.trimStart().startsWith('```')) return text
  return text.replace(/```.*/, '').trimEnd().replace(/```$/, '')
}

/** The file that make would read among the entries of a directory. */
export function makefileAmong(names: readonly string[]): string | undefined {
  const others = names.filter((name) => !name.includes('/') && NAMES.test(name))
  return (
    ['GNUmakefile', 'makefile', 'Makefile'].find((name) => names.includes(name)) ??
    (others.length === 1 ? others[0] : undefined)
  )
}
