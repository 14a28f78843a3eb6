#include "observe/copy/cluster_copy_config.h"

#include "base/edit/annotated_line.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml.h"
#include "prometheus/rules/heartbeat.h"
#include "promql/engine.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <set>

namespace halab::observe {

namespace {

constexpr std::size_t copiedAlertsMax = 500;

/// Formats labels or annotations as a YAML map under `key`, with template actions escaped. Returns an empty string if
/// there are none.
std::string formatEscapedMapYaml(const std::string& key, const std::map<std::string, std::string>& values)
{
    std::string out;
    for (auto [name, value] : values) {
        replaceAll(value, "{{", R"({{ "{{" }})"); // The value has already been expanded.
        out += "      " + yaml::quoteScalar(name) + ": " + yaml::quoteScalar(value) + "\n";
    }
    return out.empty() ? out : "    " + key + ":\n" + out;
}

/// Returns true if the alert's own rule fires it in any lab.
bool alwaysFires(const AlertFact& alert)
{
    const auto expression = promql::parseOfAnyRelease(alert.expression);
    return prometheus::isHeartbeat(expression.get());
}

/// Makes a Slack bot's configuration, as reported by a running Alertmanager, loadable again. Removes the `app_…` and
/// `api_url…` settings, because Alertmanager reports derived settings next to the bot's token. Then sets `api_url` to
/// Slack's public URL, which a bot needs inline rather than in a secret file.
Status repairSlackBotConfig(edit::YamlEditor& slack)
{
    const auto valueOf = [&](const std::string& key) { return slack.at({key}) ? slack.at({key})->scalar : ""; };
    if (valueOf("app_token").empty() && valueOf("app_token_file").empty() && valueOf("update_message") != "true")
        return {};
    for (const yaml::Member& member : std::vector(slack.root().members))
        if (member.key.scalar.starts_with("app_") || member.key.scalar.starts_with("api_url"))
            HALAB_TRY(slack.removeMember({member.key.scalar}));
    return slack.addMembers({}, "api_url: https://slack.com/api/chat.postMessage", {});
}

} // namespace

std::string withListedFile(const std::string& configuration, const std::string& key, const std::string& path)
{
    return editConfiguration(configuration, [&](edit::YamlEditor& file) -> Status {
        const std::string item = "- " + yaml::quoteScalar(path);
        if (!yaml::itemsOf(file.at({key})).empty())
            return file.addItem({key}, item, {}, edit::YamlEditor::InsertAt::First);
        HALAB_TRY(file.removeMember({key}));
        return file.addMembers({}, key + ":\n" + item, {});
    });
}

std::string makeFiringAlertRules(
    const PrometheusFacts& facts, const std::string& serverName, convert::ClusterNotes& notes)
{
    std::string out;
    std::size_t count = 0;
    for (const AlertFact& alert : facts.alerts) {
        if (alert.state != "firing" || alwaysFires(alert) || ++count > copiedAlertsMax)
            continue;
        std::map<std::string, std::string> labels;
        for (const auto& [label, value] : alert.labels)
            labels.emplace(label, value);
        const auto alertName = labels.extract("alertname");
        out += "  - alert: " + yaml::quoteScalar(alertName ? alertName.mapped() : "") + "\n    expr: vector(1)\n" +
            formatEscapedMapYaml("labels", labels) + formatEscapedMapYaml("annotations", alert.annotations);
    }
    if (count > 0)
        notes.emplace_back(
            formatText(I18n::tr("%1 of the %2 alerts that fired on %3 fire here, too, by the rules in firing-now.yml."),
                {std::to_string(std::min(count, copiedAlertsMax)), std::to_string(count), serverName}));
    return out.empty()
        ? out
        : "# Alerts that fired when this cluster was copied. To resolve one, remove it and reload Prometheus.\n"
          "groups:\n- name: " +
            std::string(firingRuleGroupName) + "\n  rules:\n" + out;
}

std::string editConfiguration(const std::string& configuration, const std::function<Status(edit::YamlEditor&)>& change)
{
    auto file = edit::YamlEditor::open(configuration, "configuration");
    return file && change(*file) ? edit::textOf(file->lines()) : configuration;
}

std::string withoutUnusedDefaults(const std::string& configuration)
{
    static const std::set<std::string> blocks{"runtime:", "otlp:"};
    static const std::set<std::string> lines{"  always_scrape_classic_histograms: false",
        "  convert_classic_histograms_to_nhcb: false", "  pagerduty_url: https://events.pagerduty.com/v2/enqueue",
        "  opsgenie_api_url: https://api.opsgenie.com/", "  wechat_api_url: https://qyapi.weixin.qq.com/cgi-bin/",
        "  victorops_api_url: https://alert.victorops.com/integrations/generic/20131114/alert/",
        "  telegram_api_url: https://api.telegram.org", "  webex_api_url: https://webexapis.com/v1/messages",
        "  rocketchat_api_url: https://open.rocket.chat/", "  slack_app_url: https://slack.com/api/chat.postMessage"};
    std::string out;
    bool isInUnusedBlock = false;
    for (const std::string& line : edit::splitLines(configuration)) {
        isInUnusedBlock = line.starts_with(' ') ? isInUnusedBlock : blocks.contains(line);
        if (!isInUnusedBlock && !lines.contains(line))
            out += line + "\n";
    }
    return out;
}

std::string withSecretFiles(const std::string& configuration)
{
    constexpr std::string_view secret = "url: <secret>";
    std::string out;
    int count = 0; // Each URL gets its own file.
    const std::string withSlackUrls = editConfiguration(configuration, [](edit::YamlEditor& file) {
        return file.editItems({"receivers"},
            [](edit::YamlEditor& receiver) { return receiver.editItems({"slack_configs"}, repairSlackBotConfig); });
    });
    for (const std::string& line : edit::splitLines(withSlackUrls)) {
        if (line.ends_with("_file: \"\"") || line.starts_with("  slack_app_token"))
            continue; // Newer releases print unset file settings. Each receiver has already inherited the global token.
        const auto key = line.substr(std::min(line.find_first_not_of(" -"), line.size()));
        if (!line.ends_with(secret)) {
            out += line + "\n";
            continue;
        }
        const auto name = key.substr(0, key.find(':'));
        out += line.substr(0, line.size() - key.size()) + name + "_file: /etc/alertmanager/secrets/" + name + "-" +
            std::to_string(++count) + "\n";
    }
    return out;
}

std::string makeMockTemplates(const std::string& configuration)
{
    constexpr std::string_view templateCall = "template \"";
    std::set<std::string> names;
    for (auto at = configuration.find(templateCall); at != std::string::npos;
         at = configuration.find(templateCall, at)) {
        at += templateCall.size();
        names.insert(configuration.substr(at, configuration.find('"', at) - at));
    }
    std::string out;
    for (const std::string& name : names)
        if (!name.starts_with("__") && !name.contains(".default."))
            out += "{{ define \"" + name + "\" }}{{ .Status }}: {{ .CommonLabels.alertname }}{{ end }}\n";
    return out;
}

} // namespace halab::observe
