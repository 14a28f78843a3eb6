#include "promql_script/runner.h"

#include "base/gotext.h"
#include "promql_script/at_rewrite.h"
#include "promql_script/compare.h"
#include "promql_script/grammar.h"

#include <algorithm>
#include <bit>
#include <map>
#include <memory>
#include <tuple>

namespace halab::promql::script {

namespace {

template <class... Ts>
struct Overloaded : Ts... {
    using Ts::operator()...;
};
template <class... Ts>
Overloaded(Ts...) -> Overloaded<Ts...>;

constexpr std::int64_t minute = 60'000;
/// How far behind the newest sample a storage of the original's tests (chunks of 24 hours) takes one.
constexpr std::int64_t oldestBehindNewest = 12 * 60 * minute;

std::string clock(std::int64_t t) { return goFormatF(static_cast<double>(t) / 1000) + "s"; }

/// What has been loaded so far. A head of ours takes samples only an hour behind its newest; scripts may load the same
/// times again and again, so every load fills a new head, in one batch.
class Storage {
public:
    const tsdb::Head& head() const { return *m_head; }

    void clear()
    {
        m_series.clear();
        m_newest.reset();
        m_head = std::make_unique<tsdb::Head>();
    }

    /// Error: the storage's words. Nothing is taken then.
    Status load(const Load& load)
    {
        // Of a metric that is written twice the later line counts, in the place of the first.
        std::vector<const Load::Line*> lines;
        std::map<std::string, std::size_t> places;
        for (const auto& line : load.series) {
            const auto [place, isNew] = places.emplace(line.series.labels.toString(), lines.size());
            if (isNew)
                lines.push_back(&line);
            else
                lines[place->second] = &line;
        }
        auto grown = m_series;
        auto newest = m_newest;
        for (const auto* line : lines)
            HALAB_TRY(append(grown, newest, *line, load.gap));
        m_series = std::move(grown);
        m_newest = newest;
        return fill();
    }

private:
    struct Stored {
        model::Labels labels;
        std::vector<model::Sample> samples;
    };

    Status append(std::vector<Stored>& all, std::optional<std::int64_t>& newest, const Load::Line& line, std::int64_t gap) const
    {
        const auto& series = line.series;
        if (series.duplicate)
            return fail(ErrorKind::InvalidInput, "label name " + goQuote(*series.duplicate) + " is not unique: invalid sample");
        Stored* stored = nullptr;
        for (auto& known : all)
            if (known.labels == series.labels)
                stored = &known;
        for (std::size_t i = 0; i < series.values.size(); ++i) {
            if (!series.values[i])
                continue;
            if (series.labels.empty())
                return fail(ErrorKind::InvalidInput, "empty labelset: invalid sample");
            if (stored == nullptr)
                stored = &all.emplace_back(Stored{series.labels, {}});
            const model::Sample sample{static_cast<std::int64_t>(i) * gap, *series.values[i]};
            if (m_newest && sample.t < *m_newest - oldestBehindNewest)
                return fail(ErrorKind::InvalidInput, "out of bounds");
            HALAB_TRY(appendSample(stored->samples, sample));
            newest = std::max(newest.value_or(sample.t), sample.t);
        }
        return {};
    }

    static Status appendSample(std::vector<model::Sample>& samples, const model::Sample& sample)
    {
        if (!samples.empty() && sample.t < samples.back().t)
            return fail(ErrorKind::InvalidInput, "out of order sample");
        if (samples.empty() || sample.t > samples.back().t) {
            samples.push_back(sample);
            return {};
        }
        if (std::bit_cast<std::uint64_t>(samples.back().v) != std::bit_cast<std::uint64_t>(sample.v))
            return fail(ErrorKind::InvalidInput, "duplicate sample for timestamp");
        return {};
    }

    Status fill()
    {
        auto head = std::make_unique<tsdb::Head>();
        auto appender = head->appender();
        for (const auto& series : m_series) {
            tsdb::SeriesRef ref = 0;
            for (const auto& sample : series.samples) {
                const auto appended = appender.append(ref, series.labels, sample.t, sample.v);
                if (appended.outcome != tsdb::AppendOutcome::Accepted)
                    return fail(ErrorKind::Internal, "the storage refuses a sample of " + series.labels.toString());
                ref = appended.ref;
            }
        }
        HALAB_TRY(appender.commit());
        m_head = std::move(head);
        return {};
    }

    std::vector<Stored> m_series;
    std::optional<std::int64_t> m_newest;
    std::unique_ptr<tsdb::Head> m_head = std::make_unique<tsdb::Head>();
};

class Runner {
public:
    explicit Runner(const EngineOptions& options) : m_engine(options) {}

    void run(const Command& command)
    {
        m_line = command.line;
        std::visit(Overloaded{
                       [&](const Clear&) { m_storage.clear(); },
                       [&](const Refused& refused) { failed(refused.reason); },
                       [&](const Load& load) {
                           if (const auto status = m_storage.load(load); !status)
                               failed("load: " + status.error().message);
                       },
                       [&](const Evaluation& evaluation) {
                           const bool good = evaluation.kind == Evaluation::Kind::Range ? range(evaluation)
                                                                                        : allWays(evaluation);
                           m_outcome.passed += good ? 1 : 0;
                           if (!givesAnnotations() && !(evaluation.warnings.texts.empty() && evaluation.infos.texts.empty()))
                               m_outcome.unchecked.push_back(m_line);
                       },
                   },
            command.what);
    }
    Outcome take() { return std::move(m_outcome); }

private:
    bool failed(std::string what, std::string expected = {}, std::string got = {})
    {
        m_outcome.failures.push_back({m_line, std::move(what), std::move(expected), std::move(got)});
        return false;
    }

    bool allWays(const Evaluation& evaluation)
    {
        const auto t = evaluation.start;
        if (!oneWay(evaluation, evaluation.expr, evaluation.text, t))
            return false;
        const auto nailed = withTime(*evaluation.expr, t);
        if (nailed.empty())
            return true;
        const auto expr = parseExpr(nailed, m_engine.options().semantics);
        if (!expr)
            return failed(evaluation.text + " printed as " + nailed + ": " + expr.error().message);
        for (const auto time : timesFor(t))
            if (!oneWay(evaluation, *expr, nailed, time))
                return false;
        return true;
    }

    /// As an instant, and as the middle of three steps.
    bool oneWay(const Evaluation& evaluation, const ExprPtr& expr, const std::string& text, std::int64_t t)
    {
        const auto what = text + " at " + clock(t);
        const auto value = evaluate(m_engine.prepareInstant(m_storage.head(), expr, t));
        if (!value || evaluation.fail)
            return error(evaluation, what, value ? nullptr : &value.error());
        if (const auto difference = compareInstant(evaluation, *value, evaluation.ordered))
            return failed(what, difference->expected, difference->got);
        if (!annotations(evaluation, what, text))
            return false;
        const bool isScalar = std::holds_alternative<ScalarValue>(*value);
        const bool hasRange = isScalar || std::holds_alternative<Vector>(*value);
        // In a range these are other times.
        const bool hasBounds = text.find("start()") != text.npos || text.find("end()") != text.npos;
        return !hasRange || hasBounds || evaluation.ordered || middle(evaluation, expr, what, t, isScalar);
    }

    bool middle(const Evaluation& evaluation, const ExprPtr& expr, const std::string& at, std::int64_t t, bool isScalar)
    {
        const auto what = at + ", in the middle of a range";
        const auto matrix = evaluate(m_engine.prepareRange(m_storage.head(), expr, t - minute, t + minute, minute));
        if (!matrix)
            return error(evaluation, what, &matrix.error());
        Vector vector;
        for (const auto& series : std::get<Matrix>(*matrix))
            for (const auto& point : series.points)
                if (point.t == t)
                    vector.push_back({series.metric, point});
        QueryValue value = vector;
        if (isScalar && vector.size() == 1)
            value = ScalarValue{t, vector.front().point.v};
        if (const auto difference = compareInstant(evaluation, value, false))
            return failed(what, difference->expected, difference->got);
        return true;
    }

    bool range(const Evaluation& evaluation)
    {
        const auto what = evaluation.text + " from " + clock(evaluation.start) + " to " + clock(evaluation.end) + " step "
            + clock(evaluation.step);
        const auto matrix = evaluate(m_engine.prepareRange(
            m_storage.head(), evaluation.expr, evaluation.start, evaluation.end, evaluation.step));
        if (!matrix || evaluation.fail)
            return error(evaluation, what, matrix ? nullptr : &matrix.error());
        if (const auto difference = compareRange(evaluation, std::get<Matrix>(*matrix)))
            return failed(what, difference->expected, difference->got);
        return annotations(evaluation, what, evaluation.text);
    }

    /// What it has to say beside the result is in m_annotations.
    Result<QueryValue> evaluate(Result<Query> query)
    {
        HALAB_TRY(query);
        auto value = query->run(StopFlag());
        m_annotations = query->annotations();
        return value;
    }

    bool givesAnnotations() const { return m_engine.options().semantics.hasAnnotations; }

    bool annotations(const Evaluation& evaluation, const std::string& what, const std::string& text)
    {
        if (!givesAnnotations())
            return true;
        for (const auto& [kind, expected, got] :
            {std::tuple{"warnings", &evaluation.warnings, &m_annotations.warnings()},
                std::tuple{"infos", &evaluation.infos, &m_annotations.infos()}})
            if (const auto difference = compareAnnotations(*expected, *got, text))
                return failed(what + ": " + kind, difference->expected, difference->got);
        return true;
    }

    /// There was an error, or (null) there was none though there should have been. True if that is as expected.
    bool error(const Evaluation& evaluation, const std::string& what, const Error* error)
    {
        if (!evaluation.fail)
            return failed(what, "a result", "error: " + error->message);
        if (error == nullptr)
            return failed(what, "an error", "none");
        for (const auto& expected : evaluation.errors)
            if (!isExpected(expected, error->message))
                return failed(
                    what, (expected.regex ? "error like: " : "error: ") + expected.text, "error: " + error->message);
        return true;
    }

    Engine m_engine;
    Storage m_storage;
    Annotations m_annotations; ///< of the evaluation before
    Outcome m_outcome;
    int m_line = 0;
};

} // namespace

EngineOptions scriptEngineOptions(const Semantics& semantics)
{
    EngineOptions options{.semantics = semantics};
    options.seriesOrder = SeriesOrder::Creation; // a bare database
    options.samplesMax = 10'000;
    return options;
}

Outcome run(std::string_view text, const EngineOptions& options)
{
    Runner runner(options);
    for (const auto& command : read(text, options.semantics))
        runner.run(command);
    return runner.take();
}

} // namespace halab::promql::script
