/** The names that a draft defines, by the fields that refer to them. */
import { descendants, fieldOf, type Value } from './outline.ts'

export interface Name {
  readonly label: string
  readonly detail: string
}

type Lookup = (root: Value, enclosing: readonly Value[]) => readonly Name[]

const itemsOf = (value: Value | undefined, key: string): readonly Value[] =>
  fieldOf(value, key)?.entries.flatMap((entry) => entry.value ?? []) ?? []

function textOf(value: Value | undefined, key: string): string {
  const field = fieldOf(value, key)
  return field?.kind === 'scalar' ? field.text : ''
}

const listed =
  (list: string, key: string, detail: string): Lookup =>
  (root) =>
    itemsOf(root, list).map((item) => ({ label: textOf(item, key), detail }))

const hosts = listed('hosts', 'name', 'host')
const processes = listed('processes', 'name', 'process')
const groups = listed('groups', 'name', 'group')
const networks = listed('networks', 'name', 'network')
const parameters = listed('switches', 'key', 'parameter')

const identifiers: Lookup = (root) =>
  itemsOf(root, 'processes').flatMap((item) => {
    const [host, name] = [textOf(item, 'host'), textOf(item, 'name')]
    return host && name ? [{ label: `${host}.${name}`, detail: 'process' }] : []
  })

/** Those of the enclosing process, or outside one, those of all processes. */
const variables: Lookup = (root, enclosing) => {
  const own = itemsOf(root, 'processes').find((item) => enclosing.includes(item))
  return descendants(own ?? fieldOf(root, 'processes')).flatMap(({ key, value }) =>
    value?.kind === 'scalar'
      ? variablesIn(key, value.text).map((label) => ({ label, detail: 'variable' }))
      : [],
  )
}

function variablesIn(key: string | number, text: string): readonly string[] {
  if (key === 'let') return text.match(/(?<=(?:^|;)\s*)\w+(?=\s*=)/g) ?? []
  return key === 'as' || key === 'variable' ? [text] : []
}

const REFERENCES: readonly (readonly [fields: readonly string[], ...lookups: Lookup[]])[] = [
  [['host', 'hosts', 'lanes', 'lanesFirst'], hosts],
  [['to', 'process', 'processes', 'with', 'destroy', 'suspend', 'resume'], processes, groups],
  [['group', 'leaveGroup'], groups],
  [['entity', 'target', 'targets', 'look', 'highlight'], hosts, identifiers],
  [['network'], networks],
  [['switch', 'pair'], parameters],
  [['ask'], listed('predictions', 'id', 'question')],
  [['metric'], listed('metrics', 'name', 'metric')],
  [['variable', 'rows'], variables],
  [['check', 'invariants'], listed('assertions', 'id', 'assertion')],
]

/** Names for a string in `field`, or in a list in it. `enclosing` are the objects and arrays around it. */
export function namesFor(field: string, root: Value, enclosing: readonly Value[]): readonly Name[] {
  const [, ...lookups] = REFERENCES.find(([fields]) => fields.includes(field)) ?? []
  return lookups.flatMap((lookup) => lookup(root, enclosing)).filter(({ label }) => label !== '')
}
