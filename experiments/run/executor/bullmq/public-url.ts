/** An address, or a command that has one in it, without its password: for messages and files. The last @ ends a password. */
export function publicUrl(url: string): string {
  return url.replace(/(:\/\/)\S*@/, '$1***@').replace(/([?&]password=)[^&\s]*/g, '$1***')
}
