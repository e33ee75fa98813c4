scrape_configs:
  - job_name: chronik
    scrape_interval: 15s
    # For a secured cluster:
    # scheme: https
    # tls_config: {ca_file: authority.pem, server_name: localhost}
    # basic_auth: {username: prometheus, password_file: chronik.password}
    static_configs:
