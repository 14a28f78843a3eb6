#include "cluster/design/forms/receiver_services.h"

#include "base/i18n.h"

#include <array>

namespace halab::lab {

namespace {

using SettingType = ServiceSetting::Type;

constexpr std::array<ServiceSetting, 2> slackSettings{{
    {"api_url_file", SettingType::SecretFile, I18n::trNoop("Webhook URL, read from this file"), "url"},
    {"channel", SettingType::Text, I18n::trNoop("Channel"), "#alerts",
        I18n::trNoop("Only legacy webhooks read this. With a Slack app, each channel needs its own URL.")},
}};
constexpr std::array<ServiceSetting, 1> pagerDutySettings{{
    {"routing_key_file", SettingType::SecretFile, I18n::trNoop("Routing key, read from this file"), "key"},
}};
constexpr std::array<ServiceSetting, 5> mailSettings{{
    {"to", SettingType::MailAddresses, I18n::trNoop("To"), "ops@example.org"},
    {"from", SettingType::MailAddresses, I18n::trNoop("From"), "alerts@example.org"},
    {"smarthost", SettingType::MailServer, I18n::trNoop("Mail server"), "mail.example.org:587"},
    {"auth_username", SettingType::Text, I18n::trNoop("User name, if the server needs one"), ""},
    {"auth_password_file", SettingType::SecretFile, I18n::trNoop("Password, read from this file"), "password"},
}};
constexpr std::array<ServiceSetting, 1> teamsSettings{{
    {"webhook_url_file", SettingType::SecretFile, I18n::trNoop("Workflow URL, read from this file"), "url"},
}};
constexpr std::array<ServiceSetting, 2> telegramSettings{{
    {"bot_token_file", SettingType::SecretFile, I18n::trNoop("Bot token, read from this file"), "token"},
    {"chat_id", SettingType::Number, I18n::trNoop("Chat ID"), "-1001234567890"},
}};
constexpr std::array<ServiceSetting, 2> webhookSettings{{
    {"url", SettingType::PublicUrl, I18n::trNoop("URL, if it has no secret"), "https://example.org/hook"},
    {"url_file", SettingType::SecretFile, I18n::trNoop("URL, read from this file"), "url"},
}};

// By default, a Slack message has no text, and every PagerDuty event has the severity "error".
constexpr char slackLines[] = R"(send_resolved: true
text: "{{ range .Alerts }}{{ .Labels.alertname }} {{ .Labels.instance }} {{ .Annotations.summary }}\n{{ end }}")";
constexpr char pagerDutyLines[] = R"(severity: '{{ if eq .CommonLabels.severity "critical" "warning" "info" }})"
                                  "{{ .CommonLabels.severity }}{{ else }}error{{ end }}'";

constexpr std::array<ReceiverService, 7> serviceTable{{
    {"slack", "Slack", "slack_configs", slackSettings, slackLines},
    {"pagerduty", "PagerDuty", "pagerduty_configs", pagerDutySettings, pagerDutyLines},
    {"email", I18n::trNoop("E-mail"), "email_configs", mailSettings, "send_resolved: true"},
    {"teams", "Microsoft Teams", "msteamsv2_configs", teamsSettings, nullptr},
    {"telegram", "Telegram", "telegram_configs", telegramSettings, nullptr},
    {"webhook", "Webhook", "webhook_configs", webhookSettings, nullptr},
    {heartbeatService, I18n::trNoop("Heartbeat service"), "webhook_configs", webhookSettings, "send_resolved: false"},
}};

} // namespace

std::span<const ReceiverService> receiverServices() { return serviceTable; }

} // namespace halab::lab
