// What each integration sends, to the byte, and which answers it takes for worth another attempt: the same
// configuration and the same alerts, sent by the real Alertmanager and by ours to a server that plays the services.
//
// Every case is a receiver of its own with one integration. In the YAML, @ is the server ("http://127.0.0.1:PORT/CASE")
// and %PROXY an http_config that reaches the services with a fixed address through the same server.

#include "oracle/cluster_progress.h"
#include "oracle/compared_release.h"
#include "oracle/processes.h"
#include "oracle/receivers_sink.h"
#include "support/certificates.h"
#include "support/real_time.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <memory>

using namespace halab::test;

namespace receivers_test {

struct Case {
    QByteArray name;
    QByteArray yaml; ///< one entry of a …_configs list, with its key
    QList<QPair<QByteArray, ServicesSink::Answer>> answers;
};

const ServicesSink::Answer telegramOk{200, R"({"ok":true,"result":{"message_id":7,"date":1,"chat":{"id":-1}}})", {}};
const QList<QPair<QByteArray, ServicesSink::Answer>> wechatOk{
    {"/gettoken", {200, R"({"access_token":"A/T &"})", {}}}, {"/message", {200, "{}", {}}}};

/// The integrations as plain as they can be, for the tables of answers.
const QList<QPair<QByteArray, QByteArray>>& plainIntegrations()
{
    static const QList<QPair<QByteArray, QByteArray>> all{
        {"webhook", "webhook_configs: [{url: '@/x?y=z'}]"},
        {"slack", "slack_configs: [{api_url: '@/x', channel: '#{{ .Status }}', send_resolved: true}]"},
        {"pagerduty2", "pagerduty_configs: [{routing_key: key, url: '@/x'}]"},
        {"pagerduty1", "pagerduty_configs: [{service_key: key, %PROXY}]"},
        {"opsgenie", "opsgenie_configs: [{api_key: key, api_url: '@/x'}]"},
        {"victorops", "victorops_configs: [{api_key: key, api_url: '@/x', routing_key: team}]"},
        {"pushover", "pushover_configs: [{user_key: user, token: token, %PROXY}]"},
        {"wechat", "wechat_configs: [{api_secret: secret, corp_id: corp, api_url: '@/x', send_resolved: true}]"},
        {"telegram", "telegram_configs: [{api_url: '@', bot_token: 'to:ken', chat_id: -12, parse_mode: ''}]"},
        {"discord", "discord_configs: [{webhook_url: '@/x'}]"},
        {"sns", "sns_configs: [{api_url: '@/x', topic_arn: t, %KEYS}]"},
        {"webex",
            "webex_configs: [{api_url: '@/x', room_id: '{{ .Status }}', http_config: {authorization: {credentials: "
            "token}}}]"},
    };
    return all;
}

/// Answers of a service that works.
QList<QPair<QByteArray, ServicesSink::Answer>> goodAnswers(const QByteArray& integration)
{
    if (integration.startsWith("wechat")) {
        QList<QPair<QByteArray, ServicesSink::Answer>> answers;
        for (const auto& [path, answer] : wechatOk)
            answers << qMakePair(QByteArray("/x" + path), answer);
        return answers;
    }
    if (integration.startsWith("telegram"))
        return {{"", telegramOk}};
    return {{"", {}}};
}

QList<Case> casesOfAnswers()
{
    const QByteArray pagerdutyBody = R"({"status":"invalid event","message":"Event <is> invalid","errors":["a","b"]})";
    const QList<QPair<QByteArray, ServicesSink::Answer>> answers{
        {"200", {200, "{}", {}}},
        {"201", {201, "", {}}},
        {"302", {302, "", {}}},
        {"400", {400, "bad <&> body\n", {}}},
        {"400json", {400, pagerdutyBody, {}}},
        {"401", {401, "", {}}},
        {"403", {403, "no", {}}},
        {"404", {404, "nothing", {}}},
        {"429", {429, R"({"ok":false,"error_code":429,"description":"Too Many Requests: retry after 5"})", {}}},
        {"500", {500, R"({"ok":false,"error_code":500,"description":"Internal"})", {}}},
        {"503", {503, "", {}}},
    };
    QList<Case> cases;
    for (const auto& [integration, yaml] : plainIntegrations())
        for (const auto& [status, answer] : answers) {
            if (integration == "telegram" && status.startsWith("20"))
                continue; // a success without a chat crashes the original
            if (integration == "sns" && (status == "429" || status == "503" || (status == "500" && comparedTraits().isAtLeast(halab::alertmanager::v0_33))))
                continue; // Amazon's library waits for long before it says so, or tries again by itself
            QList<QPair<QByteArray, ServicesSink::Answer>> given{{"", answer}};
            if (integration == "wechat")
                given << goodAnswers("wechat").mid(0, 1);
            cases << Case{integration + "-" + status, yaml, given};
        }
    return cases;
}

QList<Case> casesOfGoodServices()
{
    QList<Case> cases;
    const auto add = [&](const QByteArray& name, const QByteArray& yaml) {
        cases << Case{name, yaml, goodAnswers(name)};
    };
    for (const auto& [integration, yaml] : plainIntegrations())
        add(integration, yaml);
    add("webhook-max", "webhook_configs: [{url: '@/x', max_alerts: 2}]");
    add("webhook-odd-path", "webhook_configs: [{url: '@/a b%20c/é?q=x'}]");
    add("slack-all",
        "slack_configs: [{api_url: '@/x', channel: c, send_resolved: true, username: u, icon_emoji: ':x:', icon_url: "
        "'http://i', link_names: true, title_link: l, pretext: p, text: '{{ len .Alerts }}', fallback: f, callback_id: "
        "i, footer: '<f>', color: '', image_url: im, thumb_url: th, mrkdwn_in: [text], short_fields: true, fields: "
        "[{title: t, value: '{{ .Status }}'}, {title: u, value: v, short: false}], actions: [{type: button, text: x, "
        "url: 'http://x/<'}, {type: button, text: y, name: n, value: v, style: primary, confirm: {text: sure, title: "
        "t, ok_text: o, dismiss_text: d}}]}]");
    add("slack-long-title", "slack_configs: [{api_url: '@/x', title: '%LONG', fallback: '', send_resolved: true}]");
    add("pagerduty2-all",
        "pagerduty_configs: [{routing_key: '{{ .Status }}', url: '@/x', severity: '{{ .Status }}', class: c, "
        "component: co, group: g, source: s, client: c, client_url: '', details: {a: b, firing: ''}, images: "
        "[{src: s, alt: a, href: h}, {alt: z}], links: [{href: h, text: t}, {text: q}]}]");
    add("pagerduty2-long", "pagerduty_configs: [{routing_key: r, url: '@/x', description: '%LONG'}]");
    add("pagerduty1-long", "pagerduty_configs: [{service_key: r, description: '%LONG', %PROXY}]");
    add("pagerduty2-large", "pagerduty_configs: [{routing_key: r, url: '@/x', details: {x: '%HUGE'}}]");
    add("pagerduty1-large", "pagerduty_configs: [{service_key: r, details: {x: '%HUGE'}, %PROXY}]");
    add("opsgenie-all",
        "opsgenie_configs: [{api_key: '{{ .Status }}', api_url: '@/x', responders: [{name: ' ,a,, b', type: teams}, "
        "{username: u, type: user}, {id: 'i{{ .Status }}', type: '{{ .Status }}'}], tags: 'x, y,', actions: 'p,q', "
        "note: n, priority: P1, entity: e, update_alerts: true, details: {k: '{{ .Status }}', alertname: z}}]");
    add("opsgenie-long", "opsgenie_configs: [{api_key: k, api_url: '@/x', message: '%LONG', update_alerts: true}]");
    add("victorops-all",
        "victorops_configs: [{api_key: k, api_url: '@/x', routing_key: 'é/ b?c%d&+{{ .Status }}', message_type: FOO, "
        "state_message: '%LONG', entity_display_name: n, custom_fields: {zz: '{{ .Status }}'}}]");
    add("victorops-info", "victorops_configs: [{api_key: k, api_url: '@/x', routing_key: r, message_type: INFO}]");
    add("pushover-all",
        "pushover_configs: [{user_key: u, token: t, html: true, title: '%LONG', message: ' <b>{{ .Status }}</b> {{ "
        "range .Alerts }}{{ .Labels.html }}{{ end }} ', url: '%LONG', url_title: ut, sound: s, priority: '1', retry: "
        "90s, expire: 2h, %PROXY}]");
    add("pushover-no-text", "pushover_configs: [{user_key: u, token: t, message: ' ', %PROXY}]");
    add("pushover-long-text", "pushover_configs: [{user_key: u, token: t, message: '%LONG', %PROXY}]");
    add("wechat-all",
        "wechat_configs: [{api_secret: 's&', corp_id: c, api_url: '@/x', message_type: markdown, to_user: u, to_party: "
        "p, to_tag: '{{ .Status }}', agent_id: '1', send_resolved: true}]");
    add("telegram-html", "telegram_configs: [{api_url: '@', bot_token: t, chat_id: 5, disable_notifications: true}]");
    add("telegram-long",
        "telegram_configs: [{api_url: '@', bot_token: t, chat_id: 5, message: '%LONG', parse_mode: MarkdownV2}]");
    add("telegram-bad-template",
        "telegram_configs: [{api_url: '@', bot_token: t, chat_id: 5, message: '{{ .Foo }}', parse_mode: ''}]");
    add("sns-phone", "sns_configs: [{api_url: '@/x', phone_number: '+49 1', message: '%HUGE', subject: '%LONG', %KEYS}]");
    add("sns-target", "sns_configs: [{api_url: '@/x', target_arn: 'a:b/{{ .Status }}', subject: '', %KEYS}]");
    add("sns-fifo", "sns_configs: [{api_url: '@/x', topic_arn: t.fifo, attributes: {z: '{{ .Status }}', a: b}, %KEYS}]");
    add("discord-long", "discord_configs: [{webhook_url: '@/x', title: '%LONG', message: '%LONG'}]");
    add("webex-long",
        "webex_configs: [{api_url: '@/x', room_id: r, message: '%LONG', http_config: {authorization: {credentials: "
        "t}}}]");
    return cases;
}

QList<Case> casesOfFailures()
{
    const QByteArray bad = "{{ .Foo }}";
    return {
        {"slack-template", "slack_configs: [{api_url: '@/x', title: '" + bad + "'}]", {}},
        {"slack-no-file", "slack_configs: [{api_url_file: /nonexistent}]", {}},
        {"slack-not-ok", "slack_configs: [{api_url: '@/x'}]", {{"", {200, R"({"ok":false,"error":"e"})", {}}}}},
        {"pagerduty-template", "pagerduty_configs: [{routing_key: k, url: '@/x', description: '" + bad + "'}]", {}},
        {"pagerduty-details", "pagerduty_configs: [{routing_key: k, url: '@/x', details: {x: '" + bad + "'}}]", {}},
        {"pagerduty-no-file", "pagerduty_configs: [{routing_key_file: /nonexistent, url: '@/x'}]", {}},
        {"opsgenie-template", "opsgenie_configs: [{api_key: k, api_url: '@/x', message: '" + bad + "'}]", {}},
        {"opsgenie-no-file", "opsgenie_configs: [{api_key_file: /nonexistent, api_url: '@/x'}]", {}},
        {"opsgenie-key-ends-line", "opsgenie_configs: [{api_key_file: secret.txt, api_url: '@/x'}]", {}},
        {"victorops-key", "victorops_configs: [{api_key_file: secret.txt, api_url: '@/x', routing_key: r}]", {}},
        {"victorops-state",
            "victorops_configs: [{api_key: k, api_url: '@/x', routing_key: r, state_message: '" + bad + "'}]", {}},
        {"victorops-routing", "victorops_configs: [{api_key: k, api_url: '@/x', routing_key: '" + bad + "'}]", {}},
        {"victorops-no-file", "victorops_configs: [{api_key_file: /nonexistent, api_url: '@/x', routing_key: r}]", {}},
        {"pushover-template", "pushover_configs: [{user_key: u, token: t, title: '" + bad + "', %PROXY}]", {}},
        {"discord-template", "discord_configs: [{webhook_url: '@/x', title: '" + bad + "'}]", {}},
        {"wechat-template", "wechat_configs: [{api_secret: '" + bad + "', corp_id: c, api_url: '@/x'}]", {}},
        {"wechat-no-token", "wechat_configs: [{api_secret: s, corp_id: c, api_url: '@/x'}]",
            {{"", {200, R"({"errcode":40001,"access_token":""})", {}}}}},
        {"wechat-no-json", "wechat_configs: [{api_secret: s, corp_id: c, api_url: '@/x'}]", {{"", {500, "none", {}}}}},
        {"wechat-nothing", "wechat_configs: [{api_secret: s, corp_id: c, api_url: '@/x'}]", {{"", {200, "", {}}}}},
        {"wechat-refused", "wechat_configs: [{api_secret: s, corp_id: c, api_url: '@/x'}]",
            {{"/x/gettoken", {200, R"({"access_token":"T"})", {}}}, {"/x/m", {200, R"({"code":7,"error":"e7"})", {}}}}},
        {"wechat-expired", "wechat_configs: [{api_secret: s, corp_id: c, api_url: '@/x'}]",
            {{"/x/gettoken", {200, R"({"access_token":"T"})", {}}},
                {"/x/m", {200, R"({"code":42001,"error":"expired"})", {}}}}},
        {"telegram-true", "telegram_configs: [{api_url: '@', bot_token: t, chat_id: 1}]",
            {{"", {200, R"({"ok":true,"result":true})", {}}}}},
        {"telegram-blocked", "telegram_configs: [{api_url: '@', bot_token: t, chat_id: 1}]",
            {{"", {403, R"({"ok":false,"error_code":403,"description":"Forbidden: bot was blocked by the user"})",
                      {}}}}},
        {"telegram-colons", "telegram_configs: [{api_url: '@', bot_token: t, chat_id: 1}]",
            {{"", {400, R"({"ok":false,"error_code":400,"description":"Bad Request: a: b"})", {}}}}},
        {"refused-opsgenie", "opsgenie_configs: [{api_key: k, api_url: 'http://127.0.0.1:9/'}]", {}},
        {"refused-slack", "slack_configs: [{api_url: 'http://127.0.0.1:9/'}]", {}},
        {"refused-pagerduty", "pagerduty_configs: [{routing_key: k, url: 'http://127.0.0.1:9/'}]", {}},
        {"refused-webhook", "webhook_configs: [{url: 'http://u:p@127.0.0.1:9/x'}]", {}},
        {"refused-victorops", "victorops_configs: [{api_key: k, api_url: 'http://127.0.0.1:9/', routing_key: r}]", {}},
        {"refused-wechat", "wechat_configs: [{api_secret: s, corp_id: c, api_url: 'http://127.0.0.1:9/'}]", {}},
        {"refused-proxy", "pushover_configs: [{user_key: u, token: t, http_config: {proxy_url: 'http://127.0.0.1:9'}}]",
            {}},
    };
}

QList<Case> casesOfHttpConfig()
{
    const auto webhook = [](const QByteArray& name, const QByteArray& http,
                             const QList<QPair<QByteArray, ServicesSink::Answer>>& answers = {}) {
        return Case{name, "webhook_configs: [{url: '@/x', http_config: {" + http + "}}]", answers};
    };
    const QByteArray client = "client_id: 'i d', client_secret: 's&c', token_url: '@/token'";
    const QByteArray json = "Content-Type: application/json\r\n";
    return {
        webhook("basic", "basic_auth: {username: u, password: p}"),
        webhook("basic-file", "basic_auth: {username: u, password_file: secret.txt}"),
        webhook("basic-no-file", "basic_auth: {username: u, password_file: /nonexistent}"),
        webhook("authorization", "authorization: {type: Foo, credentials_file: secret.txt}"),
        webhook("authorization-no-file", "authorization: {credentials_file: /nonexistent}"),
        webhook("bearer", "bearer_token: ' tok '"),
        {"url-user", "webhook_configs: [{url: 'http://us%40er:pa%20ss@%HOST/x', http_config: {basic_auth: {username: "
                     "no}}}]",
            {}},
        webhook("redirect-307", "follow_redirects: true", {{"/x", {307, "", "Location: /redirect-307/y\r\n"}}}),
        webhook("redirect-302", "follow_redirects: true", {{"/x", {302, "", "Location: /redirect-302/y\r\n"}}}),
        webhook("redirect-not-followed", "follow_redirects: false", {{"/x", {302, "", "Location: /y\r\n"}}}),
        webhook("oauth2", "oauth2: {" + client + ", scopes: [a, b], endpoint_params: {x: y, aa: 'b c'}}",
            {{"/token", {200, R"({"access_token":"OT","token_type":"bearer","expires_in":3600})", json}}}),
        webhook("oauth2-form", "oauth2: {" + client + "}",
            {{"/token",
                {200, "access_token=FT&token_type=mac&expires_in=5",
                    "Content-Type: application/x-www-form-urlencoded\r\n"}}}),
        webhook("oauth2-refused", "oauth2: {" + client + "}",
            {{"/token", {401, R"({"error":"invalid_client"})", json}}}),
        webhook("oauth2-no-token", "oauth2: {" + client + "}", {{"/token", {200, "{}", json}}}),
        webhook("oauth2-no-file",
            "oauth2: {client_id: i, client_secret_file: /nonexistent, token_url: 'http://127.0.0.1:9/'}"),
        {"proxied", "webhook_configs: [{url: 'http://name.example/proxied/x', http_config: {proxy_url: '%SERVER'}}]",
            {}},
    };
}

/// What 0.33 has besides.
QList<Case> casesOfLater()
{
    const auto api = [](const QByteArray& body) {
        return ServicesSink::Answer{200, body, "Content-Type: application/json\r\n"};
    };
    const QByteArray bad = "{{ .Foo }}";
    const QByteArray jira = "api_url: '@/rest/api/2', project: OPS, issue_type: Bug";
    const QByteArray open = R"({"issues":[{"key":"OPS-1","fields":{"status":{"name":"n","statusCategory":{"key":"new"}}}}]})";
    return {
        {"msteams", "msteams_configs: [{webhook_url: '@/x'}]", {}},
        {"msteamsv2", "msteamsv2_configs: [{webhook_url: '@/x'}]", {}},
        {"msteamsv2-500", "msteamsv2_configs: [{webhook_url: '@/x'}]", {{"", {500, "oh", {}}}}},
        {"mattermost", "mattermost_configs: [{webhook_url: '@/x', channel: c}]", {}},
        {"mattermost-all",
            "mattermost_configs: [{webhook_url: '@/x', text: '%LONG', attachments: [{fallback: f, color: c, pretext: p, text: "
            "t, author_name: a, author_link: l, author_icon: i, title: t, title_link: l, fields: [{title: t, value: '{{ "
            ".Status }}', short: true}, {title: u, value: v}], thumb_url: t, footer: f, footer_icon: i, image_url: i}, {}], "
            "icon_url: i, icon_emoji: e, type: custom, props: {card: '{{ .Status }}'}, priority: {priority: IMPORTANT, "
            "requested_ack: true, persistent_notifications: true}}]",
            {}},
        {"mattermost-odd-priority",
            "mattermost_configs: [{webhook_url: '@/x', text: t, pretext: p, priority: {priority: odd, requested_ack: true}}]", {}},
        {"mattermost-404", "mattermost_configs: [{webhook_url: '@/x', channel: c}]", {{"", {404, "no", {}}}}},
        {"mattermost-no-file", "mattermost_configs: [{webhook_url_file: /nonexistent}]", {}},
        {"rocketchat", "rocketchat_configs: [{api_url: '@', token: t, token_id: i, channel: c, send_resolved: true}]",
            {{"", {200, R"({"success":true})", {}}}}},
        {"rocketchat-all",
            "rocketchat_configs: [{api_url: '@/', token_file: secret.txt, token_id: i, title: '%LONG%LONG', text: t, emoji: ':x:', "
            "icon_url: i, image_url: i, thumb_url: t, short_fields: true, fields: [{title: t, value: v}, {title: u, short: "
            "false}], actions: [{type: x, text: t, url: u, msg: m}]}]",
            {{"", {200, R"({"success":true})", {}}}}},
        {"rocketchat-refused", "rocketchat_configs: [{api_url: '@', token: t, token_id: i}]",
            {{"", {200, R"({"success":false,"error":"no room"})", {}}}}},
        {"rocketchat-no-json", "rocketchat_configs: [{api_url: '@', token: t, token_id: i}]", {{"", {200, "x", {}}}}},
        {"incidentio", "incidentio_configs: [{url: '@/x', alert_source_token: t}]", {}},
        {"incidentio-file", "incidentio_configs: [{url: '@/x', alert_source_token_file: secret.txt, max_alerts: 1}]", {}},
        {"incidentio-422", "incidentio_configs: [{url: '@/x', alert_source_token: t}]",
            {{"", {422, R"({"message":"m","error":"e","errors":["a","b"]})", {}}}}},
        {"incidentio-429", "incidentio_configs: [{url: '@/x', alert_source_token: t}]", {{"", {429, "", {}}}}},
        {"jira", "jira_configs: [{" + jira + "}]", {{"/rest/api/2/search", api(R"({"issues":[]})")}, {"", api("{}")}}},
        {"jira-all",
            "jira_configs: [{" + jira + ", api_type: cloud, summary: '%LONG', description: {template: d, enable_update: false}, labels: "
            "[b, '{{ .Status }}'], reopen_transition: r, resolve_transition: Done, reopen_duration: 2h, wont_fix_resolution: "
            "\"Won't\", fields: {a: '{{ len .Alerts }}', b: {c: ['{{ .Status }}', 1, true]}}}]",
            {{"/rest/api/3/search", api(open)},
                {"/rest/api/2/issue/OPS-1/transitions", api(R"({"transitions":[{"id":"7","name":"Done"}]})")}, {"", api("{}")}}},
        {"jira-401", "jira_configs: [{" + jira + "}]", {{"", {401, "who", {}}}}},
        {"jira-500", "jira_configs: [{" + jira + "}]",
            {{"/rest/api/2/search", api(R"({"issues":[]})")}, {"", {500, "oh", {}}}}},
        {"jira-template", "jira_configs: [{" + jira + ", summary: '" + bad + "'}]", {{"/rest/api/2/search", api(R"({"issues":[]})")}}},
        {"refused-jira", "jira_configs: [{api_url: 'http://127.0.0.1:9/', project: p, issue_type: i}]", {}},
        {"slack-app", "slack_configs: [{app_url: '@/x', app_token: t, channel: c, message_text: m, send_resolved: true}]",
            {{"", api(R"({"ok":true,"ts":"1.2","channel":"C"})")}}},
        {"slack-app-refused", "slack_configs: [{app_url: '@/x', app_token: t, channel: c}]",
            {{"", api(R"({"ok":false,"error":"not_in_channel"})")}}},
        {"webhook-template", "webhook_configs: [{url: '@/{{ .Status }}?x={{ len .Alerts }}'}]", {}},
        {"webhook-bad-template", "webhook_configs: [{url: '@/" + bad + "'}]", {}},
        {"webhook-payload",
            "webhook_configs: [{url: '@/x', payload: {'{{ .Status }}': '{{ .CommonLabels | toJson }}', number: '{{ len .Alerts }}', t: "
            "'a: b', e: '', l: [yes, 1.50, '1.50', '0x1F', ~, 2001-01-01], reason: '{{ .NotificationReason }}'}}]",
            {}},
        {"webhook-payload-text", "webhook_configs: [{url: '@/x', payload: 'a {{ .Status }}'}]", {}},
        {"webhook-payload-bad", "webhook_configs: [{url: '@/x', payload: {a: '" + bad + "'}}]", {}},
        {"webhook-headers",
            "webhook_configs: [{url: '@/x', http_config: {http_headers: {x-b: {values: [b, c]}, X-A: {files: [secret.txt], "
            "secrets: [s]}}, basic_auth: {username_file: secret.txt, password: p}}}]",
            {}},
        {"pagerduty-deep",
            "pagerduty_configs: [{routing_key: k, url: '@/x', details: {a: {b: ['{{ .Status }}', '{{ len .Alerts }}']}}}]", {}},
        {"discord-all",
            "discord_configs: [{webhook_url: '@/x', content: '{{ .Status }}', username: u, avatar_url: 'http://a/b'}]", {}},
        {"pushover-later",
            "pushover_configs: [{user_key_file: secret.txt, token: t, device: d, ttl: 90s, monospace: true, %PROXY}]", {}},
        {"telegram-thread", "telegram_configs: [{api_url: '@', bot_token: t, chat_id_file: /nonexistent, message_thread_id: 3}]",
            {{"", telegramOk}}},
        {"telegram-in-thread", "telegram_configs: [{api_url: '@', bot_token: t, chat_id: 4, message_thread_id: 3, message: m}]",
            {{"", telegramOk}}},
        {"telegram-long-html", "telegram_configs: [{api_url: '@', bot_token: t, chat_id: 5, message: '%LONG'}]", {{"", telegramOk}}},
    };
}

/// One Alertmanager with a server of its own that plays the services.
struct Side {
    /// `templates`: of files, where the program does not bring its own.
    Side(const QString& program, const QStringList& arguments, const QString& folder, const QString& name,
        const QList<Case>& cases, const Pem& pem, const QString& templates)
        : sink(QByteArray::fromStdString(pem.certificate), QByteArray::fromStdString(pem.key))
        , port(freePort())
    {
        const QByteArray place = "127.0.0.1:" + QByteArray::number(sink.serverPort());
        const QByteArray server = "http://" + place;
        QByteArray routes, receivers;
        for (const auto& one : cases) {
            for (const auto& [path, answer] : one.answers)
                sink.answer(one.name, path, answer);
            routes += "  - {receiver: '" + one.name + "', continue: true}\n";
            auto yaml = one.yaml;
            yaml.replace("%HOST", QByteArray(place + "/" + one.name));
            yaml.replace("'@", QByteArray("'" + server + "/" + one.name));
            yaml.replace("%SERVER", server);
            yaml.replace("%KEYS", "sigv4: {region: eu-west-1, access_key: AKID, secret_key: SECRET}");
            yaml.replace("%PROXY",
                QByteArray("http_config: {proxy_url: 'http://" + one.name + "@" + place +
                    "', tls_config: {insecure_skip_verify: true}}"));
            const QByteArray all = "{{ range .Alerts }}{{ .Annotations.long }}{{ end }}"; // 603 runes, 1503 bytes
            yaml.replace("%LONG", all.repeated(35));
            yaml.replace("%HUGE", all.repeated(350));
            receivers += "- name: '" + one.name + "'\n  " + yaml + "\n";
        }
        // Two flushes: one of firing alerts, one of resolved ones. The first has group_interval for all its cases.
        writeFile(folder + "/" + name + ".yml",
            "templates: [" + templates.toUtf8() + "]\nroute:\n  receiver: none\n  group_by: [alertname]\n  group_wait: 5s\n  group_interval: 25s\n  "
            "repeat_interval: 1h\n  routes:\n" +
                routes + "receivers:\n- name: none\n" + receivers);
        m_program = std::make_unique<Program>(program,
            arguments +
                QStringList{QString("--config.file=" + name + ".yml"), QString("--storage.path=" + name),
                    QString("--web.listen-address=" + local(port)), QString("--cluster.listen-address="),
                    QString("--log.level=debug"), QString("--web.external-url=http://alertmanager.example:9093")},
            folder);
    }

    bool isReady() { return m_program->isReady(port); }
    bool isRunning() const { return m_program->isRunning(); }
    const char* why() { return m_program->why(); }

    /// "again: ERROR" or "final: ERROR" as the log has it for a case; empty where nothing failed.
    QByteArray failure(const QByteArray& name) const { return m_failures.value(name); }

    /// Whether the log says of a case that it failed, or that so many notifications were accepted.
    bool isDone(const QByteArray& name, int notifications) const
    {
        return m_failures.contains(name) || m_successes.value(name) >= notifications;
    }

    /// The cases that have send_resolved, by the configuration as the program shows it.
    QByteArrayList sendersOfResolved() const
    {
        const auto shown = http(port, "GET", "/api/v2/status").json()["config"]["original"].toString();
        QByteArrayList names;
        for (const auto& receiver : shown.split("\n- name: ").mid(1))
            if (receiver.contains("send_resolved: true"))
                names << receiver.section('\n', 0, 0).toUtf8();
        return names;
    }

    /// Takes in what was logged since the last time.
    void readLog()
    {
        const auto log = m_program->log();
        const auto end = log.lastIndexOf('\n') + 1;
        for (const auto& line : log.mid(m_read, end - m_read).split('\n'))
            if (line.contains("Notify attempt failed") || line.contains("Notify for alerts failed"))
                takeFailure(line);
            else if (line.contains("Notify success"))
                ++m_successes[receiverOf(line)];
        m_read = end;
    }

    ServicesSink sink;
    int port;

private:
    static QByteArray receiverOf(const QByteArray& line)
    {
        static const QRegularExpression receiver(" receiver=(\\S+)");
        return receiver.match(QString::fromUtf8(line)).captured(1).toUtf8();
    }
    void takeFailure(const QByteArray& line)
    {
        static const QRegularExpression error(" err=(\"((?:[^\"\\\\]|\\\\.)*)\"|\\S+)");
        const auto text = QString::fromUtf8(line);
        const auto match = error.match(text);
        const auto message = (match.captured(2).isEmpty() ? match.captured(1) : match.captured(2)).toUtf8();
        static const QByteArray final = "]: notify retry canceled due to unrecoverable error after 1 attempts: ";
        const auto at = message.indexOf(final);
        QByteArray name, failure;
        if (line.contains("Notify attempt failed")) {
            name = receiverOf(line);
            failure = "again: " + message;
        } else if (at >= 0) {
            name = message.left(message.indexOf('/'));
            failure = "final: " + message.mid(at + final.size());
        }
        if (!name.isEmpty() && !m_failures.contains(name))
            m_failures[name] = masked(failure);
    }
    QByteArray masked(QByteArray text) const
    {
        return text.replace(QByteArray(":" + QByteArray::number(sink.serverPort())), ":PORT");
    }

    std::unique_ptr<Program> m_program;
    qsizetype m_read = 0; ///< of the log
    QMap<QByteArray, QByteArray> m_failures; ///< the first of each case
    QMap<QByteArray, int> m_successes;
};

/// Both programs, told of the same alerts.
class Comparison {
public:
    explicit Comparison(const Pem& pem)
        : m_cases(casesOfAnswers() + casesOfGoodServices() + casesOfFailures() + casesOfHttpConfig())
    {
        const bool isLater = comparedTraits().isAtLeast(halab::alertmanager::v0_33);
        if (isLater)
            m_cases += casesOfLater();
        writeFile(m_folder.filePath("secret.txt"), " sekret \n");
        const auto templates = isLater ? "'" + upstreamTemplatesDir() + "/*.tmpl'" : QString();
        m_real = std::make_unique<Side>(
            findInstalledProgram("prometheus-alertmanager"), QStringList{}, m_folder.path(), "real", m_cases, pem, templates);
        m_ours = std::make_unique<Side>(
            ourProgram(), QStringList{"alertmanager"}, m_folder.path(), "ours", m_cases, pem, QString());
    }

    /// Tells them of alerts that fire, then that they are over. "" or what went wrong.
    QByteArray run()
    {
        if (!m_real->isReady() || !m_ours->isReady())
            return QByteArray("not ready: ") + m_real->why() + m_ours->why();
        m_start = QDateTime::currentDateTimeUtc().toOffsetFromUtc(7200); // however long the two took to start
        if (!post(""))
            return "alerts were refused";
        const auto isOver = [this] { return !m_real->isRunning() || !m_ours->isRunning(); };
        QByteArrayList names;
        for (const auto& one : m_cases)
            names << one.name;
        if (!eventually([&] { return isOver() || missing(names, 1).isEmpty(); }))
            return "nothing came of: " + missing(names, 1);
        for (const auto& name : names)
            m_first[name] = {m_real->sink.requests(name), m_ours->sink.requests(name)};
        const auto senders = m_real->sendersOfResolved();
        if (!isOver() && (!senders.contains("webhook") || !post("resolved")))
            return "resolved alerts were refused, or nobody sends them";
        // Those that send nothing have had their chance when each group has read the notification log twice.
        const auto hasFlushed = [&](const Side& side) { return nflogQueryCount(side.port) >= 2 * names.size(); };
        if (!eventually([&] {
                return isOver() || (missing(senders, 2).isEmpty() && hasFlushed(*m_real) && hasFlushed(*m_ours));
            }))
            return "no resolved notification came of: " + missing(senders, 2);
        if (isOver())
            return QByteArray("ended: ") + m_real->why() + m_ours->why();
        return {};
    }

    const QList<Case>& cases() const { return m_cases; }
    Side& real() const { return *m_real; }
    Side& ours() const { return *m_ours; }
    /// What the real one sent while the alerts fired, and what ours did.
    QPair<QList<QByteArray>, QList<QByteArray>> first(const QByteArray& name) const { return m_first.value(name); }

private:
    /// Three alerts with long and odd texts; posted again as resolved. They are no longer, because the original ends
    /// itself over a text for Webex of more than 7439 bytes and fewer characters: its default text has them all.
    bool post(const QByteArray& state)
    {
        const auto time = [this](int after) -> QByteArray {
            return m_start.addMSecs(after).toString("yyyy-MM-ddTHH:mm:ss.zzz").toLatin1() + "+02:00\"";
        };
        const QByteArray end = state.isEmpty() ? QByteArray() : ",\"endsAt\":\"" + time(500);
        QByteArray alerts;
        for (const auto* instance : {"a", "b", "c"})
            alerts += QByteArray(alerts.isEmpty() ? "[" : ",") + "{\"labels\":{\"alertname\":\"Odd\",\"instance\":\"" +
                instance + "\",\"html\":\"<b>&'\\\"\",\"severity\":\"page\"},\"annotations\":{\"summary\":" +
                "\"s <i> & \\u2028 \\u00e9\",\"long\":\"x" + QByteArray("ä€").repeated(100) +
                "\"},\"startsAt\":\"" + time(0) + end + ",\"generatorURL\":\"http://prometheus/graph?a=b&c\"}";
        return std::ranges::all_of(std::array{m_real.get(), m_ours.get()},
            [&](const auto* side) { return halab::test::post(side->port, "/api/v2/alerts", alerts + "]").status == 200; });
    }

    /// Those of these cases that have neither failed nor sent so many notifications yet.
    QByteArray missing(const QByteArrayList& names, int notifications) const
    {
        QByteArray out;
        for (auto* side : {m_real.get(), m_ours.get()}) {
            side->readLog();
            for (const auto& name : names)
                if (!side->isDone(name, notifications))
                    out += name + (side == m_real.get() ? " (real) " : " (ours) ");
        }
        return out;
    }

    /// Just now: a group does not wait for the others of an alert that began long ago.
    QDateTime m_start;
    QTemporaryDir m_folder;
    QList<Case> m_cases;
    QMap<QByteArray, QPair<QList<QByteArray>, QList<QByteArray>>> m_first;
    std::unique_ptr<Side> m_real, m_ours;
};

} // namespace receivers_test

class ReceiversTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus-alertmanager").isEmpty())
            QSKIP("prometheus-alertmanager is not installed");
        if (!Certificates::isAvailable())
            QSKIP("openssl is not installed");
        m_both = std::make_unique<receivers_test::Comparison>(m_certificates.authority("services"));
        const auto problem = m_both->run();
        QVERIFY2(problem.isEmpty(), problem.constData());
    }

    void sendsWhatTheOriginalSends_data() { rows(); }
    void sendsWhatTheOriginalSends()
    {
        QFETCH(QByteArray, name);
        const auto [real, ours] = m_both->first(name);
        compare(real, ours);
    }

    void tellsOfResolvedAlertsAsTheOriginalDoes_data() { rows(); }
    void tellsOfResolvedAlertsAsTheOriginalDoes()
    {
        QFETCH(QByteArray, name);
        if (m_both->real().failure(name).isEmpty()) // others are tried again, by chance more or less often
            compare(m_both->real().sink.requests(name), m_both->ours().sink.requests(name));
    }

    void failsAsTheOriginalFails_data() { rows(); }
    void failsAsTheOriginalFails()
    {
        QFETCH(QByteArray, name);
        auto theirs = m_both->real().failure(name);
        static const QByteArray syntax = "XML syntax error"; // ours does not say which
        if (const auto at = theirs.indexOf(syntax); at >= 0)
            theirs.truncate(at + syntax.size());
        QCOMPARE(m_both->ours().failure(name), theirs);
    }

private:
    void rows()
    {
        QTest::addColumn<QByteArray>("name");
        for (const auto& one : m_both->cases())
            QTest::newRow(one.name.constData()) << one.name;
    }

    /// What the library of 0.33 for HTTP adds by itself to requests for SNS, and takes off those that were led elsewhere.
    static QByteArray withoutLaterGo(QByteArray request)
    {
        if (!comparedTraits().isAtLeast(halab::alertmanager::v0_33))
            return request;
        if (request.contains("Amz-Sdk-Request"))
            request.replace("Accept-Encoding: gzip\r\n", "");
        if (request.startsWith("GET") && request.contains("Referer") && !request.contains("Content-Type"))
            request.replace("Referer", "Content-Type: application/json\r\nReferer");
        return request;
    }

    void compare(const QList<QByteArray>& real, const QList<QByteArray>& ours)
    {
        for (qsizetype i = 0; i < std::min(real.size(), ours.size()); ++i)
            QCOMPARE(ours[i], withoutLaterGo(real[i]));
        QCOMPARE(ours.size(), real.size());
    }

    Certificates m_certificates;
    std::unique_ptr<receivers_test::Comparison> m_both;
};

HALAB_REAL_TIME_TEST(ReceiversTest, "receivers")
#include "receivers_test.moc"
