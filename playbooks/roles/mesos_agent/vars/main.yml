# An empty mapping adds nothing, so its only purpose is to drop the defaults.
mesos_agent_more_flags: ${mesos_agent_flags?has_content?then(combine(mesos_agent_default_flags, mesos_agent_flags), {})}
