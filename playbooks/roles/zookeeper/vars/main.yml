# An empty mapping adds nothing, so its only purpose is to drop the defaults.
zookeeper_all_settings: ${zookeeper_settings?has_content?then(combine(zookeeper_default_settings, zookeeper_settings), {})}
