// Tables of the integrations that 0.25 has (config/notifiers.go): their keys in struct order, defaults and checks.
// Pagerduty and Slack have files of their own; what came later: schema_receivers_later.cpp.

#include "alertmanager/config/schema_receivers.h"
#include "base/gotext.h"
#include "host/outbound/client.h"

#include <algorithm>
#include <array>
#include <map>

namespace halab::alertmanager {

namespace receiver_schema {

Field sendResolved(bool byDefault) { return {"send_resolved", FieldType::Bool, byDefault, false}; }

Field timeout() { return {"timeout", FieldType::TimeSpan, std::string("0s"), false}; }

Field http() { return {"http_config", FieldType::Block, {}, true, httpSchema}; }

Field templated(const char* key, const char* text) { return {key, FieldType::String, std::string(text)}; }

/// The same, printed when it is empty, too.
Field shown(const char* key, const char* text) { return {key, FieldType::String, std::string(text), false}; }

Complaint required(const Settings& settings, const char* key, const char* message)
{
    return settings.isSet(key) ? Complaint{} : Complaint{message};
}

Complaint atMostOne(const Settings& settings, const std::string& a, const std::string& b)
{
    if (settings.isSet(a) && settings.isSet(b))
        return "at most one of " + a + " & " + b + " must be configured";
    return {};
}

Complaint exactlyOne(const Settings& settings, const std::string& a, const std::string& b)
{
    if (!settings.isSet(a) && !settings.isSet(b))
        return "one of " + a + " or " + b + " must be configured";
    return atMostOne(settings, a, b);
}

const Schema& webhook()
{
    static const Schema schema{"config.plain", "[]*config.WebhookConfig",
        {sendResolved(true), http(), until(v0_26, {"url", FieldType::Url, {}, false}),
            since(v0_26, until(v0_31, {"url", FieldType::SecretUrl, {}, false})), since(v0_31, {"url", FieldType::TemplateUrl}),
            since(v0_26, {"url_file", FieldType::String, std::string{}, false}),
            {"max_alerts", FieldType::Unsigned, 0LL, false},
            since(v0_28, timeout()),
            since(v0_32, {"payload", FieldType::Anything})},
        [](Settings& s, const Traits&) {
            return s.knows("url_file") ? exactlyOne(s, "url", "url_file")
                                       : required(s, "url", "missing URL in webhook config");
        },
        false, "webhook"};
    return schema;
}

/// Messages of a group in one thread; headers of one's own would fight with that.
Complaint checkThreading(const Settings& settings, const std::map<std::string, std::string>& headers)
{
    const auto* threading = settings.block("threading");
    if (!threading || !threading->boolean("enabled"))
        return {};
    for (const auto* name : {"References", "In-Reply-To"})
        if (headers.contains(name))
            return std::string("conflicting configuration: threading.enabled conflicts with custom ") + name + " header";
    const auto date = threading->text("thread_by_date");
    if (date != "none" && date != "daily")
        return "threading.thread_by_date must be either 'none' or 'daily'";
    return {};
}

/// Header names compare without case; each is kept in its usual spelling (X-Foo).
Complaint checkEmail(Settings& settings, const Traits&)
{
    if (!settings.isSet("to"))
        return "missing to address in email config";
    std::map<std::string, std::string> normalised;
    if (auto* map = std::get_if<StringMap>(&settings.find("headers")->value)) {
        for (auto& [key, value] : *map) {
            auto name = outbound::canonicalHeader(key);
            if (normalised.contains(name))
                return "duplicate header " + goQuote(name) + " in email config";
            normalised.emplace(std::move(name), std::move(value));
        }
        map->assign(normalised.begin(), normalised.end());
    }
    return checkThreading(settings, normalised);
}

const Schema& threading()
{
    static const Schema schema{
        "config.ThreadingConfig", "", {{"enabled", FieldType::Bool, false}, {"thread_by_date"}}};
    return schema;
}

const Schema& email()
{
    static const Schema schema{"config.plain", "[]*config.EmailConfig",
        {sendResolved(false), {"to"}, {"from"}, {"hello"}, {"smarthost", FieldType::HostPort}, {"auth_username"},
            {"auth_password", FieldType::Secret}, {"auth_password_file"}, {"auth_secret", FieldType::Secret},
            since(v0_31, {"auth_secret_file"}), {"auth_identity"}, {"headers", FieldType::Map},
            templated("html", R"({{ template "email.default.html" . }})"), {"text"},
            {"require_tls", FieldType::OptionalBool},
            until(v0_28, {"tls_config", FieldType::ZeroBlock, {}, true, tlsSchema}),
            since(v0_28, {"tls_config", FieldType::Block, {}, true, tlsSchema}),
            since(v0_31, {"force_implicit_tls", FieldType::OptionalBool}),
            since(v0_30, {"threading", FieldType::ZeroBlock, {}, true, threading})},
        checkEmail};
    return schema;
}

const Schema& opsgenieResponder()
{
    static const Schema schema{"config.OpsGenieConfigResponder", "[]config.OpsGenieConfigResponder", {{"id"}, {"name"}, {"username"}, {"type"}}};
    return schema;
}

Complaint checkOpsgenie(Settings& settings, const Traits&)
{
    if (auto complaint = atMostOne(settings, "api_key", "api_key_file"))
        return complaint;
    auto* responders = std::get_if<SettingsList>(&settings.find("responders")->value);
    if (!responders)
        return {};
    static constexpr std::array<std::string_view, 5> types{"team", "teams", "user", "escalation", "schedule"};
    for (const auto& responder : *responders) {
        const auto type = responder.text("type");
        const auto subject = "opsGenieConfig responder {" + responder.text("id") + " " + responder.text("name") + " " +
            responder.text("username") + " " + type + "}";
        if (!responder.isSet("id") && !responder.isSet("username") && !responder.isSet("name"))
            return subject + " has to have at least one of id, username or name specified";
        if (type.find("{{") == std::string::npos && std::ranges::find(types, type) == types.end())
            return subject + " type does not match valid options ^(team|teams|user|escalation|schedule)$";
    }
    return {};
}

const Schema& opsgenie()
{
    static const Schema schema{"config.plain", "[]*config.OpsGenieConfig",
        {sendResolved(true), http(), {"api_key", FieldType::Secret}, {"api_key_file"}, {"api_url", FieldType::Url},
            templated("message", R"({{ template "opsgenie.default.message" . }})"),
            templated("description", R"({{ template "opsgenie.default.description" . }})"),
            templated("source", R"({{ template "opsgenie.default.source" . }})"), {"details", FieldType::Map},
            {"entity"}, {"responders", FieldType::BlockList, {}, true, opsgenieResponder}, {"actions"}, {"tags"},
            {"note"}, {"priority"}, {"update_alerts", FieldType::Bool, false}},
        checkOpsgenie};
    return schema;
}

const Schema& wechat()
{
    static const Schema schema{"config.plain", "[]*config.WechatConfig",
        {sendResolved(false), http(), {"api_secret", FieldType::Secret}, since(v0_31, {"api_secret_file"}),
            {"corp_id"},
            templated("message", R"({{ template "wechat.default.message" . }})"), {"api_url", FieldType::Url},
            templated("to_user", R"({{ template "wechat.default.to_user" . }})"),
            templated("to_party", R"({{ template "wechat.default.to_party" . }})"),
            templated("to_tag", R"({{ template "wechat.default.to_tag" . }})"),
            templated("agent_id", R"({{ template "wechat.default.agent_id" . }})"), {"message_type"}},
        [](Settings& s, const Traits&) -> Complaint {
            auto type = s.text("message_type");
            if (type.empty())
                s.find("message_type")->value = type = "text";
            if (type != "text" && type != "markdown")
                return "weChat message type " + goQuote(type) + " does not match valid options ^(text|markdown)$";
            return atMostOne(s, "api_secret", "api_secret_file");
        }};
    return schema;
}

Complaint checkPushover(Settings& s, const Traits&)
{
    if (!s.knows("token_file")) {
        const auto missing = required(s, "user_key", "missing user key in Pushover config");
        return missing ? missing : required(s, "token", "missing token in Pushover config");
    }
    if (auto complaint = exactlyOne(s, "user_key", "user_key_file"))
        return complaint;
    if (auto complaint = exactlyOne(s, "token", "token_file"))
        return complaint;
    return atMostOne(s, "monospace", "html");
}

const Schema& pushover()
{
    static const Schema schema{"config.plain", "[]*config.PushoverConfig",
        {sendResolved(true), http(), {"user_key", FieldType::Secret}, since(v0_26, {"user_key_file"}),
            {"token", FieldType::Secret}, since(v0_26, {"token_file"}),
            templated("title", R"({{ template "pushover.default.title" . }})"),
            templated("message", R"({{ template "pushover.default.message" . }})"),
            templated("url", R"({{ template "pushover.default.url" . }})"), {"url_title"}, since(v0_26, {"device"}),
            {"sound"}, templated("priority", R"({{ if eq .Status "firing" }}2{{ else }}0{{ end }})"),
            {"retry", FieldType::GoDuration, std::string("1m0s")},
            {"expire", FieldType::GoDuration, std::string("1h0m0s")}, since(v0_27, {"ttl", FieldType::GoDuration}),
            until(v0_29, {"html", FieldType::Bool, false, false}), since(v0_29, {"html", FieldType::Bool, false}),
            since(v0_29, {"monospace", FieldType::Bool, false})},
        checkPushover};
    return schema;
}

Complaint checkVictorops(Settings& settings, const Traits&)
{
    if (!settings.isSet("routing_key"))
        return "missing Routing key in VictorOps config";
    if (auto complaint = atMostOne(settings, "api_key", "api_key_file"))
        return complaint;
    static constexpr std::array<std::string_view, 7> reserved{"routing_key", "message_type", "state_message",
        "entity_display_name", "monitoring_tool", "entity_id", "entity_state"};
    if (const auto* custom = std::get_if<StringMap>(&settings.find("custom_fields")->value))
        for (const auto name : reserved)
            if (std::ranges::find(*custom, name, &StringMap::value_type::first) != custom->end())
                return "victorOps config contains custom field " + std::string(name) +
                    " which cannot be used as it conflicts with the fixed/static fields";
    return {};
}

const Schema& victorops()
{
    static const Schema schema{"config.plain", "[]*config.VictorOpsConfig",
        {sendResolved(true), http(), {"api_key", FieldType::Secret}, {"api_key_file"}, {"api_url", FieldType::Url},
            {"routing_key", FieldType::String, {}, false}, shown("message_type", "CRITICAL"),
            shown("state_message", R"({{ template "victorops.default.state_message" . }})"),
            shown("entity_display_name", R"({{ template "victorops.default.entity_display_name" . }})"),
            shown("monitoring_tool", R"({{ template "victorops.default.monitoring_tool" . }})"),
            {"custom_fields", FieldType::Map}},
        checkVictorops};
    return schema;
}

const Schema& sigv4()
{
    static const Schema schema{"sigv4.plain", "",
        {{"region"}, {"access_key"}, {"secret_key", FieldType::Secret}, {"profile"}, {"role_arn"},
            since(v0_33, {"external_id"}), since(v0_28, {"use_fips_sts_endpoint", FieldType::Bool, false}),
            since(v0_33, {"service_name"})},
        [](Settings& s, const Traits&) -> Complaint {
            if (s.isSet("access_key") != s.isSet("secret_key"))
                return "must provide a AWS SigV4 Access key and Secret Key if credentials are specified in the SigV4 "
                       "config";
            if (s.isSet("external_id") && !s.isSet("role_arn"))
                return "external_id can only be used with role_arn";
            return {};
        }};
    return schema;
}

const Schema& sns()
{
    static const Schema schema{"config.plain", "[]*config.SNSConfig",
        {sendResolved(true), http(), {"api_url"},
            given({"sigv4", FieldType::Block, {}, false, sigv4}), {"topic_arn"},
            {"phone_number"}, {"target_arn"}, templated("subject", R"({{ template "sns.default.subject" . }})"),
            templated("message", R"({{ template "sns.default.message" . }})"), {"attributes", FieldType::Map},
            since(v0_33, {"use_aws_http_client", FieldType::Bool, false})},
        [](Settings& s, const Traits&) -> Complaint {
            // The original's test lets all three together pass, too.
            const int given = s.isSet("topic_arn") + s.isSet("phone_number") + s.isSet("target_arn");
            if (given % 2 == 1)
                return {};
            return "must provide either a Target ARN, Topic ARN, or Phone Number for SNS config";
        }};
    return schema;
}

/// Since 0.31 the token may come from `global`, and is looked for only then.
Complaint checkTelegram(Settings& s, const Traits& traits)
{
    if (!s.knows("bot_token_file") && !s.isSet("bot_token"))
        return "missing bot_token on telegram_config";
    if (!traits.isAtLeast(v0_31) && s.knows("bot_token_file") && !s.isSet("bot_token") && !s.isSet("bot_token_file"))
        return "missing bot_token or bot_token_file on telegram_config";
    if (auto complaint = atMostOne(s, "bot_token", "bot_token_file"))
        return complaint;
    if (!s.isSet("chat_id") && !s.isSet("chat_id_file"))
        return s.knows("chat_id_file") ? "missing chat_id or chat_id_file on telegram_config"
                                       : "missing chat_id on telegram_config";
    if (auto complaint = atMostOne(s, "chat_id", "chat_id_file"))
        return complaint;
    const auto mode = s.text("parse_mode");
    if (!mode.empty() && mode != "Markdown" && mode != "MarkdownV2" && mode != "HTML")
        return "unknown parse_mode on telegram_config, must be Markdown, MarkdownV2, HTML or empty string";
    return {};
}

const Schema& telegram()
{
    static const Schema schema{"config.plain", "[]*config.TelegramConfig",
        {sendResolved(true), http(), {"api_url", FieldType::Url}, {"bot_token", FieldType::Secret},
            since(v0_26, {"bot_token_file"}), {"chat_id", FieldType::Integer}, since(v0_31, {"chat_id_file"}),
            since(v0_28, {"message_thread_id", FieldType::Int}),
            templated("message", R"({{ template "telegram.default.message" . }})"),
            {"disable_notifications", FieldType::Bool, false}, templated("parse_mode", "HTML")},
        checkTelegram};
    return schema;
}

const Schema& discord()
{
    static const Schema schema{"config.plain", "[]*config.DiscordConfig",
        {sendResolved(true), http(), {"webhook_url", FieldType::SecretUrl}, since(v0_27, {"webhook_url_file"}),
            since(v0_28, {"content"}), templated("title", R"({{ template "discord.default.title" . }})"),
            templated("message", R"({{ template "discord.default.message" . }})"), since(v0_28, {"username"}),
            since(v0_28, {"avatar_url"})},
        [](Settings& s, const Traits&) {
            return s.knows("webhook_url_file") ? exactlyOne(s, "webhook_url", "webhook_url_file") : Complaint{};
        },
        false, "discord"};
    return schema;
}

const Schema& webex()
{
    static const Schema schema{"config.plain", "[]*config.WebexConfig",
        {sendResolved(true), http(), {"api_url", FieldType::Url},
            templated("message", R"({{ template "webex.default.message" . }})"), {"room_id"}},
        [](Settings& s, const Traits&) -> Complaint {
            if (!s.isSet("room_id"))
                return "missing room_id on webex_config";
            const auto* client = s.block("http_config");
            if (!client || !client->block("authorization"))
                return "missing webex_configs.http_config.authorization";
            return {};
        }};
    return schema;
}

} // namespace receiver_schema

const std::vector<IntegrationKind>& integrationKinds()
{
    using namespace receiver_schema;
    static const std::vector<IntegrationKind> kinds{
        {"discord_configs", "discord", discord, 25},
        {"email_configs", "email", email},
        {"incidentio_configs", "incidentio", incidentio, 29},
        {"pagerduty_configs", "pagerduty", pagerduty},
        {"slack_configs", "slack", slack},
        {"webhook_configs", "webhook", webhook},
        {"opsgenie_configs", "opsgenie", opsgenie},
        {"wechat_configs", "wechat", wechat},
        {"pushover_configs", "pushover", pushover},
        {"victorops_configs", "victorops", victorops},
        {"sns_configs", "sns", sns},
        {"telegram_configs", "telegram", telegram, 24},
        {"webex_configs", "webex", webex, 25},
        {"msteams_configs", "msteams", msteams, 26},
        {"msteamsv2_configs", "msteamsv2", msteamsV2, 28},
        {"jira_configs", "jira", jira, 28},
        {"rocketchat_configs", "rocketchat", rocketchat, 28},
        {"mattermost_configs", "mattermost", mattermost, 30},
    };
    return kinds;
}

const std::vector<std::string>& fanOutOrder()
{
    static const std::vector<std::string> order{"webhook", "email", "pagerduty", "opsgenie", "wechat", "slack",
        "victorops", "pushover", "sns", "telegram", "discord", "webex", "msteams", "msteamsv2",
        "incidentio", "jira", "rocketchat", "mattermost"};
    return order;
}

} // namespace halab::alertmanager
