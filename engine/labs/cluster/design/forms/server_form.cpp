// The form of a Prometheus or an Alertmanager: its machine, release, retention, intervals and external URL.
#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "cluster/design/design.h"
#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/release.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

/// A duration in the server's main configuration file.
struct IntervalSetting {
    NodeKind kind;
    const char *section, *key, *defaultValue, *label;
};

constexpr std::array<IntervalSetting, 5> intervalSettings{{
    {NodeKind::Prometheus, "global", "scrape_interval", "1m", I18n::trNoop("Scrapes every")},
    {NodeKind::Prometheus, "global", "evaluation_interval", "1m", I18n::trNoop("Evaluates rules every")},
    {NodeKind::Alertmanager, "route", "group_wait", "30s", I18n::trNoop("First notification after")},
    {NodeKind::Alertmanager, "route", "group_interval", "5m", I18n::trNoop("Reports changes every")},
    {NodeKind::Alertmanager, "route", "repeat_interval", "4h", I18n::trNoop("Reminds every")},
}};

constexpr char externalUrlFlag[] = "web.external-url";

const char* retentionFlagOf(const NodeSpec& server)
{
    return server.kind == NodeKind::Prometheus ? "storage.tsdb.retention.time" : "data.retention";
}

std::string lastFlagValue(const NodeSpec& server, const char* flag)
{
    const auto values = flagValuesOf(server, flag);
    return values.empty() ? std::string() : values.back();
}

FormValues readServer(const FormContext& context)
{
    const NodeSpec& server = context.server;
    FormValues out{{"machine", server.machine},
        {"release",
            std::string(server.kind == NodeKind::Prometheus ? prometheusReleaseOf(server).name
                                                            : alertmanagerReleaseOf(server).name)},
        {"retention", lastFlagValue(server, retentionFlagOf(server))},
        {"external_url", lastFlagValue(server, externalUrlFlag)}};
    const auto config = loadMainConfig(server).value_or(yaml::Node());
    for (const IntervalSetting& setting : intervalSettings)
        if (setting.kind == server.kind)
            out[setting.key] = memberText(memberOf(&config, setting.section), setting.key);
    return out;
}

std::string findRetentionProblem(const NodeSpec& server, const std::string& retention)
{
    if (server.kind == NodeKind::Prometheus)
        return findDurationProblem(retention);
    return retention.empty() || parseGoDuration(retention) ? std::string()
                                                           : I18n::tr("Write it in hours, such as 120h.");
}

std::string findExternalUrlProblem(const std::string& text)
{
    const auto url = parseUrl(text);
    const bool isValid = url && (url->scheme == "http" || url->scheme == "https") && !url->host.empty() &&
        text.find_first_of("@ '\"\\\n") == std::string::npos;
    return text.empty() || isValid ? std::string() : I18n::tr("Enter a URL that starts with http:// or https://.");
}

std::vector<FormField> listServerFields(const FormContext& context, const FormValues& values)
{
    const bool isPrometheus = context.server.kind == NodeKind::Prometheus;
    FormField machine{.key = "machine",
        .label = I18n::tr("Machine"),
        .input = FormField::Input::Choice,
        .choices = {{"", I18n::tr("none")}}};
    for (const MachineSpec& spec : context.design.site.machines)
        machine.choices.push_back({spec.name, spec.name});
    FormField release{.key = "release", .label = I18n::tr("Release"), .input = FormField::Input::Choice};
    for (const std::string& name : isPrometheus ? prometheus::releaseNames() : alertmanager::releaseNames())
        release.choices.push_back({name, name});
    std::vector<FormField> out{machine, release,
        {.key = "retention",
            .label = I18n::tr("Keeps its data for"),
            .placeholder = isPrometheus ? "15d" : "120h",
            .problem = findRetentionProblem(context.server, formValue(values, "retention"))}};
    for (const IntervalSetting& setting : intervalSettings)
        if (setting.kind == context.server.kind)
            out.push_back({.key = setting.key,
                .label = I18n::tr(setting.label) + " (" + setting.key + ")",
                .placeholder = setting.defaultValue,
                .problem = findDurationProblem(formValue(values, setting.key))});
    out.push_back({.key = "external_url",
        .label = I18n::tr("External URL"),
        .placeholder = I18n::tr("optional"),
        .hint = I18n::tr("For the links in notifications. Like the machine, it applies only to this server. A path in "
                         "it does not move the API, so your proxy must remove it."),
        .problem = findExternalUrlProblem(formValue(values, "external_url"))});
    return out;
}

Status writeIntervals(edit::YamlEditor& file, const FormChange& change)
{
    for (const IntervalSetting& setting : intervalSettings)
        if (change.changes(setting.key))
            HALAB_TRY(setYamlText(file, {setting.section}, setting.key, change.after.at(setting.key)));
    // Prometheus refuses a timeout that is longer than the interval.
    const auto* timeout = file.at({"global", "scrape_timeout"});
    const auto interval = parseDuration(formValue(change.after, "scrape_interval"));
    if (timeout && interval && *interval > Duration::zero() &&
        parseDuration(timeout->scalar).value_or(*interval) > *interval)
        return setYamlText(file, {"global"}, "scrape_timeout", change.after.at("scrape_interval"));
    return {};
}

/// Keeps the API where the other servers expect it. By default, it would move to the path of a new external URL.
void keepRoutePrefix(NodeSpec& server, const std::string& newUrl)
{
    const auto pathOf = [](const std::string& text) {
        const auto url = parseUrl(text);
        return "/" + std::string(url ? trimmed(url->path, "/") : "");
    };
    const std::string path = pathOf(lastFlagValue(server, externalUrlFlag));
    if (pathOf(newUrl) != path && lastFlagValue(server, "web.route-prefix").empty())
        setFlagValues(server, "web.route-prefix", {path});
}

Status writeServer(ClusterDesign& design, NodeSpec* server, const FormChange& change)
{
    const auto setFlag = [&](const char* field, const char* flag) {
        const std::string& value = change.after.at(field);
        if (change.changes(field))
            setFlagValues(*server, flag, value.empty() ? std::vector<std::string>() : std::vector{value});
    };
    setFlag("release", "like");
    setFlag("retention", retentionFlagOf(*server));
    if (change.isSelected) {
        keepRoutePrefix(*server, change.after.at("external_url"));
        setFlag("external_url", externalUrlFlag);
    }
    if (change.isSelected && change.changes("machine"))
        HALAB_TRY(applySiteEdit(design.site, design.nodes,
            {.verb = DesignEdit::move, .name = server->name, .to = change.after.at("machine")}));
    if (std::ranges::none_of(intervalSettings, [&](const auto& setting) { return change.changes(setting.key); }))
        return {};
    return editNodeConfig(*server, [&](edit::YamlEditor& file) { return writeIntervals(file, change); });
}

} // namespace

const FormDefinition serverForm{.kind = PartKind::Server,
    .keyword = "server",
    .serverKind = {},
    .list = nullptr,
    .read = readServer,
    .fields = listServerFields,
    .write = writeServer,
    .remove = nullptr};

} // namespace halab::lab
