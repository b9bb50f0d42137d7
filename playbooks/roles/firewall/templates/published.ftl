<#-- The rules of INPUT for a connection that docker has redirected to one of its bridges: they match the address and port that the client
     has asked for. The table mangle cannot reject, and lacks the user's own chains. -->
<#assign verdicts = {"ACCEPT": "RETURN", "DROP": "DROP", "REJECT": "DROP"} rules = []>
<#list firewall_chain_rules + bool(firewall_http_only)?then([{"jump": "DROP"}], []) as rule>
<#assign verdict = verdicts[rule.jump!((rule.reject_with??)?then("REJECT", ""))]!"">
<#if verdict?has_content && !rule.icmp_type?? && !rule.dst_range?? && (rule.in_interface!"") != "lo">
<#assign rest = items2dict(dict2items(rule)?filter(part -> !part.key?matches("destination(_ports?)?|reject_with")))>
<#assign ports = flatten([rule.destination_ports!rule.destination_port!""])?map(port -> "" + port)?join(",")?split(",")>
<#list product(ports, ["docker+", "br-+"]) as pair>
<#assign rules = rules + [rest + {"out_interface": pair[1], "jump": verdict} + (rule.destination??)?then({"ctorigdst": rule.destination}, {})
  + pair[0]?has_content?then({"ctorigdstport": pair[0]}, {})]>
</#list>
</#if>
</#list>
${to_json(rules)}
