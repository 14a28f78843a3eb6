#include "routetest/test_file.h"

#include "alertmanager/notify/truncate.h"
#include "base/durations.h"
#include "base/file_path.h"
#include "base/gotext.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "exercise/map_reader.h"

#include <algorithm>

namespace halab::deploy::routetest {

namespace {

using lab::MapReader;
using Node = yaml::Node;

constexpr std::size_t entriesMax = 10'000; ///< Limit on the length of each list in a test file.
constexpr std::size_t complaintsMax = 20, complaintLettersMax = 400;
/// Limit on an expected number of alerts or notifications.
constexpr int countMax = 1'000'000;
constexpr Duration spanMax = std::chrono::days{31};

class TestReader {
public:
    TestReader(const std::string& name, alertmanager::MatcherMode mode)
        : m_reading(name)
        , m_mode(mode)
    {
        m_file.name = name;
    }

    Result<TestFile> read(const Node& root)
    {
        MapReader fields(root, "a test file", m_reading);
        if (std::string path; fields.string("config_file", path))
            m_file.config = pathAt(*root.find("config_file"));
        each(fields, "rule_files", [&](const Node& node) { m_file.ruleFiles.push_back(pathAt(node)); });
        each(fields, "template_files", [&](const Node& node) { m_file.templateFiles.push_back(pathAt(node)); });
        m_file.evaluationInterval = span(fields, "evaluation_interval").value_or(m_file.evaluationInterval);
        each(fields, "tests", [&](const Node& node) { m_file.cases.push_back(testCase(node)); });
        each(fields, "verify", [&](const Node& node) { m_file.cases.push_back(verifyCase(node)); });
        fields.finish();
        if (m_file.cases.empty())
            m_reading.complain(root, "the file has no cases: it needs a list under “tests” or “verify”");
        if (m_reading.complaints.empty())
            return std::move(m_file);
        auto lines = splitAt(m_reading.asError().toString(), '\n');
        if (const auto count = lines.size(); count > complaintsMax) {
            lines.resize(complaintsMax);
            lines.push_back("and " + std::to_string(count - complaintsMax) + " more");
        }
        return fail(ErrorKind::InvalidInput, joined(lines, "\n", [](const std::string& line) {
            return alertmanager::truncateInRunes(line, complaintLettersMax).text;
        }));
    }

private:
    /// Calls `onItem` for each item of the list under `key`. Returns false if the key is missing.
    bool each(MapReader& fields, const std::string& key, const std::function<void(const Node&)>& use)
    {
        const auto* list = fields.optional(key);
        if (list == nullptr)
            return false;
        if (list->kind != Node::Kind::Sequence)
            m_reading.complain(*list, "“" + key + "” must be a list; write [] for an empty one");
        else if (list->items.size() > entriesMax)
            m_reading.complain(*list, "“" + key + "” has more than " + std::to_string(entriesMax) + " entries");
        else
            std::ranges::for_each(list->items, use);
        return true;
    }

    TestFile::Path pathAt(const Node& node)
    {
        std::string path;
        lab::readString(node, "a path", m_reading, path);
        return {.path = joinPath(folderOf(m_file.name), path), .line = node.line};
    }

    std::optional<Duration> span(MapReader& fields, const std::string& key, bool mayBeZero = false)
    {
        const auto* node = fields.optional(key);
        if (node == nullptr)
            return std::nullopt;
        if (const auto read = parseDuration(node->scalar);
            read && *read <= spanMax && (mayBeZero || *read > Duration{}))
            return *read;
        m_reading.complain(*node,
            "“" + key + "” must be a duration such as 30s or 1h30m, " + (mayBeZero ? "" : "above 0 and ") +
                "at most 31d");
        return std::nullopt;
    }

    static std::optional<bool> flag(MapReader& fields, std::string_view key)
    {
        bool value = false;
        return fields.boolean(key, value) ? std::optional(value) : std::nullopt;
    }

    /// Validates the label names, and reports errors at `node`. Labels with an empty value are dropped, as in the API.
    model::Labels labelsOf(const std::map<std::string, std::string>& pairs, const Node& where)
    {
        std::vector<model::Labels::Pair> kept;
        for (const auto& [name, value] : pairs) {
            if (!alertmanager::isLabelName(name, m_mode))
                m_reading.complain(where, goQuote(name) + " is not a valid label name");
            else if (!value.empty())
                kept.emplace_back(name, value);
        }
        return model::Labels::from(std::move(kept));
    }

    model::Labels labels(MapReader& fields, std::string_view key)
    {
        std::map<std::string, std::string> pairs;
        return fields.stringMap(key, pairs) ? labelsOf(pairs, *fields.optional(key)) : model::Labels();
    }

    std::vector<model::Matcher> matchers(const Node& list)
    {
        std::vector<model::Matcher> all;
        for (const auto& item : list.items) {
            std::string text;
            if (!lab::readString(item, "a matcher", m_reading, text))
                continue;
            if (const auto parsed = alertmanager::parseMatchers(text, m_mode))
                all.insert(all.end(), parsed->begin(), parsed->end());
            else
                m_reading.complain(item, parsed.error().message);
        }
        if (all.empty())
            m_reading.complain(list, R"(a list of matchers is needed here, such as [severity="page", zone="a"])");
        return all;
    }

    /// Reads one case of the `verify` format.
    TestCase verifyCase(const Node& node)
    {
        TestCase out;
        out.line = node.line;
        MapReader fields(node, "a case", m_reading);
        const auto add = [&](const char* key, std::optional<bool> isInhibited) {
            each(fields, key, [&](const Node& list) {
                std::map<std::string, std::string> pairs;
                for (const auto& matcher : matchers(list)) {
                    if (matcher.type() != model::Matcher::Type::Equal)
                        m_reading.complain(list, "an alert has labels, so only = is allowed: " + matcher.toString());
                    pairs[matcher.name()] = matcher.value();
                }
                auto& alert = out.alerts.emplace_back();
                alert.line = list.line;
                alert.labels = labelsOf(pairs, list);
                alert.fires = !isInhibited.has_value();
                alert.isInhibited = isInhibited;
            });
        };
        add("given", std::nullopt);
        add("inhibits", true);
        add("alerts", false);
        fields.finish();
        if (std::ranges::none_of(out.alerts, &TestAlert::expects))
            m_reading.complain(node, "the case expects nothing: it needs an entry in “inhibits” or “alerts”");
        return out;
    }

    /// Reads one case of the `tests` format.
    TestCase testCase(const Node& node)
    {
        TestCase out;
        out.line = node.line;
        MapReader fields(node, "a case", m_reading);
        fields.string("name", out.name);
        if (const auto* at = fields.optional("at"))
            out.at = timeAt(*at);
        const auto duration = span(fields, "duration");
        out.duration = duration.value_or(out.duration);
        each(fields, "alerts", [&](const Node& one) { out.alerts.push_back(alert(one, out)); });
        each(fields, "silences", [&](const Node& one) { out.silences.push_back(silence(one)); });
        readSeries(fields, out.series);
        if (std::vector<ExpectedGroup> all;
            each(fields, "expected_groups", [&](const Node& one) { all.push_back(group(one)); }))
            out.groups = std::move(all);
        if (std::vector<ExpectedNotification> all; each(fields, "expected_notifications",
                [&](const Node& one) { all.push_back(notification(one, out.duration)); }))
            out.notifications = std::move(all);
        fields.finish();
        const bool isPlayed = out.groups || out.notifications, hasSeries = !out.series.input.empty();
        if (out.alerts.empty() && !hasSeries)
            m_reading.complain(node, "the case needs “alerts” or “input_series”");
        else if (!isPlayed && (hasSeries || std::ranges::none_of(out.alerts, &TestAlert::expects)))
            m_reading.complain(node,
                hasSeries ? "a case with “input_series” needs “expected_notifications” or “expected_groups”"
                          : "the case expects nothing: add a key such as “expected_receivers” to an alert");
        if (hasSeries && (m_file.ruleFiles.empty() || fields.optional("duration") == nullptr))
            m_reading.complain(
                node, "a case with “input_series” needs a “duration”, and “rule_files” at the top of the file");
        return out;
    }

    Time timeAt(const Node& node)
    {
        constexpr Time latest{std::chrono::years{230}};
        const auto time = parseRfc3339(node.scalar);
        if (time && time->instant >= Time{} && time->instant < latest)
            return time->instant;
        m_reading.complain(
            node, "“at” must be a time with its zone, such as 2026-03-02T09:30:00+01:00, from 1970 to 2199");
        return {};
    }

    void readSeries(MapReader& fields, prometheus::RuleTestGroup& out)
    {
        out.interval = span(fields, "interval").value_or(m_file.evaluationInterval);
        out.externalLabels = labels(fields, "external_labels");
        each(fields, "input_series", [&](const Node& node) {
            auto& input = out.input.emplace_back();
            MapReader one(node, "a series", m_reading);
            for (const auto& [key, text] : {std::pair("series", &input.series), std::pair("values", &input.values)})
                if (one.required(key) != nullptr && one.string(key, *text))
                    std::ranges::replace(*text, '\n', ' '); // an empty line would end the input
            if (trimmed(input.series).starts_with('#') ||
                (trimmed(input.series).empty() && node.find("series") != nullptr))
                m_reading.complain(node, "“series” must name a metric");
            one.finish();
        });
    }

    TestAlert alert(const Node& node, const TestCase& test)
    {
        TestAlert out;
        out.line = node.line;
        MapReader fields(node, "an alert", m_reading);
        out.labels = labels(fields, "labels");
        if (out.labels.empty())
            m_reading.complain(node, "an alert needs “labels” with at least one value");
        fields.stringMap("annotations", out.annotations);
        out.endsAfter = span(fields, "ends_after");
        const bool namesReceivers = fields.strings("expected_receivers", out.receivers);
        out.isInhibited = flag(fields, "expected_inhibited");
        out.isSilenced = flag(fields, "expected_silenced");
        if (const auto* muted = fields.optional("expected_muted")) {
            if (muted->kind == Node::Kind::Sequence)
                fields.strings("expected_muted", out.mutedReceivers.emplace());
            else
                out.isMuted = flag(fields, "expected_muted");
            if (!test.at)
                m_reading.complain(*muted, "“expected_muted” depends on the time, so the case needs “at”");
        }
        if (const auto* list = fields.optional("expected_group_by"))
            out.groupBy = groupBy(*list);
        if (namesReceivers && !out.expects())
            m_reading.complain(node, "“expected_receivers” is empty, but every alert reaches at least one receiver");
        fields.finish();
        return out;
    }

    std::vector<Names> groupBy(const Node& node)
    {
        std::vector<Names> lists;
        const auto add = [&](const Node& list) {
            if (list.kind != Node::Kind::Sequence)
                m_reading.complain(list, "“expected_group_by” must be a list of label names, or one such list a route");
            auto& names = lists.emplace_back();
            for (const auto& item : list.items)
                lab::readString(item, "a label name", m_reading, names.emplace_back());
            std::ranges::sort(names);
        };
        if (!node.items.empty() && node.items.front().kind == Node::Kind::Sequence)
            std::ranges::for_each(node.items, add);
        else
            add(node);
        return lists;
    }

    TestSilence silence(const Node& node)
    {
        MapReader fields(node, "a silence", m_reading);
        TestSilence out{.line = node.line, .matchers = {}, .endsAfter = span(fields, "ends_after")};
        if (const auto* list = fields.required("matchers"))
            out.matchers = matchers(*list);
        const auto takesAll = [](const model::Matcher& one) { return one.isEqual() && one.matchesEmpty(); };
        if (!out.matchers.empty() && std::ranges::all_of(out.matchers, takesAll))
            m_reading.complain(node, "at least one matcher must not match the empty string");
        fields.finish();
        return out;
    }

    ExpectedGroup group(const Node& node)
    {
        MapReader fields(node, "a group", m_reading);
        ExpectedGroup out{.line = node.line, .receiver = {}, .labels = labels(fields, "labels")};
        fields.required("receiver");
        fields.string("receiver", out.receiver);
        fields.integer("alerts", out.alerts, 1, countMax);
        fields.finish();
        return out;
    }

    ExpectedNotification notification(const Node& node, Duration duration)
    {
        ExpectedNotification out;
        out.line = node.line;
        MapReader fields(node, "a notification", m_reading);
        fields.required("receiver");
        fields.string("receiver", out.receiver);
        fields.string("integration", out.integration);
        fields.choice("status", out.status, {"firing", "resolved"});
        fields.strings("contains", out.contains);
        fields.strings("not_contains", out.lacks);
        out.after = span(fields, "after", true);
        out.within = span(fields, "within", true);
        fields.integer("count", out.count, 1, countMax);
        fields.finish();
        if (std::ranges::count(out.contains, "") + std::ranges::count(out.lacks, "") > 0)
            m_reading.complain(node, "every notification contains the empty text");
        if (out.after.value_or(Duration{}) > out.within.value_or(duration) || out.within.value_or(duration) > duration)
            m_reading.complain(node,
                "“after” and “within” must lie in this order in the “duration” of the case, " +
                    formatDuration(duration));
        return out;
    }

    lab::Reading m_reading;
    alertmanager::MatcherMode m_mode;
    TestFile m_file;
};

/// Returns the line of a `---` that starts another non-empty YAML document, or 0 if there is none. The loader would
/// ignore that document.
int secondDocument(std::string_view text, const Node& root)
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

bool TestAlert::expects() const
{
    return !receivers.empty() || isInhibited || isSilenced || isMuted || mutedReceivers || !groupBy.empty();
}

Result<TestFile> readTestFile(std::string_view text, const std::string& name, alertmanager::MatcherMode mode)
{
    const auto root = yaml::load(text, name, yaml::Dialect::GoV3);
    HALAB_TRY(root);
    if (root->kind != Node::Kind::Map) // The error quotes no content, because this could be any file.
        return fail(
            ErrorKind::InvalidInput, name + ":1:1: the file has no cases: it needs the key “tests” or “verify”");
    if (const int line = secondDocument(text, *root); line > 0)
        return fail(ErrorKind::InvalidInput,
            name + ":" + std::to_string(line) +
                ":1: a second YAML document would not be tested; give it a file of its own");
    return TestReader(name, mode).read(*root);
}

} // namespace halab::deploy::routetest
