/** Whether the picture's words are open. It belongs to the reader, so it outlasts a lesson and no link holds it. */
import { create } from 'zustand'

export const useWordsOpen = create<boolean>(() => false)
