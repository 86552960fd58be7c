/** The values of the light theme, for pictures that are shown without the style sheet. */
import tokens from './tokens.css?raw'

/** The light theme is declared first. */
const VALUES = new Map(
  [...tokens.matchAll(/--([\w-]+):\s+([^;]+);/g)].reverse().map(([, name, value]) => [name, value]),
)

export const lightValue = (token: string): string => VALUES.get(token) ?? 'none'
