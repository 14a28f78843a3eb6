#include "prometheus/ruletest/rule_test_group.h"

#include "base/durations.h"
#include "base/gotext.h"
#include "base/display_escape.h"
#include "prometheus/rules/group.h"
#include "prometheus/ruletest/alert_format.h"
#include "prometheus/ruletest/lazy_input.h"
#include "promql/native/evaluation.h"
#include "promql/series_description.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>
#include <tuple>

namespace halab::prometheus {

namespace {

constexpr std::size_t testSamplesMax = 10'000;
const Time epoch{};

LabelPairs pairsOf(const model::Labels& labels) { return {labels.begin(), labels.end()}; }

/// Equal, or two numbers with none between them: sums of rates are often off by that.
bool areClose(double a, double b)
{
    constexpr auto infinity = std::numeric_limits<double>::infinity();
    return a == b || std::nextafter(a, infinity) == b || std::nextafter(a, -infinity) == b;
}

/// Shortest text with an exponent, in capitals as Go's %E: 1E+00, +Inf.
std::string exponentText(double value)
{
    auto text = goFormatE(value);
    std::replace(text.begin(), text.end(), 'e', 'E');
    return text;
}

std::string errorLine(const ExprTest& test, const std::string& rest)
{
    return "    expr: " + goQuote(test.expr) + ", time: " + formatDuration(test.evalTime) + "," + rest;
}

struct SampleTexts {
    LabelPairs labels;
    double value = 0;
    std::string histogram; ///< of a native one; then there is no value
};

std::string samplesText(const std::vector<SampleTexts>& samples, const Traits& traits)
{
    if (samples.empty())
        return "nil";
    std::string out;
    for (const auto& sample : samples)
        out += (out.empty() ? "" : ", ") + formatLabelPairs(sample.labels, traits) + " " +
            (sample.histogram.empty() ? exponentText(sample.value) : sample.histogram);
    return out;
}

const auto& debugOutput(const RuleTestContext& context)
{
    return context.traits.isAtLeast(v3_9) ? context.output.error : context.output.out;
}

class GroupTest {
public:
    GroupTest(const RuleTestContext& context, const RuleTestGroup& group)
        : m_context(context), m_group(group), m_options(context.traits), m_semantics(semanticsOf(context, m_histograms))
        , m_engine(engineOptions(context, m_semantics))
        , m_client(context.host)
        , m_services{context.host, m_options, m_head, m_engine, m_metrics, m_client, m_causes}
        , m_settings{group.externalLabels, group.externalUrl}
    {
    }

    std::vector<std::string> run()
    {
        auto input = LazyInput::read(m_group, m_semantics, m_context.traits.isAtLeast(v2_53));
        if (!input)
            return {input.error().message};
        m_input = std::move(*input);
        if (!loadRules(m_group.interval))
            return std::move(m_errors);
        for (const auto& test : m_group.alertTests)
            if (test.alertName.empty())
                return {"an item under alert_rule_test misses required attribute alertname at eval_time "
                    + formatDuration(test.evalTime) + (m_group.name.empty() ? "" : " (in TestGroup " + m_group.name + ")")};
        if (!evaluateAll())
            return std::move(m_errors);
        for (const auto& test : m_group.exprTests)
            checkExpr(test);
        if (m_context.choices.isDebugging)
            printSeries();
        return std::move(m_errors);
    }

    std::vector<std::string> play(Duration until, const RulesEvaluated& evaluated)
    {
        auto input = LazyInput::read(m_group, m_semantics, false);
        if (!input)
            return {"input_series: " + input.error().message};
        m_input = std::move(*input);
        if (!loadRules(m_context.evaluationInterval))
            return std::move(m_errors);
        for (Duration now{}, next{}; now <= until; now = next) {
            if (const auto appended = m_input.appendTill(m_head, timeAt(now)); !appended)
                return {"input_series: " + appended.error().message};
            next = Duration::max();
            for (const auto& group : m_groups) {
                const auto interval = group->interval();
                next = std::min(next, now - now % interval + interval);
                if (now % interval == Duration{} && !(evaluateGroup(*group, now) && evaluated(now, *group)))
                    return std::move(m_errors);
            }
        }
        return {};
    }

private:
    /// Native histograms are evaluated as 3.5 does it.
    static promql::Semantics semanticsOf(const RuleTestContext& context, promql::native::HistogramStore& histograms)
    {
        auto semantics = context.semantics;
        semantics.histograms = context.traits.isAtLeast(v3_5) ? &histograms : nullptr;
        return semantics;
    }

    static promql::EngineOptions engineOptions(const RuleTestContext& context, const promql::Semantics& semantics)
    {
        promql::EngineOptions options{.semantics = semantics};
        options.samplesMax = testSamplesMax;
        options.seriesOrder = promql::SeriesOrder::Creation; // over a bare database
        options.defaultSubqueryStep = context.evaluationInterval;
        return options;
    }

    /// `usualInterval` is that of groups without one.
    bool loadRules(Duration usualInterval)
    {
        std::map<std::pair<std::string, std::string>, std::unique_ptr<RuleGroup>> groups;
        for (const auto& file : m_context.ruleFiles) {
            const auto text = m_context.host.disk().read(file);
            auto configs = text ? readRuleFile(*text, file, m_context.traits, m_services.semantics(),
                                      m_context.choices.ignoresUnknownFields)
                                : fail(ErrorKind::Io, file + ": " + text.error().message);
            if (!configs)
                return splitErrors(configs.error().message, file);
            for (auto& config : *configs) {
                auto group = makeGroup(config, usualInterval);
                if (!group)
                    return m_errors.push_back(file + ": " + group.error().message), false;
                groups[{file, config.name}] = std::move(*group);
            }
        }
        for (auto& [key, group] : groups)
            m_groups.push_back(std::move(group));
        const auto placeOf = [&](const auto& group) {
            const auto found = m_context.order.find(group->config().name);
            return found == m_context.order.end() ? 0 : found->second;
        };
        std::stable_sort(m_groups.begin(), m_groups.end(),
            [&](const auto& a, const auto& b) { return placeOf(a) < placeOf(b); });
        return true;
    }

    Result<std::unique_ptr<RuleGroup>> makeGroup(const RuleGroupConfig& config, Duration usualInterval)
    {
        std::vector<std::unique_ptr<Rule>> rules;
        for (const auto& rule : config.rules) {
            // As if restored: so that the series ALERTS is there from the first evaluation on.
            auto made = Rule::make(rule, true, m_services.semantics());
            HALAB_TRY(made);
            rules.push_back(std::move(*made));
        }
        const auto interval = config.interval != Duration{} ? config.interval : usualInterval;
        return std::make_unique<RuleGroup>(m_services, m_settings, [](const auto&, const auto&) { return true; }, config, interval,
            std::move(rules), false);
    }

    /// The errors of a file come as one text, each behind the file's name.
    bool splitErrors(const std::string& message, const std::string& file)
    {
        const auto between = "\n" + file + ": ";
        std::size_t begin = 0;
        for (auto end = message.find(between); end != std::string::npos; end = message.find(between, begin)) {
            m_errors.push_back(message.substr(begin, end - begin));
            begin = end + 1;
        }
        m_errors.push_back(message.substr(begin));
        return false;
    }

    /// Milliseconds since 1970 of a time of the test.
    std::int64_t timeAt(Duration time) const
    {
        return std::chrono::duration_cast<std::chrono::milliseconds>(m_group.start + time).count();
    }

    Duration lastTime() const
    {
        Duration last{};
        for (const auto& test : m_group.alertTests)
            last = std::max(last, test.evalTime);
        for (const auto& test : m_group.exprTests)
            last = std::max(last, test.evalTime);
        return last;
    }

    /// False if a rule could not be evaluated: then nothing more is tested.
    bool evaluateAll()
    {
        std::set<Duration> times;
        for (const auto& test : m_group.alertTests)
            times.insert(test.evalTime);
        auto next = times.begin();
        const auto last = lastTime();
        for (Duration now{}; now <= last; now += m_context.evaluationInterval) {
            const auto appended = m_input.appendTill(m_head, timeAt(now));
            if (!appended)
                m_errors.push_back(appended.error().message);
            else if (!evaluateGroups(now))
                return false;
            if (m_histograms.isFull())
                return m_errors.push_back("more than " + std::to_string(promql::native::HistogramStore::histogramsMax) +
                           " native histograms in one test group"),
                       false;
            for (; next != times.end() && now <= *next && *next < now + m_context.evaluationInterval; ++next)
                for (const auto& test : m_group.alertTests)
                    if (test.evalTime == *next)
                        checkAlerts(test);
        }
        return true;
    }

    bool evaluateGroups(Duration now)
    {
        bool good = true;
        for (const auto& group : m_groups)
            good = evaluateGroup(*group, now) && good;
        return good;
    }

    bool evaluateGroup(RuleGroup& group, Duration now)
    {
        const auto before = m_errors.size();
        group.evaluateAt(epoch + m_group.start + now);
        for (const auto& rule : group.rules())
            if (!rule->lastError.empty())
                m_errors.push_back("    rule: " + rule->config().name() + ", time: " + formatGoDuration(now)
                    + ", err: " + rule->lastError);
        return m_errors.size() == before;
    }

    std::vector<RuleTestAlert> firing(const std::string& name) const
    {
        std::vector<RuleTestAlert> out;
        for (const auto& group : m_groups)
            for (const auto& rule : group->rules()) {
                const auto* alerting = dynamic_cast<const AlertingRule*>(rule.get());
                if (alerting == nullptr || rule->config().alert != name)
                    continue;
                for (const auto& [hash, alert] : alerting->alerts())
                    if (alert.state == AlertState::Firing)
                        out.push_back({pairsOf(alert.labels), alert.annotations});
            }
        return out;
    }

    void checkAlerts(const AlertTest& test)
    {
        auto got = firing(test.alertName);
        std::vector<RuleTestAlert> expected;
        for (const auto& alert : test.alerts) {
            // Who writes a test gives the rule's labels; the name is added by the rule.
            auto labels = alert.labels;
            std::erase_if(labels, [](const auto& label) { return label.first == model::alertNameLabel; });
            labels.emplace_back(model::alertNameLabel, test.alertName);
            std::sort(labels.begin(), labels.end());
            expected.push_back({std::move(labels), alert.annotations});
        }
        std::sort(got.begin(), got.end());
        std::sort(expected.begin(), expected.end());
        if (got == expected)
            return;
        m_errors.push_back((m_group.name.empty() ? "" : "    name: " + escapeLineForDisplay(m_group.name) + ",\n") +
            "    alertname: " + escapeLineForDisplay(test.alertName) + ", time: " + formatDuration(test.evalTime) + ", \n" +
            comparison(expected, got));
    }

    std::string comparison(const std::vector<RuleTestAlert>& expected, const std::vector<RuleTestAlert>& got) const
    {
        const std::string by(12, ' ');
        if (m_context.choices.showsDifference)
            return "        diff: " + indentAfterNewlines(formatAlertDiff(expected, got), by);
        return "        exp:" + indentAfterNewlines(formatAlertList(expected, m_context.traits), by) +
            ", \n        got:" + indentAfterNewlines(formatAlertList(got, m_context.traits), by);
    }

    Result<std::vector<SampleTexts>> query(const ExprTest& test)
    {
        const auto expr = promql::parseExpr(test.expr, m_services.semantics());
        HALAB_TRY(expr);
        const auto t = timeAt(test.evalTime);
        const auto value = m_engine.instant(m_head, **expr, t);
        HALAB_TRY(value);
        std::vector<SampleTexts> out;
        if (const auto* scalar = std::get_if<promql::ScalarValue>(&*value))
            out.push_back({{}, scalar->v, {}});
        else if (const auto* vector = std::get_if<promql::Vector>(&*value))
            for (const auto& [metric, point] : *vector)
                out.push_back(promql::native::isBoxedHistogram(point.v)
                        ? SampleTexts{pairsOf(metric), 0, formatDescription(m_histograms.at(point.v))}
                        : SampleTexts{pairsOf(metric), point.v, {}});
        else
            return fail(ErrorKind::InvalidInput, "rule result is not a vector or scalar");
        return out;
    }

    /// In the form in which results are compared; empty if none is expected.
    Result<std::string> expectedHistogram(const std::string& written)
    {
        if (written.empty())
            return std::string();
        const auto text = "{} " + written;
        const auto read = promql::parseSeriesDescription(text, m_semantics);
        if (!read)
            return fail(ErrorKind::InvalidInput, promql::faultText(text, read.error()));
        if (read->values.size() != 1)
            return fail(ErrorKind::InvalidInput, "expected 1 value, got " + std::to_string(read->values.size()));
        const auto value = read->values.front();
        if (!value || !promql::native::isBoxedHistogram(*value))
            return fail(ErrorKind::InvalidInput,
                "expected histogram, got " + (value ? std::to_string(*value) : std::string("_")));
        return formatDescription(m_histograms.at(*value));
    }

    void checkExpr(const ExprTest& test)
    {
        auto got = query(test);
        if (!got)
            return m_errors.push_back(errorLine(test, " err: " + got.error().message));
        std::vector<SampleTexts> expected;
        for (const auto& sample : test.samples) {
            auto labels = promql::parseMetric(sample.labels, m_services.semantics());
            if (!labels)
                return m_errors.push_back(
                    errorLine(test, " err: labels " + goQuote(sample.labels) + ": " + labels.error().message));
            const auto histogram = expectedHistogram(sample.histogram);
            if (!histogram)
                return m_errors.push_back(
                    errorLine(test, " err: labels " + goQuote(sample.labels) + ": " + histogram.error().message));
            expected.push_back({std::move(*labels), sample.value, *histogram});
        }
        const auto byLabels = [](const auto& a, const auto& b) { return a.labels < b.labels; };
        std::sort(expected.begin(), expected.end(), byLabels);
        std::sort(got->begin(), got->end(), byLabels);
        // To the bit: NaN is never what is expected.
        const bool same = std::equal(
            expected.begin(), expected.end(), got->begin(), got->end(), [this](const auto& a, const auto& b) {
                return a.labels == b.labels && a.histogram == b.histogram &&
                    (m_context.comparesFuzzily ? areClose(a.value, b.value) : a.value == b.value);
            });
        if (!same)
            m_errors.push_back(errorLine(test,
                "\n        exp: " + samplesText(expected, m_context.traits) +
                    "\n        got: " + samplesText(*got, m_context.traits)));
    }

    /// All that the input and the rules have left, up to the next whole second.
    void printSeries()
    {
        const auto last = std::chrono::floor<std::chrono::seconds>(lastTime()) + std::chrono::seconds{1};
        const auto& print = debugOutput(m_context);
        const auto text = "{__name__=~\".+\"}[" + formatGoDuration(last) + "]";
        const auto expr = promql::parseExpr(text, m_services.semantics());
        if (!expr)
            return print("DEBUG: Failed querying, expr: " + goQuote(text) + ", err: " + expr.error().message + "\n");
        const auto value = m_engine.instant(m_head, **expr, timeAt(last));
        if (!value)
            return print("DEBUG: Failed query exec, expr: " + goQuote(text) + ", err: " + value.error().message + "\n");
        std::string dump = "DEBUG: Dump of all data (input_series and rules) at " + formatGoDuration(last) + ":";
        auto matrix = std::get<promql::Matrix>(*value);
        std::ranges::sort(matrix, {}, &promql::Series::metric);
        for (const auto& series : matrix) {
            dump += "\n" + formatLabelPairs(pairsOf(series.metric), m_context.traits) + " =>";
            for (const auto& point : series.points)
                dump += "\n" + promql::native::formatAsLabelValue(m_semantics, point.v) + " @[" + std::to_string(point.t) + "]";
        }
        print(dump + (matrix.empty() ? "\n\n" : "\n"));
    }

    const RuleTestContext& m_context;
    const RuleTestGroup& m_group;
    Options m_options;
    tsdb::Head m_head;
    promql::native::HistogramStore m_histograms;
    promql::Semantics m_semantics;
    promql::Engine m_engine;
    exposition::Registry m_metrics;
    http::Client m_client;
    ScrapeCauses m_causes;
    Services m_services;
    RuleSettings m_settings;
    LazyInput m_input;
    std::vector<std::unique_ptr<RuleGroup>> m_groups;
    std::vector<std::string> m_errors;
};

} // namespace

std::vector<std::string> runRuleTestGroup(
    const RuleTestContext& context, const RuleTestGroup& group, const std::string& name)
{
    if (!context.choices.isDebugging)
        return GroupTest(context, group).run();
    const auto start = context.host.clock().elapsed();
    debugOutput(context)("DEBUG: Starting test " + escapeLineForDisplay(name) + "\n");
    auto errors = GroupTest(context, group).run();
    debugOutput(context)("DEBUG: Test " + escapeLineForDisplay(name) + " finished, took " +
        formatGoDuration(context.host.clock().elapsed() - start) + "\n");
    return errors;
}

std::vector<std::string> playRules(
    const RuleTestContext& context, const RuleTestGroup& group, Duration until, const RulesEvaluated& evaluated)
{
    return GroupTest(context, group).play(until, evaluated);
}

} // namespace halab::prometheus
