/**
 * Work as users write it, without display code, cases or a stage: the editors' templates, and the files that
 * reviewers wrote. Only the defaults explain and draw it, which the library's lessons hardly exercise.
 */
import { readdirSync, readFileSync } from 'node:fs'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { newProtocol } from '../../scenario/document/templates/new-protocol.ts'
import { TEMPLATES } from '../../scenario/registry/templates.ts'
import { documentFrom } from '../protocols/planted.ts'

export interface UsersWork {
  /** A template's id, or a file's name. */
  readonly name: string
  readonly text: string
  readonly document: ScenarioDocument
}

const FILES = 'src/testing/users-work/files'

/** Other tests use this one too. */
const PAXOS = 'src/testing/fixtures/paxos.py'

export const USERS_WORK: readonly UsersWork[] = [
  { name: 'new-protocol', text: newProtocol },
  ...TEMPLATES.map(({ id, text }) => ({ name: id, text })),
  ...readdirSync(FILES).map((name) => ({ name, text: readFileSync(`${FILES}/${name}`, 'utf8') })),
  { name: 'paxos.py', text: readFileSync(PAXOS, 'utf8') },
].map((work) => ({ ...work, document: documentFrom(work.text) }))

export function usersDocument(name: string): ScenarioDocument {
  const work = USERS_WORK.find((each) => each.name === name)
  if (!work) throw new Error(`The users’ work has no file or template called “${name}”.`)
  return work.document
}
