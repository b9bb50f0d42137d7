- hosts: all
  become: true
  tasks:
    - name: A player can connect with TLS
      shell: openssl s_client -connect 127.0.0.1:5222 -starttls xmpp -xmpphost lobby.example.org </dev/null
    - name: The lobby's room exists
      command: ejabberdctl get_room_occupants arena conference.localhost
    - name: The bots run
      shell: systemctl is-active xpartamupp && systemctl is-active echelon && systemctl is-active modbot
    - name: The server can be backed up
      command: dump-ejabberd.sh
