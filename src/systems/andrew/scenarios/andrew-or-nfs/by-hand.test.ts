// @slow
import { testStaged } from '../../../../testing/experiments/staged.ts'

const NFS = { design: 'nfs' }
const UPDATE = '+5000:E:open, R:open, R:read, E:write, E:close'
const REOPEN = `${UPDATE}, R:close, R:open, R:read`
const EARLY = '+5000:E:open, E:write, R:open, R:read'
const RACE = '+5000:E:open, R:open, E:write A, R:write B, R:close, E:close'

// The timelines of OSTEP, chapters 49 and 50.
testStaged('andrew-or-nfs', 600, [
  ['+0:R:open, R:read', {}, 'R reads v0', 'it has no cached copy'],
  [`${UPDATE}, +9000:R:read`, {}, 'R reads v0, while S has v1', 'only when a file is opened'],
  [`${UPDATE}, +100:R:read`, NFS, 'R reads v0, while S has v1', 'cached attributes for 3 s'],
  [`${UPDATE}, +3000:R:read`, NFS, 'R reads v1', 'a new check of the file’s attributes'],
  [REOPEN, {}, 'R reads v1', 'R fetches the file'],
  [REOPEN, { design: 'afs-1' }, 'R reads v1'],
  [REOPEN, NFS, 'R reads v1'],
  [EARLY, {}, 'R reads v0'],
  [EARLY, NFS, 'R reads v1'],
  [RACE, {}, 'E closes the file, and S has “A”', 'E overwrites “B”', 'last client to close wins'],
  [`${RACE}, W1:open, W1:read`, {}, 'W1 reads “A”', 'E overwrites “B”'],
  [RACE, NFS, 'E closes the file, and S has “B”'],
  ['+5000:E:open, E:write, E:read', {}, 'E reads its own v1, while S has v0'],
  ['+5000:E:open, E:write, crash:E', {}, 'It loses its changes'],
  ['+5000:E:open, E:write, crash:S, E:close', {}, 'E cannot close the file', 'S does not answer'],
  [
    '+5000:R:open, R:close, isolate:R, E:open, E:write, E:close, +8000:R:open, R:read',
    { callbackSeconds: 60 },
    'R reads the stale v0',
    'S cannot warn R',
  ],
  ['R:read', {}, 'fails: the file is not open'],
  ['R:open, R:open', {}, 'fails: the file is open already'],
  ['+15000:W1:open, W1:read', { byHand: 'off', files: 1 }, 'W1 reads v1'],
])
