"""A console that shows only the key browser, for browsing a database file."""

from __future__ import annotations

from etcdtui.ui.app import EtcdtuiApp


class BrowserApp(EtcdtuiApp):
    """Opens the key browser and exits when the browser is closed."""

    CSS = "Sheet #sheet { margin: 0; }"
    """The browser fills the screen, to hide the header with the cluster health."""

    def _begin(self) -> None:
        from etcdtui.ui.screens.keys import KeysScreen

        super()._begin()
        self.push_screen(KeysScreen(self.session, is_file=True), lambda _: self.exit(0))

    def _start_reading(self) -> None:
        self.session.start()
