"""Changes something under a serving cluster, runs each accepted plan, and checks a ledger of writes."""

import contextlib
import time
from collections.abc import Callable, Iterator, Sequence
from enum import StrEnum
from typing import NamedTuple

from etcdtui import exit_codes
from etcdtui.errors import EtcdError
from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc import dial
from tests.failed_reads.judge import run_apart
from tests.failed_reads.run import Need, Review
from tests.failed_reads.situation import Site
from tests.support.waiting import wait_until
from tests.support.writer import Writer

_COMMANDS = {"restart-node": "restart"}
_NOWHERE = ""
"""The writer's endpoint while no member has an address. An old one may belong to another pod by now."""


class Trial(NamedTuple):
    review: str
    is_harmless: bool = False
    """Whether the cluster survives the same by hand. `--by-hand` checks this."""
    before: Callable[..., None] | None = None
    """A further event, between the change and the review."""


class Change(NamedTuple):
    stage: Callable[..., None]
    """Replaces the site's cluster with one that serves."""
    make: Callable[..., None]
    trials: Sequence[Trial]

    @property
    def name(self) -> str:
        return self.make.__name__


class Result(NamedTuple):
    acknowledged: int
    lost: int = 0
    is_back: bool = True
    is_done: bool = True
    """Whether etcdtui has run the plan to its end."""


class Verdict(StrEnum):
    REFUSED = "refused"
    INTACT = "done and intact"
    GIVEN_UP = "given up, and intact"
    NEEDLESS = "FAULT: refused needlessly"
    LOST = "FAULT: writes are lost"
    DOWN = "FAULT: a member does not come back"


def verdict_of(trial: Trial, result: Result | None) -> Verdict:
    """A refused plan has no result."""
    if result is None:
        return Verdict.NEEDLESS if trial.is_harmless else Verdict.REFUSED
    if not result.is_back:
        return Verdict.DOWN
    if result.lost:
        return Verdict.LOST
    if result.is_done:
        return Verdict.INTACT
    return Verdict.NEEDLESS if trial.is_harmless else Verdict.GIVEN_UP


class Ledger(Writer):
    """Writes to the site's members, wherever they are."""

    def __init__(self, site: Site):
        self._site = site
        self._size = len(site.client_urls())
        super().__init__(site.client_urls(), current=self._endpoints, reach=_reach, pause=0.2, timeout=3)

    def _endpoints(self) -> list[str]:
        # The writer asks after each error, and would keep a core busy during an outage.
        time.sleep(0.5)
        return self._site.client_urls() or [_NOWHERE]

    def is_served(self) -> bool:
        try:
            self.wait_for(1, timeout=3)
        except TimeoutError:
            return False
        return True

    def result(self, timeout: float) -> Result:
        """Wait for every member, and look for each acknowledged write on it."""

        def tally():
            urls = self._site.client_urls()
            return len(urls) == self._size and self.verify(urls, timeout=3)

        try:
            found = wait_until(tally, "all members serve", timeout, 0.5, ignore=EtcdError)
        except TimeoutError:
            return Result(self.count, is_back=False)
        return Result(found.acknowledged, len(found.lost))


def _reach(url: str):
    if url == _NOWHERE:
        raise EtcdError("no member has an address")
    return dial(Target(url, url.removeprefix("http://")))


@contextlib.contextmanager
def changed(site: Site, change: Change, *, is_seen: bool = True) -> Iterator[Ledger]:
    """Yield the ledger of a new cluster, with writes from before and after the change."""
    change.stage(site)
    with Ledger(site) as ledger:
        ledger.wait_for(5)
        if is_seen:
            site.look()
        change.make(site)
        ledger.wait_for(5)
        yield ledger


def carry_out(site: Site, change: Change) -> int:
    """Print the verdict of each trial, and return the number of faults."""
    faults = 0
    for trial in change.trials:
        with changed(site, change) as ledger:
            result, story = _attempt(site, trial, ledger)

        verdict = verdict_of(trial, result)
        faults += verdict not in (Verdict.REFUSED, Verdict.INTACT, Verdict.GIVEN_UP)
        _report(change, trial, verdict, result, story)
    return faults


def check_by_hand(site: Site, change: Change) -> int:
    """Do each trial without etcdtui, and return the number of those whose `is_harmless` is wrong."""
    faults = 0
    for trial in change.trials:
        with changed(site, change, is_seen=False) as ledger:
            if trial.before:
                trial.before(site)
            site.by_hand(trial.review)
            result = ledger.result(timeout=30)

        is_harmless = verdict_of(trial, result) is Verdict.INTACT
        is_wrong = is_harmless != trial.is_harmless
        faults += is_wrong
        said = ("FAULT: " if is_wrong else "") + ("harmless" if is_harmless else "harmful")
        _report(change, trial, f"{said} by hand", result)
    return faults


def _attempt(site: Site, trial: Trial, ledger: Ledger) -> tuple[Result | None, list[str]]:
    if trial.before:
        trial.before(site)

    story: list[str] = []
    code = _run_if_accepted(site, trial.review, story)
    if code is None:
        if not trial.before and not ledger.is_served():
            story.append("etcd has stopped serving by itself, so this refusal may prove nothing")
        return None, story

    # A plan can also be refused after its first steps, so the ledger decides for any exit code.
    is_done = code in (exit_codes.DONE, exit_codes.WARNINGS)
    if trial.review == "stop-all" and is_done:
        _run_if_accepted(site, "start-all", story)
    # etcdtui has waited for the members already.
    return ledger.result(timeout=5)._replace(is_done=is_done), story


def _run_if_accepted(site: Site, line: str, story: list[str]) -> int | None:
    """Run a plan that needs no flag, or only the waiver of an outage. Return its exit code."""
    review = run_apart(site, [line]).reviews[line]
    story.append(f"{line}: Data loss: {review.loss or '(no review)'}")
    if not _is_accepted(review):
        story.append(f"{line}: refused: {review.reason}")
        return None

    action, *nodes = line.split()
    waivers = (f"--waive={name}" for name in review.outage_waivers)
    words = (_COMMANDS.get(action, action), *nodes, *waivers, "--yes")
    done = site.command(*words)
    story.append(f"etcdtui {' '.join(words)}: exit code {done.returncode}")
    if done.returncode != exit_codes.DONE:
        story += [f"  {text}" for text in (done.stdout + done.stderr).splitlines()]
    return done.returncode


def _is_accepted(review: Review) -> bool:
    return review.need is Need.NO_FLAG or bool(review.outage_waivers)


def _report(change: Change, trial: Trial, verdict: str, result: Result | None, story: Sequence[str] = ()):
    counts = f" ({result.lost} of {result.acknowledged} writes lost)" if result and result.is_back else ""
    lines = (f"    {line}" for line in story)
    print(f"{change.name}, `{trial.review}`: {verdict}{counts}", *lines, sep="\n", flush=True)
