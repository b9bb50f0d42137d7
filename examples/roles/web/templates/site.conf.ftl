server {
    listen ${web_port};
    root ${web_root};
}
