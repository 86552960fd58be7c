/**
 * Decodes text. What is not Unicode does not name its encoding, so the teacher chooses one, or a default is reported.
 * Statistical detectors do worse, because a class list has few letters beyond ASCII: one takes “Jürgen Groß” beside a
 * long link for Japanese.
 */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'
import { decode } from 'iconv-lite'

export const ENCODINGS = {
  'windows-1252': 'Western European',
  'windows-1250': 'Central European',
  'windows-1251': 'Cyrillic',
  'windows-1253': 'Greek',
  'windows-1254': 'Turkish',
  'windows-1255': 'Hebrew',
  'windows-1256': 'Arabic',
  'windows-1257': 'Baltic',
  'windows-1258': 'Vietnamese',
  'windows-874': 'Thai',
  'shift-jis': 'Japanese',
  gb18030: 'Simplified Chinese',
  big5: 'Traditional Chinese',
  'euc-kr': 'Korean',
  macintosh: 'Western European, Mac',
  cp437: 'American, DOS',
  cp850: 'Western European, DOS',
  cp852: 'Central European, DOS',
  cp866: 'Cyrillic, DOS',
  'utf-8': 'Unicode',
} as const
export type Encoding = keyof typeof ENCODINGS

export class Decoder {
  /** The encodings that were used where text was not Unicode. */
  readonly used = new Set<Encoding>()
  private readonly chosen: Encoding | undefined
  constructor(chosen?: Encoding) {
    this.chosen = chosen
  }

  /** The default is Excel's plain “CSV” format in western Europe and the Americas. */
  decode(bytes: Uint8Array, guess: Encoding = 'windows-1252'): string {
    const unicode = getBOMEncoding(bytes) ?? 'utf-8'
    try {
      return decode(bytes, unicode, { fatal: unicode === 'utf-8' })
    } catch {
      this.used.add(this.chosen ?? guess)
      return decode(bytes, this.chosen ?? guess)
    }
  }

  notes(): string[] {
    if (this.chosen || this.used.size === 0) return []
    return [
      `Some text is not Unicode, so its encoding was guessed: ${[...this.used].join(' and ')}. If names look wrong, choose another encoding.`,
    ]
  }
}

export const decodeText = (bytes: Uint8Array): string => new Decoder().decode(bytes)
