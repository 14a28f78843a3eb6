#pragma once

// Configurations full of secrets, for testing that no output leaks one. Each secret contains "hush" in upper or lower
// case.

#include "alertmanager/config/schema.h"
#include "base/text.h"
#include "support/drilled_pair.h"

#include <QString>

#include <map>
#include <string>
#include <vector>

namespace halab::test::secret_table {

/// Templates for the YAML scalar styles, by name. <V> is the value, <I> the indentation of a nested line, and <N> a
/// unique number.
inline const std::map<std::string, std::string> styles{{"plain", "<V>"}, {"single-quoted", "'<V>'"},
    {"double-quoted", "\"<V>\""}, {"literal", "|-\n<I><V>"}, {"folded", ">- # was hush\n<I><V>"},
    {"next line", "\n<I><V>"}, {"anchored", "&a<N> <V>"}, {"tagged", "!!str <V>"}, {"commented", "<V> # was hush"}};

/// Turns the template `text` into a file that contains secrets. Replaces "HUSH" with a secret that is unique to its
/// line. Rewrites "key: => value" in the YAML scalar style `style`, which is a value of `styles`. Increments `counter`
/// once per line.
inline std::string render(const std::string& text, const std::string& style, int& counter)
{
    return joined(splitAt(text, '\n'), "\n", [&](std::string line) {
        const auto number = std::to_string(++counter);
        // Weak and strong secrets alternate, because the redactor detects copies of each kind differently.
        replaceAll(line, "HUSH", (counter % 2 == 0 ? "hush-" : "xQ7hushZ") + number);
        const auto arrow = line.find("=> ");
        if (arrow == std::string::npos)
            return line;
        auto value = style;
        replaceAll(value, "<V>", line.substr(arrow + 3));
        replaceAll(value, "<I>", std::string(arrow + 2, ' '));
        replaceAll(value, "<N>", number);
        return line.substr(0, arrow) + value;
    });
}

/// Returns YAML that sets every secret field of `schema`, including the fields of nested blocks. The values are
/// placeholders for render().
inline std::string secretFieldsOf(const alertmanager::Schema& schema, const std::string& indent)
{
    using enum alertmanager::FieldType;
    std::map<std::string, std::string> values; // a key has one entry for each release that changed it
    for (const auto& field : schema.fields) {
        const auto nested = field.schema != nullptr ? secretFieldsOf(field.schema(), indent + "    ") : "";
        if (field.type == Secret)
            values[field.key] = " => HUSH\n";
        else if (field.type == SecretUrl || field.type == TemplateUrl)
            values[field.key] = " => https://chat.example/HUSH\n";
        else if (field.type == Secrets || field.type == SecretLists)
            values[field.key] = field.type == Secrets ? " [HUSH]\n" : " {Name: [HUSH]}\n";
        else if (!nested.empty())
            values[field.key] = (field.type == NamedBlocks ? "\n" + indent + "  Name:\n" : "\n") + nested;
    }
    return joined(values, "", [&](const auto& entry) { return indent + entry.first + ":" + entry.second; });
}

/// Returns an alertmanager.yml that sets all secret fields, as input for render(). Many of the fields are mutually
/// exclusive, so Alertmanager would reject the file.
inline std::string allAlertmanagerFields()
{
    auto text = "global:\n" + secretFieldsOf(alertmanager::globalSchema(), "  ") +
        "route: {receiver: pager}\nreceivers:\n- name: pager\n";
    for (const auto& kind : alertmanager::integrationKinds())
        text += "  " + std::string(kind.key) + ":\n  - send_resolved: true\n" + secretFieldsOf(kind.schema(), "    ");
    return text;
}

/// An alertmanager.yml with secret placeholders, as input for render().
inline constexpr char alertmanagerFile[] = R"(global:
  smtp_smarthost: mail.example:25
  smtp_from: am@mail.example
  smtp_require_tls: false
  # smtp_auth_password: HUSH
  # slack_api_url: https://chat.example/services/HUSH
templates: [/etc/alertmanager/own.tmpl]
route: {receiver: pager, group_wait: 1s}
receivers:
- name: pager
  webhook_configs:
  - url: => http://pager.example/push/HUSH?id=1
    http_config: &shared
      basic_auth:
        username: anna
        password: => HUSH
  - {url: 'http://anna:HUSH@second.example/'}
  - url: => http://third.example/HUSH
    http_config: *shared
  slack_configs:
  - api_url: &hook https://chat.example/services/T0/B0/HUSH
    text: '{{ template "own" . }}'
  - {api_url: *hook, channel: other}
  pagerduty_configs:
  - routing_key: => HUSH
  telegram_configs:
  - {chat_id: 1, bot_token: "1:HUSH"}
  email_configs:
  - to: crew@mail.example
    auth_secret: => HUSH
    headers:
      X-Api-Key: => HUSH
)";

/// Scrape and remote write settings with secret placeholders, to be appended to a prometheus.yml.
inline constexpr char scrapeConfigs[] = R"(  basic_auth:
    username: anna
    password: => HUSH
- job_name: probes
  authorization:
    credentials: => HUSH
  params: {apikey: [HUSH], module: [http_2xx]}
  file_sd_configs: [{files: [targets.json]}]
  relabel_configs:
  - target_label: __param_password
    replacement: => HUSH
- job_name: proxied
  bearer_token: => HUSH
  proxy_url: => http://anna:HUSH@proxy.example:3128
  proxy_connect_header: {Who: [HUSH]}
remote_write:
- url: => http://store.example/write?db=x&token=HUSH
  headers:
    X-Api-Key: => HUSH
  oauth2:
    client_id: a
    token_url: http://login.example/token
    client_secret: => HUSH
- url: http://amazon.example/write
  sigv4:
    region: north
    access_key: => HUSH
    secret_key: => HUSH
)";

/// Returns a working deployment with secrets in fields, headers, URLs, flags, comments, rules, targets and templates.
inline std::map<std::string, std::string> deployment(const std::string& style)
{
    auto files = flawedPairFiles();
    files["alertmanager.yml"] = alertmanagerFile;
    files["own.tmpl"] = "{{ define \"own\" }}See https://anna:HUSH@wiki.example/{{ end }}\n";
    files["conf/prometheus.yml"] += scrapeConfigs;
    files["conf/targets.json"] = R"([{"targets": ["shop:80"], "labels": {"site": "https://anna:HUSH@shop.example/"}}])";
    files["conf/rules.yml"] += "    annotations:\n      graph: => https://graphs.example/d?api_key=HUSH\n";
    replaceAll(files["conf/prometheus.yml"], "['alertmanager-1:9093']", "['alertmanager-1:9093'] # password: HUSH");
    replaceAll(files["compose.yaml"], "    command:\n",
        "    command:\n    - --web.external-url=http://anna:HUSH@am.example/\n");
    replaceAll(
        files["compose.yaml"], "alertmanager.yml']", "alertmanager.yml', './own.tmpl:/etc/alertmanager/own.tmpl']");
    int counter = 0;
    for (auto& [path, text] : files)
        text = render(text, style, counter);
    return files;
}

/// Returns the text around the first secret in `output`, or an empty string.
inline QString findLeak(const std::string& output)
{
    const auto text = QString::fromStdString(output);
    const auto offset = text.indexOf("hush", 0, Qt::CaseInsensitive);
    return offset < 0 ? QString() : text.mid(std::max<qsizetype>(0, offset - 120), 160);
}

} // namespace halab::test::secret_table
