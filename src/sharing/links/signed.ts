import { checksum } from './encoding.ts'

/** The link for `<codec>.<payload>`. */
export function signLink(payload: string, version = 1): string {
  const body = `${version}${payload}`
  return `#s=${body}.${checksum(body)}`
}
