{ntfy_internal_ip: 127.0.0.1, ntfy_topic_url: "http://localhost/alerts", ntfy_health_check_ping_url: "http://localhost/", aws_config: "",
 ntfy_health_check_pass: x, ntfy_user_phil_pass: x, ntfy_user_statswriter_pass: x, ntfy_user_healthcheck_pass: x, ntfy_smtp_sender_pass: x,
 ntfy_firebase_json: "",
 ntfy_stripe_price_supporter_monthly: a, ntfy_stripe_price_supporter_yearly: b, ntfy_stripe_price_pro_monthly: c, ntfy_stripe_price_pro_yearly: d,
 ntfy_stripe_price_business_monthly: e, ntfy_stripe_price_business_yearly: f, ntfy_stripe_secret_key: "", ntfy_stripe_webhook_key: "",
 ntfy_twilio_account: "", ntfy_twilio_auth_token: "", ntfy_twilio_phone_number: "", ntfy_twilio_verify_service: "", ntfy_billing_contact: "",
 ntfy_web_push_public_key: "", ntfy_web_push_private_key: "", ntfy_web_push_email_address: "", ntfy_additional_disallowed_topics: [other]}
