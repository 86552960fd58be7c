/** The programs of circuits and gateways took `defect: "no-release"` for what is now `omit: "release"`. */
import type { Argument, ProcessSpec, ScenarioDocument } from '../document/document.ts'

const PROGRAMS = ['link-writer', 'link-reader', 'gateway-proxy', 'gateway-agent']

/** Undefined if no one argument can stand for the two, as when each follows a parameter. The run then refuses `defect`. */
function omitted(
  defect: Argument,
  omit: Argument,
  { switches }: ScenarioDocument,
): Argument | undefined {
  if (defect === 'none') return omit
  if (typeof defect === 'string') return defect.replace(/^no-/, '')
  if (typeof defect !== 'object' || !('switch' in defect) || typeof omit !== 'string')
    return undefined
  const parameter = switches.find(({ key }) => key === defect.switch)
  const words = parameter?.kind === 'choice' ? parameter.values.map(({ value }) => value) : []
  const pairs = defect.map ? Object.entries(defect.map) : words.map((word) => [word, word])
  const map = pairs.map(([key, word]) => [
    key,
    word === 'none' ? omit : `${word}`.replace(/^no-/, ''),
  ])
  return { switch: defect.switch, map: Object.fromEntries(map) }
}

export function withoutDefects(document: ScenarioDocument): ScenarioDocument {
  const converted = (process: ProcessSpec): ProcessSpec => {
    const { defect, ...args } = process.args ?? {}
    if (defect === undefined || !PROGRAMS.includes(`${process.program}`)) return process
    const omit = omitted(defect, args.omit ?? 'nothing', document)
    return omit === undefined ? process : { ...process, args: { ...args, omit } }
  }
  return { ...document, processes: document.processes.map(converted) }
}
