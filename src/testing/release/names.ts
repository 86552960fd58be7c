/** The names that files, links and commands may use. */
import { ACTIONS } from '../../scenario/document/schema/base-schemas.ts'
import { lectures } from '../../scenario/registry/catalogue.ts'
import { SHORT_COURSE } from '../../scenario/registry/lectures.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { TEMPLATES } from '../fixtures/templates.ts'

export const idsOf = (items: readonly { id: string }[] = []): string[] => items.map(({ id }) => id)

export const nameGroups = () => ({
  ...knownNames(),
  actions: ACTIONS,
  kinds: Object.keys(Kind),
  fields: Object.keys(Field),
  lectures: idsOf([SHORT_COURSE, ...lectures]),
  templates: idsOf(TEMPLATES),
})

/** A program's arguments, and `name=word` for each word that one accepts. */
export const argumentNames = (args: Record<string, { words?: readonly string[] }>): string[] =>
  Object.entries(args).flatMap(([name, { words = [] }]) => [
    name,
    ...words.map((word) => `${name}=${word}`),
  ])
