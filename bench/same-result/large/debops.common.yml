# commit: 65b66ff
# groups: debops_all_hosts
# random: etc/(pki/.*\.(pem|sig)|pki/.*/gnutls\.conf|ssl/certs/ca-certificates\.crt|shadow|hosts|crontab|default/atd|ansible/facts\.d/(atd|cron)\.fact)
# random: root/\.(gnupg/.*|ssh/id_.*)|usr/local/share/ca-certificates/pki/.*|etc/apt/apt\.conf\.d/50unattended-upgrades
# plumb: --ansible-plugins
# The lab's hosts share their clock and kernel, and reach no git server.
# options: --skip-tags skip::timesyncd,skip::sysctl,skip::proc_hidepid,skip::yadm
- hosts: all
  gather_facts: false
  tasks:
    # apt_install selects this editor even if it installs nothing.
    - raw: ln -sf /bin/true /usr/bin/vim.basic && update-alternatives --install /usr/bin/editor editor /usr/bin/vim.basic 30
    - set_fact:
        secret: "{{ playbook_dir }}/secret"
        netbase__domain: lab.test
        apt__deploy_state: absent
        apt_install__enabled: false
        dhparam__bits: ["1024"]
        dhparam__generate_init: false
        pki_acme: false
        pki_ca_root_key_size: "2048"
        pki_ca_domain_key_size: "2048"
        pki_ca_service_key_size: "2048"
        # Their defaults query the control machine's DNS and SSH agent.
        ldap__servers_srv_rr: [{target: ldap.lab.test, port: 389, dig_srv_src: fallback}]
        nullmailer__smtp_srv_rr: [{target: smtp.lab.test, port: 25, dig_srv_src: fallback}]
        rsyslog__syslog_srv_rr: [{target: syslog.lab.test, port: 6514, dig_srv_src: fallback}]
        system_users__default_accounts: []
        system_users__self_name: root

- import_playbook: debops.debops.common
