<#-- The rules of INPUT for a connection that NAT has redirected: they match the address and port that the client has asked for.
     They name no interface, because a bridge of docker can have any name. The table mangle cannot reject, and lacks the user's own chains. -->
<#assign verdicts = {"ACCEPT": "RETURN", "DROP": "DROP", "REJECT": "DROP"} rules = []>
<#list firewall_chain_rules + bool(firewall_http_only)?then([{"jump": "DROP"}], []) as rule>
<#assign verdict = verdicts[rule.jump!((rule.reject_with??)?then("REJECT", ""))]!"">
<#if verdict?has_content && !rule.icmp_type?? && !rule.dst_range?? && (rule.in_interface!"") != "lo">
<#assign rest = items2dict(dict2items(rule)?filter(part -> !part.key?matches("destination(_ports?)?|reject_with")))>
<#assign ports = flatten([rule.destination_ports!rule.destination_port!""])?map(port -> "" + port)?join(",")?split(",")>
<#list ports as port>
<#assign rules = rules + [rest + {"jump": verdict} + (rule.destination??)?then({"ctorigdst": rule.destination}, {})
  + port?has_content?then({"ctorigdstport": port}, {})]>
</#list>
</#if>
</#list>
${to_json(rules)}
