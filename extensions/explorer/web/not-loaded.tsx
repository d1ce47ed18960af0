/** Stands in for a part of the page that could not be fetched. */
export const NotLoaded = () => (
  <p role="alert">This could not be loaded. Check that the server is running, and reload the page.</p>
)
