#include "gui/inspector/configuration/known_keys.h"

#include "alertmanager/config/schema.h"

#include <QCoreApplication>
#include <QMap>

#include <algorithm>
#include <array>
#include <span>

namespace halab::app {

namespace {

using KeyType = KnownKey::ValueType;

struct KeyTableRow {
    const char* block; ///< The ID of the configuration section (a YAML mapping) that contains this key.
    const char* key;
    KeyType type;
    const char* description;
    /// The ID of the YAML section nested under this key; rows whose `block` equals this ID describe that section's
    /// keys. Empty if there is none.
    const char* childBlock = "";
    bool isList = false;
};

/// Provides tr() with the translation context of this file.
struct KeyText {
    Q_DECLARE_TR_FUNCTIONS(KnownKeys)

public:
    /// Marks a string in the table for translation, without translating it.
    static constexpr const char* trNoop(const char* text) { return text; }
};

constexpr std::array<KeyTableRow, 87> keyTable{{
    {"prometheus", "global", KeyType::Block, KeyText::trNoop("The default settings for all jobs."), "global"},
    {"prometheus", "alerting", KeyType::Block, KeyText::trNoop("Where Prometheus sends its alerts."), "alerting"},
    {"prometheus", "rule_files", KeyType::File,
        KeyText::trNoop("Files with rules. Relative paths start in the folder of this file."), "", true},
    {"prometheus", "scrape_configs", KeyType::Block,
        KeyText::trNoop("The jobs, each with the targets that it scrapes."), "scrape", true},
    {"global", "scrape_interval", KeyType::Duration, KeyText::trNoop("How often targets are scraped. Default: 1m")},
    {"global", "scrape_timeout", KeyType::Duration,
        KeyText::trNoop("How long a target may take to answer, at most the interval. Default: 10s")},
    {"global", "evaluation_interval", KeyType::Duration, KeyText::trNoop("How often rules are evaluated. Default: 1m")},
    {"global", "external_labels", KeyType::Labels,
        KeyText::trNoop("Labels added to every alert and to samples sent to a common store. The store needs one that "
                        "differs between replicas. Remove that one from alerts.")},
    {"alerting", "alertmanagers", KeyType::Block,
        KeyText::trNoop("All Alertmanagers. Each of them must receive every alert."), "alertmanager", true},
    {"alerting", "alert_relabel_configs", KeyType::Block,
        KeyText::trNoop("Changes an alert's labels before it is sent."), "relabel", true},
    {"alertmanager", "static_configs", KeyType::Block, KeyText::trNoop("Fixed addresses, written in this file."),
        "static", true},
    {"alertmanager", "scheme", KeyType::Text, KeyText::trNoop("http or https.")},
    {"alertmanager", "path_prefix", KeyType::Text, KeyText::trNoop("The part of the path before /api/v2/alerts.")},
    {"alertmanager", "timeout", KeyType::Duration, KeyText::trNoop("How long a request may take. Default: 10s")},
    {"alertmanager", "api_version", KeyType::Text, KeyText::trNoop("Default: v2")},
    {"alertmanager", "relabel_configs", KeyType::Block,
        KeyText::trNoop("Filters and changes the Alertmanagers that were found."), "relabel", true},
    {"scrape", "job_name", KeyType::Text, KeyText::trNoop("The value of the label job. Each job needs its own name.")},
    {"scrape", "scrape_interval", KeyType::Duration,
        KeyText::trNoop("How often these targets are scraped. Default: the value in global")},
    {"scrape", "scrape_timeout", KeyType::Duration,
        KeyText::trNoop("How long these targets may take to answer. Default: the value in global")},
    {"scrape", "static_configs", KeyType::Block, KeyText::trNoop("Fixed addresses, written in this file."), "static",
        true},
    {"scrape", "metrics_path", KeyType::Text, KeyText::trNoop("Default: /metrics")},
    {"scrape", "scheme", KeyType::Text, KeyText::trNoop("http or https.")},
    {"scrape", "params", KeyType::Block, KeyText::trNoop("URL parameters of the request.")},
    {"scrape", "honor_labels", KeyType::Boolean,
        KeyText::trNoop("If true, the target's own labels win over those of the server.")},
    {"scrape", "honor_timestamps", KeyType::Boolean,
        KeyText::trNoop("If true, Prometheus uses the target's own timestamps.")},
    {"scrape", "relabel_configs", KeyType::Block,
        KeyText::trNoop("Filters targets and changes their labels before they are scraped."), "relabel", true},
    {"scrape", "metric_relabel_configs", KeyType::Block,
        KeyText::trNoop("Filters and changes series before they are stored."), "relabel", true},
    {"scrape", "sample_limit", KeyType::Number, KeyText::trNoop("A scrape with more samples fails. 0 means no limit.")},
    {"static", "targets", KeyType::Address, KeyText::trNoop("HOST:PORT, one per line."), "", true},
    {"static", "labels", KeyType::Labels, KeyText::trNoop("Labels added to all these targets.")},
    {"relabel", "source_labels", KeyType::Label,
        KeyText::trNoop("The labels whose values are joined and compared with the regex."), "", true},
    {"relabel", "separator", KeyType::Text, KeyText::trNoop("The text between the joined values. Default: ;")},
    {"relabel", "regex", KeyType::Text, KeyText::trNoop("Must match the joined values completely. Default: (.*)")},
    {"relabel", "target_label", KeyType::Label, KeyText::trNoop("The label to write.")},
    {"relabel", "replacement", KeyType::Text, KeyText::trNoop("The value to write. Default: $1")},
    {"relabel", "modulus", KeyType::Number, KeyText::trNoop("The divisor for the action hashmod.")},
    {"relabel", "action", KeyType::Action, KeyText::trNoop("Default: replace")},
    {"rules", "groups", KeyType::Block,
        KeyText::trNoop("Groups of rules. The rules of a group are evaluated in order."), "group", true},
    {"group", "name", KeyType::Text, KeyText::trNoop("Must be unique in this file.")},
    {"group", "interval", KeyType::Duration,
        KeyText::trNoop("How often this group is evaluated. Default: evaluation_interval")},
    {"group", "limit", KeyType::Number, KeyText::trNoop("A rule with more alerts or series fails. 0 means no limit.")},
    {"group", "rules", KeyType::Block, KeyText::trNoop("The rules, evaluated in this order."), "rule", true},
    {"rule", "alert", KeyType::Text, KeyText::trNoop("The alert's name.")},
    {"rule", "record", KeyType::Text, KeyText::trNoop("The name of the series that stores the result.")},
    {"rule", "expr", KeyType::Text,
        KeyText::trNoop("A PromQL expression. Each series in its result becomes an alert.")},
    {"rule", "for", KeyType::Duration,
        KeyText::trNoop("How long the condition must hold before the alert fires. Default: 0s")},
    {"rule", "keep_firing_for", KeyType::Duration,
        KeyText::trNoop("How long the alert keeps firing after the condition has ended.")},
    {"rule", "labels", KeyType::Labels, KeyText::trNoop("Labels added to those of the series.")},
    {"rule", "annotations", KeyType::Labels,
        KeyText::trNoop("Texts for people. They do not identify the alert, as labels do.")},
    {"amtop", "global", KeyType::Block, KeyText::trNoop("The default settings for all receivers."), "amglobal"},
    {"amtop", "route", KeyType::Block, KeyText::trNoop("The top route. It matches every alert."), "route"},
    {"amtop", "receivers", KeyType::Block, KeyText::trNoop("The receivers that routes can send notifications to."),
        "receiver", true},
    {"amtop", "inhibit_rules", KeyType::Block, KeyText::trNoop("Mutes some alerts while others are firing."), "inhibit",
        true},
    {"amtop", "templates", KeyType::File, KeyText::trNoop("Files with templates for notifications."), "", true},
    {"amtop", "time_intervals", KeyType::Block, KeyText::trNoop("Time intervals that routes can refer to."), "interval",
        true},
    {"amtop", "mute_time_intervals", KeyType::Block, KeyText::trNoop("The old name of time_intervals."), "interval",
        true},
    {"amtop", "tracing", KeyType::Block, KeyText::trNoop("Accepted since 0.30. It has no effect here.")},
    {"amtop", "event_recorder", KeyType::Block, KeyText::trNoop("Accepted since 0.33. It has no effect here.")},
    {"route", "receiver", KeyType::Receiver,
        KeyText::trNoop("The receiver of the notifications. Default: the parent's receiver")},
    {"route", "group_by", KeyType::Label,
        KeyText::trNoop("Alerts with the same values for these labels share one notification."), "", true},
    {"route", "group_wait", KeyType::Duration,
        KeyText::trNoop("How long a new group waits for more alerts. Default: the parent's value, or 30s")},
    {"route", "group_interval", KeyType::Duration,
        KeyText::trNoop("How long a group waits before it notifies of a change. Default: the parent's value, or 5m")},
    {"route", "repeat_interval", KeyType::Duration,
        KeyText::trNoop("When an unchanged notification is sent again. Default: the parent's value, or 4h")},
    {"route", "matchers", KeyType::Text, KeyText::trNoop("Which alerts this route matches, such as severity=\"page\"."),
        "", true},
    {"route", "continue", KeyType::Boolean, KeyText::trNoop("If true, the next routes are tried, too.")},
    {"route", "routes", KeyType::Block, KeyText::trNoop("Child routes. The first one that matches takes the alert."),
        "route", true},
    {"route", "mute_time_intervals", KeyType::Text,
        KeyText::trNoop("Time intervals in which no notifications are sent."), "", true},
    {"route", "active_time_intervals", KeyType::Text,
        KeyText::trNoop("Notifications are sent only in these time intervals."), "", true},
    {"route", "match", KeyType::Labels, KeyText::trNoop("Old form of matchers: labels and their values.")},
    {"route", "match_re", KeyType::Labels, KeyText::trNoop("Old form of matchers: labels and regular expressions.")},
    {"inhibit", "name", KeyType::Text, KeyText::trNoop("A name for people. Since 0.30.")},
    {"inhibit", "source_matchers", KeyType::Text, KeyText::trNoop("The alerts that mute others."), "", true},
    {"inhibit", "target_matchers", KeyType::Text, KeyText::trNoop("The alerts that are muted."), "", true},
    {"inhibit", "equal", KeyType::Label, KeyText::trNoop("Labels that must have the same value in both alerts."), "",
        true},
    {"inhibit", "source_match", KeyType::Labels, KeyText::trNoop("Old form of matchers: labels and their values.")},
    {"inhibit", "target_match", KeyType::Labels, KeyText::trNoop("Old form of matchers: labels and their values.")},
    {"receiver", "name", KeyType::Text, KeyText::trNoop("The name that routes refer to.")},
    {"receiver", "labels", KeyType::Labels, KeyText::trNoop("Labels to find it by in the API. Since 0.33.")},
    {"interval", "name", KeyType::Text, KeyText::trNoop("The name that routes refer to.")},
    {"interval", "time_intervals", KeyType::Block,
        KeyText::trNoop("The times of this interval. One entry has to match."), "times", true},
    {"times", "times", KeyType::Block, KeyText::trNoop("start_time and end_time."), "clock", true},
    {"times", "weekdays", KeyType::Text, KeyText::trNoop("monday:friday"), "", true},
    {"times", "days_of_month", KeyType::Text, KeyText::trNoop("1:7, or -1 for the last day."), "", true},
    {"times", "months", KeyType::Text, KeyText::trNoop("january:march"), "", true},
    {"times", "location", KeyType::Text, KeyText::trNoop("A time zone such as Europe/Berlin. Default: UTC")},
    {"clock", "start_time", KeyType::Text, KeyText::trNoop("09:00")},
    {"clock", "end_time", KeyType::Text, KeyText::trNoop("17:00")},
}};

KeyType keyTypeForField(alertmanager::FieldType type)
{
    using enum alertmanager::FieldType;
    switch (type) {
    case Url:
    case SecretUrl:
    case AnyUrl:
    case TemplateUrl:
        return KeyType::Url;
    case Bool:
    case OptionalBool:
        return KeyType::Boolean;
    case Integer:
    case Int:
    case Unsigned:
    case Fraction:
        return KeyType::Number;
    case alertmanager::FieldType::Duration:
    case GoDuration:
    case TimeSpan:
        return KeyType::Duration;
    case FilePath:
        return KeyType::File;
    case Map:
    case SecretLists:
    case Tree:
    case Anything:
    case NamedBlocks:
        return KeyType::Labels;
    case Block:
    case ZeroBlock:
    case BlockList:
        return KeyType::Block;
    default:
        return KeyType::Text;
    }
}

/// Returns the keys that an Alertmanager schema, such as that of an integration, accepts.
QList<KnownKey> keysOfSchema(const alertmanager::Schema& schema)
{
    QList<KnownKey> keys;
    for (const auto& field : schema.fields) {
        if (field.until != 0) // Superseded in a later release, whose entry follows.
            continue;
        keys << KnownKey{.key = QString::fromLatin1(field.key),
            .type = keyTypeForField(field.type),
            .description = {},
            .childBlock = {},
            .isList =
                field.type == alertmanager::FieldType::BlockList || field.type == alertmanager::FieldType::Strings};
    }
    return keys;
}

QList<KnownKey> keysOfBlock(const QString& block)
{
    for (const auto& kind : alertmanager::integrationKinds())
        if (block == QLatin1String(kind.key))
            return keysOfSchema(kind.schema());
    QList<KnownKey> keys;
    for (const auto& row : keyTable)
        if (block == QLatin1String(row.block))
            keys << KnownKey{QString::fromLatin1(row.key), row.type, KeyText::tr(row.description),
                QString::fromLatin1(row.childBlock), row.isList};
    if (block == u"amglobal")
        keys << keysOfSchema(alertmanager::globalSchema());
    if (block == u"receiver")
        for (const auto& kind : alertmanager::integrationKinds())
            keys << KnownKey{QString::fromLatin1(kind.key), KeyType::Block,
                KeyText::tr("Sends notifications by %1.").arg(QString::fromLatin1(kind.type)),
                QString::fromLatin1(kind.key), true};
    return keys;
}

/// Returns the keys of StatefulSets, PodDisruptionBudgets and NetworkPolicies that can be nested under `path`.
QList<KnownKey> manifestKeys(const QStringList& path)
{
    // The keys by the end of their parents' path. A key with ":" has nested keys, and one with "#" takes a number.
    constexpr const char* probe =
        "httpGet: tcpSocket: initialDelaySeconds# periodSeconds# timeoutSeconds# failureThreshold#";
    constexpr const char* selector = "matchLabels: matchExpressions:";
    constexpr const char* affinityTerm = "labelSelector: topologyKey";
    constexpr const char* peer = "podSelector: namespaceSelector:";
    static const QMap<QString, const char*> keysByParent{
        {"", "apiVersion kind metadata: spec:"},
        {"metadata", "name namespace labels:"},
        {"spec",
            "replicas# serviceName podManagementPolicy selector: template: minAvailable# maxUnavailable# podSelector: "
            "policyTypes: ingress: egress:"},
        {"template", "metadata: spec:"},
        {"template.spec", "containers: affinity: topologySpreadConstraints: terminationGracePeriodSeconds#"},
        {"containers", "name image ports: startupProbe: readinessProbe: livenessProbe:"},
        {"containers.ports", "name containerPort# protocol"},
        {"startupProbe", probe},
        {"readinessProbe", probe},
        {"livenessProbe", probe},
        {"httpGet", "path port"},
        {"tcpSocket", "port"},
        {"affinity", "podAntiAffinity:"},
        {"podAntiAffinity",
            "requiredDuringSchedulingIgnoredDuringExecution: preferredDuringSchedulingIgnoredDuringExecution:"},
        {"requiredDuringSchedulingIgnoredDuringExecution", affinityTerm},
        {"preferredDuringSchedulingIgnoredDuringExecution", "weight# podAffinityTerm:"},
        {"podAffinityTerm", affinityTerm},
        {"topologySpreadConstraints", "maxSkew# topologyKey whenUnsatisfiable labelSelector:"},
        {"selector", selector},
        {"labelSelector", selector},
        {"podSelector", selector},
        {"namespaceSelector", selector},
        {"matchExpressions", "key operator values:"},
        {"ingress", "from: ports:"},
        {"egress", "to: ports:"},
        {"from", peer},
        {"to", peer},
        {"ports", "port protocol"},
    };
    const auto pathEnd = [&](qsizetype count) { return path.last(std::min(count, path.size())).join(u'.'); };
    const auto words = QString::fromLatin1(keysByParent.value(pathEnd(2), keysByParent.value(pathEnd(1))));
    QList<KnownKey> keys;
    for (const auto& word : words.split(u' ', Qt::SkipEmptyParts)) {
        const auto type = word.endsWith(u':') ? KeyType::Block : word.endsWith(u'#') ? KeyType::Number : KeyType::Text;
        keys << KnownKey{.key = type == KeyType::Text ? word : word.chopped(1), .type = type, .description = {}};
    }
    return keys;
}

} // namespace

QList<KnownKey> knownKeys(lab::NodeKind kind, bool isMainConfig, const QStringList& path)
{
    if (kind == lab::NodeKind::Kubernetes)
        return manifestKeys(path);
    if (kind == lab::NodeKind::Alertmanager && !isMainConfig)
        return {};
    auto keys = keysOfBlock(kind == lab::NodeKind::Alertmanager ? QStringLiteral("amtop")
            : isMainConfig                                      ? QStringLiteral("prometheus")
                                                                : QStringLiteral("rules"));
    for (const auto& step : path) {
        const auto found = std::ranges::find_if(keys, [&](const KnownKey& key) { return key.key == step; });
        if (found == keys.end() || found->childBlock.isEmpty())
            return {};
        keys = keysOfBlock(QString(found->childBlock));
    }
    return keys;
}

KnownKey knownKey(lab::NodeKind kind, bool isMainConfig, const QStringList& path)
{
    if (path.isEmpty())
        return {};
    for (const auto& key : knownKeys(kind, isMainConfig, path.mid(0, path.size() - 1)))
        if (key.key == path.last())
            return key;
    return {};
}

QString valueTypeName(KnownKey::ValueType type)
{
    switch (type) {
    case KeyType::Duration:
        return KeyText::tr("duration");
    case KeyType::Boolean:
        return KeyText::tr("yes or no");
    case KeyType::Number:
        return KeyText::tr("number");
    case KeyType::Address:
        return KeyText::tr("address");
    case KeyType::Url:
        return KeyText::tr("URL");
    case KeyType::Label:
        return KeyText::tr("label");
    case KeyType::Labels:
        return KeyText::tr("labels");
    case KeyType::Receiver:
        return KeyText::tr("receiver");
    case KeyType::File:
        return KeyText::tr("file");
    case KeyType::Action:
        return KeyText::tr("action");
    case KeyType::Block:
        return KeyText::tr("block");
    case KeyType::List:
        return KeyText::tr("list");
    case KeyType::Text:
        break;
    }
    return KeyText::tr("text");
}

} // namespace halab::app
