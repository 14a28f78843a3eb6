#include "promql/evaluation/evaluator.h"

#include "promql/evaluation/operators.h"
#include "promql/native/evaluation.h"

#include <algorithm>
#include <utility>

namespace halab::promql {

Status Evaluator::goOn() const
{
    switch (m_stop.reason()) {
    case StopFlag::Reason::Timeout:
        return fail(ErrorKind::Timeout, "query timed out in expression evaluation");
    case StopFlag::Reason::Cancelled:
        return fail(ErrorKind::Canceled, "query was canceled in expression evaluation");
    case StopFlag::Reason::None:
        break;
    }
    return {};
}

Status Evaluator::checkCells(std::uint64_t cells) const
{
    // Cells without a sample take memory too, which the original's limit does not know.
    constexpr std::uint64_t cellsPerSample = 2;
    if (cells > cellsPerSample * m_options.samplesMax)
        return Account::tooMany();
    return {};
}

Result<Block> Evaluator::evaluate(const Expr& expr, const Grid& grid)
{
    HALAB_TRY(goOn());
    if (grid.steps != 1 && m_plan.isWrapped(expr) && expr.as<NumberLiteral>() == nullptr)
        return evaluateOnce(expr, grid);
    if (const auto* call = expr.as<Call>(); call != nullptr && grid.steps > 1 && m_options.semantics.hasRevisedAnnotations)
        if (call->function->name.starts_with("sort"))
            m_annotations.uselessSort(expr);
    return std::visit([&](const auto& inner) { return node(inner, grid); }, expr.node);
}

Result<Block> Evaluator::evaluateOnce(const Expr& expr, const Grid& grid)
{
    Grid once = grid;
    once.steps = 1;
    once.end = grid.start;
    const auto given = std::exchange(m_given, {});
    auto block = std::visit([&](const auto& inner) { return node(inner, once); }, expr.node);
    const auto inner = std::exchange(m_given, given);
    HALAB_TRY(block);
    for (std::size_t step = 0; step < grid.steps && inner.total > 0; ++step)
        m_given.add(step, inner.total);
    if (block->rows.empty() || grid.steps == 0)
        return Block{};
    HALAB_TRY(checkCells(static_cast<std::uint64_t>(grid.steps) * block->rows.size()));
    HALAB_TRY(m_account.hold(static_cast<std::int64_t>(block->rows.size() * (grid.steps - 1))));
    m_account.notePeak();
    std::vector<double> values;
    values.reserve(block->rows.size() * grid.steps);
    for (auto& row : block->rows) {
        const double value = block->values[row.at];
        row = {std::move(row.metric), 0, static_cast<std::uint32_t>(grid.steps), values.size()};
        values.insert(values.end(), grid.steps, value);
    }
    block->values = std::move(values);
    return block;
}

Result<Block> Evaluator::nothing(const Account::Operands& operands)
{
    m_account.set(operands.heldBefore());
    return Block{};
}

Result<Block> Evaluator::combined(const Account::Operands& operands, Result<Block> result)
{
    HALAB_TRY(goOn());
    HALAB_TRY(result);
    HALAB_TRY(result->merge());
    HALAB_TRY(m_account.combine(operands, *result));
    return result;
}

Result<Block> Evaluator::node(const NumberLiteral& node, const Grid& grid)
{
    if (grid.steps == 0)
        return Block{};
    HALAB_TRY(checkCells(grid.steps));
    const Account::Operands none(m_account.current(), grid.steps);
    return combined(none, Block::scalar(std::vector<double>(grid.steps, node.value)));
}

Result<Block> Evaluator::node(const StringLiteral&, const Grid&) { return Block{}; } // functions read it themselves
Result<Block> Evaluator::node(const Paren& node, const Grid& grid) { return evaluate(*node.expr, grid); }

Result<Block> Evaluator::node(const Unary& node, const Grid& grid)
{
    auto block = evaluate(*node.expr, grid);
    if (!block || node.op == Token::Add)
        return block;
    block->dropNames();
    native::HistogramStore* histograms = m_options.semantics.histograms;
    mapCells(*block, m_stop, [&](double v, std::size_t) {
        return histograms != nullptr && native::isBoxedHistogram(v) ? native::applyBinaryOperator(*histograms, Token::Mul, v, -1).value : -v;
    });
    HALAB_TRY(requireDistinct(*block));
    return block;
}

Result<Block> Evaluator::node(const Binary& node, const Grid& grid)
{
    Account::Operands operands(m_account.current(), grid.steps);
    auto left = evaluate(*node.left, grid);
    HALAB_TRY(left);
    auto right = evaluate(*node.right, grid);
    HALAB_TRY(right);
    if (grid.steps == 0)
        return nothing(operands);
    operands.add(*left);
    operands.add(*right);
    const BinaryContext context{node, grid.steps, m_options.semantics, m_stop};
    const bool leftIsVector = node.left->type == ValueType::Vector;
    const bool rightIsVector = node.right->type == ValueType::Vector;
    if (leftIsVector && rightIsVector)
        return combined(operands, binaryVectors(context, std::move(*left), std::move(*right)));
    if (leftIsVector)
        return combined(operands, binaryVectorScalar(context, std::move(*left), right->values, false));
    if (rightIsVector)
        return combined(operands, binaryVectorScalar(context, std::move(*right), left->values, true));
    return combined(operands, binaryScalars(context, std::move(*left), *right));
}

Result<Block> Evaluator::node(const Aggregate& node, const Grid& grid)
{
    Account::Operands operands(m_account.current(), grid.steps);
    AggregationParameter parameter;
    Block number;
    if (node.parameter) {
        if (const auto* text = unwrapParens(*node.parameter).as<StringLiteral>()) {
            parameter.label = text->value;
        } else {
            auto value = evaluate(*node.parameter, grid);
            HALAB_TRY(value);
            number = std::move(*value);
            if (m_options.semantics.reusesFirstStepParameter && !number.values.empty())
                std::fill(number.values.begin(), number.values.end(), number.values.front());
            parameter.numbers = number.values;
        }
    }
    auto block = evaluate(*node.expr, grid);
    HALAB_TRY(block);
    if (grid.steps == 0)
        return nothing(operands);
    operands.add(number);
    operands.add(*block);
    return combined(operands,
        aggregate({node, parameter, grid.steps, m_options.semantics, m_stop, annotations()}, std::move(*block)));
}

} // namespace halab::promql
