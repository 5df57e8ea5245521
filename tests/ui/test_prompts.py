"""Connection prompts in the console: passwords are never displayed, and only `y` accepts a host key."""

import threading

import pytest

from etcdtui.ui.prompter import ConsolePrompter
from tests.support.timeouts import scaled_timeout
from tests.ui.pilot import console, screen_text, shows, until
from tests.ui.scripted import ScriptedSession, healthy


class Question:
    """Calls the prompter from a separate thread, as a connection does."""

    def __init__(self, prompter: ConsolePrompter, call: str, *words: object) -> None:
        self.answer: object = "none yet"
        self._thread = threading.Thread(target=self._ask, args=(prompter, call, words), daemon=True)
        self._thread.start()

    def _ask(self, prompter: ConsolePrompter, call: str, words: tuple[object, ...]) -> None:
        self.answer = getattr(prompter, call)(*words)

    def answered(self) -> bool:
        return not self._thread.is_alive()


async def test_password_is_hidden_and_the_prompt_can_be_cancelled() -> None:
    prompter = ConsolePrompter()
    early = Question(prompter, "ask_secret", "passphrase of [red]id[/] for ops@bastion: \x1b[2J")
    async with console(ScriptedSession(healthy()), prompter=prompter) as (app, pilot):
        text = await shows(app, pilot, "passphrase of [red]id[/] for ops@bastion")
        assert "\x1b" not in text
        second = Question(prompter, "ask_secret", "sudo password of pat@n1: ")
        await pilot.press(*"hunter2")
        assert "hunter2" not in screen_text(app)
        assert "sudo password" not in screen_text(app)
        await pilot.press("enter")
        await until(pilot, early.answered)
        assert early.answer == "hunter2"
        await shows(app, pilot, "sudo password of pat@n1")
        await pilot.press("escape")
        await until(pilot, second.answered)
        assert second.answer is None


async def test_only_y_accepts_an_unknown_host_key() -> None:
    prompter = ConsolePrompter()
    async with console(ScriptedSession(healthy()), prompter=prompter) as (app, pilot):
        for key, answer in (("enter", None), ("n", False), ("y", True), ("escape", False)):
            question = Question(prompter, "confirm_host_key", "op@n1 (10.0.0.1)", "ED25519 SHA256:abc")
            await shows(app, pilot, "op@n1 (10.0.0.1)", "ED25519 SHA256:abc")
            await pilot.press(key)
            if answer is None:
                assert not question.answered()
                await pilot.press("n")
            await until(pilot, question.answered)
            assert question.answer is (answer or False)


@pytest.mark.slow
async def test_login_from_a_secret_is_accepted_or_declined():
    prompter = ConsolePrompter()
    async with console(ScriptedSession(healthy()), prompter=prompter) as (app, pilot):
        for keys, answer in ((("enter",), True), (("j", "j", "enter"), False), (("escape",), False)):
            question = Question(prompter, "confirm_login", "Secret db/root", "use --password-secret")
            await shows(app, pilot, "Secret db/root", "use --password-secret")
            await pilot.press(*keys)
            await until(pilot, question.answered)
            assert question.answer is answer


@pytest.mark.slow
async def test_choice_prompt_returns_the_selected_index() -> None:
    prompter = ConsolePrompter()
    several = [("prod/etcd", "StatefulSet, 3 of 3 ready"), ("kube-system/[b]x[/]", "static pods, etcd-cp1")]
    async with console(ScriptedSession(healthy()), prompter=prompter) as (app, pilot):
        for keys, answer in (
            (("enter",), 0),
            (("j", "enter"), 1),
            (("k", "k", "enter"), 0),
            (("escape",), None),
        ):
            question = Question(prompter, "choose", "which one is it?", several)
            await shows(app, pilot, "which one is it?", "kube-system/[b]x[/]", "static pods, etcd-cp1")
            await pilot.press(*keys)
            await until(pilot, question.answered)
            assert question.answer == answer

        # The provider ends the console, which is then opened for the chosen cluster.
        Question(prompter, "leave")
        await until(pilot, lambda: app.return_value == 0)


async def test_console_exit_unblocks_pending_prompts() -> None:
    prompter = ConsolePrompter()
    async with console(ScriptedSession(healthy()), prompter=prompter) as (app, pilot):
        question = Question(prompter, "ask_secret", "password of ops@bastion: ")
        await shows(app, pilot, "ops@bastion")
    question._thread.join(scaled_timeout(20))
    assert question.answer is None
    assert Question(prompter, "confirm_host_key", "a", "b").answer in ("none yet", False)
