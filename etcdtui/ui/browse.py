"""A console that shows only the key browser, for browsing a database file."""

from __future__ import annotations

from etcdtui.model.text import sanitize
from etcdtui.ui.app import EtcdtuiApp

WARNING_DURATION = 20.0


class BrowserApp(EtcdtuiApp):
    """Opens the key browser and exits when the browser is closed."""

    CSS = "Sheet #sheet { margin: 0; }"
    """The browser fills the screen, to hide the header with the cluster health."""
    warnings: tuple[str, ...] = ()
    """What was skipped in a damaged file."""

    def _begin(self) -> None:
        from etcdtui.ui.screens.keys import KeysScreen

        super()._begin()
        self.push_screen(KeysScreen(self.session, is_file=True), lambda _: self.exit(0))
        if self.warnings:
            text = "\n".join(map(sanitize, self.warnings))
            self.notify(
                text, title="Damaged file", severity="warning", timeout=WARNING_DURATION, markup=False
            )

    def _start_polling(self) -> None:
        self.session.start()
