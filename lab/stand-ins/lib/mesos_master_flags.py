"""The flags of the stand-in for mesos-master."""
import mesos_common as common

FLAGS = dict.fromkeys(["zk", "quorum", "work_dir", "ip", "hostname", "advertise_ip", "advertise_port", "cluster", "log_dir", "max_agents",
                       "roles", "weights", "whitelist", "credentials", "http_framework_authenticators"]) | {
    "port": "5050", "hostname_lookup": "true", "registry": "replicated_log", "zk_session_timeout": "10secs",
    "agent_ping_timeout": "15secs", "max_agent_ping_timeouts": "5", "agent_reregister_timeout": "10mins",
    "logging_level": "INFO", "quiet": "false", "authenticate_frameworks": "false", "authenticate_agents": "false",
    "authenticate_http_frameworks": "false", "authenticate_http_readonly": "false", "authenticate_http_readwrite": "false"}
REALMS = {
    "authenticate_http_readonly": ("mesos-master-readonly", "/flags /metrics/snapshot /state /state-summary /slaves /frameworks /tasks"),
    "authenticate_http_readwrite": ("mesos-master-readwrite", "/teardown"),
    "authenticate_http_frameworks": ("mesos-master-scheduler", "/api/v1/scheduler")}


def read_master_flags(words: list) -> dict:
    """Returns the flags, and sets up the authentication of HTTP requests."""
    given = common.read_flags("mesos-master", FLAGS, words)
    if "work_dir" not in given and given["registry"] != "in_memory":
        raise common.UsageError("Flag 'work_dir' is required, but it was not provided")
    if "zk" in given and given["registry"] == "replicated_log" and "quorum" not in given:
        raise common.UsageError("Need to specify --quorum for replicated log based registry when using ZooKeeper")
    if given["authenticate_http_frameworks"] == "true" and "http_framework_authenticators" not in given:
        raise common.UsageError("Missing `--http_framework_authenticators` flag. This must be used in conjunction with"
                                " `--authenticate_http_frameworks`")
    common.Handler.credentials = common.read_credentials(given, "credentials")
    common.Handler.realms = common.realms(given, common.Handler.credentials, REALMS)
    return given
