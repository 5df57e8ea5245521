"""The interface of the console application that its screens use."""

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any, cast

from textual.events import Event as InputEvent
from textual.events import Key
from textual.screen import Screen

from etcdtui.model.cluster_names import with_short_name
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.text import sanitize
from etcdtui.model.views.member_names import MemberNames
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command
from etcdtui.ui.input import InputApp
from etcdtui.ui.rendering.spans import Line, Span, folded
from etcdtui.ui.screens.main import MainScreen
from etcdtui.ui.screens.panel import Panel

if TYPE_CHECKING:
    from etcdtui.ops.engine.action import Action
    from etcdtui.ops.engine.plan import Plan, Result

MAX_TOAST_LINES = 5
"""A longer text needs a panel. console.tcss leaves room for these lines and a title."""
_UNTIL_DISMISSED = 365 * 86_400.0
RESULT_TOAST_DURATION = 12.0
"""Seconds to show the result of an action."""


class Console(InputApp[int]):
    """An application that shows a cluster. The key handlers are in `etcdtui.ui.app_actions`."""

    session: Session
    bound: dict[str, str]
    """The key bindings by action ID."""
    from_list: bool
    """Whether the console was launched with the cluster list. If so, Esc returns to the list."""

    checked: Sequence[Finding] = ()
    """The findings of the last health check, until a plan may have changed them."""

    @property
    def main(self) -> MainScreen:
        """Return the main screen, even if a panel covers it."""
        return cast(MainScreen, self.screen_stack[0])

    @property
    def member_names(self) -> MemberNames:
        return MemberNames.of(self.main.state)

    def say(self, text: str, severity: Any = "information") -> None:
        """Show a notification; the text is not parsed as markup."""
        cluster = MemberNames.of(self.session.state()).cluster
        self.notify(with_short_name(sanitize(text), cluster), severity=severity, markup=False)

    def tell(self, title: str, *lines: str) -> None:
        """Show the result of an action until Esc is pressed, a panel opens, or a few seconds have passed."""
        text = "\n".join(map(sanitize, lines))
        self.notify(text, title=sanitize(title), timeout=RESULT_TOAST_DURATION, markup=False)

    def refuse(self, reason: str) -> None:
        """Show why an action cannot start, until Esc is pressed or a panel opens."""
        text = sanitize(reason)
        lines = [(Span(text),)]
        if self.fits_toast(lines):
            self.clear_notifications()
            title = "Refused · Esc: close"
            self.notify(text, title=title, severity="warning", timeout=_UNTIL_DISMISSED, markup=False)
        else:
            self.push_screen(Panel[None]("Refused", "Y: copy · Esc: close", lines))

    def fits_toast(self, lines: Sequence[Line]) -> bool:
        return sum(len(folded(line, self.size.width - 6)) for line in lines) <= MAX_TOAST_LINES

    def push_screen(self, *args: Any, **kwargs: Any) -> Any:
        """Open a panel, and clear the notifications, which would hide its buttons and key hints."""
        self.clear_notifications()
        return super().push_screen(*args, **kwargs)

    def discards(self, event: InputEvent) -> bool:
        """Clear the notifications on Esc. The key also keeps its usual effect."""
        if isinstance(event, Key) and event.key == "escape":
            self.clear_notifications()
        return super().discards(event)

    def on_row(self, key: str, row: str) -> Callable[[], object] | None:
        """Return a function that runs a key's main screen action on the given row.

        Returns None if the key does not act on a member.
        """
        raise NotImplementedError

    def begin(self, action: Action, options: dict[str, str]) -> None:
        """Start an action on the cluster, with initial values for its form."""
        raise NotImplementedError

    def offers(self, action_id: str) -> bool:
        """Return whether an action is available for this cluster."""
        raise NotImplementedError

    def start(self, remedy: Remedy) -> None:
        """Start an action with its target and options. Its form or review opens above the current screen."""
        raise NotImplementedError

    def fix_label(self, finding: Finding) -> str:
        """Return the name of a finding's remedy, such as ``Start n2 (s)``. Empty if it is not available."""
        raise NotImplementedError

    def fix_command(self, finding: Finding) -> str:
        """Return the command line that runs a finding's remedy in a shell."""
        raise NotImplementedError

    def startable(self, commands: Sequence[Command]) -> list[Command]:
        """Return the suggested commands that `follow` can start."""
        raise NotImplementedError

    def follow(self, command: Command) -> None:
        """Start the action or open the view that does what a suggested command does."""
        raise NotImplementedError

    def change(self, title: str, make: Callable[[], Plan], ended: Callable[[Result], object]) -> None:
        """Review and run a plan that does not belong to an action.

        Args:
            ended: called with the result if the plan was run.
        """
        raise NotImplementedError

    def plan_ended(self) -> None:
        """Let the open screens read again what a plan may have changed."""
        self.checked = ()
        for screen in self.screen_stack:
            if (reload := getattr(screen, "plan_ended", None)) is not None:
                reload()

    @property
    def busy(self) -> bool:
        """Return whether a plan is being created, reviewed or run."""
        raise NotImplementedError

    def leave(self) -> None:
        """Quit, asking first if quitting would stop any clusters."""
        raise NotImplementedError


class AboutMember(Screen[Any]):
    """A panel for one member.

    Keys that the panel does not bind run the main screen's action on that member.
    """

    row_key: str

    def on_key(self, event: Key) -> None:
        """Close the panel and run the key's main screen action."""
        act = cast(Console, self.app).on_row(event.key, self.row_key)
        if act is not None and event.key not in self.active_bindings:
            event.stop().prevent_default()
            self.dismiss(None)
            self.app.call_later(act)
