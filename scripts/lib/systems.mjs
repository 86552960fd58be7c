// Finds the systems in src/systems, and reads and checks each one's system.json. Node's own modules only.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * @typedef {{ order?: number, programs?: string[], records?: string[], evenUnstarted?: boolean, unless?: Trigger }} Trigger
 * @typedef {object} Settings the keys of system.json, all optional
 * @property {number} [order] sort key in lists of programs, checks and metrics; without one a system comes last
 * @property {string[]} dependencies the systems whose models this model may import
 * @property {Record<string, Trigger>} lessons when each lesson description in analysis/ applies, by file name
 * @typedef {Settings & { name: string, folder: string, scenarios: string[] }} System
 * @typedef {Record<string, [expected: string, isValid: (value: unknown) => boolean]>} Keys
 */

export const SOURCE = fileURLToPath(new URL('../../src', import.meta.url))

/** @param {unknown} value */
const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value)
/** @type {Keys[string]} */
const NAMES = [
  'a list of names',
  (value) => Array.isArray(value) && value.every((name) => typeof name === 'string'),
]
/** @type {Keys[string]} */
const NUMBER = ['a number', Number.isFinite]
/** @type {Keys[string]} */
const OBJECT = ['an object', isObject]
/** @type {Keys[string]} */
const BOOLEAN = ['true or false', (value) => typeof value === 'boolean']
const SYSTEM_KEYS = { order: NUMBER, dependencies: NAMES, lessons: OBJECT }
const TRIGGER_KEYS = { programs: NAMES, records: NAMES, evenUnstarted: BOOLEAN, unless: OBJECT }

/** @param {string} folder */
export const namesIn = (folder) => (existsSync(folder) ? readdirSync(folder).sort() : [])

/** @type {(a: { order?: number }, b: { order?: number }) => number} */
export const byOrder = (a, b) => (a.order ?? Number.MAX_VALUE) - (b.order ?? Number.MAX_VALUE)

/** @type {(value: object, keys: Keys, place: string) => void} */
function checkKeys(value, keys, place) {
  if (!isObject(value)) throw new Error(`${place} must be an object.`)
  for (const [key, each] of Object.entries(value)) {
    const rule = Object.hasOwn(keys, key) && keys[key]
    if (!rule)
      throw new Error(`${place} has no key “${key}”. The keys are ${Object.keys(keys).join(', ')}.`)
    if (!rule[1](each)) throw new Error(`“${key}” of ${place} must be ${rule[0]}.`)
  }
}

/** @type {(trigger: Trigger, keys: Keys, place: string) => void} */
function checkTrigger(trigger, keys, place) {
  checkKeys(trigger, keys, place)
  if (!trigger.programs?.length && !trigger.records?.length)
    throw new Error(`${place} needs “programs” or “records”.`)
  if (trigger.unless) checkTrigger(trigger.unless, TRIGGER_KEYS, `“unless” of ${place}`)
}

/** @type {(folder: string, systems: string[]) => Settings} */
function readSettings(folder, systems) {
  const path = join(folder, 'system.json')
  const given = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {}
  checkKeys(given, SYSTEM_KEYS, 'the file')
  /** @type {Settings} */
  const settings = { dependencies: [], lessons: {}, ...given }
  const unknown = settings.dependencies.find((name) => !systems.includes(name))
  if (unknown !== undefined) throw new Error(`the dependency “${unknown}” is not a system.`)
  const files = namesIn(join(folder, 'analysis')).filter((file) => file.endsWith('diagram.ts'))
  for (const [file, trigger] of Object.entries(settings.lessons)) {
    if (!files.includes(file))
      throw new Error(
        `the lesson “${file}” must be a file in analysis/ whose name ends in diagram.ts.`,
      )
    checkTrigger(trigger, { order: NUMBER, ...TRIGGER_KEYS }, `the lesson “${file}”`)
  }
  const unused = files.find((file) => !(file in settings.lessons))
  if (unused)
    throw new Error(
      `analysis/${unused} needs a trigger, such as "lessons": { "${unused}": { "programs": ["my-server"] } }.`,
    )
  return settings
}

/** @returns {System[]} by `order`, then by name */
export function readSystems(source = SOURCE) {
  const names = readdirSync(join(source, 'systems'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith('.'))
    .map(({ name }) => name)
    .sort()
  const systems = names.map((name) => {
    const folder = join(source, 'systems', name)
    const scenarios = namesIn(join(folder, 'scenarios')).filter((id) =>
      ['entry.ts', 'document.ts'].some((file) => existsSync(join(folder, 'scenarios', id, file))),
    )
    try {
      return { ...readSettings(folder, names), name, folder, scenarios }
    } catch (error) {
      throw new Error(`src/systems/${name}/system.json: ${/** @type {Error} */ (error).message}`)
    }
  })
  return systems.sort(byOrder)
}
