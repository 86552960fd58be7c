/** A lesson does not state its language, so a paragraph gets the commonest one of its script. */
import { directionOf } from '../../../../base/text-direction.ts'

/** Only these scripts need a tag, for their punctuation and their line breaks. Others keep the library's English. */
export function languageOf(text: string): string | undefined {
  if (directionOf(text) === 'rtl') return /\p{Script=Hebrew}/u.test(text) ? 'he-IL' : 'ar-SA'
  if (/[\p{Script=Hiragana}\p{Script=Katakana}]/u.test(text)) return 'ja-JP'
  if (/\p{Script=Hangul}/u.test(text)) return 'ko-KR'
  return /\p{Script=Han}/u.test(text) ? 'zh-CN' : undefined
}
