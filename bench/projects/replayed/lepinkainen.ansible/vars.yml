vault_hostname: domino
vault_target_user: owner
vault_deploy_user: deploy
vault_smtp_host: localhost:8025
vault_notification_email: root@localhost
vault_discord_url: http://localhost/
vault_tailscale_auth_key: only-for-tests
vault_fstab_mounts: [{src: tmpfs, path: /mnt/shared, fstype: tmpfs, opts: defaults}]
