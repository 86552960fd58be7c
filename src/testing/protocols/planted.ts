/** The protocols with planted bugs. */
import { readFileSync } from 'node:fs'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'

export const PLANTED = ['paxos', 'raft', 'register'] as const

export function documentFrom(text: string): ScenarioDocument {
  const load = loadDocument(text, { hosts: HOST_LIMITS.file })
  if (!load.ok) throw new Error(load.sentence)
  return load.document
}

export const loadPlantedBug = (name: string): ScenarioDocument =>
  documentFrom(readFileSync(`src/testing/fixtures/${name}-bugs.py`, 'utf8'))

/** The values of the parameter `bug`, without "none". */
export function bugsOf({ switches }: ScenarioDocument): string[] {
  const bug = switches.find(({ key }) => key === 'bug')
  return bug?.kind === 'choice' ? bug.values.slice(1).map(({ value }) => String(value)) : []
}
