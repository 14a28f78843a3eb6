// The /api/v1/rules and /api/v1/alerts endpoints.

#include "base/ascii.h"
#include "base/gotext.h"
#include "base/hash.h"
#include "base/rfc3339.h"
#include "prometheus/api/api.h"
#include "promql/parser.h"

#include <algorithm>
#include <optional>

namespace halab::prometheus {

namespace {

void writeAlerts(json::Writer& out, const AlertingRule& rule)
{
    for (const auto& [hash, alert] : rule.alerts()) {
        if (alert.state == AlertState::Inactive)
            continue;
        out.beginObject().key("labels");
        writeLabels(out, alert.labels);
        out.key("annotations");
        out.objectOf(alert.annotations);
        out.field("state", alertStateName(alert.state));
        out.field("activeAt", formatRfc3339Nano(alert.activeAt));
        if (!isZero(alert.keepFiringSince))
            out.field("keepFiringSince", formatRfc3339Nano(alert.keepFiringSince));
        out.field("value", goFormatE(alert.value));
        out.endObject();
    }
}

void writeHealth(json::Writer& out, const Rule& rule)
{
    out.field("health", ruleHealthName(rule.health));
    if (!rule.lastError.empty())
        out.field("lastError", rule.lastError);
    out.field("evaluationTime", seconds(rule.evaluationDuration));
    out.field("lastEvaluation", formatRfc3339Nano(rule.lastEvaluation));
}

void writeAlertingRule(json::Writer& out, const AlertingRule& rule, bool withAlerts, const Traits& traits)
{
    out.beginObject();
    const bool isUnknown = traits.isAtLeast(v3_8) && isZero(rule.lastEvaluation);
    out.field("state", isUnknown ? "unknown" : alertStateName(rule.state()));
    out.field("name", rule.config().alert);
    out.field("query", rule.query());
    out.field("duration", seconds(rule.config().holdDuration));
    out.field("keepFiringFor", seconds(rule.config().keepFiringFor));
    out.key("labels");
    writeLabels(out, rule.config().labels);
    out.key("annotations");
    out.objectOf(rule.config().annotations);
    out.key("alerts");
    if (withAlerts) {
        out.beginArray();
        writeAlerts(out, rule);
        out.endArray();
    } else {
        out.null();
    }
    writeHealth(out, rule);
    out.field("type", "alerting").endObject();
}

void writeRecordingRule(json::Writer& out, const Rule& rule, const Traits& traits)
{
    out.beginObject();
    out.field("name", rule.config().record);
    out.field("query", rule.query());
    if (!rule.config().labels.empty() || traits.isAtLeast(v3_8)) {
        out.key("labels");
        writeLabels(out, rule.config().labels);
    }
    writeHealth(out, rule);
    out.field("type", "recording").endObject();
}

/// The filter parameters of a rules request. Releases before 2.44 filter only by type.
struct RuleFilter {
    bool includesAlerting = true, includesRecording = true, withAlerts = true, keepsEmptyGroups = false;
    /// The requested rule names, group names and files. An empty list matches everything.
    std::vector<std::string> names, groups, files;
    std::vector<std::vector<model::Matcher>> matchers;

    bool accepts(const RuleGroupConfig& group) const
    {
        return isEmptyOrContains(groups, group.name) && isEmptyOrContains(files, group.file);
    }
    bool accepts(const Rule& rule) const
    {
        const bool isAlert = dynamic_cast<const AlertingRule*>(&rule) != nullptr;
        const auto matches = [&rule](const auto& set) { return model::matchesAll(set, rule.config().labels); };
        return (isAlert ? includesAlerting : includesRecording) && isEmptyOrContains(names, rule.config().name()) &&
            (matchers.empty() || std::ranges::any_of(matchers, matches));
    }

private:
    static bool isEmptyOrContains(const std::vector<std::string>& wanted, const std::string& name)
    {
        return wanted.empty() || std::ranges::contains(wanted, name);
    }
};

std::expected<RuleFilter, ApiError> parseRuleFilter(
    const ApiParameters& parameters, const Traits& traits, const promql::Semantics& semantics)
{
    RuleFilter filter;
    const std::string type = lowerAscii(parameters.get("type"));
    if (!type.empty() && type != "alert" && type != "record")
        return invalidParameter("type", "not supported value " + goQuote(type));
    filter.includesAlerting = type != "record";
    filter.includesRecording = type != "alert";
    filter.keepsEmptyGroups = !traits.isAtLeast(v2_44);
    if (!traits.isAtLeast(v2_44))
        return filter;
    filter.names = parameters.all("rule_name[]");
    filter.groups = parameters.all("rule_group[]");
    filter.files = parameters.all("file[]");
    if (const std::string text = parameters.get("exclude_alerts"); !text.empty() && traits.isAtLeast(v2_49)) {
        const auto excluded = parseGoBoolean(text);
        if (!excluded)
            return invalidParameter("exclude_alerts",
                "error converting exclude_alerts: strconv.ParseBool: parsing " + goQuote(text) + ": invalid syntax");
        filter.withAlerts = !*excluded;
    }
    for (const std::string& text : traits.isAtLeast(v2_54) ? parameters.all("match[]") : std::vector<std::string>()) {
        auto set = promql::parseMetricSelector(text, semantics);
        if (!set)
            return badData(set.error().message);
        filter.matchers.push_back(std::move(*set));
    }
    return filter;
}

/// The pagination parameters of a rules request.
struct GroupPagination {
    long long limit = -1; ///< maximum number of groups; -1 = unlimited
    std::string startToken;
};

std::expected<GroupPagination, ApiError> parseGroupPagination(const ApiParameters& parameters, const Traits& traits)
{
    GroupPagination page;
    if (!traits.isAtLeast(v3_0))
        return page;
    const std::string limit = parameters.get("group_limit");
    page.startToken = parameters.get("group_next_token");
    if (!page.startToken.empty() && limit.empty())
        return invalidParameter(
            "group_next_token", "group_limit needs to be present in order to paginate over the groups");
    if (limit.empty())
        return page;
    const auto number = goInteger(limit);
    if (!number)
        return invalidParameter("group_limit",
            "group_limit needs to be a valid number: strconv.ParseInt: parsing " + goQuote(limit) + ": invalid syntax");
    if (*number <= 0)
        return invalidParameter("group_limit", "group_limit needs to be greater than 0");
    page.limit = *number;
    return page;
}

/// Returns the token that requests a page starting at `group`.
std::string paginationToken(const RuleGroupConfig& group) { return sha1Hex(group.file + ";" + group.name); }

void writeGroup(json::Writer& out, const RuleGroup& group, const RuleFilter& filter, const Traits& traits)
{
    out.beginObject();
    out.field("name", group.config().name);
    out.field("file", group.config().file);
    out.key("rules").beginArray();
    for (const auto& rule : group.rules()) {
        if (!filter.accepts(*rule))
            continue;
        if (const auto* alert = dynamic_cast<const AlertingRule*>(rule.get()))
            writeAlertingRule(out, *alert, filter.withAlerts, traits);
        else
            writeRecordingRule(out, *rule, traits);
    }
    out.endArray();
    out.field("interval", seconds(group.interval()));
    out.field("limit", static_cast<std::int64_t>(group.config().limit));
    out.field("evaluationTime", seconds(group.evaluationDuration()));
    out.field("lastEvaluation", formatRfc3339Nano(group.lastEvaluation()));
    out.endObject();
}

} // namespace

ApiResult Api::rules(const ApiParameters& parameters, const http::PathParameters&) const
{
    const Traits& traits = m_sources.services.options.traits();
    const auto filter = parseRuleFilter(parameters, traits, m_sources.services.semantics());
    HALAB_TRY(filter);
    const auto page = parseGroupPagination(parameters, traits);
    HALAB_TRY(page);
    json::Writer out;
    out.beginObject().key("groups").beginArray();
    bool hasReachedStart = page->startToken.empty();
    std::string nextToken;
    long long written = 0;
    for (const RuleGroup* group : m_sources.rules.groups()) {
        hasReachedStart = hasReachedStart || paginationToken(group->config()) == page->startToken;
        const auto accepts = [&filter](const auto& rule) { return filter->accepts(*rule); };
        const bool isShown = hasReachedStart && filter->accepts(group->config()) &&
            (filter->keepsEmptyGroups || std::ranges::any_of(group->rules(), accepts));
        if (!isShown)
            continue;
        if (written == page->limit) {
            nextToken = paginationToken(group->config());
            break;
        }
        writeGroup(out, *group, *filter, m_sources.services.options.traits());
        ++written;
    }
    if (!hasReachedStart)
        return invalidParameter(
            "group_next_token", "invalid group_next_token '" + page->startToken + "'. were rule groups changed?");
    out.endArray();
    if (!nextToken.empty())
        out.field("groupNextToken", nextToken);
    return out.endObject().take();
}

ApiResult Api::alerts(const ApiParameters&, const http::PathParameters&) const
{
    json::Writer out;
    out.beginObject().key("alerts").beginArray();
    for (const AlertingRule* rule : m_sources.rules.alertingRules())
        writeAlerts(out, *rule);
    out.endArray().endObject();
    return out.take();
}

} // namespace halab::prometheus
