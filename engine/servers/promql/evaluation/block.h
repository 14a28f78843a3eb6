#pragma once

// What a node of an expression is over a whole grid of steps: a row for each label set, a cell for each step.
//
// A cell without a value holds the staleness marker's bits: selectors leave markers out, and no arithmetic gives
// them back (it makes a signalling NaN quiet), so that they cannot be a result.

#include "base/result.h"
#include "model/labels.h"
#include "model/sample.h"
#include "promql/query.h"

#include <bit>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace halab::promql {

inline double absentCell() { return model::staleNaN(); }
inline bool isAbsent(double cell) { return model::isStaleNaN(cell); }

/// The times at which a node is evaluated. Milliseconds.
struct Grid {
    std::int64_t start = 0;
    std::int64_t interval = 1;
    std::size_t steps = 1;
    std::int64_t end = 0; ///< as asked for: not before the last step
    /// Subqueries around the node that begin at the very start of their surroundings leave @ shifted by their offset
    /// (2.42 sets offsets anew only when the start differs).
    std::int64_t shift = 0;

    std::int64_t time(std::size_t step) const { return start + static_cast<std::int64_t>(step) * interval; }
};

/// Cells outside of [first, first + count) are absent; the outermost ones inside are not.
struct Row {
    model::Labels metric;
    std::uint32_t first = 0, count = 0;
    std::size_t at = 0; ///< of the first cell in Block::values
};

/// Rows are in the order in which an instant query gives them. A scalar is one row without labels.
class Block {
public:
    std::vector<Row> rows;
    std::vector<double> values;
    bool nameDropped = false; ///< the metric names that rows still have do not count
    bool distinct = false; ///< no two rows have equal metrics

    std::span<double> cells(const Row& row) { return {values.data() + row.at, row.count}; }
    std::span<const double> cells(const Row& row) const { return {values.data() + row.at, row.count}; }
    double at(const Row& row, std::size_t step) const
    {
        return step - row.first < row.count ? values[row.at + step - row.first] : absentCell();
    }

    /// One value at every step, without labels.
    static Block scalar(std::vector<double> values);

    /// A row of cells for all steps; left out if all are absent.
    void append(model::Labels metric, std::span<const double> cells);
    /// Rows whose cells have become absent shrink or go.
    void tidy();
    /// The metric without the name if that is dropped.
    model::Labels metric(const Row& row) const;
    /// From now on without metric names. Finds out whether rows are still distinct.
    void dropNames();
    /// Makes dropped names really go from the rows.
    void settleNames();
    /// Rows of equal metrics become one. Error, the original's: two of them have a value at one step.
    Status merge();

    /// Whether some row has a value at a step.
    bool hasElements(std::size_t step) const;
    /// Cells with a value.
    std::size_t samples() const;
    /// The same by step, added to `counts`.
    void countSamples(std::span<std::uint64_t> counts) const;
};

/// Applies f(value, step) to each cell that has a value. Once it is stopped the rest stays as it is.
template <class F>
void mapCells(Block& block, const StopFlag& stop, F f)
{
    for (const auto& row : block.rows) {
        if (stop.isStopped())
            return;
        std::size_t step = row.first;
        for (double& cell : block.cells(row)) {
            if (!isAbsent(cell))
                cell = f(cell, step);
            ++step;
        }
    }
}

/// The original's words for two elements with equal labels.
std::unexpected<Error> sameLabelset();

} // namespace halab::promql
