#pragma once

// One query: prepared on the node's thread, where it reads its selections from the head, and run anywhere.

#include "base/result.h"
#include "base/time.h"
#include "model/labels.h"
#include "model/sample.h"
#include "promql/annotations.h"

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace halab::promql {

struct VectorSample {
    model::Labels metric;
    model::Sample point;
};
using Vector = std::vector<VectorSample>;

struct Series {
    model::Labels metric;
    std::vector<model::Sample> points;
};
using Matrix = std::vector<Series>;

struct ScalarValue {
    std::int64_t t = 0;
    double v = 0;
};
struct StringValue {
    std::int64_t t = 0;
    std::string v;
};
using QueryValue = std::variant<ScalarValue, Vector, Matrix, StringValue>;

/// How a query is stopped from another thread. The first reason stays.
class StopFlag {
public:
    enum class Reason : std::uint8_t { None, Timeout, Cancelled };

    void stop(Reason reason)
    {
        auto none = Reason::None;
        m_reason.compare_exchange_strong(none, reason, std::memory_order_relaxed);
    }
    /// It stops by itself after so long on this stopwatch, where nobody else can stop it: an evaluation on the node's
    /// own thread. Set before the query runs.
    void limit(const std::function<Duration()>& stopwatch, Duration limit)
    {
        m_stopwatch = stopwatch;
        m_until = stopwatch() + limit;
    }
    /// Cheap: looks at the stopwatch now and then.
    bool isStopped() const
    {
        if (m_reason.load(std::memory_order_relaxed) != Reason::None)
            return true;
        return m_stopwatch && (++m_looks & 255) == 0 && isOver();
    }
    Reason reason() const
    {
        if (m_stopwatch && m_reason.load(std::memory_order_relaxed) == Reason::None)
            isOver();
        return m_reason.load(std::memory_order_relaxed);
    }

private:
    bool isOver() const
    {
        const bool over = m_stopwatch() >= m_until;
        if (over)
            m_reason.store(Reason::Timeout, std::memory_order_relaxed);
        return over;
    }

    mutable std::atomic<Reason> m_reason = Reason::None;
    mutable unsigned m_looks = 0;
    std::function<Duration()> m_stopwatch;
    Duration m_until{};
};

/// What `stats=all` tells. Times by the stopwatch of the options; the rest is the same on every run.
struct QueryStatistics {
    /// Names and nesting as the real ones: execTotal holds execQueue and evalTotal; evalTotal holds queryPreparation,
    /// innerEval and resultSort. All but execQueue are measured by the query; that one is its owner's to fill in,
    /// who then adds it to execTotal.
    struct Timings {
        Duration evalTotal{}, resultSort{}, queryPreparation{}, innerEval{}, execQueue{}, execTotal{};
    };
    struct StepSamples {
        std::int64_t t = 0; ///< milliseconds
        std::int64_t samples = 0;
    };
    struct Samples {
        std::int64_t totalQueryable = 0; ///< samples that selectors handed to the evaluation, over all steps
        std::int64_t peak = 0; ///< most samples held at once
        std::vector<StepSamples> perStep; ///< totalQueryable by step; empty unless asked for in the options
    };
    Timings timings;
    Samples samples;
};

/// Movable; one owner at a time. Everything but `run` belongs to the node's thread.
class Query {
public:
    Query(Query&&) noexcept;
    Query& operator=(Query&&) noexcept;
    ~Query();

    /// A rough number of samples that the evaluation looks at. 10 million are about a tenth of a second.
    std::uint64_t cost() const;

    /// Evaluates, once, on any thread: its selections stay as they were when it was prepared. Stopped by the flag within
    /// a few milliseconds: ErrorKind::Timeout `query timed out in expression evaluation`, ErrorKind::Canceled `query was
    /// canceled in expression evaluation`. A range query gives a Matrix sorted by labels.
    Result<QueryValue> run(const StopFlag& stop);

    /// Complete after `run`.
    QueryStatistics& statistics();
    const QueryStatistics& statistics() const;
    /// What 3.x has to say beside the result; empty by the rules of 2.42. After `run`.
    const Annotations& annotations() const;

private:
    friend class Engine;
    struct Impl;
    explicit Query(std::unique_ptr<Impl> impl);

    std::unique_ptr<Impl> m_impl;
};

} // namespace halab::promql
