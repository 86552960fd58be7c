/** Formats file versions for sentences and machine cards. */
const NUMBERS = 0x10000

/** `1·3fa2` is version 3fa2 of server 1. */
function versionShort(version: number): string {
  const number = (version % NUMBERS).toString(16).padStart(4, '0')
  return `${Math.floor(version / NUMBERS)}·${number}`
}
export function versionWord(version: number): string {
  return `version ${versionShort(version)}`
}
