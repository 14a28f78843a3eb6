#include "gui/inspector/configuration/known_keys.h"

#include "alertmanager/config/schema.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <span>

namespace halab::app {

namespace {

using Value = KnownKey::Value;

struct Row {
    const char* block; ///< The ID of the block that contains this key.
    const char* key;
    Value value;
    const char* about;
    const char* below = ""; ///< The ID of the block nested under this key.
    bool isList = false;
};

/// Provides tr() with the translation context of this file.
struct KeyText {
    Q_DECLARE_TR_FUNCTIONS(KnownKeys)

public:
    /// Marks a string in the table for translation, without translating it.
    static constexpr const char* marked(const char* text) { return text; }
};

constexpr std::array<Row, 87> keyTable{{
    {"prometheus", "global", Value::Block, KeyText::marked("The default settings for all jobs."), "global"},
    {"prometheus", "alerting", Value::Block, KeyText::marked("Where Prometheus sends its alerts."), "alerting"},
    {"prometheus", "rule_files", Value::File,
        KeyText::marked("Files with rules. Relative paths start in the folder of this file."), "", true},
    {"prometheus", "scrape_configs", Value::Block, KeyText::marked("The jobs, each with the targets that it scrapes."),
        "scrape", true},
    {"global", "scrape_interval", Value::Duration, KeyText::marked("How often targets are scraped. Default: 1m")},
    {"global", "scrape_timeout", Value::Duration,
        KeyText::marked("How long a target may take to answer, at most the interval. Default: 10s")},
    {"global", "evaluation_interval", Value::Duration, KeyText::marked("How often rules are evaluated. Default: 1m")},
    {"global", "external_labels", Value::Labels,
        KeyText::marked("Labels added to every alert and to samples sent to a common store. The store needs one that "
                        "differs between replicas. Remove that one from alerts.")},
    {"alerting", "alertmanagers", Value::Block,
        KeyText::marked("All Alertmanagers. Each of them must receive every alert."), "alertmanager", true},
    {"alerting", "alert_relabel_configs", Value::Block, KeyText::marked("Changes an alert's labels before it is sent."),
        "relabel", true},
    {"alertmanager", "static_configs", Value::Block, KeyText::marked("Fixed addresses, written in this file."),
        "static", true},
    {"alertmanager", "scheme", Value::Text, KeyText::marked("http or https.")},
    {"alertmanager", "path_prefix", Value::Text, KeyText::marked("The part of the path before /api/v2/alerts.")},
    {"alertmanager", "timeout", Value::Duration, KeyText::marked("How long a request may take. Default: 10s")},
    {"alertmanager", "api_version", Value::Text, KeyText::marked("Default: v2")},
    {"alertmanager", "relabel_configs", Value::Block,
        KeyText::marked("Filters and changes the Alertmanagers that were found."), "relabel", true},
    {"scrape", "job_name", Value::Text, KeyText::marked("The value of the label job. Each job needs its own name.")},
    {"scrape", "scrape_interval", Value::Duration,
        KeyText::marked("How often these targets are scraped. Default: the value in global")},
    {"scrape", "scrape_timeout", Value::Duration,
        KeyText::marked("How long these targets may take to answer. Default: the value in global")},
    {"scrape", "static_configs", Value::Block, KeyText::marked("Fixed addresses, written in this file."), "static",
        true},
    {"scrape", "metrics_path", Value::Text, KeyText::marked("Default: /metrics")},
    {"scrape", "scheme", Value::Text, KeyText::marked("http or https.")},
    {"scrape", "params", Value::Block, KeyText::marked("URL parameters of the request.")},
    {"scrape", "honor_labels", Value::YesNo,
        KeyText::marked("If true, the target's own labels win over those of the server.")},
    {"scrape", "honor_timestamps", Value::YesNo,
        KeyText::marked("If true, Prometheus uses the target's own timestamps.")},
    {"scrape", "relabel_configs", Value::Block,
        KeyText::marked("Filters targets and changes their labels before they are scraped."), "relabel", true},
    {"scrape", "metric_relabel_configs", Value::Block,
        KeyText::marked("Filters and changes series before they are stored."), "relabel", true},
    {"scrape", "sample_limit", Value::Number, KeyText::marked("A scrape with more samples fails. 0 means no limit.")},
    {"static", "targets", Value::Address, KeyText::marked("HOST:PORT, one per line."), "", true},
    {"static", "labels", Value::Labels, KeyText::marked("Labels added to all these targets.")},
    {"relabel", "source_labels", Value::Label,
        KeyText::marked("The labels whose values are joined and compared with the regex."), "", true},
    {"relabel", "separator", Value::Text, KeyText::marked("The text between the joined values. Default: ;")},
    {"relabel", "regex", Value::Text, KeyText::marked("Must match the joined values completely. Default: (.*)")},
    {"relabel", "target_label", Value::Label, KeyText::marked("The label to write.")},
    {"relabel", "replacement", Value::Text, KeyText::marked("The value to write. Default: $1")},
    {"relabel", "modulus", Value::Number, KeyText::marked("The divisor for the action hashmod.")},
    {"relabel", "action", Value::Action, KeyText::marked("Default: replace")},
    {"rules", "groups", Value::Block, KeyText::marked("Groups of rules. The rules of a group are evaluated in order."),
        "group", true},
    {"group", "name", Value::Text, KeyText::marked("Must be unique in this file.")},
    {"group", "interval", Value::Duration,
        KeyText::marked("How often this group is evaluated. Default: evaluation_interval")},
    {"group", "limit", Value::Number, KeyText::marked("A rule with more alerts or series fails. 0 means no limit.")},
    {"group", "rules", Value::Block, KeyText::marked("The rules, evaluated in this order."), "rule", true},
    {"rule", "alert", Value::Text, KeyText::marked("The alert's name.")},
    {"rule", "record", Value::Text, KeyText::marked("The name of the series that stores the result.")},
    {"rule", "expr", Value::Text, KeyText::marked("A PromQL expression. Each series in its result becomes an alert.")},
    {"rule", "for", Value::Duration,
        KeyText::marked("How long the condition must hold before the alert fires. Default: 0s")},
    {"rule", "keep_firing_for", Value::Duration,
        KeyText::marked("How long the alert keeps firing after the condition has ended.")},
    {"rule", "labels", Value::Labels, KeyText::marked("Labels added to those of the series.")},
    {"rule", "annotations", Value::Labels,
        KeyText::marked("Texts for people. They do not identify the alert, as labels do.")},
    {"amtop", "global", Value::Block, KeyText::marked("The default settings for all receivers."), "amglobal"},
    {"amtop", "route", Value::Block, KeyText::marked("The top route. It matches every alert."), "route"},
    {"amtop", "receivers", Value::Block, KeyText::marked("The receivers that routes can send notifications to."),
        "receiver", true},
    {"amtop", "inhibit_rules", Value::Block, KeyText::marked("Mutes some alerts while others are firing."), "inhibit",
        true},
    {"amtop", "templates", Value::File, KeyText::marked("Files with templates for notifications."), "", true},
    {"amtop", "time_intervals", Value::Block, KeyText::marked("Time intervals that routes can refer to."), "interval",
        true},
    {"amtop", "mute_time_intervals", Value::Block, KeyText::marked("The old name of time_intervals."), "interval",
        true},
    {"amtop", "tracing", Value::Block, KeyText::marked("Accepted since 0.30. It has no effect here.")},
    {"amtop", "event_recorder", Value::Block, KeyText::marked("Accepted since 0.33. It has no effect here.")},
    {"route", "receiver", Value::Receiver,
        KeyText::marked("The receiver of the notifications. Default: the parent's receiver")},
    {"route", "group_by", Value::Label,
        KeyText::marked("Alerts with the same values for these labels share one notification."), "", true},
    {"route", "group_wait", Value::Duration,
        KeyText::marked("How long a new group waits for more alerts. Default: the parent's value, or 30s")},
    {"route", "group_interval", Value::Duration,
        KeyText::marked("How long a group waits before it notifies of a change. Default: the parent's value, or 5m")},
    {"route", "repeat_interval", Value::Duration,
        KeyText::marked("When an unchanged notification is sent again. Default: the parent's value, or 4h")},
    {"route", "matchers", Value::Text, KeyText::marked("Which alerts this route matches, such as severity=\"page\"."),
        "", true},
    {"route", "continue", Value::YesNo, KeyText::marked("If true, the next routes are tried, too.")},
    {"route", "routes", Value::Block, KeyText::marked("Child routes. The first one that matches takes the alert."),
        "route", true},
    {"route", "mute_time_intervals", Value::Text, KeyText::marked("Time intervals in which no notifications are sent."),
        "", true},
    {"route", "active_time_intervals", Value::Text,
        KeyText::marked("Notifications are sent only in these time intervals."), "", true},
    {"route", "match", Value::Labels, KeyText::marked("Old form of matchers: labels and their values.")},
    {"route", "match_re", Value::Labels, KeyText::marked("Old form of matchers: labels and regular expressions.")},
    {"inhibit", "name", Value::Text, KeyText::marked("A name for people. Since 0.30.")},
    {"inhibit", "source_matchers", Value::Text, KeyText::marked("The alerts that mute others."), "", true},
    {"inhibit", "target_matchers", Value::Text, KeyText::marked("The alerts that are muted."), "", true},
    {"inhibit", "equal", Value::Label, KeyText::marked("Labels that must have the same value in both alerts."), "",
        true},
    {"inhibit", "source_match", Value::Labels, KeyText::marked("Old form of matchers: labels and their values.")},
    {"inhibit", "target_match", Value::Labels, KeyText::marked("Old form of matchers: labels and their values.")},
    {"receiver", "name", Value::Text, KeyText::marked("The name that routes refer to.")},
    {"receiver", "labels", Value::Labels, KeyText::marked("Labels to find it by in the API. Since 0.33.")},
    {"interval", "name", Value::Text, KeyText::marked("The name that routes refer to.")},
    {"interval", "time_intervals", Value::Block, KeyText::marked("The times of this interval. One entry has to match."),
        "times", true},
    {"times", "times", Value::Block, KeyText::marked("start_time and end_time."), "clock", true},
    {"times", "weekdays", Value::Text, KeyText::marked("monday:friday"), "", true},
    {"times", "days_of_month", Value::Text, KeyText::marked("1:7, or -1 for the last day."), "", true},
    {"times", "months", Value::Text, KeyText::marked("january:march"), "", true},
    {"times", "location", Value::Text, KeyText::marked("A time zone such as Europe/Berlin. Default: UTC")},
    {"clock", "start_time", Value::Text, KeyText::marked("09:00")},
    {"clock", "end_time", Value::Text, KeyText::marked("17:00")},
}};

Value valueOf(alertmanager::FieldType type)
{
    using enum alertmanager::FieldType;
    switch (type) {
    case Url:
    case SecretUrl:
    case AnyUrl:
    case TemplateUrl:
        return Value::Url;
    case Bool:
    case OptionalBool:
        return Value::YesNo;
    case Integer:
    case Int:
    case Unsigned:
    case Fraction:
        return Value::Number;
    case alertmanager::FieldType::Duration:
    case GoDuration:
    case TimeSpan:
        return Value::Duration;
    case FilePath:
        return Value::File;
    case Map:
    case SecretLists:
    case Tree:
    case Anything:
    case NamedBlocks:
        return Value::Labels;
    case Block:
    case ZeroBlock:
    case BlockList:
        return Value::Block;
    default:
        return Value::Text;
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
            .value = valueOf(field.type),
            .about = {},
            .block = {},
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
            keys << KnownKey{QString::fromLatin1(row.key), row.value, KeyText::tr(row.about),
                QString::fromLatin1(row.below), row.isList};
    if (block == u"amglobal")
        keys << keysOfSchema(alertmanager::globalSchema());
    if (block == u"receiver")
        for (const auto& kind : alertmanager::integrationKinds())
            keys << KnownKey{QString::fromLatin1(kind.key), Value::Block,
                KeyText::tr("Sends notifications by %1.").arg(QString::fromLatin1(kind.type)),
                QString::fromLatin1(kind.key), true};
    return keys;
}

} // namespace

QList<KnownKey> knownKeys(lab::NodeKind kind, bool isMain, const QStringList& path)
{
    if (kind == lab::NodeKind::Kubernetes || (kind == lab::NodeKind::Alertmanager && !isMain))
        return {};
    auto keys = keysOfBlock(kind == lab::NodeKind::Alertmanager ? QStringLiteral("amtop")
            : isMain                                            ? QStringLiteral("prometheus")
                                                                : QStringLiteral("rules"));
    for (const auto& step : path) {
        const auto found = std::find_if(keys.begin(), keys.end(), [&](const KnownKey& key) { return key.key == step; });
        if (found == keys.end() || found->block.isEmpty())
            return {};
        keys = keysOfBlock(QString(found->block));
    }
    return keys;
}

KnownKey knownKey(lab::NodeKind kind, bool isMain, const QStringList& path)
{
    if (path.isEmpty())
        return {};
    for (const auto& key : knownKeys(kind, isMain, path.mid(0, path.size() - 1)))
        if (key.key == path.last())
            return key;
    return {};
}

QString valueName(KnownKey::Value value)
{
    switch (value) {
    case Value::Duration:
        return KeyText::tr("duration");
    case Value::YesNo:
        return KeyText::tr("yes or no");
    case Value::Number:
        return KeyText::tr("number");
    case Value::Address:
        return KeyText::tr("address");
    case Value::Url:
        return KeyText::tr("URL");
    case Value::Label:
        return KeyText::tr("label");
    case Value::Labels:
        return KeyText::tr("labels");
    case Value::Receiver:
        return KeyText::tr("receiver");
    case Value::File:
        return KeyText::tr("file");
    case Value::Action:
        return KeyText::tr("action");
    case Value::Block:
        return KeyText::tr("block");
    case Value::List:
        return KeyText::tr("list");
    case Value::Text:
        break;
    }
    return KeyText::tr("text");
}

} // namespace halab::app
