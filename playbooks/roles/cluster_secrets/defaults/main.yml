jupyter_token: ''
