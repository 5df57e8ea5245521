"""Chooses the hosts to survey for a review or a diagnosis, and the sections for each."""

from etcdtui.model.cluster import ClusterState, Node, RunState
from etcdtui.providers.base import Provider
from etcdtui.providers.progress import report_progress
from etcdtui.providers.settings.facts import uses_tls
from etcdtui.providers.survey import FOR_START, Section, Surveys
from etcdtui.providers.surveyed import take_surveys
from etcdtui.runtime.diagnosis.data_loss import will_read_disks

_WITH_CONFIG = Section.SERVICE | Section.CONFIG


def survey_for_review(provider: Provider, state: ClusterState, node: Node, own: Section) -> Surveys:
    """Survey the host of an action's node with its `own` sections, and the others for what they add."""
    if provider.inspector.survey is None:
        return {}

    others = Section.DEPENDENTS
    if Section.DATA in own and will_read_disks(state):
        others |= Section.DATA
    if Section.CONFIG in own and uses_tls(state):
        others |= _WITH_CONFIG

    wanted = {other.name: others for other in _reachable(state)}
    wanted[node.name] = own | Section.DEPENDENTS | Section.TOOLS
    report_progress("reading the hosts")
    surveys = take_surveys(provider, wanted)
    report_progress("checking")
    return surveys


def survey_for_diagnosis(provider: Provider, state: ClusterState) -> Surveys:
    sections = _WITH_CONFIG | Section.STORAGE
    if will_read_disks(state):
        sections |= Section.DATA

    wanted = {node.name: sections for node in _reachable(state)}
    return take_surveys(provider, wanted | dict.fromkeys(_stopped(state), sections | FOR_START))


def survey_for_remedies(provider: Provider, state: ClusterState) -> Surveys:
    """The remedies of a stopped member begin with its start."""
    return take_surveys(provider, dict.fromkeys(_stopped(state), FOR_START))


def _reachable(state: ClusterState) -> list[Node]:
    return [node for node in state.nodes if not node.unreachable and node.run_state is not RunState.UNKNOWN]


def _stopped(state: ClusterState) -> list[str]:
    return [node.name for node in _reachable(state) if node.run_state.has_ended]
