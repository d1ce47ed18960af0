import overview from 'virtual:overview'
import './shell.css'

/** The end of every page. */
export function Footer() {
  return (
    <footer class="site-footer">
      <div class="wrap">
        <span>Meanwhile {overview.version}. Everything runs on your computer; nothing is sent anywhere.</span>
        <a href="#docs/explorer">Documentation</a>
        <a href="#docs/methodology">How the numbers are made</a>
        <a href="#docs/README">About the project</a>
        <a href="#docs/LICENSE">Licence</a>
      </div>
    </footer>
  )
}
