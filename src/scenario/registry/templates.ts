/** The documents that the editor offers as starting points. */
import { department } from '../document/templates/department.ts'
import { twoMachines } from '../document/templates/two-machines.ts'

export interface Template {
  readonly id: string
  readonly title: string
  readonly description: string
  /** JSON source, laid out for reading. */
  readonly text: string
}

export const TEMPLATES: readonly Template[] = [
  {
    id: 'two-machines',
    title: 'Request and reply',
    description: 'A client sends one request to a server on another machine.',
    text: twoMachines,
  },
  {
    id: 'small-department',
    title: 'A small department',
    description:
      'One workstation commits a transaction at a file server. Another sends a request to a process group in a pool.',
    text: department,
  },
]
