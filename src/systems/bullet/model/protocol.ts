import { COMMON_REQUESTS, codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  /** Immutable files: the value is a version, or the length of a new one; the text is the part number. */
  createVersion: [180, 'create version'],
  writePart: [181, 'write part'],
  commitVersion: [182, 'commit version'],
  readPart: [183, 'read part'],
  checkVersion: [184, 'validate'],
  destroyVersion: [185, 'destroy version'],
  /** The value is a name; or a version that the name in the text is to denote, 0 for none. */
  lookUp: [186, 'look up name'],
  link: [187, 'link'],
  /** By the server's own workers: what memory alone has goes to the disk, a version to be copied, an hour is over. */
  sweep: [188, 'sweep'],
  whatToCopy: [189, 'next copy'],
  touch: [190, 'touch'],
  age: [191, 'age'],
  /** A directory of two servers: the value is a name, how many swaps there are, or how many updates there have been. */
  lookUpSet: [192, 'look up name'],
  swapNames: [193, 'swap names'],
  intend: [194, 'intention'],
  joinPartner: [195, 'join partner'],
  /** Between a server and the process that speaks to its partner: what came of it, and what is to be done next. */
  whatToTell: [196, 'next task'],
  waitABit: [197, 'back off'],
} as const satisfies Protocol

export const Request = codesOf({ ...COMMON_REQUESTS, ...protocol })
