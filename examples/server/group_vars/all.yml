packages: [curl, openssl, python3, sudo]

teams: [operators, developers]
# Replace these accounts and keys with your own.
people:
  - name: ann
    groups: [operators]
    key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIN0Uz/KK1QDCTDMfBxIG0iG46IWTzaUx8D8YCMxs+orm ann@laptop
  - name: bob
    groups: [developers]
    key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDZQuPeGe5yUisSPwzhoaX1mAulbzMmb5jGrzsApAGKb bob@laptop

app_port: 8000
app_release: "1.0"
databases: [shop]
sites: [shop.example.com]

# Here, all that no task declares is drift. plumb's own login always stays.
plumb_exclusive:
  directories: [/etc/sudoers.d, /etc/cron.d, /etc/nginx/sites-enabled]
  groups: [sudo, operators]
  authorized_keys: [root]
  crontabs: [root]
  accounts: true
  except: ${provider_access}

# The accounts and rules that came with the server. These are those of plumb's lab.
# Name your provider's key by its Base64 text, because anybody can copy a comment.
provider_access: [admin, admin in sudo, deploy, /etc/sudoers.d/deploy, plumb lab]
