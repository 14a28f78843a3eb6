#pragma once

// Warnings and infos that Prometheus gives beside a query's result since 2.48.
// Source: Prometheus 3 util/annotations/annotations.go.

#include "model/labels.h"

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::promql {

struct Expr; // ast.h

/// The buckets of classic histograms whose counts had to be raised, because a smaller bucket counted more.
struct BucketRepair {
    double lowestBound = std::numeric_limits<double>::infinity(), highestBound = -lowestBound;
    double largestChange = 0;

    bool isEmpty() const { return lowestBound > highestBound; }
    void merge(const BucketRepair& other);
};

class Annotations {
public:
    /// Each with the place in the expression that it is about, the first byte. What is said again counts once.
    using Texts = std::map<std::string, std::size_t>;

    const Texts& warnings() const { return m_warnings; }
    const Texts& infos() const { return m_infos; }

    /// Of one between 0 and 1 nothing is said.
    void checkQuantile(double q, std::size_t place);
    /// Of what rate() or increase() is taken. Nothing is said of what is called like a counter, or not at all.
    void checkCounterName(std::string_view metric, std::size_t place);
    /// An `le` that is no number, or none. `whose`: ` for metric name "x"`, or nothing.
    void badBucketLabel(std::string_view le, const std::string& whose, const Expr& argument);
    /// A greater bucket of a classic histogram counted less than a smaller one.
    void notMonotonic(const Expr& argument, const std::string& whose);
    /// Adds a repair at `time`, in milliseconds, to the one info that sums up all repairs of the query.
    void addBucketRepair(const Expr& argument, const BucketRepair& repair, std::int64_t time);
    /// Of limit_ratio.
    void cappedRatio(double ratio, double capped, const Expr& parameter);
    /// sort() and its like in a range query.
    void uselessSort(const Expr& call);

    /// Infos become warnings, as they were at first.
    void joinInfos();

private:
    Texts m_warnings, m_infos;
    struct {
        BucketRepair buckets;
        std::int64_t firstTime = 0, lastTime = 0;
        std::size_t count = 0, place = 0;
        std::string text; ///< The key in m_infos.
    } m_repairs;
};

/// Where an argument begins, without the parentheses around it.
std::size_t placeOf(const Expr& argument);
/// Of a number that a function is given: a pair of parentheses around one that never changes belongs to it.
std::size_t placeOfNumber(const Expr& argument);

/// As the API gives them: `PromQL warning: … (1:8)`.
std::string annotationText(const Annotations::Texts::value_type& annotation, std::string_view query);

} // namespace halab::promql
