/** Shows the file picker of `shell/files.tsx`. */
export const OpenFile = () => (
  <button type="button" class="button" onClick={() => document.getElementById('file-picker')!.click()}>
    Open a study or traces
  </button>
)
