"""Sets the initial-cluster settings for pods that do not have per-pod config files.

The settings are in the flags or environment of the StatefulSet's template, or in a ConfigMap file that all
pods share. etcd reads them only when it starts with an empty data directory, so running members are not
affected.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from etcdtui.debug_log import suppress
from etcdtui.errors import NotOffered, ProviderError
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER
from etcdtui.model.settings.scripts import changed_script, script_values
from etcdtui.model.settings.setting import variable_of
from etcdtui.model.state.membership import initial_cluster_flag
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiRequest
from etcdtui.providers.kube.statefulset.bitnami.join_command import bypass_blocked_reason, join_command
from etcdtui.providers.kube.statefulset.bitnami.scripts import Files
from etcdtui.providers.kube.statefulset.observe.resources import (
    POD,
    Json,
    command_name_of,
    command_of,
    container_of,
    environment,
    etcd_container,
    expand_variables,
    names_etcd,
    options,
    resolve_container,
    without_join_command,
)
from etcdtui.providers.kube.statefulset.observe.spec import EtcdSet, host_of, read_set
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.parts.nodes import NewNode

CLUSTER = "initial-cluster"
STATE = "initial-cluster-state"


@dataclass(frozen=True, slots=True)
class TemplateEdit:
    """Changes to the pod template or ConfigMaps that give etcd new settings."""

    container: Json = field(default_factory=dict)
    """Changed fields of the etcd container in the pod template. Empty if there are none."""
    files: Files = field(default_factory=dict)
    """Changed ConfigMap files."""

    def sentence(self) -> str:
        """Name the object that holds the settings, for use in messages."""
        names = ", ".join(f"ConfigMap {sanitize(name)}" for name in self.files)
        return names or "the template of the StatefulSet"


def config_maps_of(data: Json) -> tuple[str, ...]:
    """Return the names of the ConfigMaps that the StatefulSet's pods mount."""
    names = [
        source["configMap"].get("name", "")
        for volume in data["spec"]["template"]["spec"].get("volumes") or ()
        for source in (volume, *((volume.get("projected") or {}).get("sources") or ()))
        if source.get("configMap")
    ]
    return tuple(dict.fromkeys(filter(None, names)))


def change_settings(data: Json, files: Files, settings: Mapping[str, str]) -> TemplateEdit:
    """Return the change that applies these settings to pods created from now on.

    Args:
        files: contents of the ConfigMaps listed by `config_maps_of`.
        settings: new values by flag name.

    Raises NotOffered if the settings cannot be found.
    """
    container = container_of(data)
    name = sanitize(data["metadata"]["name"])
    if etcd_container(data["spec"]["template"]["spec"].get("containers") or []) is None:
        raise NotOffered(f"{name}: no container runs etcd directly", "use the tool that manages it")
    text = " ".join(command_of(container))
    in_command = any(script_values(text, flag) for flag in settings)
    has_file = "--config-file" in text or environment(container).get("ETCD_CONFIG_FILE")
    if in_command or ((command_name_of(container) == "" or names_etcd(container)) and not has_file):
        return TemplateEdit(_update_container(container, settings))
    matching = {
        config_map: {key: text for key, text in entries.items() if script_values(text, CLUSTER)}
        for config_map, entries in files.items()
    }
    if sum(map(len, matching.values())) != 1:
        raise NotOffered(
            f"{name}: {CLUSTER} is not set in its command, its environment or exactly one file "
            "of a mutable ConfigMap",
            "start etcd with --config-file=DIR/$(POD_NAME).yaml from a ConfigMap",
        )
    ((config_map, entries),) = ((name, entries) for name, entries in matching.items() if entries)
    changed = {key: _update_text(text, settings) for key, text in entries.items()}
    return TemplateEdit(files={config_map: changed} if changed != entries else {})


def value_of(data: Json, files: Files, name: str) -> str:
    """Return the current value of a setting. Empty if it is unset or depends on a variable inside the pod."""
    value = _text_of(data, files, name)
    return "" if "$" in value else value


def _text_of(data: Json, files: Files, name: str) -> str:
    """Return the raw value of a setting, with ``{pod}`` in place of the pod name. Empty if it is unset."""
    container = resolve_container(data)
    if given := options(container, name):
        return given[0]
    texts = (text for entries in files.values() for text in entries.values())
    value = next((value for text in texts for value in script_values(text, name)), "")
    return expand_variables(value, container)


def peer_url_of(data: Json, files: Files, etcd: EtcdSet) -> str:
    """Return the peer URL template, with ``{pod}`` in place of the pod name.

    Empty if members are not named after their pods.
    """
    if value_of(data, files, "name") != POD:
        return ""
    given = etcd.peer_urls or _text_of(data, files, "initial-advertise-peer-urls")
    if POD in given and "$" not in given:
        return given
    # A script builds the URL from variables that we cannot evaluate.
    return f"{given.partition('://')[0]}://{etcd.host(POD)}:{etcd.peer_port}" if "://" in given else ""


def _update_text(text: str, settings: Mapping[str, str]) -> str:
    """Update the settings in a file that contains `CLUSTER`."""
    for name, value in settings.items():
        text = changed_script(text, name, value, beside=CLUSTER)
    return text


def _update_container(container: Json, settings: Mapping[str, str]) -> Json:
    """Return the container fields to change: command or args if they contain the flag, otherwise env."""
    lists = {key: list(container.get(key) or ()) for key in ("command", "args")}
    variables = []
    for name, value in settings.items():
        if not any(_set_flag(words, name, value) for words in lists.values()):
            variable = variable_of(name)
            if environment(container).get(variable) != value:
                variables.append({"name": variable, "value": value, "valueFrom": None})
    changed = {key: words for key, words in lists.items() if words != list(container.get(key) or ())}
    return {**changed, **({"env": variables} if variables else {})}


def _set_flag(words: list[str], name: str, value: str) -> bool:
    """Update a flag in an argument list in place. Return whether the flag was present."""
    for index, word in enumerate(words):
        if word in (f"--{name}", f"-{name}") and index + 1 < len(words):
            words[index + 1] = value
            return True
        if script_values(word, name):
            words[index] = changed_script(word, name, value)
            return True
    return False


def has_image_scripts(etcd: EtcdSet) -> bool:
    """Return whether Bitnami's scripts start etcd. A template can also use that image without them."""
    return etcd.joins_itself and not names_etcd(etcd.template)


def bypasses_scripts(etcd: EtcdSet) -> bool:
    """Return whether new pods join with `join_command`."""
    return has_image_scripts(etcd) and not bypass_blocked_reason(etcd.template)


def settled_container(data: Json) -> Json:
    """Return the container fields that remove `join_command` and list the current pods, as the chart does.

    The scripts derive the cluster's size from that list. With disaster recovery enabled, they restore a
    snapshot if too few of the listed pods respond.
    """
    etcd = read_set(data)
    container = container_of(data)
    url = peer_url_of(data, {}, etcd)
    before = list(filter(None, etcd.initial_cluster.split(",")))
    pairs = [f"{pod}={url.replace(POD, pod)}" for pod in (*etcd.wanted, *etcd.stopped)]
    pairs += [pair for pair in before if not etcd.pod_at(host_of(pair))]
    settings = {}
    if url and set(pairs) != set(before) and (before or len(pairs) > 1):
        # For one replica, chart 8 sets neither variable. Chart 12 never sets the state.
        settings = {CLUSTER: ",".join(pairs), **({} if before else {STATE: "existing"})}
    original = without_join_command(container)
    command = {"command": original.get("command")} if original != container else {}
    return {**command, **_update_container(original, settings)}


class Joining:
    """Makes a new pod join by changing the settings that all pods of a StatefulSet share."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client

    def propose(self, names: Iterable[str]) -> tuple[NewNode, ...]:
        """Return the nodes for new pods.

        Raises NotOffered if new pods cannot join or their URLs are unknown.
        """
        etcd, (data, files) = self._client.state().etcd, self._read()
        self._changed_files(data, files)
        if not (url := peer_url_of(data, files, etcd)):
            raise NotOffered(
                f"{etcd.name}: its settings do not name each member after its pod",
                "start etcd with --config-file=DIR/$(POD_NAME).yaml from a ConfigMap",
            )
        return tuple(NewNode(n, url.replace(POD, n), etcd.client_url(n)) for n in names)

    def check_prepare(self) -> None:
        """Raise ProviderError if new pods cannot join."""
        self._client.require_permissions(permissions.PATCH_SET)
        (data, files), etcd = self._read(), self._client.state().etcd
        if value_of(data, files, FORCE_NEW_CLUSTER).lower() in ("1", "t", "true"):
            text = f"{etcd.name}: {FORCE_NEW_CLUSTER} is set, so a restarted pod would form its own cluster"
            raise NotOffered(text, "remove that setting first")
        for name, entries in self._changed_files(data, files).items():
            request = ApiRequest("PATCH", self._path(name), {"data": dict(entries)})
            self._client.require_allowed(request, needs=(permissions.PATCH_FILES,))
        self._client.require_allowed(self._client.template_patch({}))

    def _changed_files(self, data: Json, files: Files) -> Files:
        """Return the files that a join changes. Raises NotOffered if the settings cannot be found."""
        return change_settings(data, files, {STATE: "existing"}).files

    def prepare_summary(self) -> str:
        return f"set {CLUSTER} to the members and {STATE} to existing in {self._place()}"

    def _place(self) -> str:
        """Name the object that holds the join settings."""
        with suppress(ProviderError):
            # No file has this state, so the change names the ConfigMap even if it is up to date.
            if (change := change_settings(*self._read(), {STATE: "-"})).files:
                return change.sentence()
        return self._template()

    def _template(self) -> str:
        etcd = self._client.state().etcd
        return f"the template of StatefulSet {etcd.namespace}/{etcd.name}, without a rollout"

    def prepare(self, node: NewNode, members: Mapping[str, str]) -> str:
        """Configure new pods to join the given members, and return a summary.

        Args:
            members: comma-separated peer URLs by member name.
        """
        del node
        data, files = self._read()
        current_urls = {pair.partition("=")[2] for pair in value_of(data, files, CLUSTER).split(",")}
        member_urls = {url for urls in members.values() for url in urls.split(",")}
        # etcd compares only the URLs, so keep the current value if they match. This avoids a template change.
        cluster = {} if current_urls == member_urls else {CLUSTER: initial_cluster_flag(members)}
        return self._apply(change_settings(data, files, {**cluster, STATE: "existing"}), "join the cluster")

    def settle_summary(self) -> str:
        return f"set {STATE} to new in {self._place()}"

    def require_data(self) -> str:
        """Prevent a member from joining with an empty data directory, and return a summary.

        With initial-cluster-state ``new``, etcd refuses to start without data if its cluster already exists.
        """
        return self._apply(change_settings(*self._read(), {STATE: "new"}), "start a new cluster")

    def settle(self) -> None:
        """Update the join settings after a pod was removed or failed to join. Raises NotOffered."""
        if value_of(*self._read(), STATE) == "existing":
            self.require_data()

    def _apply(self, change: TemplateEdit, purpose: str) -> str:
        reader = self._client.reader()
        for name, entries in change.files.items():
            reader.api.patch(self._path(name), {"data": dict(entries)})
        if change.container:
            # Running pods need no restart, because etcd reads these settings only when it has no data.
            self._client.patch_template(self._client.template_patch(change.container))
        reader.invalidate()
        return f"configured {change.sentence()} to {purpose}"

    def _read(self) -> tuple[Json, Files]:
        """Return the StatefulSet and the files in its ConfigMaps. Raises ProviderError."""
        reader = self._client.reader()
        data = reader.api.get(reader.set_path)
        return data, {
            name: {} if config_map.get("immutable") else config_map.get("data") or {}
            for name in config_maps_of(data)
            if (config_map := reader.api.find(self._path(name)))
        }

    def _path(self, config_map: str) -> str:
        return f"{self._client.reader().core}/configmaps/{config_map}"


class BitnamiJoining(Joining):
    """Makes a new pod join with `join_command`, and then hands it back to the image's scripts."""

    def _changed_files(self, data: Json, files: Files) -> Files:
        del data, files
        return {}

    def prepare_summary(self) -> str:
        return f"make the new pod run etcd directly, with {STATE} existing, in {self._template()}"

    def prepare(self, node: NewNode, members: Mapping[str, str]) -> str:
        command = join_command(container_of(self._client.statefulset()), node, initial_cluster_flag(members))
        return self._apply(TemplateEdit({"command": command}), "join the cluster")

    def settle_summary(self) -> str:
        return f"restore the original command and set {CLUSTER} to the current pods in {self._template()}"

    def require_data(self) -> str:
        change = TemplateEdit(settled_container(self._client.statefulset()))
        return self._apply(change, "start with the image's scripts")

    def settle(self) -> None:
        self.require_data()


def before_join(client: KubeProviderBase) -> Joining:
    """Return the strategy that prepares a join."""
    return (BitnamiJoining if bypasses_scripts(client.state().etcd) else Joining)(client)


def after_join(client: KubeProviderBase) -> Joining:
    """Return the strategy that cleans up. Scripts that cannot be bypassed need the list of pods too."""
    return (BitnamiJoining if has_image_scripts(client.state().etcd) else Joining)(client)
