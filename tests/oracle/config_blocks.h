#pragma once

// The blocks of alertmanager.yml: where each stands, its keys with the version that brought them, and a value that is
// right for each.

#include "alertmanager/traits.h"

#include <QByteArray>

#include <vector>

namespace config_blocks {

struct Key {
    const char* name;
    const char* value; ///< in flow style
    int since = 0; ///< 0.`since`; 0 = 0.25 has it
};

struct Block {
    const char* name;
    const char* before; ///< the file up to the block's opening brace
    const char* after;
    std::vector<Key> required; ///< without which nothing else is looked at
    std::vector<Key> keys;
    int since = 0;

    /// With the keys that a release knows.
    Block of(const halab::alertmanager::Traits& traits) const
    {
        auto block = *this;
        std::erase_if(block.keys, [&](const Key& key) { return !traits.isAtLeast(key.since); });
        return block;
    }
    QByteArray text(const std::vector<Key>& members) const
    {
        QByteArray inner;
        for (const auto& [key, value, since] : members)
            inner += QByteArray(inner.isEmpty() ? "" : ", ") + key + ": " + value;
        return before + inner + after;
    }
    /// The required keys, and these in place of their namesakes.
    QByteArray with(const std::vector<Key>& given) const
    {
        std::vector<Key> members;
        for (const auto& key : required) {
            bool isGiven = false;
            for (const auto& other : given)
                isGiven = isGiven || QByteArray(key.name) == other.name;
            if (!isGiven)
                members.push_back(key);
        }
        members.insert(members.end(), given.begin(), given.end());
        return text(members);
    }
    QByteArray without(const char* name) const
    {
        std::vector<Key> members;
        for (const auto& key : required)
            if (QByteArray(key.name) != name)
                members.push_back(key);
        return text(members);
    }
    QByteArray bare() const { return text({}); }
};

/// Values of every kind, most of them wrong for most keys.
inline const char* const oddValues[] = {"x", "''", "5", "-1", "1.5", "true", "no", "[]", "[a]", "[a, b]", "[[a]]",
    "[{a: b}]", "[~]", "{}", "{a: b}", "{a: [b]}", "{a: ~}", "{5: 6}", "{a: 1, a: 2}", "~", "", "'{{ .X }}'",
    "'http://u:p@h:1/x?y=z'", "'https://h'", "'ftp://h'", "'http://'", "'HTTP://h'", "'/path'", "'http://h:port'",
    "'http://[::1'", "'http://%zz'", "' http://h'", "5m", "1h5m", "5x", "-5m", "0", "0s", "1d12h", "'h:25'", "'h:'", "':25'",
    "'a:b:c'", "2001-01-01", "0x1F", "0o17", "017", "1_000", "1e3", ".5", "99999999999999999999", "'a b'", "TLS10",
    "TLS13", "basic", "Bearer", "<<", "\"a\\nb\"", "a-b", "'-a'", "...", "['...']", "['...', a]", "[a, a]", "['a=b']",
    "['a=~(']", "['{a=b,c=d}']", "text", "markdown", "Markdown", "'012345678901234567890'"};

inline const std::vector<Block>& blocks()
{
    static constexpr char endReceiver[] = "}]\n";
    static const std::vector<Block> all{
        {"top", "{", "}\n", {{"route", "{receiver: r}"}, {"receivers", "[{name: r}]"}},
            {{"global", "{}"}, {"route", "{receiver: r}"}, {"inhibit_rules", "[{equal: [a]}]"},
                {"receivers", "[{name: r}]"}, {"templates", "['*.tmpl']"}, {"mute_time_intervals", "[{name: a}]"},
                {"time_intervals", "[{name: a}]"}, {"tracing", "{endpoint: 'h:1'}", 30},
                {"event_recorder", "{file_outputs: [{path: p}]}", 33}}},
        {"global", "global: {", "}\nroute: {receiver: r}\nreceivers: [{name: r}]\n", {},
            {{"resolve_timeout", "1m"}, {"http_config", "{}"}, {"smtp_from", "a@b"}, {"smtp_hello", "h"},
                {"smtp_smarthost", "'h:25'"}, {"smtp_auth_username", "u"}, {"smtp_auth_password", "p"},
                {"smtp_auth_password_file", "f"}, {"smtp_auth_secret", "s"}, {"smtp_auth_identity", "i"},
                {"smtp_require_tls", "false"}, {"slack_api_url", "http://s"}, {"slack_api_url_file", "f"},
                {"pagerduty_url", "http://p"}, {"opsgenie_api_url", "http://o"}, {"opsgenie_api_key", "k"},
                {"opsgenie_api_key_file", "f"}, {"wechat_api_url", "http://w"}, {"wechat_api_secret", "s"},
                {"wechat_api_corp_id", "c"}, {"victorops_api_url", "http://v"}, {"victorops_api_key", "k"},
                {"victorops_api_key_file", "f"}, {"telegram_api_url", "http://t"}, {"webex_api_url", "http://w"},
                {"smtp_tls_config", "{server_name: n}", 28}, {"smtp_auth_secret_file", "f", 31},
                {"smtp_force_implicit_tls", "true", 31}, {"slack_app_token", "t", 30},
                {"slack_app_token_file", "f", 30}, {"slack_app_url", "http://s", 30},
                {"telegram_bot_token", "t", 31}, {"telegram_bot_token_file", "f", 31},
                {"wechat_api_secret_file", "f", 31}, {"jira_api_url", "http://j", 29},
                {"rocketchat_api_url", "http://r", 28}, {"rocketchat_token", "t", 28},
                {"rocketchat_token_file", "f", 28}, {"rocketchat_token_id", "t", 28},
                {"rocketchat_token_id_file", "f", 28}, {"mattermost_webhook_url", "http://m", 30},
                {"mattermost_webhook_url_file", "f", 30}}},
        {"route", "route: {", "}\nreceivers: [{name: r}]\ntime_intervals: [{name: a}]\n", {{"receiver", "r"}},
            {{"receiver", "r"}, {"group_by", "[a]"}, {"match", "{a: b}"}, {"match_re", "{a: b}"},
                {"matchers", "['a=b']"}, {"mute_time_intervals", "[a]"}, {"active_time_intervals", "[a]"},
                {"continue", "true"}, {"routes", "[{}]"}, {"group_wait", "1s"}, {"group_interval", "1s"},
                {"repeat_interval", "1s"}}},
        {"child route", "route: {receiver: r, routes: [{", "}]}\nreceivers: [{name: r}]\ntime_intervals: [{name: a}]\n",
            {},
            {{"receiver", "r"}, {"group_by", "[a]"}, {"match", "{a: b}"}, {"match_re", "{a: b}"},
                {"matchers", "['a=b']"}, {"mute_time_intervals", "[a]"}, {"active_time_intervals", "[a]"},
                {"continue", "true"}, {"routes", "[{}]"}, {"group_wait", "1s"}, {"group_interval", "1s"},
                {"repeat_interval", "1s"}}},
        {"inhibit rule", "inhibit_rules: [{", "}]\nroute: {receiver: r}\nreceivers: [{name: r}]\n", {},
            {{"source_match", "{a: b}"}, {"source_match_re", "{a: b}"}, {"source_matchers", "['a=b']"},
                {"target_match", "{a: b}"}, {"target_match_re", "{a: b}"}, {"target_matchers", "['a=b']"},
                {"equal", "[a]"}, {"name", "n", 30}}},
        {"named interval", "time_intervals: [{", "}]\nroute: {receiver: r}\nreceivers: [{name: r}]\n", {{"name", "a"}},
            {{"name", "a"}, {"time_intervals", "[{}]"}}},
        {"named mute interval", "mute_time_intervals: [{", "}]\nroute: {receiver: r}\nreceivers: [{name: r}]\n",
            {{"name", "a"}}, {{"name", "a"}, {"time_intervals", "[{}]"}}},
        {"interval", "time_intervals: [{name: a, time_intervals: [{", "}]}]\nroute: {receiver: r}\nreceivers: [{name: r}]\n",
            {},
            {{"times", "[{start_time: '01:00', end_time: '24:00'}]"}, {"weekdays", "['monday:friday']"},
                {"days_of_month", "['1:5']"}, {"months", "['may:june']"}, {"years", "['2020:2030']"},
                {"location", "Europe/Berlin"}}},
        {"times", "time_intervals: [{name: a, time_intervals: [{times: [{", "}]}]}]\nroute: {receiver: r}\nreceivers: [{name: r}]\n",
            {{"start_time", "'01:00'"}, {"end_time", "'02:00'"}}, {{"start_time", "'01:00'"}, {"end_time", "'02:00'"}}},
        {"http_config", "global: {http_config: {", "}}\nroute: {receiver: r}\nreceivers: [{name: r}]\n", {},
            {{"basic_auth", "{username: u, password: p}"}, {"authorization", "{credentials: c}"},
                {"oauth2", "{client_id: i, client_secret: s, token_url: 'http://t'}"}, {"bearer_token", "t"},
                {"bearer_token_file", "f"}, {"proxy_url", "'http://p:1'"}, {"proxy_connect_header", "{a: [b]}"},
                {"tls_config", "{server_name: n}"}, {"follow_redirects", "false"}, {"enable_http2", "false"},
                {"no_proxy", "h", 28}, {"proxy_from_environment", "true", 28},
                {"http_headers", "{a: {values: [b]}}", 28}}},
        {"basic_auth", "global: {http_config: {basic_auth: {", "}}}\nroute: {receiver: r}\nreceivers: [{name: r}]\n", {},
            {{"username", "u"}, {"password", "p"}, {"password_file", "f"}, {"username_file", "f", 28},
                {"username_ref", "r", 28}, {"password_ref", "r", 28}}},
        {"authorization", "global: {http_config: {authorization: {", "}}}\nroute: {receiver: r}\nreceivers: [{name: r}]\n",
            {}, {{"type", "T"}, {"credentials", "c"}, {"credentials_file", "f"}, {"credentials_ref", "r", 28}}},
        {"oauth2", "global: {http_config: {oauth2: {", "}}}\nroute: {receiver: r}\nreceivers: [{name: r}]\n",
            {{"client_id", "i"}, {"client_secret", "s"}, {"token_url", "'http://t'"}},
            {{"client_id", "i"}, {"client_secret", "s"}, {"client_secret_file", "f"}, {"scopes", "[a]"},
                {"token_url", "'http://t'"}, {"endpoint_params", "{a: b}"}, {"tls_config", "{server_name: n}"},
                {"proxy_url", "'http://p:1'"}, {"proxy_connect_header", "{a: [b]}", 28},
                {"client_secret_ref", "r", 28}, {"no_proxy", "h", 28}, {"proxy_from_environment", "true", 28},
                {"client_certificate_key", "k", 33}, {"client_certificate_key_file", "k", 33},
                {"grant_type", "'urn:ietf:params:oauth:grant-type:jwt-bearer'", 33},
                {"signature_algorithm", "RS256", 33}, {"iss", "i", 33}, {"audience", "a", 33},
                {"claims", "{a: [b]}", 33}}},
        {"tls_config", "global: {http_config: {tls_config: {", "}}}\nroute: {receiver: r}\nreceivers: [{name: r}]\n", {},
            {{"ca_file", "f"}, {"cert_file", "f"}, {"key_file", "f"}, {"server_name", "n"},
                {"insecure_skip_verify", "true"}, {"min_version", "TLS10"}, {"max_version", "TLS12"},
                {"ca", "c", 28}, {"cert", "c", 28}, {"key", "k", 28}, {"ca_ref", "c", 28}, {"cert_ref", "c", 28},
                {"key_ref", "k", 28}}},
        {"receiver", "route: {receiver: r}\nreceivers: [{", endReceiver, {{"name", "r"}},
            {{"name", "r"}, {"discord_configs", "[{webhook_url: 'http://x'}]"},
                {"email_configs", "[{to: a, from: b, smarthost: 'h:25'}]"}, {"pagerduty_configs", "[{routing_key: k}]"},
                {"slack_configs", "[{api_url: 'http://x'}]"}, {"webhook_configs", "[{url: 'http://x'}]"},
                {"opsgenie_configs", "[{api_key: k}]"}, {"wechat_configs", "[{api_secret: s, corp_id: c}]"},
                {"pushover_configs", "[{user_key: u, token: t}]"},
                {"victorops_configs", "[{api_key: k, routing_key: r}]"}, {"sns_configs", "[{topic_arn: t}]"},
                {"telegram_configs", "[{bot_token: t, chat_id: 1}]"},
                {"webex_configs", "[{room_id: r, http_config: {authorization: {credentials: c}}}]"},
                {"labels", "{a: b}", 33}, {"incidentio_configs", "[{url: 'http://x', alert_source_token: t}]", 29},
                {"msteams_configs", "[{webhook_url: 'http://x'}]", 26},
                {"msteamsv2_configs", "[{webhook_url: 'http://x'}]", 28},
                {"jira_configs", "[{api_url: 'http://j', project: p, issue_type: i}]", 29},
                {"rocketchat_configs", "[{token: t, token_id: i}]", 28},
                {"mattermost_configs", "[{webhook_url: 'http://x'}]", 30}}},
        {"webhook", "route: {receiver: r}\nreceivers: [{name: r, webhook_configs: [{", "}]}]\n", {{"url", "http://x"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"url", "http://x"}, {"max_alerts", "3"},
                {"url_file", "f", 26}, {"timeout", "1s", 28}, {"payload", "{a: [b]}", 32}}},
        {"email", "route: {receiver: r}\nreceivers: [{name: r, email_configs: [{", "}]}]\n",
            {{"to", "a"}, {"from", "b"}, {"smarthost", "'h:25'"}},
            {{"send_resolved", "true"}, {"to", "a"}, {"from", "b"}, {"hello", "h"}, {"smarthost", "'h:25'"},
                {"auth_username", "u"}, {"auth_password", "p"}, {"auth_password_file", "f"}, {"auth_secret", "s"},
                {"auth_identity", "i"}, {"headers", "{subject: s}"}, {"html", "h"}, {"text", "t"},
                {"require_tls", "false"}, {"tls_config", "{server_name: n}"}, {"auth_secret_file", "f", 31},
                {"force_implicit_tls", "true", 31}, {"threading", "{enabled: true, thread_by_date: daily}", 30}}},
        {"email headers", "route: {receiver: r}\nreceivers: [{name: r, email_configs: [{to: a, from: b, smarthost: 'h:25', headers: {",
            "}}]}]\n", {}, {{"subject", "s"}, {"Subject", "t"}, {"x-foo bar", "v"}, {"X-FOO", "v"}, {"x-foo", "v"},
                {"to", "a"}}},
        {"slack", "route: {receiver: r}\nreceivers: [{name: r, slack_configs: [{", "}]}]\n", {{"api_url", "http://x"}},
            {{"send_resolved", "true"}, {"http_config", "{}"}, {"api_url", "http://x"}, {"api_url_file", "f"},
                {"channel", "c"}, {"username", "u"}, {"color", "c"}, {"title", "t"}, {"title_link", "l"},
                {"pretext", "p"}, {"text", "t"}, {"fields", "[{title: t, value: v}]"}, {"short_fields", "true"},
                {"footer", "f"}, {"fallback", "f"}, {"callback_id", "c"}, {"icon_emoji", "i"}, {"icon_url", "i"},
                {"image_url", "i"}, {"thumb_url", "t"}, {"link_names", "true"}, {"mrkdwn_in", "[a]"},
                {"actions", "[{type: t, text: t, url: u}]"}, {"app_token", "t", 30}, {"app_token_file", "f", 30},
                {"app_url", "http://s", 30}, {"message_text", "m", 31}, {"update_message", "true", 32},
                {"timeout", "1s", 30}}},
        {"slack field", "route: {receiver: r}\nreceivers: [{name: r, slack_configs: [{api_url: 'http://x', fields: [{", "}]}]}]\n",
            {{"title", "t"}, {"value", "v"}}, {{"title", "t"}, {"value", "v"}, {"short", "true"}}},
        {"slack action", "route: {receiver: r}\nreceivers: [{name: r, slack_configs: [{api_url: 'http://x', actions: [{", "}]}]}]\n",
            {{"type", "t"}, {"text", "t"}},
            {{"type", "t"}, {"text", "t"}, {"url", "u"}, {"style", "s"}, {"name", "n"}, {"value", "v"},
                {"confirm", "{text: t}"}}},
        {"slack confirmation",
            "route: {receiver: r}\nreceivers: [{name: r, slack_configs: [{api_url: 'http://x', actions: [{type: t, text: t, name: n, confirm: {",
            "}}]}]}]\n", {{"text", "t"}}, {{"text", "t"}, {"title", "t"}, {"ok_text", "o"}, {"dismiss_text", "d"}}},
        {"pagerduty", "route: {receiver: r}\nreceivers: [{name: r, pagerduty_configs: [{", "}]}]\n", {{"routing_key", "k"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"service_key", "k"}, {"service_key_file", "f"},
                {"routing_key", "k"}, {"routing_key_file", "f"}, {"url", "http://p"}, {"client", "c"},
                {"client_url", "c"}, {"description", "d"}, {"details", "{a: b}"}, {"images", "[{src: s}]"},
                {"links", "[{href: h}]"}, {"source", "s"}, {"severity", "s"}, {"class", "c"}, {"component", "c"},
                {"group", "g"}, {"timeout", "1s", 30}}},
        {"pagerduty link", "route: {receiver: r}\nreceivers: [{name: r, pagerduty_configs: [{routing_key: k, links: [{", "}]}]}]\n",
            {}, {{"href", "h"}, {"text", "t"}}},
        {"pagerduty image", "route: {receiver: r}\nreceivers: [{name: r, pagerduty_configs: [{routing_key: k, images: [{", "}]}]}]\n",
            {}, {{"src", "s"}, {"alt", "a"}, {"href", "h"}}},
        {"opsgenie", "route: {receiver: r}\nreceivers: [{name: r, opsgenie_configs: [{", "}]}]\n", {{"api_key", "k"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"api_key", "k"}, {"api_key_file", "f"},
                {"api_url", "http://o"}, {"message", "m"}, {"description", "d"}, {"source", "s"}, {"details", "{a: b}"},
                {"entity", "e"}, {"responders", "[{name: n, type: team}]"}, {"actions", "a"}, {"tags", "t"},
                {"note", "n"}, {"priority", "p"}, {"update_alerts", "true"}}},
        {"opsgenie responder", "route: {receiver: r}\nreceivers: [{name: r, opsgenie_configs: [{api_key: k, responders: [{", "}]}]}]\n",
            {{"type", "team"}}, {{"id", "i"}, {"name", "n"}, {"username", "u"}, {"type", "user"}}},
        {"wechat", "route: {receiver: r}\nreceivers: [{name: r, wechat_configs: [{", "}]}]\n",
            {{"api_secret", "s"}, {"corp_id", "c"}},
            {{"send_resolved", "true"}, {"http_config", "{}"}, {"api_secret", "s"}, {"corp_id", "c"}, {"message", "m"},
                {"api_url", "http://w"}, {"to_user", "u"}, {"to_party", "p"}, {"to_tag", "t"}, {"agent_id", "a"},
                {"message_type", "markdown"}, {"api_secret_file", "f", 31}}},
        {"pushover", "route: {receiver: r}\nreceivers: [{name: r, pushover_configs: [{", "}]}]\n",
            {{"user_key", "u"}, {"token", "t"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"user_key", "u"}, {"token", "t"}, {"title", "t"},
                {"message", "m"}, {"url", "u"}, {"url_title", "u"}, {"sound", "s"}, {"priority", "p"}, {"retry", "1m"},
                {"expire", "1h"}, {"html", "true"}, {"user_key_file", "f", 26}, {"token_file", "f", 26},
                {"device", "d", 26}, {"ttl", "1m", 27}, {"monospace", "true", 29}}},
        {"victorops", "route: {receiver: r}\nreceivers: [{name: r, victorops_configs: [{", "}]}]\n",
            {{"api_key", "k"}, {"routing_key", "r"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"api_key", "k"}, {"api_key_file", "f"},
                {"api_url", "http://v"}, {"routing_key", "r"}, {"message_type", "m"}, {"state_message", "s"},
                {"entity_display_name", "e"}, {"monitoring_tool", "m"}, {"custom_fields", "{a: b}"}}},
        {"victorops fields", "route: {receiver: r}\nreceivers: [{name: r, victorops_configs: [{api_key: k, routing_key: r, custom_fields: {", "}}]}]\n",
            {}, {{"routing_key", "a"}, {"message_type", "a"}, {"state_message", "a"}, {"entity_display_name", "a"},
                {"monitoring_tool", "a"}, {"entity_id", "a"}, {"entity_state", "a"}, {"other", "a"}}},
        {"sns", "route: {receiver: r}\nreceivers: [{name: r, sns_configs: [{", "}]}]\n", {{"topic_arn", "t"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"api_url", "u"}, {"sigv4", "{region: r}"},
                {"topic_arn", "t"}, {"phone_number", "p"}, {"target_arn", "t"}, {"subject", "s"}, {"message", "m"},
                {"attributes", "{a: b}"}, {"use_aws_http_client", "true", 33}}},
        {"sigv4", "route: {receiver: r}\nreceivers: [{name: r, sns_configs: [{topic_arn: t, sigv4: {", "}}]}]\n", {},
            {{"region", "r"}, {"access_key", "a"}, {"secret_key", "s"}, {"profile", "p"}, {"role_arn", "r"},
                {"external_id", "e", 33}, {"use_fips_sts_endpoint", "true", 28}, {"service_name", "s", 33}}},
        {"telegram", "route: {receiver: r}\nreceivers: [{name: r, telegram_configs: [{", "}]}]\n",
            {{"bot_token", "t"}, {"chat_id", "1"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"api_url", "http://t"}, {"bot_token", "t"},
                {"chat_id", "-5"}, {"message", "m"}, {"disable_notifications", "true"},
                {"parse_mode", "Markdown"}, {"bot_token_file", "f", 26}, {"chat_id_file", "f", 31},
                {"message_thread_id", "5", 28}}},
        {"discord", "route: {receiver: r}\nreceivers: [{name: r, discord_configs: [{", "}]}]\n", {{"webhook_url", "http://d"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"webhook_url", "http://d"},
                {"title", "t"}, {"message", "m"}, {"webhook_url_file", "f", 27}, {"content", "c", 28},
                {"username", "u", 28}, {"avatar_url", "a", 28}}},
        {"webex", "route: {receiver: r}\nreceivers: [{name: r, webex_configs: [{", "}]}]\n",
            {{"room_id", "r"}, {"http_config", "{authorization: {credentials: c}}"}},
            {{"send_resolved", "false"}, {"http_config", "{authorization: {credentials: c}}"}, {"api_url", "http://w"},
                {"message", "m"}, {"room_id", "r"}}},
        {"tracing", "tracing: {", "}\nroute: {receiver: r}\nreceivers: [{name: r}]\n", {{"endpoint", "'h:1'"}},
            {{"client_type", "http"}, {"endpoint", "'h:1'"}, {"sampling_fraction", "0.5"}, {"insecure", "true"},
                {"tls_config", "{server_name: n}"}, {"headers", "{a: {values: [b]}}"}, {"compression", "gzip"},
                {"timeout", "1s"}},
            30},
        {"header", "global: {http_config: {http_headers: {a: {", "}}}}\nroute: {receiver: r}\nreceivers: [{name: r}]\n", {},
            {{"values", "[a]"}, {"secrets", "[a]"}, {"files", "[a]"}}, 28},
        {"headers", "global: {http_config: {http_headers: {", "}}}\nroute: {receiver: r}\nreceivers: [{name: r}]\n", {},
            {{"x-a", "{values: [a]}"}, {"host", "{}"}}, 28},
        {"event file", "event_recorder: {file_outputs: [{", "}]}\nroute: {receiver: r}\nreceivers: [{name: r}]\n",
            {{"path", "p"}}, {{"path", "p"}}, 33},
        {"event webhook", "event_recorder: {webhook_outputs: [{", "}]}\nroute: {receiver: r}\nreceivers: [{name: r}]\n",
            {{"url", "'http://h'"}},
            {{"url", "'http://h'"}, {"http_config", "{}"}, {"timeout", "1s"}, {"workers", "2"}, {"max_retries", "3"},
                {"retry_backoff", "1s"}},
            33},
        {"email threading",
            "route: {receiver: r}\nreceivers: [{name: r, email_configs: [{to: a, from: b, smarthost: 'h:25', threading: {",
            "}}]}]\n", {}, {{"enabled", "true"}, {"thread_by_date", "none"}}, 30},
        {"receiver labels", "route: {receiver: r}\nreceivers: [{name: r, labels: {", "}}]\n", {},
            {{"name", "r"}, {"owner", "x"}}, 33},
        {"incidentio", "route: {receiver: r}\nreceivers: [{name: r, incidentio_configs: [{", "}]}]\n",
            {{"url", "http://i"}, {"alert_source_token", "t"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"url", "http://i"}, {"url_file", "f"},
                {"alert_source_token", "t"}, {"alert_source_token_file", "f"}, {"max_alerts", "2"}, {"timeout", "1s"}},
            29},
        {"msteams", "route: {receiver: r}\nreceivers: [{name: r, msteams_configs: [{", "}]}]\n",
            {{"webhook_url", "http://m"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"webhook_url", "http://m"}, {"webhook_url_file", "f"},
                {"title", "t"}, {"summary", "s"}, {"text", "t"}},
            26},
        {"msteamsv2", "route: {receiver: r}\nreceivers: [{name: r, msteamsv2_configs: [{", "}]}]\n",
            {{"webhook_url", "http://m"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"webhook_url", "http://m"}, {"webhook_url_file", "f"},
                {"title", "t"}, {"text", "t"}},
            28},
        {"jira", "route: {receiver: r}\nreceivers: [{name: r, jira_configs: [{", "}]}]\n",
            {{"api_url", "http://j"}, {"project", "p"}, {"issue_type", "i"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"api_url", "http://j"}, {"api_type", "cloud"},
                {"project", "p"}, {"summary", "s"}, {"description", "{template: t, enable_update: false}"},
                {"labels", "[a]"}, {"priority", "p"}, {"issue_type", "i"}, {"reopen_transition", "r"},
                {"resolve_transition", "r"}, {"wont_fix_resolution", "w"}, {"reopen_duration", "1d"},
                {"fields", "{a: {b: [1, c]}}"}},
            29},
        {"rocketchat", "route: {receiver: r}\nreceivers: [{name: r, rocketchat_configs: [{", "}]}]\n",
            {{"token", "t"}, {"token_id", "i"}},
            {{"send_resolved", "true"}, {"http_config", "{}"}, {"api_url", "http://r"}, {"token_id", "i"},
                {"token_id_file", "f"}, {"token", "t"}, {"token_file", "f"}, {"channel", "c"}, {"color", "c"},
                {"title", "t"}, {"title_link", "l"}, {"text", "t"}, {"fields", "[{title: t, short: true}]"},
                {"short_fields", "true"}, {"emoji", "e"}, {"icon_url", "i"}, {"image_url", "i"}, {"thumb_url", "t"},
                {"link_names", "true"}, {"actions", "[{type: t, text: t, url: u}]"}},
            28},
        {"mattermost", "route: {receiver: r}\nreceivers: [{name: r, mattermost_configs: [{", "}]}]\n",
            {{"webhook_url", "http://m"}},
            {{"send_resolved", "false"}, {"http_config", "{}"}, {"webhook_url", "http://m"}, {"webhook_url_file", "f"},
                {"channel", "c"}, {"username", "u"}, {"text", "t"}, {"fallback", "f"}, {"color", "c"},
                {"pretext", "p"}, {"author_name", "a"}, {"title", "t"}, {"fields", "[{title: t, value: v}]"},
                {"icon_url", "i"}, {"attachments", "[{title: t, fields: [{title: t, value: v}]}]"}, {"type", "t"},
                {"props", "{card: c}"}, {"priority", "{priority: urgent, requested_ack: true}"}},
            30},
    };
    return all;
}

} // namespace config_blocks
