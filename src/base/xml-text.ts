/** A user's text may hold characters that XML forbids. They become spaces, and so do line breaks. */
export const forXml = (text: string): string => text.replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, ' ')
