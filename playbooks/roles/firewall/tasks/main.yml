# In place of:
#     iptables -A INPUT -s ADDRESS -j REJECT
#     iptables -A INPUT -m mac --mac-source MAC -j DROP
#     iptables -A INPUT -s ADDRESS -p icmp --icmp-type 8 -j DROP
#     iptables -A INPUT -p tcp --dport 80 -j ACCEPT; iptables -P INPUT DROP

- import_role: {name: upgrade, tasks_from: refuse}
- import_tasks: look.yml
- import_tasks: rules.yml
