#include "export/review/rule_probe.h"

#include "base/gotext.h"
#include "export/review/matcher_examples.h"
#include "exposition/page_writer.h"
#include "prometheus/template/expander.h"
#include "promql/ast.h"
#include "promql/engine.h"

#include <algorithm>
#include <cmath>

namespace halab::exports {

namespace {

constexpr std::int64_t probeTimeMs = 1'767'268'800'000; ///< Noon on a Thursday.
constexpr std::int64_t probeMinuteMs = 60'000, probeWindowMaxMs = 400LL * 1440 * probeMinuteMs;
constexpr std::size_t probeSelectorsMax = 24, probeRecordingRulesMax = 16;
constexpr std::int64_t probeSamplesMax = 40; ///< Of each series.

/// What an expression and the recording rules behind it read.
struct RuleInputs {
    std::vector<std::vector<model::Matcher>> selectors = {}; ///< Of scraped series.
    std::vector<std::string> recordedNames = {}; ///< Each comes after those that it depends on.
    std::set<std::string> visitedNames = {};
    std::vector<double> numbers = {};
    std::int64_t windowMs = 0, shortestRangeMs = probeWindowMaxMs;

    void addRange(std::int64_t range, std::int64_t lookBack)
    {
        shortestRangeMs = std::clamp<std::int64_t>(range, 1, shortestRangeMs);
        windowMs = std::max(windowMs, std::min(lookBack, probeWindowMaxMs));
    }
};

/// `inherited` are the matchers with which the result of `expr` is selected, if it belongs to a recording rule.
void collectRuleInputs(const AlertingSetup& setup, const promql::Expr& expr, std::vector<model::Matcher> inherited,
    std::int64_t lookBack, RuleInputs& out)
{
    const auto extended = [&](std::int64_t more) {
        return std::min(lookBack + std::clamp<std::int64_t>(more, 0, probeWindowMaxMs), probeWindowMaxMs);
    };
    if (const auto* number = expr.as<promql::NumberLiteral>();
        number != nullptr && std::isfinite(number->value) && !std::ranges::contains(out.numbers, number->value))
        out.numbers.push_back(number->value);
    if (const auto* range = expr.as<promql::MatrixSelector>())
        out.addRange(range->range, lookBack = extended(range->range));
    if (const auto* subquery = expr.as<promql::Subquery>()) {
        lookBack = extended(subquery->time.offset);
        out.addRange(subquery->range, lookBack = extended(subquery->range));
    }
    const auto* selector = expr.as<promql::VectorSelector>();
    if (selector == nullptr) {
        for (const promql::ExprPtr* child : promql::childrenOf(expr))
            collectRuleInputs(setup, **child, inherited, lookBack, out);
        return;
    }
    lookBack = extended(selector->time.offset);
    out.windowMs = std::max(out.windowMs, lookBack);
    inherited.insert(inherited.begin(), selector->matchers.begin(), selector->matchers.end());
    const auto& rules = setup.rulesNamed(selector->name);
    if (rules.empty() || rules.front().text.isAlert) {
        if (out.selectors.size() < probeSelectorsMax && !std::ranges::contains(out.selectors, inherited))
            out.selectors.push_back(std::move(inherited));
        return;
    }
    if (out.visitedNames.size() >= probeRecordingRulesMax || !out.visitedNames.insert(selector->name).second)
        return;
    const RuleText& recording = rules.front().text;
    std::erase_if(inherited, [&](const model::Matcher& matcher) {
        return matcher.name() == model::metricNameLabel || recording.labels.contains(matcher.name());
    });
    if (const auto parsed = promql::parseOfAnyRelease(recording.expression))
        collectRuleInputs(setup, *parsed, inherited, lookBack, out);
    out.recordedNames.push_back(selector->name);
}

/// A series as its target exposes it.
struct ExposedSeries {
    model::Labels labels;
    const deploy::StaticTarget* target =
        nullptr; ///< A target of the input, or nullptr if `labels` has those of a made-up one.
    std::size_t selector = 0;
    double scale = 1;
};

/// Returns a static target whose series `matchers` may select, or nullptr. Prefers `previous`, so that series can join.
const deploy::StaticTarget* chooseProbeTarget(
    const AlertSender& sender, const std::vector<model::Matcher>& matchers, const deploy::StaticTarget* previous)
{
    const auto accepts = [&](const deploy::StaticTarget& target) {
        return std::ranges::all_of(matchers, [&](const model::Matcher& matcher) {
            return !target.labels.has(matcher.name()) || matcher.matches(target.labels);
        });
    };
    if (previous != nullptr && accepts(*previous))
        return previous;
    const auto found = std::ranges::find_if(sender.targets, accepts);
    return found == sender.targets.end() ? nullptr : &*found;
}

bool isBoundLabel(std::string_view name) { return name == "le" || name == "quantile"; }

/// Converts the bounds of a series between the spellings "1" and "1.0".
template <class Format> void respellBounds(model::Labels& labels, const Format& format)
{
    for (const char* name : {"le", "quantile"})
        if (const auto number = goParseFloat(labels.get(name)); number && std::isfinite(*number))
            labels.set(name, format(*number));
}

/// Returns series for all selectors. If `sharesLabels` is true, each also gets the labels that the others need.
std::vector<ExposedSeries> makeExposedSeries(const AlertSender& sender, const RuleInputs& inputs, bool sharesLabels)
{
    std::vector<ExposedSeries> selected, out;
    for (const auto& matchers : inputs.selectors) {
        const deploy::StaticTarget* target =
            chooseProbeTarget(sender, matchers, selected.empty() ? nullptr : selected.back().target);
        selected.push_back({withExampleValues(target != nullptr ? target->labels : model::Labels(), matchers), target,
            selected.size()});
    }
    for (ExposedSeries series : selected) {
        for (std::size_t i = 0; sharesLabels && i < selected.size(); ++i)
            for (const auto& [name, value] : selected[i].labels)
                if (model::Labels wider = series.labels; !wider.has(name) && !isBoundLabel(name)) {
                    wider.set(name, value);
                    series.labels = model::matchesAll(inputs.selectors[series.selector], wider) ? wider : series.labels;
                }
        if (series.target != nullptr)
            for (const auto& label : series.target->labels)
                series.labels.remove(label.first);
        if (sender.evaluator.release->writesFloatBounds)
            respellBounds(series.labels, [](double number) { return goFormatG(number); });
        if (series.labels.has("le") || !series.labels.get(model::metricNameLabel).ends_with("_bucket")) {
            out.push_back(series);
            continue;
        }
        for (const auto& [bound, scale] : {std::pair("1", 0.0), std::pair("100000", 1.0), std::pair("+Inf", 1.0)}) {
            series.labels.set("le", bound);
            series.scale = scale;
            out.push_back(series);
        }
    }
    return out;
}

/// How the value of a series develops.
struct SampleCurve {
    enum class Shape { Constant, Counter, Falling, Alternating, Absent };

    Shape shape = Shape::Constant;
    double value = 0; ///< For a counter, its increase per second.

    double at(std::int64_t index, double secondsSinceStart, double secondsUntilEnd) const
    {
        if (shape == Shape::Counter)
            return value * secondsSinceStart;
        if (shape == Shape::Falling)
            return value + secondsUntilEnd;
        return shape == Shape::Alternating ? static_cast<double>(index % 2) : value;
    }
};

/// Returns one curve for each selector in each attempt, the likeliest attempts first.
std::vector<std::vector<SampleCurve>> listProbeAttempts(const RuleInputs& inputs)
{
    using Shape = SampleCurve::Shape;
    constexpr SampleCurve zero{.value = 0}, one{.value = 1}, large{.value = 1e13}, fast{Shape::Counter, 1e7},
        slow{Shape::Counter, 1};
    constexpr std::size_t numbersMax = 2, singledOutMax = 3;
    const std::size_t count = inputs.selectors.size();
    std::vector<SampleCurve> uniform{large, zero, {.shape = Shape::Absent}, one, {.value = -1e13}};
    if (inputs.windowMs > 0)
        uniform.insert(uniform.begin(), {fast, {Shape::Alternating}, {Shape::Falling, 1}});
    for (std::size_t i = 0; i < std::min(inputs.numbers.size(), numbersMax); ++i)
        uniform.insert(uniform.end(), {{.value = inputs.numbers[i]}, {.value = inputs.numbers[i] * 1.01}});
    std::vector<std::vector<SampleCurve>> out;
    out.reserve(uniform.size());
    for (const SampleCurve& curve : uniform)
        out.emplace_back(count, curve);
    std::vector<std::pair<SampleCurve, SampleCurve>> pairs{{zero, one}, {large, one}, {one, zero}};
    if (inputs.windowMs > 0)
        pairs.insert(pairs.begin(), {{fast, slow}, {slow, fast}});
    for (std::size_t i = 0; count > 1 && i < std::min(count, singledOutMax); ++i)
        for (const auto& [own, others] : pairs)
            out.emplace_back(count, others)[i] = own;
    out.resize(count == 0 ? 1 : out.size());
    return out;
}

/// Evaluates one side's rule.
class RuleEvaluator {
public:
    RuleEvaluator(const ProbedRule& probed, const RuleInputs& inputs)
        : m_sender(*probed.rule.senders.front())
        , m_engine({.semantics = m_sender.semantics, .samplesMax = samplesMax})
        , m_stepMs(std::max({std::min(inputs.shortestRangeMs / 4, probeMinuteMs), inputs.windowMs / probeSamplesMax,
              std::int64_t{1}}))
        , m_startMs(probeTimeMs - (inputs.windowMs + m_stepMs - 1) / m_stepMs * m_stepMs)
        , m_expression(parse(probed.rule.text))
    {
        for (const std::string& name : inputs.recordedNames)
            for (const DeployedRule& rule : probed.setup.rulesNamed(name))
                if (auto expression = parse(rule.text); expression && m_recordingRules.size() < probeRecordingRulesMax)
                    m_recordingRules.emplace_back(&rule.text, std::move(expression));
    }

    bool isValid() const { return m_expression != nullptr; }

    /// Returns the labels of the first result, or std::nullopt if the rule does not fire.
    std::optional<model::Labels> fire(
        const std::vector<ExposedSeries>& series, const std::vector<SampleCurve>& curves) const
    {
        promql::Matrix stored;
        for (const ExposedSeries& exposed : series)
            if (const auto labels = scrape(exposed);
                labels && curves[exposed.selector].shape != SampleCurve::Shape::Absent)
                stored.push_back({*labels, samplesOf(curves[exposed.selector], exposed.scale)});
        for (const auto& [rule, expression] : m_recordingRules)
            record(*rule, *expression, stored);
        tsdb::Head head;
        store(stored, head);
        auto value = isValid() ? m_engine.instant(head, *m_expression, probeTimeMs) : fail(ErrorKind::InvalidInput, {});
        const auto results = value ? prometheus::asVector(std::move(*value)) : std::unexpected(value.error());
        if (!results || results->empty())
            return std::nullopt;
        model::Labels out = std::ranges::min(*results, {}, &promql::VectorSample::metric).metric;
        out.remove(model::metricNameLabel);
        return out;
    }

private:
    static constexpr std::size_t samplesMax = 20'000;

    promql::ExprPtr parse(const RuleText& rule) const
    {
        return promql::parseExpr(rule.expression, m_sender.semantics).value_or(nullptr);
    }

    /// Returns the labels with which the server stores the series, or std::nullopt if it drops it. A target that has no
    /// counterpart here keeps its labels, because series_sources.h judges whether it is still scraped.
    std::optional<model::Labels> scrape(const ExposedSeries& exposed) const
    {
        model::Labels labels = exposed.labels;
        if (m_sender.evaluator.release->writesFloatBounds)
            respellBounds(labels, [](double number) { return exposition::openMetricsFloat(number); });
        if (exposed.target == nullptr)
            return labels;
        const auto own = std::ranges::find(m_sender.targets, exposed.target->position, &deploy::StaticTarget::position);
        const deploy::StaticTarget& target = own == m_sender.targets.end() ? *exposed.target : *own;
        for (const auto& [name, value] : target.labels)
            labels.set(name, value);
        const bool isScraped = labels.get(model::metricNameLabel) != "up";
        return !isScraped || prometheus::relabel(labels, *target.metricRelabelling) ? std::optional(labels)
                                                                                    : std::nullopt;
    }

    std::vector<model::Sample> samplesOf(const SampleCurve& curve, double scale) const
    {
        const auto inSeconds = [](std::int64_t milliseconds) { return static_cast<double>(milliseconds) / 1000; };
        std::vector<model::Sample> out;
        for (std::int64_t t = m_startMs; t <= probeTimeMs; t += m_stepMs)
            out.push_back({t,
                scale * curve.at(std::ssize(out), inSeconds(t - m_startMs + m_stepMs), inSeconds(probeTimeMs - t))});
        return out;
    }

    static void store(const promql::Matrix& stored, tsdb::Head& head)
    {
        tsdb::Appender appender(head);
        for (const promql::Series& series : stored) {
            tsdb::SeriesRef reference = 0;
            for (const model::Sample& sample : series.points)
                reference = appender.append(reference, series.metric, sample.t, sample.v).ref;
        }
        (void)appender.commit(); // a head without a log cannot fail
    }

    void record(const RuleText& rule, const promql::Expr& expression, promql::Matrix& stored) const
    {
        tsdb::Head head;
        store(stored, head);
        for (promql::Series& series :
            m_engine.range(head, expression, m_startMs, probeTimeMs, m_stepMs).value_or(promql::Matrix())) {
            series.metric.set(model::metricNameLabel, rule.name);
            for (const auto& [name, value] : rule.labels)
                series.metric.set(name, value);
            stored.push_back(std::move(series));
        }
    }

    const AlertSender& m_sender;
    promql::Engine m_engine;
    std::int64_t m_stepMs, m_startMs;
    promql::ExprPtr m_expression;
    std::vector<std::pair<const RuleText*, promql::ExprPtr>> m_recordingRules;
};

} // namespace

std::optional<RuleProbeResult> probeRule(const ProbedRule& before, const ProbedRule& after)
{
    constexpr int heightMax = 100;
    const auto expression = promql::parseOfAnyRelease(before.rule.text.expression);
    if (!expression || expression->height > heightMax)
        return std::nullopt;
    RuleInputs inputs;
    collectRuleInputs(before.setup, *expression, {}, 0, inputs);
    const RuleEvaluator input(before, inputs), exported(after, inputs);
    const auto attempts = listProbeAttempts(inputs);
    std::optional<RuleProbeResult> out;
    for (const bool sharesLabels : {true, false}) {
        if (!input.isValid() || (!sharesLabels && inputs.selectors.size() < 2))
            break;
        const auto series = makeExposedSeries(*before.rule.senders.front(), inputs, sharesLabels);
        for (const auto& curves : attempts)
            if (const auto labels = input.fire(series, curves)) {
                out = {.before = *labels, .after = exported.fire(series, curves)};
                if (out->after)
                    return out;
            }
    }
    return out;
}

} // namespace halab::exports
