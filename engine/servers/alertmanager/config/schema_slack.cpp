// The schema of slack_configs.

#include "alertmanager/config/schema_receivers.h"

namespace halab::alertmanager::receiver_schema {

namespace {

const Schema& slackConfirmation()
{
    static const Schema schema{
        "config.plain", "", {{"text"}, {"title"}, {"ok_text"}, {"dismiss_text"}}, [](Settings& s, const Traits&) {
            return required(s, "text", "missing text in Slack confirmation configuration");
        }};
    return schema;
}

Complaint checkSlackAction(Settings& settings, const Traits&)
{
    if (!settings.isSet("type"))
        return "missing type in Slack action configuration";
    if (!settings.isSet("text"))
        return "missing text in Slack action configuration";
    if (settings.isSet("url")) { // A link button ignores the keys of a message action.
        for (const auto* key : {"name", "value", "confirm"})
            settings.find(key)->value = {};
        return {};
    }
    return required(settings, "name", "missing name or url in Slack action configuration");
}

const Schema& slackAction()
{
    static const Schema schema{"config.plain", "[]*config.SlackAction",
        {{"type"}, {"text"}, {"url"}, {"style"}, {"name"}, {"value"},
            {"confirm", FieldType::Block, {}, true, slackConfirmation}},
        checkSlackAction};
    return schema;
}

const Schema& slackField()
{
    static const Schema schema{"config.plain", "[]*config.SlackField",
        {{"title"}, {"value"}, {"short", FieldType::OptionalBool}}, [](Settings& s, const Traits&) {
            const auto missing = required(s, "title", "missing title in Slack field configuration");
            return missing ? missing : required(s, "value", "missing value in Slack field configuration");
        }};
    return schema;
}

Complaint checkSlack(Settings& s, const Traits&)
{
    if (auto error = atMostOne(s, "api_url", "api_url_file"))
        return error;
    if (auto error = atMostOne(s, "app_token", "app_token_file"))
        return error;
    const bool hasUrl = s.isSet("api_url") || s.isSet("api_url_file");
    if (hasUrl && (s.isSet("app_token") || s.isSet("app_token_file")))
        return "at most one of api_url/api_url_file & app_token/app_token_file must be configured";
    // The real 0.33 crashes here if api_url is not set.
    if (s.boolean("update_message") && s.text("api_url") != "https://slack.com/api/chat.postMessage")
        return "update_message can only be used with bot tokens. api_url must be set to "
               "https://slack.com/api/chat.postMessage";
    return {};
}

} // namespace

const Schema& slack()
{
    static const Schema schema{"config.plain", "[]*config.SlackConfig",
        {sendResolved(false), http(), {"api_url", FieldType::SecretUrl}, {"api_url_file"},
            since(v0_30, {"app_token", FieldType::Secret}), since(v0_30, {"app_token_file"}),
            since(v0_30, {"app_url", FieldType::Url}), {"channel"},
            templated("username", R"({{ template "slack.default.username" . }})"),
            until(v0_32, templated("color", R"({{ if eq .Status "firing" }}danger{{ else }}good{{ end }})")),
            since(v0_32, templated("color", R"({{ template "slack.default.color" . }})")),
            templated("title", R"({{ template "slack.default.title" . }})"),
            templated("title_link", R"({{ template "slack.default.titlelink" . }})"),
            templated("pretext", R"({{ template "slack.default.pretext" . }})"),
            templated("text", R"({{ template "slack.default.text" . }})"), since(v0_31, {"message_text"}),
            {"fields", FieldType::BlockList, {}, true, slackField}, {"short_fields", FieldType::Bool, false, false},
            templated("footer", R"({{ template "slack.default.footer" . }})"),
            templated("fallback", R"({{ template "slack.default.fallback" . }})"),
            templated("callback_id", R"({{ template "slack.default.callbackid" . }})"),
            templated("icon_emoji", R"({{ template "slack.default.iconemoji" . }})"),
            templated("icon_url", R"({{ template "slack.default.iconurl" . }})"), {"image_url"}, {"thumb_url"},
            {"link_names", FieldType::Bool, false, false}, {"mrkdwn_in", FieldType::Strings},
            {"actions", FieldType::BlockList, {}, true, slackAction},
            since(v0_32, {"update_message", FieldType::Bool, false, false}), since(v0_30, timeout())},
        checkSlack};
    return schema;
}

} // namespace halab::alertmanager::receiver_schema
