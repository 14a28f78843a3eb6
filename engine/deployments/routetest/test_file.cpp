#include "routetest/test_file.h"

#include "alertmanager/notify/truncate.h"
#include "base/durations.h"
#include "base/file_path.h"
#include "base/gotext.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "exercise/map_reader.h"

#include <algorithm>

namespace halab::routetest {

namespace {

using lab::MapReader;
using Node = yaml::Node;

constexpr std::size_t entriesMax = 10'000; ///< Limit on the length of each list in a test file.
constexpr std::size_t errorsMax = 20, errorCharactersMax = 400;
/// Limit on an expected number of alerts or notifications.
constexpr int countMax = 1'000'000;
constexpr Duration durationMax = std::chrono::days{31};

class TestFileParser {
public:
    TestFileParser(const std::string& name, alertmanager::MatcherMode mode)
        : m_parseContext(name)
        , m_matcherMode(mode)
    {
        m_file.name = name;
    }

    Result<RouteTestFile> read(const Node& root)
    {
        MapReader fields(root, "a test file", m_parseContext);
        if (std::string path; fields.string("config_file", path))
            m_file.config = readPath(*root.find("config_file"));
        forEachItem(fields, "rule_files", [&](const Node& node) { m_file.ruleFiles.push_back(readPath(node)); });
        forEachItem(
            fields, "template_files", [&](const Node& node) { m_file.templateFiles.push_back(readPath(node)); });
        m_file.evaluationInterval =
            readOptionalDuration(fields, "evaluation_interval").value_or(m_file.evaluationInterval);
        forEachItem(fields, "tests", [&](const Node& node) { m_file.cases.push_back(readTestCase(node)); });
        forEachItem(fields, "verify", [&](const Node& node) { m_file.cases.push_back(readVerifyCase(node)); });
        fields.finish();
        if (m_file.cases.empty())
            m_parseContext.complain(root, "the file has no cases: it needs a list under “tests” or “verify”");
        if (m_parseContext.complaints.empty())
            return std::move(m_file);
        auto lines = splitAt(m_parseContext.asError().toString(), '\n');
        if (const auto count = lines.size(); count > errorsMax) {
            lines.resize(errorsMax);
            lines.push_back("and " + std::to_string(count - errorsMax) + " more");
        }
        return fail(ErrorKind::InvalidInput, joined(lines, "\n", [](const std::string& line) {
            return alertmanager::truncateInRunes(line, errorCharactersMax).text;
        }));
    }

private:
    /// Calls `onItem` for each item of the list under `key`. Returns false if the key is missing.
    bool forEachItem(MapReader& fields, const std::string& key, const std::function<void(const Node&)>& onItem)
    {
        const auto* list = fields.optional(key);
        if (list == nullptr)
            return false;
        if (list->kind != Node::Kind::Sequence)
            m_parseContext.complain(*list, "“" + key + "” must be a list; write [] for an empty one");
        else if (list->items.size() > entriesMax)
            m_parseContext.complain(*list, "“" + key + "” has more than " + std::to_string(entriesMax) + " entries");
        else
            std::ranges::for_each(list->items, onItem);
        return true;
    }

    RouteTestFile::PathEntry readPath(const Node& node)
    {
        std::string path;
        lab::readString(node, "a path", m_parseContext, path);
        return {.path = joinPath(folderOf(m_file.name), path), .line = node.line};
    }

    std::optional<Duration> readOptionalDuration(MapReader& fields, const std::string& key, bool mayBeZero = false)
    {
        const auto* node = fields.optional(key);
        if (node == nullptr)
            return std::nullopt;
        if (const auto parsed = parseDuration(node->scalar);
            parsed && *parsed <= durationMax && (mayBeZero || *parsed > Duration{}))
            return *parsed;
        m_parseContext.complain(*node,
            "“" + key + "” must be a duration such as 30s or 1h30m, " + (mayBeZero ? "" : "above 0 and ") +
                "at most 31d");
        return std::nullopt;
    }

    static std::optional<bool> readOptionalBool(MapReader& fields, std::string_view key)
    {
        bool value = false;
        return fields.boolean(key, value) ? std::optional(value) : std::nullopt;
    }

    /// Validates the label names, and reports errors at `node`. Labels with an empty value are dropped, as in the API.
    model::Labels makeLabels(const std::map<std::string, std::string>& pairs, const Node& node)
    {
        std::vector<model::Labels::Pair> validPairs;
        for (const auto& [name, value] : pairs) {
            if (!alertmanager::isLabelName(name, m_matcherMode))
                m_parseContext.complain(node, goQuote(name) + " is not a valid label name");
            else if (!value.empty())
                validPairs.emplace_back(name, value);
        }
        return model::Labels::from(std::move(validPairs));
    }

    model::Labels readLabels(MapReader& fields, std::string_view key)
    {
        std::map<std::string, std::string> pairs;
        return fields.stringMap(key, pairs) ? makeLabels(pairs, *fields.optional(key)) : model::Labels();
    }

    std::vector<model::Matcher> readMatchers(const Node& list)
    {
        std::vector<model::Matcher> result;
        for (const auto& item : list.items) {
            std::string text;
            if (!lab::readString(item, "a matcher", m_parseContext, text))
                continue;
            if (const auto parsed = alertmanager::parseMatchers(text, m_matcherMode))
                result.append_range(*parsed);
            else
                m_parseContext.complain(item, parsed.error().message);
        }
        if (result.empty())
            m_parseContext.complain(list, R"(a list of matchers is needed here, such as [severity="page", zone="a"])");
        return result;
    }

    /// Parses one test case from the file's `verify` list. That format comes from Alertmanager's pull request 4822.
    RouteTestCase readVerifyCase(const Node& node)
    {
        RouteTestCase out;
        out.line = node.line;
        MapReader fields(node, "a case", m_parseContext);
        const auto add = [&](const char* key, std::optional<bool> isInhibited) {
            forEachItem(fields, key, [&](const Node& list) {
                std::map<std::string, std::string> pairs;
                for (const auto& matcher : readMatchers(list)) {
                    if (matcher.type() != model::Matcher::Type::Equal)
                        m_parseContext.complain(
                            list, "an alert has labels, so only = is allowed: " + matcher.toString());
                    pairs[matcher.name()] = matcher.value();
                }
                auto& alert = out.alerts.emplace_back();
                alert.line = list.line;
                alert.labels = makeLabels(pairs, list);
                alert.fires = !isInhibited.has_value();
                alert.expectedInhibited = isInhibited;
            });
        };
        add("given", std::nullopt);
        add("inhibits", true);
        add("alerts", false);
        fields.finish();
        if (std::ranges::none_of(out.alerts, &TestAlert::hasExpectations))
            m_parseContext.complain(node, "the case expects nothing: it needs an entry in “inhibits” or “alerts”");
        return out;
    }

    /// Reads one case of the `tests` format.
    RouteTestCase readTestCase(const Node& node)
    {
        RouteTestCase out;
        out.line = node.line;
        MapReader fields(node, "a case", m_parseContext);
        fields.string("name", out.name);
        if (const auto* at = fields.optional("at"))
            out.at = readStartTime(*at);
        const auto duration = readOptionalDuration(fields, "duration");
        out.duration = duration.value_or(out.duration);
        forEachItem(fields, "alerts", [&](const Node& item) { out.alerts.push_back(readAlert(item, out)); });
        forEachItem(fields, "silences", [&](const Node& item) { out.silences.push_back(readSilence(item)); });
        readSeries(fields, out.series);
        if (std::vector<ExpectedGroup> groups; forEachItem(
                fields, "expected_groups", [&](const Node& item) { groups.push_back(readExpectedGroup(item)); }))
            out.expectedGroups = std::move(groups);
        if (std::vector<ExpectedNotification> notifications; forEachItem(fields, "expected_notifications",
                [&](const Node& item) { notifications.push_back(readExpectedNotification(item, out.duration)); }))
            out.expectedNotifications = std::move(notifications);
        fields.finish();
        const bool needsSimulation = out.expectedGroups || out.expectedNotifications,
                   hasSeries = !out.series.input.empty();
        if (out.alerts.empty() && !hasSeries)
            m_parseContext.complain(node, "the case needs “alerts” or “input_series”");
        else if (!needsSimulation && (hasSeries || std::ranges::none_of(out.alerts, &TestAlert::hasExpectations)))
            m_parseContext.complain(node,
                hasSeries ? "a case with “input_series” needs “expected_notifications” or “expected_groups”"
                          : "the case expects nothing: add a key such as “expected_receivers” to an alert");
        if (hasSeries && (m_file.ruleFiles.empty() || fields.optional("duration") == nullptr))
            m_parseContext.complain(
                node, "a case with “input_series” needs a “duration”, and “rule_files” at the top of the file");
        return out;
    }

    Time readStartTime(const Node& node)
    {
        constexpr Time latest{std::chrono::years{230}};
        const auto time = parseRfc3339(node.scalar);
        if (time && time->instant >= Time{} && time->instant < latest)
            return time->instant;
        m_parseContext.complain(
            node, "“at” must be a time with its zone, such as 2026-03-02T09:30:00+01:00, from 1970 to 2199");
        return {};
    }

    void readSeries(MapReader& fields, prometheus::RuleTestGroup& out)
    {
        out.interval = readOptionalDuration(fields, "interval").value_or(m_file.evaluationInterval);
        out.externalLabels = readLabels(fields, "external_labels");
        forEachItem(fields, "input_series", [&](const Node& node) {
            auto& input = out.input.emplace_back();
            MapReader seriesFields(node, "a series", m_parseContext);
            for (const auto& [key, text] : {std::pair("series", &input.series), std::pair("values", &input.values)})
                if (seriesFields.required(key) != nullptr && seriesFields.string(key, *text))
                    std::ranges::replace(*text, '\n', ' '); // an empty line would end the input
            if (trimmed(input.series).starts_with('#') ||
                (trimmed(input.series).empty() && node.find("series") != nullptr))
                m_parseContext.complain(node, "“series” must name a metric");
            seriesFields.finish();
        });
    }

    TestAlert readAlert(const Node& node, const RouteTestCase& test)
    {
        TestAlert out;
        out.line = node.line;
        MapReader fields(node, "an alert", m_parseContext);
        out.labels = readLabels(fields, "labels");
        if (out.labels.empty())
            m_parseContext.complain(node, "an alert needs “labels” with at least one value");
        fields.stringMap("annotations", out.annotations);
        out.endsAfter = readOptionalDuration(fields, "ends_after");
        const bool namesReceivers = fields.strings("expected_receivers", out.expectedReceivers);
        out.expectedInhibited = readOptionalBool(fields, "expected_inhibited");
        out.expectedSilenced = readOptionalBool(fields, "expected_silenced");
        if (const auto* muted = fields.optional("expected_muted")) {
            if (muted->kind == Node::Kind::Sequence)
                fields.strings("expected_muted", out.expectedMutedReceivers.emplace());
            else
                out.expectedMuted = readOptionalBool(fields, "expected_muted");
            if (!test.at)
                m_parseContext.complain(*muted, "“expected_muted” depends on the time, so the case needs “at”");
        }
        if (const auto* list = fields.optional("expected_group_by"))
            out.expectedGroupBy = readGroupBy(*list);
        if (namesReceivers && !out.hasExpectations())
            m_parseContext.complain(
                node, "“expected_receivers” is empty, but every alert reaches at least one receiver");
        fields.finish();
        return out;
    }

    std::vector<StringList> readGroupBy(const Node& node)
    {
        std::vector<StringList> lists;
        const auto add = [&](const Node& list) {
            if (list.kind != Node::Kind::Sequence)
                m_parseContext.complain(
                    list, "“expected_group_by” must be a list of label names, or one such list a route");
            auto& names = lists.emplace_back();
            for (const auto& item : list.items)
                lab::readString(item, "a label name", m_parseContext, names.emplace_back());
            std::ranges::sort(names);
        };
        if (!node.items.empty() && node.items.front().kind == Node::Kind::Sequence)
            std::ranges::for_each(node.items, add);
        else
            add(node);
        return lists;
    }

    TestSilence readSilence(const Node& node)
    {
        MapReader fields(node, "a silence", m_parseContext);
        TestSilence out{.line = node.line, .matchers = {}, .endsAfter = readOptionalDuration(fields, "ends_after")};
        if (const auto* list = fields.required("matchers"))
            out.matchers = readMatchers(*list);
        const auto matchesEmptyValue = [](const model::Matcher& matcher) {
            return matcher.isEqual() && matcher.matchesEmpty();
        };
        if (!out.matchers.empty() && std::ranges::all_of(out.matchers, matchesEmptyValue))
            m_parseContext.complain(node, "at least one matcher must not match the empty string");
        fields.finish();
        return out;
    }

    ExpectedGroup readExpectedGroup(const Node& node)
    {
        MapReader fields(node, "a group", m_parseContext);
        ExpectedGroup out{.line = node.line, .receiver = {}, .labels = readLabels(fields, "labels")};
        fields.required("receiver");
        fields.string("receiver", out.receiver);
        fields.integer("alerts", out.alertCount, 1, countMax);
        fields.finish();
        return out;
    }

    ExpectedNotification readExpectedNotification(const Node& node, Duration duration)
    {
        ExpectedNotification out;
        out.line = node.line;
        MapReader fields(node, "a notification", m_parseContext);
        fields.required("receiver");
        fields.string("receiver", out.receiver);
        fields.string("integration", out.integration);
        fields.choice("status", out.status, {"firing", "resolved"});
        fields.strings("contains", out.contains);
        fields.strings("not_contains", out.notContains);
        out.after = readOptionalDuration(fields, "after", true);
        out.within = readOptionalDuration(fields, "within", true);
        fields.integer("count", out.count, 1, countMax);
        fields.finish();
        if (std::ranges::count(out.contains, "") + std::ranges::count(out.notContains, "") > 0)
            m_parseContext.complain(node, "every notification contains the empty text");
        if (out.after.value_or(Duration{}) > out.within.value_or(duration) || out.within.value_or(duration) > duration)
            m_parseContext.complain(node,
                "“after” and “within” must lie in this order in the “duration” of the case, " +
                    formatDuration(duration));
        return out;
    }

    lab::Reading m_parseContext;
    alertmanager::MatcherMode m_matcherMode;
    RouteTestFile m_file;
};

/// Returns the line of a `---` that starts another non-empty YAML document, or 0 if there is none. The loader would
/// ignore that document.
int findSecondDocumentLine(std::string_view text, const Node& root)
{
    int start = 0;
    for (int number = 1; !text.empty(); ++number) {
        const auto end = std::min(text.find('\n'), text.size());
        auto line = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        if (number > root.line && line.starts_with("---")) {
            start = number;
            line.remove_prefix(3);
        }
        if (line = trimmed(line, lineSpace); start > 0 && !line.empty() && !line.starts_with('#'))
            return start;
    }
    return 0;
}

} // namespace

bool TestAlert::hasExpectations() const
{
    return !expectedReceivers.empty() || expectedInhibited || expectedSilenced || expectedMuted ||
        expectedMutedReceivers || !expectedGroupBy.empty();
}

Result<RouteTestFile> parseTestFile(std::string_view text, const std::string& name, alertmanager::MatcherMode mode)
{
    const auto root = yaml::load(text, name, yaml::Dialect::GoV3);
    HALAB_TRY(root);
    if (root->kind != Node::Kind::Map) // The error quotes no content, because this could be any file.
        return fail(
            ErrorKind::InvalidInput, name + ":1:1: the file has no cases: it needs the key “tests” or “verify”");
    if (const int line = findSecondDocumentLine(text, *root); line > 0)
        return fail(ErrorKind::InvalidInput,
            name + ":" + std::to_string(line) +
                ":1: a second YAML document would not be tested; give it a file of its own");
    return TestFileParser(name, mode).read(*root);
}

} // namespace halab::routetest
