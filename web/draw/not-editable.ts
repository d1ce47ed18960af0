/** A change that the drawing cannot make; the message says what to do. */
export class NotEditable extends Error {}
