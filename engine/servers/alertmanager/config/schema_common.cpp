// The tables of what stands beside routes and receivers: the global block, and what is read without being used.
// Source: Alertmanager config/config.go, tracing/config.go, eventrecorder.

#include "alertmanager/config/schema.h"

namespace halab::alertmanager {

namespace common_schema {

using Complaint = std::optional<std::string>;

Complaint checkTracing(Settings& s, const Traits&)
{
    if (!s.isSet("endpoint"))
        return "tracing endpoint must be set";
    const auto compression = s.text("compression");
    if (!compression.empty() && compression != "gzip")
        return "invalid compression type " + compression + " provided, valid options: gzip";
    return {};
}

/// These two are printed wherever they were given, also when they are empty.
Complaint showGivenTokens(Settings& s, const Traits&)
{
    for (const auto* key : {"rocketchat_token", "rocketchat_token_id"})
        if (auto* token = s.find(key))
            token->omitEmpty = std::holds_alternative<std::monostate>(token->value);
    return {};
}

const Schema& fileOutputSchema()
{
    static const Schema schema{"eventrecorder.plain", "[]eventrecorder.FileOutputConfig",
        {{"path", FieldType::FilePath, std::string{}, false}}, [](Settings& s, const Traits&) -> Complaint {
            return s.isSet("path") ? Complaint{} : Complaint{"event_recorder file output requires a path"};
        }};
    return schema;
}

const Schema& webhookOutputSchema()
{
    static const Schema schema{"eventrecorder.plain", "[]eventrecorder.WebhookOutputConfig",
        {{"url", FieldType::SecretUrl, {}, false}, {"http_config", FieldType::Block, {}, true, httpSchema},
            {"timeout", FieldType::Duration}, {"workers", FieldType::Int}, {"max_retries", FieldType::Int},
            {"retry_backoff", FieldType::Duration}, since(v0_34, {"batch", FieldType::Bool, false}),
            since(v0_34, {"batch_max_events", FieldType::Int}), since(v0_34, {"batch_max_bytes", FieldType::Int}),
            since(v0_34, {"batch_flush_interval", FieldType::Duration})},
        [](Settings& s, const Traits&) -> Complaint {
            if (!s.isSet("url"))
                return "event_recorder webhook output requires a url";
            if (s.text("url") == "<secret>")
                return "event_recorder webhook output requires an absolute http(s) url";
            for (const char* key : {"batch_max_events", "batch_max_bytes", "batch_flush_interval"})
                if (s.isSet(key) && !s.boolean("batch"))
                    return "event_recorder webhook output requires batch: true for " + std::string(key);
            return {};
        }};
    return schema;
}

const Schema& stdoutOutputSchema()
{
    static const Schema schema{"eventrecorder.StdoutOutputConfig", "[]eventrecorder.StdoutOutputConfig", {}};
    return schema;
}

const Schema& kafkaOutputSchema()
{
    static const Schema schema{"eventrecorder.plain", "[]eventrecorder.KafkaOutputConfig",
        {{"brokers", FieldType::Strings, {}, false}, {"topic", FieldType::String, std::string{}, false}, {"client_id"},
            {"format"}, {"acks"}, {"compression"}, {"buffer_size", FieldType::Int},
            {"tls_config", FieldType::Block, {}, true, tlsSchema}}};
    return schema;
}

} // namespace common_schema

const Schema& tracingSchema()
{
    static const Schema schema{"tracing.plain", "",
        {{"client_type", FieldType::TracingClient, std::string("grpc")}, {"endpoint"},
            {"sampling_fraction", FieldType::Fraction}, {"insecure", FieldType::Bool, false},
            {"tls_config", FieldType::Block, {}, true, tlsSchema},
            {"headers", FieldType::NamedBlocks, {}, true, headersSchema}, {"compression"},
            {"timeout", FieldType::Duration}},
        common_schema::checkTracing, true};
    return schema;
}

const Schema& eventRecorderSchema()
{
    using namespace common_schema;
    static const Schema schema{"eventrecorder.Config", "",
        {{"file_outputs", FieldType::BlockList, {}, true, fileOutputSchema},
            {"webhook_outputs", FieldType::BlockList, {}, true, webhookOutputSchema},
            {"kafka_outputs", FieldType::BlockList, {}, true, kafkaOutputSchema},
            since(v0_34, {"stdout_outputs", FieldType::BlockList, {}, true, stdoutOutputSchema})}};
    return schema;
}

const Schema& globalSchema()
{
    static const std::string rocketchat = "https://open.rocket.chat/";
    static const Schema schema{"config.plain", "",
        {
            {"resolve_timeout", FieldType::Duration, Duration{std::chrono::minutes{5}}, false},
            given({"http_config", FieldType::Block, {}, true, httpSchema}),
            since(v0_28, {"jira_api_url", FieldType::Url}),
            {"smtp_from"},
            {"smtp_hello", FieldType::String, std::string("localhost")},
            {"smtp_smarthost", FieldType::HostPort},
            {"smtp_auth_username"},
            {"smtp_auth_password", FieldType::Secret},
            {"smtp_auth_password_file"},
            {"smtp_auth_secret", FieldType::Secret},
            since(v0_31, {"smtp_auth_secret_file"}),
            {"smtp_auth_identity"},
            {"smtp_require_tls", FieldType::Bool, true, false},
            since(v0_28, given({"smtp_tls_config", FieldType::Block, {}, true, tlsSchema})),
            since(v0_31, {"smtp_force_implicit_tls", FieldType::OptionalBool}),
            {"slack_api_url", FieldType::SecretUrl},
            {"slack_api_url_file"},
            since(v0_30, {"slack_app_token", FieldType::Secret}),
            since(v0_30, {"slack_app_token_file"}),
            since(v0_30, {"slack_app_url", FieldType::Url, std::string("https://slack.com/api/chat.postMessage")}),
            {"pagerduty_url", FieldType::Url, std::string("https://events.pagerduty.com/v2/enqueue")},
            {"opsgenie_api_url", FieldType::Url, std::string("https://api.opsgenie.com/")},
            {"opsgenie_api_key", FieldType::Secret},
            {"opsgenie_api_key_file"},
            {"wechat_api_url", FieldType::Url, std::string("https://qyapi.weixin.qq.com/cgi-bin/")},
            {"wechat_api_secret", FieldType::Secret},
            since(v0_31, {"wechat_api_secret_file"}),
            {"wechat_api_corp_id"},
            {"victorops_api_url", FieldType::Url,
                std::string("https://alert.victorops.com/integrations/generic/20131114/alert/")},
            {"victorops_api_key", FieldType::Secret},
            {"victorops_api_key_file"},
            {"telegram_api_url", FieldType::Url, std::string("https://api.telegram.org")},
            since(v0_31, {"telegram_bot_token", FieldType::Secret}),
            since(v0_31, {"telegram_bot_token_file"}),
            {"webex_api_url", FieldType::Url, std::string("https://webexapis.com/v1/messages")},
            // For the later receivers that our 0.25 reads, too; without a default, so that the print stays that of 0.25.
            until(v0_28, {"jira_api_url", FieldType::Url}),
            until(v0_28, {"rocketchat_api_url", FieldType::Url}),
            since(v0_28, {"rocketchat_api_url", FieldType::Url, rocketchat}),
            {"rocketchat_token", FieldType::Secret},
            {"rocketchat_token_file"},
            {"rocketchat_token_id", FieldType::Secret},
            {"rocketchat_token_id_file"},
            {"mattermost_webhook_url", FieldType::SecretUrl},
            {"mattermost_webhook_url_file"},
        },
        common_schema::showGivenTokens};
    return schema;
}

} // namespace halab::alertmanager
