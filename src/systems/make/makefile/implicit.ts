/** Implicit rule search: GNU make's algorithm, then a guess by name for sources that cannot be seen. */
import { stemOf, withStem, wordsIn } from './functions.ts'
import { NOWHERE } from './makefile-error.ts'
import type { Makefile } from './parse.ts'
import type { Rule } from './rules.ts'

/** Target suffix, source suffixes, recipe. */
const BUILT_IN = [
  ['', '.o', '$(CC) $(LDFLAGS) $(TARGET_ARCH) $^ $(LOADLIBES) $(LDLIBS) -o $@'],
  [
    '',
    '.c',
    '$(CC) $(CFLAGS) $(CPPFLAGS) $(LDFLAGS) $(TARGET_ARCH) $^ $(LOADLIBES) $(LDLIBS) -o $@',
  ],
  ['', '.cc .C .cpp .p .f .F .m .s .S .sh', '$(CC) $^ $(LDLIBS) -o $@'],
  ['.o', '.c', '$(CC) $(CFLAGS) $(CPPFLAGS) $(TARGET_ARCH) -c -o $@ $<'],
  ['.o', '.cc .C .cpp .p .f .F .m .s .S', '$(CC) $(CFLAGS) -c -o $@ $<'],
  ['.c', '.y', '$(YACC) $< -o $@'],
  ['.c', '.l', '$(LEX) -t $< > $@'],
  ['.dvi', '.tex', 'tex $<'],
] as const
const CHAIN_MAX = 6
const BUILT = /\.(?:o|obj|a|lib|so|lo|la|exe|out|gch|d)$|,/
const HANDWRITTEN = /\.(?:[chsSyl]|cc|[ch]pp|[ch]xx|hh|tex|md|txt|in|mk|sh|py)$/

export function looksLikeSource(name: string): boolean {
  return (
    !BUILT.test(name) && /[./*]|^[A-Z][A-Z0-9_-]*$|^(?:GNU)?[mM]akefile$|^configure$|^-l/.test(name)
  )
}

const isDeferred = ({ needs, orderOnly }: Rule): boolean =>
  [...needs, ...orderOnly].some((word) => word.includes('$'))

interface Match {
  readonly pattern: Rule
  /** The pattern with its stem filled in. */
  readonly rule: Rule
  readonly matchesAnything: boolean
}

export class ImplicitRules {
  private readonly makefile: Makefile
  private readonly patterns: readonly Rule[]
  /** Rules already chosen for the intermediate files of a chain. */
  private readonly chosen = new Map<string, Rule>()

  constructor(makefile: Makefile) {
    this.makefile = makefile
    this.patterns = patternsOf(makefile)
  }

  /** Where an existing file is, directly or through `vpath`. */
  locate(name: string): string | null {
    const { files, budget } = this.makefile.expander
    if (!files) return null
    if (files.has(name)) return name
    for (const { pattern, directories } of this.makefile.searchPaths) {
      budget.charge('matches', directories.length)
      if (stemOf(pattern, name) === null) continue
      const found = directories.find((each) => files.has(`${each}/${name}`))
      if (found) return `${found.replace(/\/$/, '')}/${name}`.replace(/^\.\//, '')
    }
    return null
  }

  /** Applies `.SECONDEXPANSION`. `$$^` holds the prerequisites of those `others` that need none. */
  expanded(rule: Rule, name: string, others: readonly Rule[]): Rule {
    const { rules, expander, variables } = this.makefile
    if (!rules.special.has('.SECONDEXPANSION') || !isDeferred(rule)) return rule
    const ready = others.filter((each) => !isDeferred(each))
    const listed = ready.flatMap(({ needs }) => needs)
    const orderOnly = ready.flatMap((each) => each.orderOnly)
    expander.budget.charge('matches', others.length + listed.length + orderOnly.length)
    const first = ready[0] === others[0] ? undefined : ''
    const automatics = { stem: rule.stem, listed, orderOnly, newer: [], first }
    const scope = variables.scopeOf({ name }, automatics)
    const text = [...rule.needs, '|', ...rule.orderOnly].join(' ')
    return { ...rule, ...this.makefile.prerequisites(expander.expand(text, scope, rule.place)) }
  }

  find(name: string): Rule | undefined {
    const [, archive, member] = /^([^()]+)\(([^()]+)\)$/.exec(name) ?? []
    if (archive && member && this.locate(name) === null)
      return this.forMember(name, archive, member)
    const rule =
      this.chosen.get(name) ??
      this.search(
        name,
        [],
        (each) => this.isAvailable(each),
        () => true,
      )
    // `%:` without prerequisites makes only files that are missing.
    const isCatchAll = rule?.stem === name && rule.needs.length === 0
    return isCatchAll && this.isSource(name) ? undefined : rule
  }

  /** Whether a name without a rule exists. One that cannot be seen is judged by its ending. */
  isSource(name: string): boolean {
    const { rules, expander } = this.makefile
    if (rules.explicit.has(name)) return false
    const isVisible = expander.files && expander.files.inside(name) !== null
    return isVisible ? this.locate(name) !== null : HANDWRITTEN.test(name)
  }

  /** `lib.a(x.o)` is matched whole, then as `(x.o)`; the built-in rule archives `x.o`. */
  private forMember(name: string, archive: string, member: string): Rule {
    const own = [name, `(${member})`]
      .flatMap((each) => this.matches(each, []))
      .find(({ rule, matchesAnything }) => !matchesAnything && rule.place !== NOWHERE)
    const builtIn: Rule = {
      targets: [],
      needs: [member],
      orderOnly: [],
      recipe: [{ text: `$(AR) rv ${archive} $<`, place: NOWHERE, unknown: '' }],
      place: NOWHERE,
      separator: ':',
      stem: member,
      unknown: '',
    }
    return { ...(own?.rule ?? builtIn), targets: [name] }
  }

  /** For a file that does not exist and for which `find` has no rule. */
  guess(name: string): Rule | undefined {
    const { explicit, special } = this.makefile.rules
    const isTarget = explicit.has(name)
    if (HANDWRITTEN.test(name) || (isTarget && !/[./]/.test(name))) return undefined
    const isProgram =
      !isTarget && !looksLikeSource(name) && !BUILT.test(name) && !special.has('.DEFAULT')
    const plausible = (each: string): boolean => this.isAvailable(each) || looksLikeSource(each)
    const allowed = (match: Match): boolean => isProgram || !match.matchesAnything
    return (
      this.search(name, [], plausible, (match) => allowed(match) && match.rule.place !== NOWHERE) ??
      this.search(name, [], plausible, allowed)
    )
  }

  private isAvailable(name: string): boolean {
    const { rules, expander } = this.makefile
    expander.unknowns.requireKnown(name)
    return rules.mentioned.has(name) || rules.phony.has(name) || this.locate(name) !== null
  }

  private search(
    name: string,
    chain: readonly Rule[],
    exists: (name: string) => boolean,
    allowed: (match: Match) => boolean,
  ): Rule | undefined {
    const matches = this.matches(name, chain).filter(allowed)
    const all = ({ needs, orderOnly }: Rule): string[] => [...needs, ...orderOnly]
    const direct = matches.find(({ rule }) => all(rule).every(exists))
    if (direct || chain.length >= CHAIN_MAX) return direct?.rule
    return matches.find(
      ({ pattern, rule }) =>
        rule.separator !== '::' &&
        all(rule).every((each) => {
          if (exists(each)) return true
          const link = this.search(each, [...chain, pattern], exists, () => true)
          if (link) this.chosen.set(each, link)
          return link !== undefined
        }),
    )?.rule
  }

  /** Shortest stem first. */
  private matches(name: string, chain: readonly Rule[]): Match[] {
    const { expander, rules } = this.makefile
    const folder = name.slice(0, name.lastIndexOf('/', name.length - 2) + 1)
    const isTyped = chain.length > 0 || rules.suffixes.has(name.slice(name.lastIndexOf('.')))
    const found: Match[] = []
    for (const pattern of this.patterns) {
      if (pattern.place !== NOWHERE) expander.budget.charge('matches', pattern.targets.length)
      for (const target of pattern.targets) {
        const matchesAnything = target === '%'
        if (matchesAnything && isTyped && pattern.separator !== '::') continue
        // A pattern without a slash matches the file name alone.
        const directory = target.includes('/') ? '' : folder
        const stem = stemOf(target, name.slice(directory.length))
        if (!stem || chain.includes(pattern)) continue
        const fill = (word: string): string => {
          if (pattern.place !== NOWHERE)
            expander.budget.charge('characters', word.length + name.length)
          return word.includes('%') ? directory + withStem(word, stem) : word
        }
        const { targets, needs, orderOnly } = pattern
        const rule = this.expanded(
          {
            ...pattern,
            stem: directory + stem,
            targets: targets.map(fill),
            needs: needs.map(fill),
            orderOnly: orderOnly.map(fill),
          },
          name,
          rules.explicit.get(name) ?? [],
        )
        if (!rule.needs.includes(name)) found.push({ pattern, rule, matchesAnything })
      }
    }
    const hasSpecific = found.some((match) => !match.matchesAnything)
    return found
      .filter(
        ({ matchesAnything, rule }) => !hasSpecific || !matchesAnything || rule.separator === '::',
      )
      .sort((one, two) => one.rule.stem.length - two.rule.stem.length)
  }
}

/** Pattern rules, suffix rules, then built-in rules. A repeated pattern replaces the earlier one, or cancels it if it has no recipe. */
function patternsOf({ rules, variables }: Makefile): Rule[] {
  const patterns = new Map<string, Rule>()
  for (const rule of rules.patterns) {
    const key = `${rule.targets}:${[...rule.needs, ...rule.orderOnly]}`
    patterns.delete(key)
    patterns.set(key, rule)
  }
  const add = (
    to: string,
    from: string,
    rule: Pick<Rule, 'recipe' | 'place' | 'unknown'>,
  ): void => {
    const key = `%${to}:%${from}`
    if (!patterns.has(key))
      patterns.set(key, {
        ...rule,
        targets: [`%${to}`],
        needs: [`%${from}`],
        orderOnly: [],
        separator: ':',
        stem: '',
      })
  }
  for (const [name, written] of rules.explicit) {
    const [, from, to = ''] = /^(\.[\w+]+)(\.[\w+]+)?$/.exec(name) ?? []
    const rule = written.findLast(({ recipe }) => recipe.length > 0)
    if (from && rule && (rules.suffixes.has(from) || (to !== '' && rule.needs.length === 0)))
      add(to, from, rule)
    // The suffix rule `.c.a` also means `(%.o): %.c`.
    if (from && rule && to === '.a')
      patterns.set(`(%.o):%${from}`, { ...rule, targets: ['(%.o)'], needs: [`%${from}`] })
  }
  const disabled = wordsIn(variables.setting('MAKEFLAGS')).some((flag) =>
    /^--no-builtin-|^-?[ks]*[rR]/.test(flag),
  )
  for (const [to, sources, text] of disabled ? [] : BUILT_IN)
    for (const from of wordsIn(sources))
      if (rules.suffixes.has(from) && (to === '' || rules.suffixes.has(to)))
        add(to, from, {
          recipe: [{ text, place: NOWHERE, unknown: '' }],
          place: NOWHERE,
          unknown: '',
        })
  return [...patterns.values()].filter(({ recipe }) => recipe.length > 0)
}
