/** Links with operations by hand, one for each Python lesson that offers them. */
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { entryOf, linkTo, withFaults } from './links.ts'

export const PYTHON_ENTRIES: Readonly<Record<string, readonly string[]>> = {
  'lamport-clocks': ['1ms:call:P1:local', '2ms:call:P1:send P2', '20ms:call:P2:send P3'],
  'causal-multicast': ['1ms:call:P1:multicast X', '10ms:call:P2:multicast Y'],
  snapshots: ['1ms:call:B1:transfer B2 25', '2ms:call:B2:snapshot'],
  'mutual-exclusion': ['0ns:call:P3:request', '0ns:call:P1:request'],
  'leader-election': ['5ms:call:P2:elect'],
  'primary-backup': ['1ms:call:C1:write 7', '50ms:call:C1:read'],
  paxos: ['0ns:call:P1:propose blue', '8ms:crash:P1', '9ms:call:P2:propose red'],
  'raft-election': ['1ms:fire:S1/timeout', '90ms:call:S4:elect'],
  'raft-log': ['0ns:call:C1:write 1', '300ms:call:C2:read'],
  'eventual-consistency': ['0ns:call:A:add milk', '41ms:call:B:remove milk', '90ms:call:A:read'],
  'consistent-hashing': ['1ms:call:N8:lookup 30'],
}

export const byHandLinks = () =>
  Object.entries(PYTHON_ENTRIES).map(([id, entries]) => {
    const inputs = { ...defaultInputs(libraryDocument(id)), parameters: { byHand: 'on' } }
    return entryOf('by hand', linkTo(withFaults(inputs, entries)))
  })
