import overview from 'virtual:overview'
import './shell.css'

/** The end of every page. */
export function Footer() {
  return (
    <footer class="site-footer">
      <div class="wrap">
        <span>Meanwhile {overview.version}. Everything runs on your computer; nothing is sent anywhere.</span>
      </div>
    </footer>
  )
}
