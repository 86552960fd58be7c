/** Looks into a packed link before its decoder has loaded, to tell what else must be loaded. */

/** A longer payload could unpack to many megabytes, so it is left to the decoder and its limits. */
const PACKED = /^#s=\d+d\.([\w-]{1,8000})\./

/** The library lesson that the link builds on, if its fields pass the test. It is empty if the link is damaged. */
export async function packedLessonIf(
  hash: string,
  fits: (fields: Readonly<Record<string, unknown>>) => boolean,
): Promise<string> {
  const payload = PACKED.exec(hash)?.[1]
  if (!payload) return ''
  try {
    const binary = atob(payload.replaceAll('-', '+').replaceAll('_', '/'))
    const bytes = new Blob([Uint8Array.from(binary, (byte) => byte.charCodeAt(0))])
    const text = bytes.stream().pipeThrough(new DecompressionStream('deflate-raw'))
    const fields = await new Response(text).json()
    return !fields.document && fits(fields) ? fields.scenario.split('@')[0] : ''
  } catch {
    // The decoder reports the damage.
    return ''
  }
}

/** The system of a link whose only packed part is a user's own scenario. It is empty for any other link. */
export const systemOfScenarioLink = (hash: string): Promise<string> =>
  packedLessonIf(
    hash,
    ({ own, edit, annotation, lecture }) => !!own && !(edit ?? annotation ?? lecture),
  )
