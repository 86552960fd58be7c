/** Decodes text. What is not Unicode does not name its encoding, so that is guessed or chosen. */
import { encodingOf } from '../../document/loading/input-file.ts'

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

/** The characters from byte 128 on. TextDecoder lacks these DOS encodings, and some versions of Node get Windows-1252 wrong. */
const UPPER_HALVES: Partial<Record<Encoding, string>> = {
  'windows-1252': '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ',
  cp437:
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0',
  cp850:
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0',
  cp852:
    'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0',
}

function decodeAs(bytes: Uint8Array, encoding: Encoding): string {
  const upper = UPPER_HALVES[encoding]
  if (!upper) return new TextDecoder(encoding).decode(bytes)
  const units = new Uint16Array(bytes).map((byte) => upper.charCodeAt(byte - 128) || byte)
  return new TextDecoder('utf-16le').decode(units)
}

export class Decoder {
  /** The encodings that were used where text was not Unicode. */
  readonly used = new Set<Encoding>()
  private readonly chosen: Encoding | undefined
  constructor(chosen?: Encoding) {
    this.chosen = chosen
  }

  /** The default is Excel's plain “CSV” format in western Europe and the Americas. */
  decode(bytes: Uint8Array, guess: Encoding = 'windows-1252'): string {
    const unicode = encodingOf(bytes)
    try {
      return new TextDecoder(unicode, { fatal: unicode === 'utf-8' }).decode(bytes)
    } catch {
      this.used.add(this.chosen ?? guess)
      return decodeAs(bytes, this.chosen ?? guess)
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
